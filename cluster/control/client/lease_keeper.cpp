// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/lease_keeper.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace raftarium::client {
namespace {

using std::chrono::milliseconds;

constexpr base::Nanoseconds kRenewRetryDelayNs = 250 * base::kMillisecond,
                            kRenewIntervalMinNs = 500 * base::kMillisecond;

constexpr std::int64_t kLongestTtlSeconds = 1'000'000'000;  // keeps the sums below from overflowing

bool isTransientLeaseError(const base::Error& error) {
    return error.code == base::Errc::unavailable || error.code == base::Errc::timeout;
}

}  // namespace

base::Status keepLeaseAlive(EtcdClient& client, std::int64_t id, milliseconds patience,
                            const std::function<base::Status(const LeaseInfo&)>& onRenewed, std::stop_token stop) {
    const clock::ClusterClock& clock = client.clock();
    base::Nanoseconds until = clock.monotonicNow() + patience.count() * base::kMillisecond;
    while (!stop.stop_requested()) {
        const auto lease = client.leaseKeepAliveOnce(id);
        const base::Nanoseconds now = clock.monotonicNow();
        if (lease) {
            const base::Nanoseconds life = std::min(lease->ttl, kLongestTtlSeconds) * base::kSecond;
            until = now + life;
            if (auto went = onRenewed(*lease); !went) return went;
            clock.sleepUntil(now + std::max(life / 3, kRenewIntervalMinNs), stop);
        } else if (!isTransientLeaseError(lease.error()) || clock.hasReached(until)) {
            return lease.error();
        } else {
            clock.sleepUntil(now + kRenewRetryDelayNs, stop);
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
