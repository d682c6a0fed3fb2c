// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/console/console_input.h"

#include <algorithm>

namespace raftarium::gui {

ConsoleInput consoleInputOf(const QStringList& arguments, int blankLines) {
    constexpr int kTxnSections = 3;  // each ends with a blank line
    static const QStringList kWithoutInput{"get",        "del",   "watch",  "lease",   "member",     "endpoint",
                                           "compaction", "alarm", "defrag", "cluster", "move-leader"};
    if (arguments.contains("txn")) return blankLines < kTxnSections ? ConsoleInput::commands : ConsoleInput::none;
    if (arguments.contains("-i") || arguments.contains("--interactive")) return ConsoleInput::commands;
    const bool isPut = arguments.value(0) == "put";
    if (isPut && arguments.size() == 2) return ConsoleInput::value;
    const bool hasValue = isPut && !arguments.value(1).startsWith(u'-') && !arguments.value(2).startsWith(u'-');
    const bool mayAsk = std::ranges::any_of(
        arguments, [](const QString& word) { return word == "-" || word == "join" || word.startsWith("--user"); });
    return !mayAsk && (hasValue || kWithoutInput.contains(arguments.value(0))) ? ConsoleInput::none
                                                                               : ConsoleInput::possible;
}

}  // namespace raftarium::gui
