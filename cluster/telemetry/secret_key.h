// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// isSecretKey() recognizes the key of a Kubernetes Secret. Previews leave out such a key's value, because they are too
// short to be decoded and masked.
#pragma once

#include <string_view>

namespace raftarium::telemetry {

// The key is PREFIX/secrets/NAMESPACE/NAME. OpenShift uses the second prefix.
inline bool isSecretKey(std::string_view key) {
    return key.find("/registry/secrets/") != std::string_view::npos || key.starts_with("/kubernetes.io/secrets/");
}

}  // namespace raftarium::telemetry
