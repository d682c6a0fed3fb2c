// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/client/lease_keeper.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <utility>

namespace raftarium::client {
namespace {

using Steady = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr milliseconds kRenewRetryDelay{250}, kRenewIntervalMin{500};

bool isTransientLeaseError(const base::Error& error) {
    return error.code == base::Errc::unavailable || error.code == base::Errc::timeout;
}

// Returns early if a stop is requested.
void sleepUntil(Steady::time_point until, const std::stop_token& stop) {
    std::mutex mutex;
    std::condition_variable_any woken;
    std::unique_lock lock(mutex);
    woken.wait_until(lock, stop, until, [] { return false; });
}

}  // namespace

base::Status keepLeaseAlive(EtcdClient& client, std::int64_t id, milliseconds patience,
                            const std::function<base::Status(const LeaseInfo&)>& onRenewed, std::stop_token stop) {
    auto until = Steady::now() + patience;
    while (!stop.stop_requested()) {
        const auto lease = client.leaseKeepAliveOnce(id);
        const auto now = Steady::now();
        if (lease) {
            const milliseconds life = std::chrono::seconds(lease->ttl);
            until = now + life;
            if (auto went = onRenewed(*lease); !went) return went;
            sleepUntil(now + std::max(life / 3, kRenewIntervalMin), stop);
        } else if (!isTransientLeaseError(lease.error()) || now >= until) {
            return lease.error();
        } else {
            sleepUntil(now + kRenewRetryDelay, stop);
        }
    }
    return {};
}

base::Result<std::unique_ptr<LeaseKeeper>> LeaseKeeper::begin(EtcdClient& client, std::int64_t ttlSeconds) {
    const auto granted = client.leaseGrant(ttlSeconds);
    if (!granted) return granted.error();
    return std::unique_ptr<LeaseKeeper>(new LeaseKeeper(client, granted->id, granted->ttl));
}

LeaseKeeper::LeaseKeeper(EtcdClient& client, std::int64_t id, std::int64_t ttlSeconds)
    : m_client(client), m_id(id), m_thread([this, ttlSeconds](const std::stop_token& stop) {
          const auto nothing = [](const LeaseInfo&) { return base::Status(); };
          if (!keepLeaseAlive(m_client, m_id, std::chrono::seconds(ttlSeconds), nothing, stop)) m_ended.request_stop();
      }) {}

LeaseKeeper::~LeaseKeeper() {
    m_thread.request_stop();
    m_thread.join();
    if (!m_ended.stop_requested()) static_cast<void>(m_client.leaseRevoke(m_id));  // otherwise it expires
}

}  // namespace raftarium::client
