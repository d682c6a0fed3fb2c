// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// isSecret() recognizes a Kubernetes Secret without decoding it. Previews leave out such a value, because they are too
// short to be decoded and masked. inspect/values/secrets.h builds on this for whole values.
#pragma once

#include <string_view>

namespace raftarium::telemetry {

// The key is PREFIX/secrets/NAMESPACE/NAME. Under another prefix than Kubernetes's or OpenShift's, the value decides.
inline bool isSecret(std::string_view key, std::string_view value) {
    if (!key.contains("/secrets/")) return false;
    return key.contains("/registry/secrets/") || key.starts_with("/kubernetes.io/secrets/") ||
           value.starts_with(std::string_view("k8s\0", 4)) || value.contains("\"Secret\"") ||
           value.contains("DkindFSecret");
}

}  // namespace raftarium::telemetry
