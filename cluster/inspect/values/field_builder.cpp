// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/field_builder.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/text_encoding.h"

#include <algorithm>
#include <map>

namespace raftarium::inspect::values {

void DecodeContext::locate(DecodedField& field, std::string_view message, const base::FieldReader& reader) const {
    field.offset = static_cast<std::size_t>(message.data() - stored.data()) + reader.start();
    field.size = reader.end() - reader.start();
}

DecodedField stringField(std::string_view bytes) {
    DecodedField field;
    field.value = base::isValidUtf8(bytes) ? std::string(bytes) : base::byteText(bytes);
    return field;
}

DecodedField literalField(std::string text) {
    DecodedField field;
    field.type = FieldType::literal;
    field.value = std::move(text);
    return field;
}

DecodedField parentField(FieldType type, Fields children) {
    DecodedField field;
    field.type = type;
    field.children = std::move(children);
    return field;
}

void appendChild(DecodedField& parent, DecodedField child) {
    if (parent.children.empty()) parent.offset = child.offset;
    parent.size = child.offset + child.size - parent.offset;
    parent.children.push_back(std::move(child));
}

void removeDuplicateNames(Fields& fields) {
    if (fields.size() < 2) return;
    std::map<std::string_view, std::size_t> lastIndex;
    for (std::size_t i = 0; i < fields.size(); ++i) lastIndex[fields[i].name] = i;
    if (lastIndex.size() == fields.size()) return;
    std::vector<std::size_t> kept;
    for (const auto& entry : lastIndex) kept.push_back(entry.second);
    std::sort(kept.begin(), kept.end());
    Fields unique;
    for (const std::size_t index : kept) unique.push_back(std::move(fields[index]));
    fields = std::move(unique);
}

}  // namespace raftarium::inspect::values
