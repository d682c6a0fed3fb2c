// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/observe/storage/storage_models.h"
#include "cluster/observe/storage/watch_model.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <algorithm>
#include <array>

namespace raftarium::lesson::fact_tables {
namespace {

Value watchersIn(const ClusterState& state, Arguments arguments) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        std::int64_t found = 0;
        if (arguments.size() > 1 && textOf(arguments[1]) == "canceled")
            found = std::ranges::count_if(node.storage.watch->tracked, &observe::TrackedWatcher::isCanceled);
        for (const auto& [key, watcher] : node.watchers) {
            if (telemetry::isInternalWatch(watcher.id)) continue;
            const char* const group = watcher.group == observe::WatcherGroup::synced     ? "synced"
                                      : watcher.group == observe::WatcherGroup::unsynced ? "unsynced"
                                      : watcher.group == observe::WatcherGroup::victim   ? "victim"
                                                                                         : "";
            if (arguments.size() < 2 || textOf(arguments[1]) == group) ++found;
        }
        return Value(found);
    });
}

std::int64_t newestDeliveredRevision(const NodeState& node) {
    std::int64_t newest = 0;
    for (const observe::TrackedWatcher& watcher : node.storage.watch->tracked)
        newest = std::max(newest, watcher.lastBatch.lastRevision);
    return newest;
}

// Returns the lease's remaining seconds on the leader, rounded up, or 0 if there is no such lease.
Value leaseLeft(const ClusterState& state, Arguments arguments) {
    const NodeState* const leader = leaderOf(state);
    if (leader == nullptr) return std::int64_t{0};
    for (const auto& [id, lease] : leader->leases) {
        if (textOf(arguments[0]) != base::hexId(static_cast<std::uint64_t>(id)) || lease.deadlineNs == 0) continue;
        return std::max<std::int64_t>((lease.deadlineNs - state.nowNs + 999'999'999) / 1'000'000'000, 0);
    }
    return std::int64_t{0};
}

// `get` reads the storage fields of a full state, which are the same whatever the views' models look like.
template <typename Get>
Value ofStorage(const ClusterState& state, const Value& name, Get get) {
    return ofMember(state, name, [&get](const NodeState& node) {
        observe::FullState full;
        observe::addStorage(node, full);
        return static_cast<std::int64_t>(get(full));
    });
}

std::uint64_t replayedEntries(const observe::FullState& full) {
    if (!full.wal || !full.wal->replay) return 0;
    const auto& replay = *full.wal->replay;
    return replay.commitIndex - std::min(replay.commitIndex, replay.consistentIndex);
}

std::uint32_t longestWatchQueue(const observe::FullState& full) {
    std::uint32_t longest = 0;
    for (const auto& queue : full.watchQueues) longest = std::max(longest, queue.length);
    return longest;
}

Value isStalled(const ClusterState& state, Arguments arguments) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        const observe::Holds holds = node.process == ProcessState::stopped ? observe::Holds() : node.storage.holds;
        if (arguments.size() < 2) return std::int64_t{holds.any()};
        const std::string work = textOf(arguments[1]);
        return std::int64_t{(work == "backend" && holds.backendCommit) || (work == "catch-up" && holds.watchCatchUp) ||
                            (work == "compaction" && holds.compaction)};
    });
}

