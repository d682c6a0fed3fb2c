// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function says whether a running command of the Console reads its standard input, and so whether a typed line is
// meant for that command or is a new one.
#pragma once

#include <QStringList>

#include <cstdint>

namespace raftarium::gui {

enum class ConsoleInput : std::uint8_t {
    none,
    possible,  // such as a password or a confirmation
    value,     // of a put
    commands,  // of a transaction or an interactive watch
};

// `blankLines` is the number of empty lines that the command has read.
ConsoleInput consoleInputOf(const QStringList& arguments, int blankLines);

}  // namespace raftarium::gui
