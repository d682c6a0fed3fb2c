// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Numbers of bytes as the app writes them.
#pragma once

#include <QString>

#include <cstdint>

namespace raftarium::gui {

QString sizeText(std::int64_t bytes);  // "5 bytes", "1.2 KiB", "38 MiB"

}  // namespace raftarium::gui
