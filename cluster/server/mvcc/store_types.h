// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The options of the store, and what it reports about itself. Plain values.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/server/mvcc/side_work.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::mvcc {

inline constexpr std::int64_t kDefaultQuotaBytes = std::int64_t{2} << 30;

struct StoreOptions {
    std::int64_t minLeaseTtlSeconds = 2;  // ceil(1.5 x election timeout)
    std::int64_t quotaBytes = 0;          // 0 = 2 GiB, < 0 = none
    int maxTxnOps = 128;
    // Keeps remaining TTLs in the lease rows, so that a restart does not lose them.
    bool persistLeaseCheckpoints = false;
    std::size_t compactionRowsPerStep = 1000;
    std::size_t scanKeysPerStep = 1000;  // index entries that a StoreScanner examines in one hold of the gate
    std::size_t watchersPerSyncStep = 512;
    std::size_t watchRevisionsPerBatch = 1000;
    base::Nanoseconds watchProgressInterval = 600 * base::kSecond;
    std::function<std::unique_ptr<SideWork>()> sideWork;  // makes a helper for opening a large store; empty: none
};

// The background work that a step skips.
struct BackgroundHolds {
    bool catchUp = false;     // of unsynced watchers
    bool compaction = false;  // the removal of rows
};

// Counts since the store was made, for metrics; the last ones are as of now.
struct StoreFigures {
    std::uint64_t puts = 0;  // operations, also those within transactions
    std::uint64_t deletes = 0;
    std::uint64_t ranges = 0;
    std::uint64_t txns = 0;      // transactions with more than one operation
    std::uint64_t putBytes = 0;  // keys and values of puts
    std::uint64_t eventsSent = 0;
    std::uint64_t leasesGranted = 0;
    std::uint64_t leasesRevoked = 0;
    std::uint64_t leasesRenewed = 0;
    std::uint64_t leasesExpired = 0;  // reported by expiredLeases() for the first time
    // Leases granted with a TTL of at most 2^i seconds that is above the half of it; the last: longer ones.
    static constexpr std::size_t kTtlBuckets = 25;
    std::array<std::uint64_t, kTtlBuckets> leaseTtls{};
    std::uint64_t leaseTtlSecondsSum = 0;
    std::uint64_t compactedRows = 0;

    std::uint64_t keys = 0;  // with a stored history, deleted ones included
    std::uint64_t liveKeys = 0;
    std::uint64_t watchStreams = 0;
    std::uint64_t watchers = 0;
    std::uint64_t slowWatchers = 0;   // that do not follow the store: unsynced, or refused by their client
    std::uint64_t pendingEvents = 0;  // kept for clients that take no more
};

struct HashKvResult {
    std::uint32_t hash = 0;
    std::int64_t revision = 0;         // current one
    std::int64_t compactRevision = 0;  // of the compaction that the hash takes into account; -1: never compacted
    std::int64_t hashRevision = 0;     // the one hashed
};

struct LeaseView {
    std::int64_t id = 0;
    std::int64_t grantedTtlSeconds = 0;
    std::int64_t remainingTtlSeconds = 0;  // whole seconds; granted TTL where this node does not count
    // Of the last checkpoint, 0 = none. A renewal must clear it with a checkpoint of 0.
    std::int64_t checkpointedTtlSeconds = 0;
    base::Nanoseconds deadline = 0;  // 0 = not counted here
    std::vector<std::string> keys;
};

}  // namespace raftarium::mvcc
