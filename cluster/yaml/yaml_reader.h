// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// YAML with checks: what is missing, of the wrong kind or not known is noted with its line. Only readers of files that
// people write (lessons, schedules) include this.
#pragma once

#include "cluster/base/result.h"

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

    // Nothing if the text is no YAML or exceeds a limit (yaml_document.h): error() says why.
    std::optional<YAML::Node> load(const std::string& text);

    void note(const YAML::Node& where, const std::string& problem) { note(lineOf(where), problem); }
    void note(int line, const std::string& problem);
    bool good() const { return m_problems.empty(); }
    base::Error error();  // with all that was noted, by line, and the characters that may be the reason

    // 1 for a missing node or an empty file.
    static int lineOf(const YAML::Node& node) { return node ? std::max(node.Mark().line + 1, 1) : 1; }
    // Like map[key], which throws for a scalar. The result converts to false if `map` is not a map or lacks the key.
    static YAML::Node field(const YAML::Node& map, const char* key);

    // Notes what is no map, and the keys that are not among these.
    bool isMap(const YAML::Node& node, std::string_view what, std::initializer_list<std::string_view> keys);
    // The items of a list; none if it is missing.
    std::vector<YAML::Node> list(const YAML::Node& map, const char* key);
    std::string text(const YAML::Node& node);
    std::int64_t number(const YAML::Node& map, const char* key, std::int64_t least, std::int64_t most,
                        std::int64_t otherwise);
    bool flag(const YAML::Node& map, const char* key, bool otherwise);

private:
    std::string m_file, m_text;
    std::vector<std::pair<int, std::string>> m_problems;
};

}  // namespace raftarium::yaml
