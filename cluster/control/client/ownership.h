// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions implement locks and elections with keys alone. Each client puts PREFIX/LEASE, and the oldest of these
// keys is the owner. etcd's clients do the same, so they share one queue with ours.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_client.h"

#include <cstdint>
#include <functional>
#include <stop_token>
#include <string>

namespace raftarium::client {

struct Ownership {
    std::string key;
    Header header;  // from the response that confirmed the ownership
};

// Puts the key and waits until it is the owner. If a stop is requested first, deletes the key and returns
// Errc::aborted.
base::Result<Ownership> acquireOwnership(EtcdClient& client, const std::string& prefix, std::int64_t lease,
                                         const std::string& value, const std::stop_token& stop);

// Calls `onOwner` with the current owner, and again whenever the owner or its value changes. Returns when a stop is
// requested or a request fails.
base::Status observeOwner(EtcdClient& client, const std::string& prefix,
                          const std::function<void(const RangeResult&)>& onOwner, const std::stop_token& stop);

}  // namespace raftarium::client
