// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions recognize a protobuf message without a schema and decode it by field number.
#pragma once

#include "cluster/inspect/values/field_builder.h"

namespace raftarium::inspect::values {

// Returns true for UTF-8 without control characters other than white space and terminal escapes.
bool looksLikeText(std::string_view bytes);

// Short text often parses as protobuf ("hi" is field 13 with the value 105), so this also requires a byte that text
// does not have, small field numbers, and the shortest encoding of every number.
bool looksLikeMessage(std::string_view bytes);

bool isWellFormedMessage(std::string_view bytes);

// Decodes the reader's current field as a number, text, a nested message or hex. It sets neither name nor offset.
DecodedField guessField(const base::FieldReader& reader, DecodeContext& context, int depth);

// A field that occurs more than once becomes a list.
Fields numberedFields(std::string_view message, DecodeContext& context, int depth);

// Turns the fields that share a name into one list.
Fields groupRepeatedFields(Fields fields);

}  // namespace raftarium::inspect::values
