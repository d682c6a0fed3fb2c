// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers keep a lease alive by renewing it after each third of its TTL, as etcd's clients do.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_client.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>

namespace raftarium::client {

// Renews the lease until a stop is requested (which is not an error), `onRenewed` fails, or the lease expires. The
// error is Errc::notFound if the lease is gone, or the connection error if no server responded for a whole TTL.
// `patience` is the timeout for the first renewal, when the TTL is not known yet.
base::Status keepLeaseAlive(EtcdClient& client, std::int64_t id, std::chrono::milliseconds patience,
                            const std::function<base::Status(const LeaseInfo&)>& onRenewed, std::stop_token stop);

// Grants a lease and keeps it alive on a thread. The destructor revokes the lease, which deletes its keys.
class LeaseKeeper {
public:
    static base::Result<std::unique_ptr<LeaseKeeper>> begin(EtcdClient& client, std::int64_t ttlSeconds);
    ~LeaseKeeper();
    LeaseKeeper(const LeaseKeeper&) = delete;
    LeaseKeeper& operator=(const LeaseKeeper&) = delete;

    std::int64_t id() const { return m_id; }
    // A stop is requested on this token when the lease expires.
    std::stop_token ended() const { return m_ended.get_token(); }

private:
    LeaseKeeper(EtcdClient& client, std::int64_t id, std::int64_t ttlSeconds);

    EtcdClient& m_client;
    const std::int64_t m_id;
    std::stop_source m_ended;
    std::jthread m_thread;
};

}  // namespace raftarium::client
