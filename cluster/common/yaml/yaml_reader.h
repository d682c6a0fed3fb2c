// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// YamlReader validates YAML while reading it, and records missing, mistyped and unknown fields with their lines. Only
// the readers of hand-written files (lessons, schedules) include it.
#pragma once

#include "cluster/common/base/result.h"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include <yaml-cpp/yaml.h>

namespace raftarium::yaml {

class YamlReader {
public:
    explicit YamlReader(std::string file) : m_file(std::move(file)) {}

    // Returns nothing if the text is invalid YAML or exceeds a limit (yaml_document.h); error() gives the reason.
    std::optional<YAML::Node> load(const std::string& text);

    void note(const YAML::Node& where, const std::string& problem) { note(lineOf(where), problem); }
    void note(int line, const std::string& problem);
    // A warning does not reject the file.
    void warn(const YAML::Node& where, const std::string& problem);
    const std::string& warnings() const { return m_warnings; }  // one line for each
    bool good() const { return m_problems.empty(); }
    base::Error error();  // lists all problems by line, with any lookalike characters

    // 1 for a missing node or an empty file.
    static int lineOf(const YAML::Node& node) { return node ? std::max(node.Mark().line + 1, 1) : 1; }
    // Like map[key], which throws for a scalar. The result converts to false if `map` is not a map or lacks the key.
    static YAML::Node field(const YAML::Node& map, const char* key);

    // Records a problem if the node is not a map, and one for each key that is not in `keys`.
    bool isMap(const YAML::Node& node, std::string_view what, std::initializer_list<std::string_view> keys);
    // Returns the items of a list, or no items if the key is missing.
    std::vector<YAML::Node> list(const YAML::Node& map, const char* key);
    std::string text(const YAML::Node& node);
    std::int64_t number(const YAML::Node& map, const char* key, std::int64_t least, std::int64_t most,
                        std::int64_t otherwise);
    bool flag(const YAML::Node& map, const char* key, bool otherwise);

private:
    std::string m_file, m_text, m_warnings;
    std::vector<std::pair<int, std::string>> m_problems;
};

}  // namespace raftarium::yaml
