// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These types describe a request to connect to a cluster (connect.h), and its result.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/credentials.h"
#include "cluster/control/controller.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::control {

inline constexpr int kDefaultRequestsPerSecond = 50;

struct ConnectRequest {
    // Client URLs of one cluster, in the forms that etcdctl's --endpoints accepts. At least one must respond.
    std::vector<std::string> urls;
    // `readOnly` is ignored, and a `maxRequestsPerSecond` of 0 means kDefaultRequestsPerSecond.
    client::Credentials credentials;
    // If false, a user who may not read the keys still connects, and sees only the members.
    bool requireKeys = true;
};

enum class ConnectFailure : std::uint8_t {
    none,
    invalidRequest,  // a malformed URL, an unreadable certificate file, or URLs of different clusters
    unreachable,
    tlsMismatch,  // TLS on one side only, or one side rejects the other's certificate
    notEtcd,      // something responds, but not with etcd's v3 client API
    needsPassword,
    wrongPassword,
    needsKeyPrefix,  // the user may not read all keys, or not those with Credentials::keyPrefix
};

struct ConnectResult {
    std::unique_ptr<Cluster> cluster;  // null after a failure
    ConnectFailure failure = ConnectFailure::none;
    base::Error error = {};  // explains the failure; `said` has the translatable text
};

}  // namespace raftarium::control
