// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file compares two JSON documents by path. Numbers and strings are compared as written, so 1.10 differs from 1.1
// and long numbers are not rounded. A name may occur twice in an object.
#include "cluster/inspect/values/compare_lines.h"
#include "gui/workspaces/keys/value/text_lines.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::size_t kPathBytesMax = 16 << 20;  // of both documents
constexpr std::size_t kPathTextMax = 120;

struct JsonMember;

struct JsonPart {
    char kind = 0;                    // '{', '[' or 0: neither
    std::string_view text;            // in the document
    std::size_t mark = 0;             // parts with the same mark are equal
    std::vector<JsonMember> members;  // of an object by name, in their order; names of a list are empty
};

struct JsonMember {
    std::string name;
    JsonPart value;
};

using MemberPlace = std::pair<std::string, int>;  // name, and its how many-th member from 1

std::vector<MemberPlace> placesOf(const JsonPart& object) {
    std::map<std::string, int> seen;
    std::vector<MemberPlace> out;
    for (const auto& [name, part] : object.members) out.emplace_back(name, ++seen[name]);
    return out;
}

// Of a document that isJson().
class JsonPartReader {
public:
    explicit JsonPartReader(std::string_view json) : m_json(json) {}

    JsonPart read() {
        skipBlanks();
        const std::size_t begin = m_at;
        JsonPart part;
        const char first = m_json[m_at];
        if (first == '{' || first == '[') {
            part.kind = first;
            readMembers(part);
        } else {
            first == '"' ? skipText() : skipWord();
        }
        part.text = m_json.substr(begin, m_at - begin);
        part.mark = markOf(part);
        return part;
    }

private:
    void skipBlanks() { m_at = std::min(m_json.find_first_not_of(" \t\r\n", m_at), m_json.size()); }
    void skipWord() { m_at = std::min(m_json.find_first_of(" \t\r\n,]}", m_at), m_json.size()); }
    void skipText() {
        ++m_at;
        while (m_json[m_at] != '"') m_at += m_json[m_at] == '\\' ? 2 : 1;
        ++m_at;
    }
    void readMembers(JsonPart& part) {
        const char end = part.kind == '{' ? '}' : ']';
        ++m_at;
        for (skipBlanks(); m_json[m_at] != end; skipBlanks()) {
            std::string name;
            if (part.kind == '{') {
                const std::size_t begin = m_at;
                skipText();
                name = nlohmann::json::parse(m_json.substr(begin, m_at - begin)).get<std::string>();
                skipBlanks();
                ++m_at;  // the colon
            }
            part.members.push_back({std::move(name), read()});
            skipBlanks();
            if (m_json[m_at] == ',') ++m_at;
        }
        ++m_at;
    }
    // Of an object whatever the order of its members.
    static std::size_t markOf(const JsonPart& part) {
        constexpr std::size_t kSpread = 0x9E3779B97F4A7C15U;
        if (part.kind == 0) return std::hash<std::string_view>()(part.text);
        std::size_t mark = static_cast<std::size_t>(part.kind);
        const std::vector<MemberPlace> places = placesOf(part);
        for (std::size_t i = 0; i < part.members.size(); ++i) {
            const std::size_t one = part.members[i].value.mark;
            if (part.kind == '[') {
                mark = (mark ^ one) * kSpread + 1;
                continue;
            }
            const std::size_t name =
                std::hash<std::string>()(places[i].first) + static_cast<std::size_t>(places[i].second);
            const std::size_t member = (name * kSpread ^ one) * kSpread;
            mark += member ^ member >> 29;
        }
        return mark;
    }

    const std::string_view m_json;
    std::size_t m_at = 0;
};

std::string shortJson(const JsonPart& part) {
    std::string text;
    bool inText = false;
    for (std::size_t i = 0; i < part.text.size() && text.size() <= kPathTextMax; ++i) {
        const char c = part.text[i];
        if (c == '"') inText = !inText;
        if (inText || (c != ' ' && c != '\t' && c != '\r' && c != '\n')) text += c;
        if (inText && c == '\\') text += part.text[++i];
    }
    if (text.size() <= kPathTextMax) return text;
    text.resize(kPathTextMax);
    while (!text.empty() && (static_cast<std::uint8_t>(text.back()) & 0xC0) == 0x80) text.pop_back();
    if (!text.empty() && static_cast<std::uint8_t>(text.back()) >= 0xC0) text.pop_back();
    return text + "…";
}

