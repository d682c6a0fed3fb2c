// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers handle the YAML files that are compiled into the programs (raftarium_embed_files in CMake).
#pragma once

#include <string_view>

namespace raftarium::yaml {

struct EmbeddedFile {
    const char* name = "";  // without the extension
    const char* text = "";
};

// True if the user's input is a file path rather than the name of an embedded file.
inline bool meansFile(std::string_view typed) {
    return typed.find('/') != std::string_view::npos || typed.ends_with(".yaml") || typed.ends_with(".yml");
}

}  // namespace raftarium::yaml
