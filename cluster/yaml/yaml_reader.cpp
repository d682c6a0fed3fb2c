// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/yaml/yaml_reader.h"

#include "cluster/yaml/yaml_characters.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <set>

namespace raftarium::yaml {

std::optional<YAML::Node> YamlReader::load(const std::string& text) {
    // The library knows the line ends of Unix and Windows, but not those of old Macs.
    m_text = absl::StrReplaceAll(text, {{"\r\n", "\n"}, {"\r", "\n"}});
    try {
        return YAML::Load(m_text);
    } catch (const YAML::Exception& exception) {
        // What looks right and is not often shows at a later place only.
        const auto odd = oddCharactersOf(m_text);
        if (odd.empty() || odd.front().first > exception.mark.line + 1)
            note(exception.mark.line + 1, "this is no YAML: " + exception.msg);
        return std::nullopt;
    }
}

void YamlReader::note(int line, const std::string& problem) { m_problems.emplace_back(line, problem); }

base::Error YamlReader::error() {
    const auto odd = oddCharactersOf(m_text);
    m_problems.insert(m_problems.begin(), odd.begin(), odd.end());  // of a line they are said first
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
    if (!node.IsMap()) {
        note(node, std::string(what) + " must have keys with values: " + known);
        return false;
    }
    std::set<std::string> seen;
    for (const auto& pair : node) {
        const std::string key = pair.first.IsScalar() ? pair.first.Scalar() : std::string("?");
        if (std::find(keys.begin(), keys.end(), key) == keys.end())
            note(pair.first, std::string(what) + " has no \"" + key + "\"; it can have " + known);
        else if (!seen.insert(key).second)
            note(pair.first, "\"" + key + "\" stands here twice");
    }
    return true;
}

std::vector<YAML::Node> YamlReader::list(const YAML::Node& map, const char* key) {
    std::vector<YAML::Node> out;
    const YAML::Node node = map[key];
    if (!node) return out;
    if (!node.IsSequence()) {
        note(node, "\"" + std::string(key) + "\" must be a list, each item after a dash");
        return out;
    }
    for (const YAML::Node& item : node) out.push_back(item);
    return out;
}

std::string YamlReader::text(const YAML::Node& node) {
    if (node.IsScalar() && !node.Scalar().empty()) return node.Scalar();
    note(node, "there must be a text here");
    return {};
}

std::int64_t YamlReader::number(const YAML::Node& map, const char* key, std::int64_t least, std::int64_t most,
                                std::int64_t otherwise) {
    const YAML::Node node = map[key];
    if (!node) return otherwise;
    std::int64_t value = 0;
    if (node.IsScalar() && absl::SimpleAtoi(node.Scalar(), &value) && value >= least && value <= most) return value;
    note(node,
         "\"" + std::string(key) + "\" must be a number from " + std::to_string(least) + " to " + std::to_string(most));
    return otherwise;
}

bool YamlReader::flag(const YAML::Node& map, const char* key, bool otherwise) {
    const YAML::Node node = map[key];
    if (!node) return otherwise;
    bool value = false;
    if (node.IsScalar() && YAML::convert<bool>::decode(node, value)) return value;
    note(node, "\"" + std::string(key) + "\" must be on or off");
    return otherwise;
}

}  // namespace raftarium::yaml
