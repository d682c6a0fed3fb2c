// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// isSecretValue() decides for every listing which stored values are masked. It never guesses from other values.
#pragma once

#include "cluster/common/telemetry/secret_key.h"
#include "cluster/inspect/values/decoded_value.h"

namespace raftarium::inspect {

inline constexpr const char* kMask = "***";

// Returns true for a Kubernetes Secret, even a damaged one, and for a user of etcd's v2 API, which has a password hash.
inline bool isSecretValue(std::string_view key, std::string_view value) {
    if (value.empty()) return false;
    if (telemetry::isSecret(key, value) || (key.starts_with("/2/users/") && value.contains("\"password\"")))
        return true;
    return value.contains("Secret") && identifyValue(value).kind == "Secret";
}

// Returns true if an excerpt of the value's bytes may be shown, and is readable. A Kubernetes object is named instead.
inline bool isShownAsText(std::string_view key, std::string_view value) {
    return !isSecretValue(key, value) && identifyValue(value).kind.empty();
}

}  // namespace raftarium::inspect
