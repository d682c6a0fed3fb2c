// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The options of the app, for its command line, its manual page and the completion in shells.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace raftarium::gui {

struct KnownOption {
    const char* name;
    const char* text;                             // English; "Options" is its context for translation
    const char* value;                            // what kind follows; none if null
    std::span<const std::string_view> choices{};  // the values that replace %1 in `text`

    std::string withChoices(std::string help) const;  // `help` is `text` or its translation
};
std::span<const KnownOption> knownOptions();  // in the order of --help

}  // namespace raftarium::gui
