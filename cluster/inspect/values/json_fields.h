// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read a JSON object or array as fields. Keys keep their order, and numbers keep their digits.
#pragma once

#include "cluster/inspect/values/field_builder.h"

namespace raftarium::inspect::values {

// Returns a map or a list, or nullopt if `text` is neither or exceeds a limit. With `topLevelOnly`, the whole text is
// checked, but nested maps and lists stay empty.
std::optional<DecodedField> parseJsonFields(std::string_view text, DecodeContext& context, bool topLevelOnly = false);

}  // namespace raftarium::inspect::values
