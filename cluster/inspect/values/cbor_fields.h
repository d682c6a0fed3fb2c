// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// parseCborFields() reads the CBOR in which Kubernetes can store custom resources. Kubernetes writes all strings, even
// map keys, as byte strings, which nlohmann's CBOR parser rejects.
#pragma once

#include "cluster/inspect/values/field_builder.h"

#include <optional>

namespace raftarium::inspect::values {

inline constexpr std::string_view kCborMagic = "\xD9\xD9\xF7";  // the self-described CBOR tag

// Returns the map or list in `context.stored`. Returns nullopt if it is malformed, exceeds a limit, or has an item of
// indefinite length, which Kubernetes does not write.
std::optional<DecodedField> parseCborFields(DecodeContext& context);

}  // namespace raftarium::inspect::values
