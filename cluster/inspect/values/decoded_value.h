// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// decodeValue() turns a stored value into a tree of fields: a Kubernetes object by its schema, JSON and CBOR by their
// keys, and any other protobuf message by field number. It accepts any bytes and is thread-safe.
#pragma once

#include "cluster/inspect/values/decoded_field.h"

#include <string_view>

namespace raftarium::inspect {

DecodedValue decodeValue(std::string_view bytes);

// Like decodeValue(), but leaves `fields` empty. It is fast enough to call for every row of a list.
DecodedValue identifyValue(std::string_view bytes);

}  // namespace raftarium::inspect
