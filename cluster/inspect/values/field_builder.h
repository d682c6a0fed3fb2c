// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has what the decoders share: their limits, their state, and functions that create fields.
#pragma once

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/inspect/values/decoded_field.h"

namespace raftarium::inspect::values {

using Fields = std::vector<DecodedField>;
using FieldType = DecodedField::Type;

inline constexpr std::size_t kFieldsMax = 200'000;
inline constexpr int kMessageDepthMax = 32;

struct DecodeContext {
    std::string_view stored;  // the whole value, to which offsets refer
    std::size_t fieldCount = 0;
    bool hasUnknownFields = false;

    bool overLimit() const { return fieldCount > kFieldsMax; }
    // Counts a field, and returns false if there are too many.
    bool countField() { return ++fieldCount <= kFieldsMax; }
    // Sets the offset and size of `field` to those of the reader's current field. `message` is a part of `stored`.
    void locate(DecodedField& field, std::string_view message, const base::FieldReader& reader) const;
};

DecodedField stringField(std::string_view bytes);  // invalid UTF-8 is escaped as in base::byteText()
DecodedField literalField(std::string text);
DecodedField parentField(FieldType type, Fields children = {});

// Appends a child and extends the parent's byte range to include it.
void appendChild(DecodedField& parent, DecodedField child);

// Keeps only the last field of each name, because JSON and protobuf parsers do the same.
void removeDuplicateNames(Fields& fields);

}  // namespace raftarium::inspect::values