class PathComparison {
public:
    void compare(const std::string& path, const JsonPart& before, const JsonPart& after) {
        if (before.mark == after.mark) return;
        if (before.kind != after.kind || before.kind == 0)
            add(' ', path, &before, &after);
        else if (before.kind == '{')
            compareObjects(path, before, after);
        else
            compareLists(path, before, after);
    }
    std::vector<PathChange> changes;

private:
    void add(char sign, const std::string& path, const JsonPart* before, const JsonPart* after) {
        changes.push_back({sign, path, before ? shortJson(*before) : "", after ? shortJson(*after) : ""});
    }
    static std::string below(const std::string& path, const MemberPlace& place) {
        std::string name;
        for (const char c : place.first)
            name += c == '~' ? std::string("~0") : c == '/' ? std::string("~1") : std::string(1, c);
        return path + "/" + name + (place.second > 1 ? " (" + std::to_string(place.second) + ")" : "");
    }
    void compareObjects(const std::string& path, const JsonPart& before, const JsonPart& after) {
        const std::vector<MemberPlace> old = placesOf(before), now = placesOf(after);
        std::map<MemberPlace, const JsonPart*> left;
        for (std::size_t i = 0; i < now.size(); ++i) left[now[i]] = &after.members[i].value;
        for (std::size_t i = 0; i < old.size(); ++i) {
            const auto found = left.find(old[i]);
            if (found == left.end()) {
                add('-', below(path, old[i]), &before.members[i].value, nullptr);
                continue;
            }
            compare(below(path, old[i]), before.members[i].value, *found->second);
            left.erase(found);
        }
        for (std::size_t i = 0; i < now.size(); ++i)
            if (left.contains(now[i])) add('+', below(path, now[i]), nullptr, &after.members[i].value);
    }
    // What was put into a list or taken out of it moves the others, which have not changed by that.
    void compareLists(const std::string& path, const JsonPart& before, const JsonPart& after) {
        const auto marks = [](const JsonPart& list) {
            std::vector<std::string> out;
            for (const auto& [name, part] : list.members) out.push_back(std::to_string(part.mark));
            return out;
        };
        std::vector<std::size_t> gone, come;
        const auto flush = [&] {
            const std::size_t both = std::min(gone.size(), come.size());
            for (std::size_t i = 0; i < both; ++i)
                compare(path + "/" + std::to_string(come[i]), before.members[gone[i]].value,
                        after.members[come[i]].value);
            for (std::size_t i = both; i < gone.size(); ++i)
                add('-', path + "/" + std::to_string(gone[i]), &before.members[gone[i]].value, nullptr);
            for (std::size_t i = both; i < come.size(); ++i)
                add('+', path + "/" + std::to_string(come[i]), nullptr, &after.members[come[i]].value);
            gone.clear();
            come.clear();
        };
        for (const inspect::LineChange& change : inspect::compareLines(marks(before), marks(after))) {
            if (change.sign == ' ')
                flush();
            else
                (change.sign == '-' ? gone : come).push_back(change.line);
        }
        flush();
    }
};

// Keeps the place of the first fault.
struct FaultFinder : nlohmann::json_sax<nlohmann::json> {
    std::optional<std::size_t> at;  // bytes before it and with it

    bool null() override { return true; }
    bool boolean(bool) override { return true; }
    bool number_integer(number_integer_t) override { return true; }
    bool number_unsigned(number_unsigned_t) override { return true; }
    bool number_float(number_float_t, const string_t&) override { return true; }
    bool string(string_t&) override { return true; }
    bool binary(binary_t&) override { return true; }
    bool start_object(std::size_t) override { return true; }
    bool key(string_t&) override { return true; }
    bool end_object() override { return true; }
    bool start_array(std::size_t) override { return true; }
    bool end_array() override { return true; }
    bool parse_error(std::size_t position, const std::string&, const nlohmann::json::exception&) override {
        at = position;
        return false;
    }
};

}  // namespace

std::vector<PathChange> comparePaths(std::string_view before, std::string_view after) {
    if (before.size() + after.size() > kPathBytesMax || !isJson(before) || !isJson(after)) return {};
    PathComparison comparison;
    comparison.compare("", JsonPartReader(before).read(), JsonPartReader(after).read());
    return std::move(comparison.changes);
}

std::optional<JsonFault> jsonFault(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    if (first == std::string_view::npos || (text[first] != '{' && text[first] != '[')) return std::nullopt;
    FaultFinder finder;
    if (nlohmann::json::sax_parse(text, &finder) || !finder.at) return JsonFault();
    const std::string_view read = text.substr(0, std::min(*finder.at, text.size()));
    const std::size_t lineBegin = read.substr(0, read.empty() ? 0 : read.size() - 1).rfind('\n') + 1;  // npos + 1 is 0
    const auto isBegin = [](char c) { return (static_cast<std::uint8_t>(c) & 0xC0) != 0x80; };
    JsonFault fault;
    fault.line = 1 + static_cast<std::size_t>(
                         std::count(read.begin(), read.begin() + static_cast<std::ptrdiff_t>(lineBegin), '\n'));
    fault.column = static_cast<std::size_t>(
        std::count_if(read.begin() + static_cast<std::ptrdiff_t>(lineBegin), read.end(), isBegin));
    return fault;
}

}  // namespace raftarium::gui