constexpr std::array kStorageFacts{
    Fact{"revision", 0, 1, "revision or revision(NODE)", "the store's revision",
         [](S s, A a) {
             return a.empty() ? number(s.revision) : ofMember(s, a[0], [](auto& n) { return number(n.revision); });
         },
         ofNode({Facet::appliedIndex})},
    Fact{"compacted", 1, 1, "compacted(NODE)", "the node's compaction revision",
         [](S s, A a) { return ofMember(s, a[0], [](auto& n) { return number(n.compactRevision); }); },
         ofNode({Facet::internals})},
    Fact{"purged", 1, 1, "purged(NODE)", "the last compaction whose rows the node has removed",
         [](S s, A a) {
             return ofStorage(s, a[0], [](const observe::FullState& f) {
                 return f.recentChanges ? f.recentChanges->finishedCompaction : 0;
             });
         },
         ofNode({Facet::internals}), true},
    Fact{"keys", 1, 1, "keys(NODE)", "number of keys in the node's store",
         [](S s, A a) {
             return ofStorage(s, a[0],
                              [](const observe::FullState& f) { return f.recentChanges ? f.recentChanges->keys : 0; });
         },
         ofNode({Facet::store, Facet::internals}), true},
    Fact{"saved", 1, 1, "saved(NODE)", "the consistent index that the node's backend has saved to disk",
         [](S s, A a) {
             return ofStorage(s, a[0],
                              [](const observe::FullState& f) { return f.backend ? f.backend->consistentIndex : 0; });
         },
         ofNode({Facet::internals}), true},
    Fact{"db_size", 1, 1, "db_size(NODE)", "the size of the node's backend in bytes, as counted against the quota",
         [](S s, A a) {
             return ofStorage(s, a[0], [](const observe::FullState& f) { return f.backend ? f.backend->size : 0; });
         },
         ofNode({Facet::internals}), true},
    Fact{"db_used", 1, 1, "db_used(NODE)", "number of bytes in use in the node's backend",
         [](S s, A a) {
             return ofStorage(s, a[0],
                              [](const observe::FullState& f) { return f.backend ? f.backend->sizeInUse : 0; });
         },
         ofNode({Facet::internals}), true},
    Fact{"written", 1, 1, "written(NODE)",
         "the last index that the node has written to its WAL, with or without an fsync",
         [](S s, A a) {
             return ofStorage(s, a[0],
                              [](const observe::FullState& f) { return f.wal ? f.wal->written.lastIndex : 0; });
         },
         ofNode({Facet::durableIndex}), true},
    Fact{"wal_snapshot", 1, 1, "wal_snapshot(NODE)", "the index of the last snapshot record in the node's WAL",
         [](S s, A a) {
             return ofStorage(s, a[0], [](const observe::FullState& f) {
                 return f.wal && f.wal->snapshot ? f.wal->snapshot->index : 0;
             });
         },
         ofNode({Facet::durableIndex}), true},
    Fact{"replayed", 1, 1, "replayed(NODE)", "number of entries that the node replayed from its WAL when it started",
         [](S s, A a) { return ofStorage(s, a[0], replayedEntries); }, ofNode({Facet::internals}), true},
    Fact{"queued", 1, 1, "queued(NODE)", "number of batches in the node's longest watch queue",
         [](S s, A a) { return ofStorage(s, a[0], longestWatchQueue); }, ofNode({Facet::internals}), true},
    Fact{"blocked", 1, 1, "blocked(NODE)", "number of the node's watch streams whose client has stopped reading",
         [](S s, A a) {
             return ofStorage(s, a[0], [](const observe::FullState& f) {
                 return std::ranges::count(f.watchQueues, true, &observe::WatchQueue::blocked);
             });
         },
         ofNode({Facet::internals}), true},
    Fact{"stalled", 1, 2, "stalled(NODE, 'backend')",
         "true if background work is stalled on the node, optionally only 'backend', 'catch-up' or 'compaction'",
         isStalled, ofNode({Facet::internals}), true},
    Fact{"watchers", 1, 2, "watchers(NODE, 'unsynced')",
         "number of watchers on the node, optionally only 'synced', 'unsynced' or 'victim' ones; 'canceled' counts "
         "the watchers that compaction canceled, up to two",
         watchersIn, ofNode({Facet::internals})},
    Fact{"delivered", 1, 1, "delivered(NODE)", "the newest revision that the node has sent to its current watchers",
         [](S s, A a) { return ofMember(s, a[0], newestDeliveredRevision); }, ofNode({Facet::internals}), true},
    Fact{"leases", 1, 1, "leases(NODE)", "number of leases on the node",
         [](S s, A a) { return ofMember(s, a[0], [](auto& n) { return count(n.leases.size()); }); },
         ofNode({Facet::internals})},
    Fact{"left", 1, 1, "left(LEASE)", "seconds until the lease expires, as tracked by the leader", leaseLeft,
         ofLeader({Facet::role, Facet::internals})},
    Fact{"alarms", 0, 0, "alarms", "number of active alarms",
         [](S s, A) {
             const NodeState* leader = leaderOf(s);
             return count(leader == nullptr ? 0 : leader->alarms.size());
         },
         ofLeader({Facet::role, Facet::internals})},
    Fact{"waiting", 0, 0, "waiting", "number of client requests that are still waiting for a response",
         [](S s, A) {
             return count(static_cast<std::size_t>(std::count_if(
                 s.calls.begin(), s.calls.end(), [](const auto& call) { return call.second.answeredNs == 0; })));
         },
         ofEveryNode({Facet::requests})},
};

}  // namespace

std::span<const Fact> storageFacts() { return kStorageFacts; }

}  // namespace raftarium::lesson::fact_tables
