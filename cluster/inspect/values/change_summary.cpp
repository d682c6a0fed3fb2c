// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/change_summary.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/text_encoding.h"
#include "cluster/inspect/values/compare_lines.h"
#include "cluster/inspect/values/field_changes.h"
#include "cluster/inspect/values/numbered_fields.h"
#include "cluster/inspect/values/secrets.h"
#include "cluster/inspect/values/value_format.h"

#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>

namespace raftarium::inspect {

namespace summary {
namespace {

// These count characters. The first leaves out "(+3 more)".
constexpr std::size_t kLength = 36, kValueLength = 24, kPairLength = 20, kNameLength = 200;

bool startsCharacter(char byte) { return (static_cast<std::uint8_t>(byte) & 0xC0) != 0x80; }
std::size_t lengthOf(std::string_view text) {
    return static_cast<std::size_t>(std::ranges::count_if(text, startsCharacter));
}
base::Text verbatim(std::string text) { return {{"", "{0}"}, {std::move(text)}}; }

std::string shortened(const std::string& text, std::size_t length) {
    if (text.empty()) return "\"\"";
    std::size_t end = 0;
    for (std::size_t count = 0; end < text.size() && (!startsCharacter(text[end]) || ++count < length);) ++end;
    return absl::StrReplaceAll(lengthOf(text) > length ? text.substr(0, end) + "…" : text, {{"\n", "␤"}});
}

std::string sectionOf(const FieldChange& change) { return change.path.substr(0, change.path.find('.')); }
int rankOf(const FieldChange& change) {
    return sectionOf(change) == "metadata" ? 2 : sectionOf(change) == "status" ? 1 : 0;
}

// A long pair shows only the new value, starting at the part that differs: "→ 1.9.0" for an image.
std::string transition(const std::string& before, const std::string& after) {
    if (lengthOf(before) + lengthOf(after) <= kPairLength)
        return shortened(before, kValueLength) + " → " + shortened(after, kValueLength);
    const bool isTime =
        after.ends_with('Z') && after.find('T') == std::string_view("2026-01-01").size() && after[4] == '-';
    if (isTime && lengthOf(after) > kValueLength)
        return "→ " + shortened(after.substr(0, after.find('.')) + "Z", kValueLength);
    const bool whole = lengthOf(after) <= kValueLength && after.find('/') == std::string::npos;
    auto start = whole ? 0 : static_cast<std::size_t>(std::ranges::mismatch(before, after).in1 - before.begin());
    while (start > 0 && std::string_view(":/ \n").find(after[start - 1]) == std::string_view::npos) --start;
    return "→ " + shortened(start < after.size() ? after.substr(start) : after, kValueLength);
}

base::Text ofField(const FieldChange& change, bool kubernetes) {
    // A field of the spec is recognizable by its name. Other fields keep their section.
    const std::string section = sectionOf(change);
    const bool nameOnly = (kubernetes && section == "spec") || section == change.path;
    const std::string name = shortened(nameOnly                                 ? change.name
                                       : change.path.size() <= kValueLength + 4 ? change.path
                                                                                : section + "…" + change.name,
                                       kNameLength);
    if (change.sign == '+') return {RAFTARIUM_TEXT("History", "{0} added"), {name}};
    if (change.sign == '-') return {RAFTARIUM_TEXT("History", "{0} removed"), {name}};
    if (change.secret || (change.before.empty() && change.after.empty()))
        return {RAFTARIUM_TEXT("History", "{0} changed"), {name}};
    return verbatim(name + ' ' + transition(change.before, change.after));
}

base::Text ofFields(std::vector<FieldChange> changes, bool kubernetes) {
    if (changes.empty()) return {RAFTARIUM_TEXT("History", "Same fields, different bytes"), {}};
    std::erase_if(changes, [](const FieldChange& change) { return change.folded; });
    if (changes.empty()) return {RAFTARIUM_TEXT("History", "{0} changed"), {"managedFields"}};
    if (kubernetes) std::ranges::stable_sort(changes, {}, rankOf);
    base::Text text = ofField(changes.front(), kubernetes);
    for (std::size_t listed = 1; listed < changes.size(); ++listed) {
        const base::Text longer{{"", "{0}, {1}"}, {text, ofField(changes[listed], kubernetes)}};
        if (lengthOf(longer.english()) > kLength)
            return {RAFTARIUM_TEXT("History", "{0} (+{1} more)"), {text, changes.size() - listed}};
        text = longer;
    }
    return text;
}

base::Text ofText(const std::string& before, const std::string& after) {
    const std::vector<std::string> oldLines = absl::StrSplit(before, '\n'), newLines = absl::StrSplit(after, '\n');
    if (oldLines.size() == 1 && newLines.size() == 1) return verbatim(transition(before, after));
    const std::vector<LineChange> changes = compareLines(oldLines, newLines);
    return {RAFTARIUM_TEXT("History", "Lines: {0} added, {1} removed"),
            {std::ranges::count(changes, '+', &LineChange::sign), std::ranges::count(changes, '-', &LineChange::sign)}};
}

// Returns the value if it is text. UTF-16 with a byte order mark is converted, and other bytes stay as they are.
std::optional<std::string> asText(const std::string& value) {
    if (values::looksLikeText(value)) return value;
    std::string text = base::decodeText(value);
    const auto isControl = [](unsigned char byte) {
        return byte < ' ' && byte != '\t' && byte != '\n' && byte != '\r' && byte != '\x1b';
    };
    return std::ranges::any_of(text, isControl) ? std::nullopt : std::optional(std::move(text));
}

// Only a decoded Secret shows which of its fields are secret.
bool isOpaqueSecret(std::string_view key, std::string_view value, const DecodedValue& decoded) {
    return (decoded.kind != "Secret" || decoded.apiVersion != "v1") && isSecretValue(key, value);
}

// Unlike in a key, leading spaces need no escape, because they are indentation.
std::string lineText(const std::string& line) {
    const std::size_t indentation = std::min(line.find_first_not_of(' '), line.size());
    return line.substr(0, indentation) + base::byteText(line.substr(indentation));
}

struct Lines {
    Lines(std::string_view key, const std::string* value, bool showsSecrets) {
        if (!value) return;
        const DecodedValue decoded = decodeValue(*value);
        if (!showsSecrets && isOpaqueSecret(key, *value, decoded)) {
            compared = {*value};
            shown = {kMask};
            return;
        }
        for (const YamlLine& line : yamlLines(decoded)) {
            if (line.folded) continue;
            compared.push_back(line.text);
            shown.push_back(line.secret && !showsSecrets ? line.text.substr(0, line.valueColumn) + kMask : line.text);
        }
        if (!compared.empty()) return;
        const auto text =
            decoded.kind.empty() && decoded.format != ValueFormat::encrypted ? asText(*value) : std::nullopt;
        if (!text) {
            compared = {*value};
            shown = {"(" + std::to_string(value->size()) + " bytes)"};
            return;
        }
        compared = absl::StrSplit(*text, '\n');
        for (const std::string& line : compared) shown.push_back(lineText(line));
    }
    std::vector<std::string> compared, shown;
};

}  // namespace
}  // namespace summary

base::Text summarizeChange(std::string_view key, const std::string& before, const std::string& after) {
    if (before == after) return {RAFTARIUM_TEXT("History", "Same value"), {}};
    const DecodedValue old = decodeValue(before), now = decodeValue(after);
    if (summary::isOpaqueSecret(key, before, old) || summary::isOpaqueSecret(key, after, now))
        return {RAFTARIUM_TEXT("History", "Value changed"), {}};
    if (!old.fields.empty() && !now.fields.empty() && old.format == now.format && old.kind == now.kind)
        return summary::ofFields(compareFields(old, now), !now.kind.empty());
    if (old.kind.empty() && now.kind.empty() && values::looksLikeText(before) && values::looksLikeText(after))
        return summary::ofText(before, after);
    return {RAFTARIUM_TEXT("History", "Value changed"), {}};
}

std::vector<std::string> diffLines(std::string_view key, const std::string* before, const std::string* after,
                                   bool showsSecrets) {
    const summary::Lines old(key, before, showsSecrets), now(key, after, showsSecrets);
    const std::vector<LineChange> changes = compareLines(old.compared, now.compared);
    const auto differs = [&](std::size_t i) { return i < changes.size() && changes[i].sign != ' '; };
    std::vector<std::string> lines;
    for (std::size_t i = 0; i < changes.size(); ++i)
        if (differs(i - 1) || differs(i) || differs(i + 1))
            lines.push_back(std::string{changes[i].sign, ' '} +
                            (changes[i].sign == '-' ? old : now).shown[changes[i].line]);
    return lines;
}

}  // namespace raftarium::inspect
