// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/flag_groups.h"

#include <algorithm>
#include <limits>

namespace raftarium::node {
namespace {

using C = Config;
using S = const std::string;
constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kMaxInt = std::numeric_limits<int>::max();
constexpr std::uint64_t kDecimalMegabyte = 1'000'000;

// For these flags, etcd treats 0 as the default value.
template <typename T>
base::Status setNumberOrDefault(T& target, S& value, std::int64_t high, T otherwise) {
    const base::Status read = setNumber(target, value, 0, high);
    if (read && target == 0) target = otherwise;
    return read;
}

base::Status setBatchInterval(C& config, S& value) {
    base::Nanoseconds interval = 0;
    if (auto status = setDuration(interval, value); !status) return status;
    config.backendBatchIntervalMs = interval == 0 ? 100 : std::max<std::int64_t>(interval / base::kMillisecond, 1);
    return {};
}

base::Status setProgressInterval(C& config, S& value) {
    const auto duration = parseDurationNs(value);
    if (!duration) return duration.error();
    config.watchProgressIntervalNs =
        *duration <= 0 ? 600 * base::kSecond : std::max(*duration, 100 * base::kMillisecond);
    return {};
}

base::Status setDefragmentThreshold(C& config, S& value) {
    std::uint64_t megabytes = 0;
    if (auto status = setNumber(megabytes, value, 0, kMaxInt); !status) return status;
    config.defragmentAtStartBytes = megabytes * kDecimalMegabyte;
    return {};
}

base::Status setCompactHashTime(C& config, S& value) {
    base::Nanoseconds every = 0;
    if (auto status = setDuration(every, value); !status) return status;
    if (every == 0) return wants("must be greater than 0");
    config.compactHashCheckNs = every;
    return {};
}

std::vector<Flag> sizeFlags() {
    const char* group = "Store";
    return {
        {"quota-backend-bytes", group,
         "maximum size of the store in bytes; 0 means 2 GiB, and a negative value disables the quota", false,
         [](C& c, S& v) { return setNumber(c.quotaBackendBytes, v, -kMax, kMax); }},
        {"max-txn-ops", group,
         "maximum number of operations in each of a transaction's compare, success and failure lists (default: 128)",
         false, [](C& c, S& v) { return setNumber(c.maxTxnOps, v, 0, kMaxInt); }},
        {"max-request-bytes", group, "maximum size of a request in bytes (default: 1572864)", false,
         [](C& c, S& v) { return setNumber(c.maxRequestBytes, v, 0, kMaxInt); }},
        {"backend-batch-interval", group, "maximum time between backend commits (default: 100ms)", false,
         setBatchInterval},
        {"backend-batch-limit", group, "maximum number of changes between backend commits (default: 10000)", false,
         [](C& c, S& v) { return setNumberOrDefault(c.backendBatchLimit, v, kMaxInt, 10'000); }},
        {"snapshot-count", group, "number of applied entries between snapshots (default: 100000)", false,
         [](C& c, S& v) { return setNumberOrDefault<std::uint64_t>(c.snapshotCount, v, kMax, 100'000); }},
        {"snapshot-catchup-entries", group,
         "number of entries to keep after a snapshot so that slow members can catch up (default: 5000)", false,
         [](C& c, S& v) { return setNumberOrDefault<std::uint64_t>(c.snapshotCatchupEntries, v, kMax, 5000); },
         FlagNames{.experimental = true, .older = "experimental-snapshot-catch-up-entries"}},
        {"max-snapshots", group, "maximum number of snapshot files to keep; 0 means unlimited (default: 5)", false,
         [](C& c, S& v) { return setNumber(c.maxSnapshots, v, 0, kMaxInt); }},
        {"max-wals", group, "maximum number of WAL segments to keep; 0 means unlimited (default: 5)", false,
         [](C& c, S& v) { return setNumber(c.maxWals, v, 0, kMaxInt); }},
        {"memory-mlock", group, "lock the store's pages in memory; requires 'ulimit -l unlimited' (default: false)",
         true, [](C& c, S& v) { return setBoolean(c.lockMemory, v); }, FlagNames{.experimental = true}},
    };
}

std::vector<Flag> upkeepFlags() {
    const char* group = "Store maintenance";
    return {
        {"auto-compaction-mode", group, "automatic compaction mode: periodic or revision (default: periodic)", false,
         [](C& c, S& v) {
             return setOneOf(c.autoCompactionMode, v.empty() ? "periodic" : v, {"periodic", "revision"});
         }},
        {"auto-compaction-retention", group,
         "amount of history to keep, given in hours or as a duration in periodic mode, and as a revision count in "
         "revision mode; 0 disables automatic compaction",
         false, [](C& c, S& v) { return setPath(c.autoCompactionRetention, v.empty() ? "0" : v); }},
        {"compaction-batch-limit", group, "number of revisions per compaction batch (default: 1000)", false,
         [](C& c, S& v) { return setNumberOrDefault<std::size_t>(c.compactionBatchLimit, v, kMaxInt, 1000); },
         FlagNames{.experimental = true}},
        {"compaction-sleep-interval", group, "pause between compaction batches (default: 1ms)", false,
         [](C& c, S& v) { return setDuration(c.compactionPauseNs, v); }, FlagNames{.experimental = true}},
        {"bootstrap-defrag-threshold-megabytes", group,
         "defragment at startup if doing so would free at least this many megabytes; 0 disables defragmentation at "
         "startup (default: 0)",
         false, setDefragmentThreshold, FlagNames{.experimental = true}},
        {"watch-progress-notify-interval", group,
         "interval between watch progress notifications; must be at least 100ms (default: 10m)", false,
         setProgressInterval, FlagNames{.experimental = true}},
        {"warning-apply-duration", group, "log requests that take longer than this to apply (default: 100ms)", false,
         [](C& c, S& v) { return setDuration(c.slowApplyNs, v); }, FlagNames{.experimental = true}},
        {"experimental-enable-lease-checkpoint", group,
         "checkpoint long-lived leases so that a leader change does not reset their remaining TTL (default: true "
         "unless the cluster has etcd members)",
         true, [](C& c, S& v) { return setBoolean(c.leaseCheckpoint, v); },
         FlagNames{.experimental = true, .gate = "LeaseCheckpoint"}},
        {"experimental-enable-lease-checkpoint-persist", group,
         "persist lease checkpoints across restarts (default: true if checkpoints are enabled)", true,
         [](C& c, S& v) { return setBoolean(c.leaseCheckpointPersist, v); },
         FlagNames{.experimental = true, .gate = "LeaseCheckpointPersist"}},
        {"force-new-cluster", "Unsafe",
         "create a new single-member cluster from this member's data, to recover from a permanent loss of quorum "
         "(default: false)",
         true, [](C& c, S& v) { return setBoolean(c.forceNewCluster, v); }},
        {"unsafe-no-fsync", "Unsafe", "never fsync the WAL; data can be lost if the machine crashes", true,
         [](C& c, S& v) { return setBoolean(c.unsafeNoFsync, v); }},
    };
}

std::vector<Flag> checkFlags() {
    const char* group = "Corruption checks";
    return {
        {"experimental-initial-corrupt-check", group,
         "refuse to start if this member's store differs from the other members' stores (default: false)", true,
         [](C& c, S& v) { return setBoolean(c.initialCorruptCheck, v); },
         FlagNames{.experimental = true, .gate = "InitialCorruptCheck"}},
        {"corrupt-check-time", group,
         "interval between corruption checks, in which the leader compares store hashes and raises the CORRUPT alarm "
         "if they differ; 0 disables the checks (default: 0s)",
         false, [](C& c, S& v) { return setDuration(c.corruptCheckNs, v); }, FlagNames{.experimental = true}},
        {"experimental-compact-hash-check-enabled", group,
         "check for corruption by comparing the members' compaction hashes; this is cheaper than a full check "
         "(default: false)",
         true, [](C& c, S& v) { return setBoolean(c.compactHashCheck, v); },
         FlagNames{.experimental = true, .gate = "CompactHashCheck"}},
        {"compact-hash-check-time", group, "interval between compaction hash checks (default: 1m)", false,
         setCompactHashTime, FlagNames{.experimental = true}},
    };
}

}  // namespace

std::vector<Flag> storeFlags() {
    std::vector<Flag> flags = sizeFlags();
    for (const std::vector<Flag>& more : {upkeepFlags(), checkFlags()})
        flags.insert(flags.end(), more.begin(), more.end());
    return flags;
}

}  // namespace raftarium::node
