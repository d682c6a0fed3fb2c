// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// YAML files that are part of the programs (raftarium_embed_files in CMake), beside those that people name.
#pragma once

#include <string_view>

namespace raftarium::yaml {

struct EmbeddedFile {
    const char* name = "";  // without the ending
    const char* text = "";
};

// Whether somebody who typed this means a file, and not the name of an embedded one.
inline bool meansFile(std::string_view typed) {
    return typed.find('/') != std::string_view::npos || typed.ends_with(".yaml") || typed.ends_with(".yml");
}

}  // namespace raftarium::yaml
