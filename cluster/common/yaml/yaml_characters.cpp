// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/yaml/yaml_characters.h"

#include "cluster/common/base/odd_characters.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <optional>

namespace raftarium::yaml {
namespace {

constexpr std::string_view kWideComma = "\uFF0C";

bool isOfKey(char c) { return absl::ascii_isalnum(static_cast<unsigned char>(c)) || c == '_' || c == '-'; }

bool keyFollows(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    const auto end = std::find_if_not(text.begin(), text.end(), isOfKey);
    return end != text.begin() && end != text.end() && *end == ':';
}

// Scans the positions where YAML syntax is expected, skipping strings and comments.
class Scanner {
public:
    std::vector<std::pair<int, std::string>> run(std::string_view yaml) {
        while (!yaml.empty()) {
            const std::size_t end = yaml.find('\n');
            ++m_line;
            scan(yaml.substr(0, end));
            yaml.remove_prefix(end == std::string_view::npos ? yaml.size() : end + 1);
        }
        return std::move(m_found);
    }

private:
    void scan(std::string_view line) {
        m_rest = line;
        if (m_quote != 0 && !skipQuoted()) return;
        const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
        if (m_rest.size() == line.size()) {  // the line starts outside a quoted string
            m_rest.remove_prefix(indent);
            if (m_rest.find_first_not_of(" \t\r") == std::string_view::npos) return;
            if (m_block && indent > *m_block) return;
            m_block.reset();
            m_keyMayCome = true;
        }
        while (!m_rest.empty() && m_rest.front() != '#') step();
        const std::string_view end = line.substr(0, line.find_last_not_of(" \r") + 1);
        if (m_quote == 0 && (end.ends_with(": |") || end.ends_with(": >") || end.ends_with("- |") ||
                             end.ends_with("- >") || end.ends_with(": |-") || end.ends_with(": >-")))
            m_block = indent;
    }

    void step() {
        const char c = m_rest.front();
        if (m_keyMayCome && note()) return;
        if ((c == '"' || c == '\'') && m_valueMayCome) {
            m_quote = c;
            m_rest.remove_prefix(1);
            if (skipQuoted()) note();
            return;
        }
        if (m_keyMayCome && isOfKey(c) && !m_rest.starts_with("- ")) {
            while (!m_rest.empty() && isOfKey(m_rest.front())) m_rest.remove_prefix(1);
            m_keyMayCome = m_valueMayCome = false;
            if (note() || !m_rest.starts_with(':')) return;
            m_rest.remove_prefix(1);
            m_valueMayCome = true;
            note();
            return;
        }
        // A full-width comma may separate two fields on one line, after an unquoted value.
        if (m_rest.starts_with(kWideComma) && keyFollows(m_rest.substr(kWideComma.size())) && note()) {
            m_keyMayCome = true;
            return;
        }
        m_rest.remove_prefix(1);
        if (c == ' ') return;
        m_keyMayCome = c == '{' || c == ',' || c == '-' || c == '[';
        m_valueMayCome = m_keyMayCome || c == ':';
    }

    // Records the character at this position if it is a lookalike.
    bool note() {
        const auto odd = base::oddCharacterAt(m_rest);
        if (!odd) return false;
        const std::string text =
            odd->name.english() + " is not allowed here; use plain ASCII spaces, colons, commas and quotation marks";
        if (m_found.empty() || m_found.back().first != m_line) m_found.emplace_back(m_line, text);
        m_rest.remove_prefix(odd->bytes.size());
        return true;
    }

    // Skips past the closing quote. Returns false if the string continues on the next line.
    bool skipQuoted() {
        while (!m_rest.empty()) {
            const char c = m_rest.front();
            const bool escaped = m_quote == '"' ? c == '\\' : m_rest.starts_with("''");
            m_rest.remove_prefix(escaped && m_rest.size() > 1 ? 2 : 1);
            if (escaped || c != m_quote) continue;
            m_quote = 0;
            m_keyMayCome = m_valueMayCome = false;
            return true;
        }
        return false;
    }

    int m_line = 0;
    std::string_view m_rest;             // the rest of the line
    char m_quote = 0;                    // the quote of the open string
    std::optional<std::size_t> m_block;  // the indent of the key whose block scalar follows
    bool m_keyMayCome = true, m_valueMayCome = true;
    std::vector<std::pair<int, std::string>> m_found;
};

}  // namespace

std::vector<std::pair<int, std::string>> oddCharactersOf(std::string_view yaml) { return Scanner().run(yaml); }

}  // namespace raftarium::yaml
