// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These plain values describe a stored value as a tree of fields (see decoded_value.h).
#pragma once

#include "cluster/common/base/text.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::inspect {

enum class ValueFormat : std::uint8_t { text, json, kubernetes, protobuf, encrypted, binary, cbor };

struct DecodedField {
    enum class Type : std::uint8_t { string, literal, map, list };  // a literal is a number, a boolean or null

    std::string name;  // a field name, a map key or a field number; empty for an item of a list
    Type type = Type::string;
    std::string value;  // of a string or literal: valid UTF-8 without quotes
    std::vector<DecodedField> children;
    // The field's bytes within the stored value, including its tag and length. The size is 0 for JSON and CBOR.
    std::size_t offset = 0, size = 0;
    bool folded = false;       // viewers start with this field folded, as they do for managedFields
    bool secret = false;       // viewers hide this value until the user reveals it
    bool notInSchema = false;  // the rest of its Kubernetes object has a schema
};

struct DecodedValue {
    ValueFormat format = ValueFormat::text;
    std::string apiVersion, kind;      // of a Kubernetes object, including a custom resource stored as JSON
    std::vector<DecodedField> fields;  // empty if the value has no structure
    std::optional<base::Text> note;    // why the value is not decoded, or only by field number
};

}  // namespace raftarium::inspect
