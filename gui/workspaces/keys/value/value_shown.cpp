// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of ValueLines that decodes one or two values and prints them in the chosen format.
#include "cluster/inspect/values/field_changes.h"
#include "cluster/inspect/values/value_format.h"
#include "gui/workspaces/keys/value/value_lines.h"

#include <algorithm>
#include <optional>

namespace raftarium::gui {

namespace {

constexpr int kHexWide = 76;  // the columns that sixteen bytes take

bool hasSecretField(const std::vector<inspect::DecodedField>& fields) {
    return std::ranges::any_of(fields,
                               [](const auto& field) { return field.secret || hasSecretField(field.children); });
}

struct ParsedValue {
    explicit ParsedValue(const std::string& value)
        : bytes(value), decoded(inspect::decodeValue(value)), json(isJson(value)), text(isPlainText(value)) {}
    bool structured() const { return !decoded.fields.empty(); }
    bool secret() const { return decoded.kind == "Secret" || hasSecretField(decoded.fields); }
    // Only YAML can mask single fields, and only if the decoder found them.
    bool maskable() const { return !secret() || hasSecretField(decoded.fields); }

    const std::string& bytes;
    inspect::DecodedValue decoded;
    bool json, text;
};

DiffText yamlText(const inspect::DecodedValue& value, bool revealed) {
    DiffText text;
    for (inspect::YamlLine& line : inspect::yamlLines(value)) {
        text.folded.push_back(line.folded);
        text.secretFrom.push_back(line.secret && !revealed ? line.valueColumn : std::string::npos);
        text.lines.push_back(std::move(line.text));
    }
    return text;
}

DiffText printedText(const ParsedValue& value, ValueLines::Form form, int columns, bool revealed) {
    if (form == ValueLines::Decoded && value.structured()) return yamlText(value.decoded, revealed);
    DiffText text;
    if (form == ValueLines::Json && value.json)
        text.lines = valueLines(value.bytes, ValueForm::json);
    else if (form == ValueLines::Json && value.structured())
        text.lines = valueLines(inspect::valueAsJson(value.decoded), ValueForm::json);
    else if (form == ValueLines::Hex || (form == ValueLines::Decoded && !value.text))
        text.lines = valueLines(value.bytes, ValueForm::hex, columns >= kHexWide ? 16 : 8);
    else
        text.lines =
            valueLines(value.bytes, form == ValueLines::Escaped || !value.text ? ValueForm::escaped : ValueForm::text);
    return text;
}

std::vector<PathChange> decodedPaths(const ParsedValue& before, const ParsedValue& after, bool hideSecrets) {
    std::vector<PathChange> paths;
    const auto shown = [&](const inspect::FieldChange& change, const std::string& value) {
        return change.secret && hideSecrets && !value.empty() ? std::string("••••••••")
                                                              : QString::fromStdString(value).left(400).toStdString();
    };
    for (const inspect::FieldChange& change : compareFields(before.decoded, after.decoded))
        if (!change.folded)
            paths.push_back({change.sign, change.path, shown(change, change.before), shown(change, change.after)});
    return paths;
}

}  // namespace

ValueLines::Shown ValueLines::show(const std::string* before, const std::string& after, Form form, int columns,
                                   bool revealed) {
    const ParsedValue now(after);
    std::optional<ParsedValue> other;
    if (before && *before != after) other.emplace(*before);
    const ParsedValue& old = other ? *other : now;

    Shown out;
    out.json = now.json && old.json;
    out.text = now.text && old.text;
    out.same = before && !other;
    out.secret = now.secret() || old.secret();
    out.structured = now.structured() && old.structured();
    out.identity = {now.decoded.format, now.decoded.apiVersion, now.decoded.kind, {}, now.decoded.note};
    const bool decodes = out.secret || (now.structured() && (!now.json || !now.decoded.kind.empty()));
    out.form = form != Automatic ? form : decodes ? Decoded : out.json ? Json : out.text ? Text : Hex;
    const bool hideSecrets = out.secret && !revealed;
    out.concealed = hideSecrets && !(out.form == Decoded && now.maskable() && old.maskable());
    if (other && out.json && !hideSecrets)
        out.paths = comparePaths(old.bytes, after);
    else if (other && out.structured)
        out.paths = decodedPaths(old, now, hideSecrets);
    if (out.concealed) return out;

    const DiffText oldText = other ? printedText(old, out.form, columns, revealed) : DiffText();
    const bool indented = (out.form == Decoded || out.form == Json) && (now.structured() || now.json);
    out.lines =
        diffRows(other ? &oldText : nullptr, printedText(now, out.form, columns, revealed), {columns, indented});
    return out;
}

}  // namespace raftarium::gui
