// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

class QQuickWindow;

namespace raftarium::test {

// From now on, the window's frames are laid out but stay empty, and animations advance 25 times a second instead of 60.
// This does nothing if RAFTARIUM_SCREENSHOTS is set.
void useCheapFrames(QQuickWindow& window);

}  // namespace raftarium::test
