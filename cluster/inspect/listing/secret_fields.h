// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The fields of requests whose values are never shown: whoever prints one prints "***" in its place.
#pragma once

#include <google/protobuf/descriptor.h>

namespace raftarium::inspect {

inline bool isSecret(const google::protobuf::FieldDescriptor& field) {
    return field.name() == "password" || field.name() == "hashedPassword" || field.name() == "simple_token";
}

}  // namespace raftarium::inspect
