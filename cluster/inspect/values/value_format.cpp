// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/value_format.h"

#include "cluster/inspect/values/field_builder.h"
#include "cluster/inspect/values/scalar_quoting.h"

#include <algorithm>

namespace raftarium::inspect {
namespace values {
namespace {

constexpr std::size_t kYamlKeyBytesMax = 1000;  // parsers need a "?" before a key of more than 1024 characters
constexpr std::size_t kPathBytesMax = 1000;     // every line has a copy of its path

FieldType rootType(const Fields& fields) {
    const auto isItem = [](const DecodedField& field) { return field.name.empty(); };
    return std::all_of(fields.begin(), fields.end(), isItem) ? FieldType::list : FieldType::map;
}

std::string childPath(const std::string& parent, const std::string& step) {
    if (parent.size() + step.size() <= kPathBytesMax) return parent + step;
    return parent.ends_with("…") ? parent : parent + "…";
}

class YamlWriter {
public:
    // `lead` replaces the indentation of the first line. It holds the dashes of the list items that start there.
    void writeChildren(const Fields& fields, FieldType type, std::string lead, const YamlLine& parent) {
        const std::size_t indent = lead.size();
        for (std::size_t i = 0; i < fields.size(); ++i) {
            const DecodedField& field = fields[i];
            const std::string step =
                type == FieldType::list ? "[" + std::to_string(i) + "]" : (parent.path.empty() ? "" : ".") + field.name;
            YamlLine line;
            line.text = std::exchange(lead, std::string(indent, ' '));
            line.path = childPath(parent.path, step);
            line.folded = parent.folded;
            line.secret = parent.secret || field.secret;
            if (type == FieldType::list) {
                writeItem(field, std::move(line), indent);
            } else {
                writeEntry(field, std::move(line), indent);
            }
        }
    }

    std::vector<YamlLine> lines;

private:
    void writeItem(const DecodedField& field, YamlLine line, std::size_t indent) {
        line.text += "- ";
        line.folded = line.folded || field.folded;
        if (field.children.empty()) return writeScalar(field, std::move(line), indent);
        writeChildren(field.children, field.type, line.text, line);
    }

    void writeEntry(const DecodedField& field, YamlLine line, std::size_t indent) {
        const std::string key = yamlString(field.name);
        if (key.size() > kYamlKeyBytesMax) {
            addWithoutValue(line, line.text + "? " + key);
            line.text = std::string(indent, ' ') + ":";
        } else {
            line.text += key + ":";
        }
        if (field.children.empty()) {
            line.text += ' ';
            return writeScalar(field, std::move(line), indent);
        }
        addWithoutValue(line, line.text);
        line.folded = line.folded || field.folded;
        // Like kubectl, do not indent a list under its key.
        const std::size_t childIndent = field.type == FieldType::list ? indent : indent + 2;
        writeChildren(field.children, field.type, std::string(childIndent, ' '), line);
    }

    void writeScalar(const DecodedField& field, YamlLine line, std::size_t indent) {
        if (field.type == FieldType::string && fitsYamlBlock(field.value) && hasRoomForLines(field.value))
            return writeBlock(field.value, std::move(line), indent + 2);
        line.valueColumn = line.text.size();
        switch (field.type) {
            case FieldType::string:
                line.text += yamlString(field.value);
                break;
            case FieldType::literal:
                line.text += yamlLiteral(field.value);
                break;
            case FieldType::map:
                line.text += "{}";
                break;
            case FieldType::list:
                line.text += "[]";
                break;
        }
        lines.push_back(std::move(line));
    }

    bool hasRoomForLines(std::string_view text) const {
        return lines.size() + static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) < kFieldsMax;
    }

    void writeBlock(std::string_view text, YamlLine line, std::size_t indent) {
        addWithoutValue(line, line.text + (text.ends_with('\n') ? "|" : "|-"));
        while (!text.empty()) {
            const std::string_view row = text.substr(0, text.find('\n'));
            text.remove_prefix(std::min(text.size(), row.size() + 1));
            line.valueColumn = row.empty() ? 0 : indent;
            line.text.assign(line.valueColumn, ' ').append(row);
            lines.push_back(line);
        }
    }

    void addWithoutValue(const YamlLine& line, const std::string& text) {
        lines.push_back({.text = text, .path = line.path, .folded = line.folded, .valueColumn = text.size()});
    }
};

void appendJsonChildren(std::string& out, const Fields& fields, FieldType type, std::size_t indent) {
    out += type == FieldType::list ? '[' : '{';
    for (const DecodedField& field : fields) {
        out.append(&field == fields.data() ? "\n" : ",\n").append(indent + 2, ' ');
        if (type == FieldType::map) out += doubleQuoted(field.name) + ": ";
        if (field.type == FieldType::string) {
            out += doubleQuoted(field.value);
        } else if (field.type == FieldType::literal) {
            out += field.value;
        } else {
            appendJsonChildren(out, field.children, field.type, indent + 2);
        }
    }
    if (!fields.empty()) out.append("\n").append(indent, ' ');
    out += type == FieldType::list ? ']' : '}';
}

}  // namespace
}  // namespace values

std::vector<YamlLine> yamlLines(const DecodedValue& value) {
    values::YamlWriter writer;
    writer.writeChildren(value.fields, values::rootType(value.fields), "", {});
    return std::move(writer.lines);
}

std::string valueAsYaml(const DecodedValue& value) {
    std::string out;
    for (const YamlLine& line : yamlLines(value)) out.append(line.text).append("\n");
    return out;
}

std::string valueAsJson(const DecodedValue& value) {
    std::string out;
    if (!value.fields.empty()) values::appendJsonChildren(out, value.fields, values::rootType(value.fields), 0);
    return out;
}

}  // namespace raftarium::inspect
