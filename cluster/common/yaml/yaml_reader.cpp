// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/yaml/yaml_reader.h"

#include "cluster/common/yaml/yaml_characters.h"
#include "cluster/common/yaml/yaml_document.h"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <set>

namespace raftarium::yaml {

std::optional<YAML::Node> YamlReader::load(const std::string& text) {
    YamlDocument document = parseYaml(text);
    m_text = std::move(document.text);
    if (document.root) return document.root;
    if (!document.isSyntaxError) {
        m_text.clear();  // a lookalike character is not the cause
        note(document.errorLine, document.error);
        return std::nullopt;
    }
    // A lookalike character often causes a syntax error only on a later line.
    const auto odd = oddCharactersOf(m_text);
    if (odd.empty() || odd.front().first > document.errorLine)
        note(document.errorLine, "invalid YAML: " + document.error +
                                     (document.error == YAML::ErrorMsg::MAP_VALUE
                                          ? "; check the indentation, and put a text that contains a colon in quotes"
                                          : ""));
    return std::nullopt;
}

YAML::Node YamlReader::field(const YAML::Node& map, const char* key) {
    return map && map.IsMap() ? map[key] : YAML::Node(YAML::NodeType::Undefined);
}

void YamlReader::note(int line, const std::string& problem) { m_problems.emplace_back(line, problem); }

void YamlReader::warn(const YAML::Node& where, const std::string& problem) {
    m_warnings += m_file + ":" + std::to_string(lineOf(where)) + ": warning: " + problem + "\n";
}

base::Error YamlReader::error() {
    const auto odd = oddCharactersOf(m_text);
    m_problems.insert(m_problems.begin(), odd.begin(), odd.end());  // listed first within their line
    std::stable_sort(m_problems.begin(), m_problems.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    std::string out;
    for (const auto& [line, problem] : m_problems)
        out += (out.empty() ? "" : "\n") + m_file + ":" + std::to_string(line) + ": " + problem;
    return {base::Errc::invalidArgument, out};
}

bool YamlReader::isMap(const YAML::Node& node, std::string_view what, std::initializer_list<std::string_view> keys) {
    std::string known;
    for (const std::string_view key : keys) known += (known.empty() ? "" : ", ") + std::string(key);
    if (!node || !node.IsMap()) {
        note(node, std::string(what) + " must be a map with these keys: " + known);
        return false;
    }
    std::set<std::string> seen;
    for (const auto& pair : node) {
        const std::string key = pair.first.IsScalar() ? pair.first.Scalar() : std::string("?");
        if (std::find(keys.begin(), keys.end(), key) == keys.end())
            note(pair.first, std::string(what) + " has an unknown key \"" + key + "\"; allowed keys: " + known);
        else if (!seen.insert(key).second)
            note(pair.first, "\"" + key + "\" appears twice");
    }
    return true;
}

std::vector<YAML::Node> YamlReader::list(const YAML::Node& map, const char* key) {
    std::vector<YAML::Node> out;
    const YAML::Node node = field(map, key);
    if (!node) return out;
    if (!node.IsSequence()) {
        note(node, "\"" + std::string(key) + "\" must be a list, with a dash before each item");
        return out;
    }
    for (const YAML::Node& item : node) out.push_back(item);
    return out;
}

std::string YamlReader::text(const YAML::Node& node) {
    if (node && node.IsScalar() && !node.Scalar().empty()) return node.Scalar();
    note(node, "expected a string");
    return {};
}

std::int64_t YamlReader::number(const YAML::Node& map, const char* key, std::int64_t least, std::int64_t most,
                                std::int64_t otherwise) {
    const YAML::Node node = field(map, key);
    if (!node) return otherwise;
    std::int64_t value = 0;
    if (node.IsScalar() && absl::SimpleAtoi(node.Scalar(), &value) && value >= least && value <= most) return value;
    note(node,
         "\"" + std::string(key) + "\" must be a number from " + std::to_string(least) + " to " + std::to_string(most));
    return otherwise;
}

bool YamlReader::flag(const YAML::Node& map, const char* key, bool otherwise) {
    const YAML::Node node = field(map, key);
    if (!node) return otherwise;
    bool value = false;
    if (node.IsScalar() && YAML::convert<bool>::decode(node, value)) return value;
    note(node, "\"" + std::string(key) + "\" must be on or off");
    return otherwise;
}

}  // namespace raftarium::yaml
