// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions decode the Kubernetes messages that have their own JSON form, such as Time and Quantity.
#pragma once

#include "cluster/inspect/values/field_builder.h"

namespace raftarium::inspect::values {

// `typeName` is the full name of the well-formed `message`. Returns nullopt if the type has no form of its own, or if
// the message does not fit that form.
std::optional<DecodedField> customJsonForm(std::string_view typeName, std::string_view message, DecodeContext& context);

DecodedField base64Field(std::string_view bytes);

}  // namespace raftarium::inspect::values
