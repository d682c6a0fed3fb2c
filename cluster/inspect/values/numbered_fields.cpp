// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/numbered_fields.h"

#include "cluster/common/base/text_encoding.h"

#include <algorithm>
#include <map>

namespace raftarium::inspect::values {
namespace {

constexpr std::uint32_t kLikelyFieldNumberMax = 2047;  // the largest with a two-byte tag

bool isBinaryByte(char byte) {
    return static_cast<unsigned char>(byte) < 0x20 && byte != '\t' && byte != '\n' && byte != '\r' && byte != '\f' &&
           byte != '\x1b';
}

bool hasLikelyFields(std::string_view bytes) {
    base::FieldReader reader(bytes);
    while (reader.next()) {
        std::size_t size = base::varintSize(std::uint64_t{reader.number()} << 3) + reader.bytes().size();
        if (reader.isVarint() || reader.isBytes()) size += base::varintSize(reader.integer());
        if (reader.number() > kLikelyFieldNumberMax || size != reader.end() - reader.start()) return false;
    }
    return reader.ok();
}

// Many messages start with a string in field 1, whose tag is a line feed, and have only printable bytes after it.
bool startsWithFieldOne(std::string_view bytes) { return bytes.starts_with('\n') && hasLikelyFields(bytes); }

}  // namespace

bool looksLikeText(std::string_view bytes) {
    return std::none_of(bytes.begin(), bytes.end(), isBinaryByte) && base::isValidUtf8(bytes);
}

bool looksLikeMessage(std::string_view bytes) {
    if (std::any_of(bytes.begin(), bytes.end(), isBinaryByte)) return hasLikelyFields(bytes);
    return startsWithFieldOne(bytes) && (bytes[1] == '\f' || bytes[1] == '\x1b' || !base::isValidUtf8(bytes));
}

bool isWellFormedMessage(std::string_view bytes) {
    base::FieldReader reader(bytes);
    while (reader.next()) {
    }
    return reader.ok();
}

DecodedField guessField(const base::FieldReader& reader, DecodeContext& context, int depth) {
    // Negative numbers are more common than unsigned numbers above 2^63.
    if (reader.isVarint()) return literalField(std::to_string(static_cast<std::int64_t>(reader.integer())));
    const std::string_view bytes = reader.bytes();
    if (!reader.isBytes()) return stringField("0x" + base::hexDigits(reader.integer(), 2 * bytes.size()));
    if (depth < kMessageDepthMax && (startsWithFieldOne(bytes) || looksLikeMessage(bytes)))
        return parentField(FieldType::map, numberedFields(bytes, context, depth + 1));
    return looksLikeText(bytes) ? stringField(bytes) : stringField("0x" + base::hexBytes(bytes));
}

Fields numberedFields(std::string_view message, DecodeContext& context, int depth) {
    Fields fields;
    base::FieldReader reader(message);
    while (reader.next() && context.countField()) {
        fields.push_back(guessField(reader, context, depth));
        fields.back().name = std::to_string(reader.number());
        context.locate(fields.back(), message, reader);
    }
    return groupRepeatedFields(std::move(fields));
}

Fields groupRepeatedFields(Fields fields) {
    Fields groups;
    std::map<std::string, std::size_t> indexes;
    for (DecodedField& field : fields) {
        const auto [entry, added] = indexes.try_emplace(std::exchange(field.name, {}), groups.size());
        if (added) groups.push_back(parentField(FieldType::list));
        appendChild(groups[entry->second], std::move(field));
    }
    for (const auto& [name, index] : indexes) {
        DecodedField& group = groups[index];
        if (group.children.size() == 1) group = DecodedField(std::move(group.children.front()));
        group.name = name;
    }
    return groups;
}

}  // namespace raftarium::inspect::values
