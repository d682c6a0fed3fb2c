// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function checks the layout of a whole window: QML text, buttons and everything that the views draw.
#pragma once

#include <QStringList>

class QQuickWindow;

namespace raftarium::test {

// Describes each text that is elided, is too small, leaves its container, is covered, or overlaps other text, a button,
// a node or a held message. It also describes each button that leaves its container or overlaps another, and each
// target of the caption that is not visible.
QStringList windowFaults(QQuickWindow& exposedWindow);

}  // namespace raftarium::test
