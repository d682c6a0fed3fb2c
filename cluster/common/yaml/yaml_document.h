// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file is the only place that parses YAML, and it states the limits for every YAML file. A document that it
// returns has no cycles, so callers can walk it recursively.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <yaml-cpp/yaml.h>

namespace raftarium::yaml {

// All three limits also apply to the document with its aliases expanded.
inline constexpr std::size_t kYamlBytesMax = 1 << 20;
inline constexpr std::size_t kYamlDepthMax = 64;
inline constexpr std::size_t kYamlNodesMax = 100'000;

struct YamlDocument {
    std::string text;                // as UTF-8 with Unix line endings
    std::optional<YAML::Node> root;  // empty if the file was rejected
    std::string error;               // why it was rejected
    int errorLine = 1;
    bool isSyntaxError = false;  // `error` comes from the YAML parser
};

// Accepts UTF-8, UTF-16 with a byte order mark, and any line endings.
YamlDocument parseYaml(std::string_view bytes);

}  // namespace raftarium::yaml
