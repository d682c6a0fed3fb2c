// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/facts.h"

#include "cluster/base/coding.h"
#include "cluster/observe/link_faults.h"
#include "cluster/observe/storage/storage_models.h"
#include "cluster/observe/storage/store_model.h"
#include "cluster/observe/storage/watch_model.h"
#include "cluster/telemetry/app_watch.h"
#include "cluster/telemetry/operation_text.h"

#include <algorithm>
#include <array>

namespace raftarium::lesson {
namespace {

using observe::ClusterState;
using observe::NodeState;
using observe::ProcessState;
using observe::Role;
using Arguments = std::span<const Value>;

Value number(std::uint64_t value) { return static_cast<std::int64_t>(value); }
Value number(std::int64_t value) { return value; }
Value count(std::size_t value) { return static_cast<std::int64_t>(value); }

// The member of this name; null if there is none (any more).
const NodeState* member(const ClusterState& state, const Value& name) {
    const auto* text = std::get_if<std::string>(&name);
    if (text == nullptr || text->empty()) return nullptr;
    for (const auto& [id, node] : state.nodes)
        if (!node.left && node.name == *text) return &node;
    return nullptr;
}

// By name, so that the order is the same on every run.
std::vector<const NodeState*> members(const ClusterState& state) {
    std::vector<const NodeState*> out;
    for (const auto& [id, node] : state.nodes)
        if (id != 0 && !node.left && !node.name.empty()) out.push_back(&node);
    std::sort(out.begin(), out.end(), [](const NodeState* a, const NodeState* b) {
        return a->name.size() != b->name.size() ? a->name.size() < b->name.size() : a->name < b->name;
    });
    return out;
}

bool runs(const NodeState& node) { return node.process == ProcessState::running; }

const NodeState* leaderOf(const ClusterState& state) {
    const NodeState* found = nullptr;
    for (const NodeState* node : members(state))
        if (runs(*node) && node->role == Role::leader && (found == nullptr || node->term > found->term)) found = node;
    return found;
}

// Members that run and follow this leader in its term.
std::vector<const NodeState*> followersOf(const ClusterState& state) {
    const NodeState* const leader = leaderOf(state);
    std::vector<const NodeState*> out;
    for (const NodeState* node : members(state))
        if (leader != nullptr && runs(*node) && node->role == Role::follower && node->leader == leader->id &&
            node->term == leader->term)
            out.push_back(node);
    return out;
}

// A new cluster logs its version after the first election, sometimes half a second later.
bool awaitsClusterVersion(const observe::LogView& log) {
    const auto isKind = [&log](std::uint64_t index, observe::OperationKind kind) {
        const observe::LogEntry* const entry = log.find(index);
        return entry != nullptr && entry->operation->kind == kind;
    };
    if (!isKind(1, observe::OperationKind::addMember)) return false;
    for (std::uint64_t index = 2; index <= log.lastIndex; ++index)
        if (isKind(index, observe::OperationKind::clusterVersion)) return false;
    return true;
}

// All that run follow one leader, and have applied all that it has.
bool isCalm(const ClusterState& state) {
    const NodeState* const leader = leaderOf(state);
    if (leader == nullptr || leader->log.lastIndex == 0 || leader->log.commitIndex < leader->log.lastIndex)
        return false;
    if (awaitsClusterVersion(leader->log)) return false;
    for (const NodeState* node : members(state)) {
        if (node->process == ProcessState::starting) return false;
        if (!runs(*node)) continue;
        if (node->term != leader->term || node->log.appliedIndex < leader->log.lastIndex) return false;
        if (node != leader && node->leader != leader->id) return false;
    }
    return true;
}

const char* roleName(Role role) {
    switch (role) {
        case Role::follower:
            return "follower";
        case Role::candidate:
            return "candidate";
        case Role::leader:
            return "leader";
        case Role::preCandidate:
            return "pre-candidate";
        case Role::learner:
            return "learner";
    }
    return "";
}
const char* processName(ProcessState state) {
    switch (state) {
        case ProcessState::stopped:
            return "stopped";
        case ProcessState::starting:
            return "starting";
        case ProcessState::running:
            return "running";
        case ProcessState::paused:
            return "paused";
    }
    return "";
}

template <typename Get>
Value ofMember(const ClusterState& state, const Value& name, Get get) {
    const NodeState* node = member(state, name);
    return node == nullptr ? Value(std::int64_t{0}) : Value(get(*node));
}

Value memberNumber(const ClusterState& state, Arguments arguments, std::uint64_t observe::LogView::*field) {
    return ofMember(state, arguments[0], [field](const NodeState& node) { return number(node.log.*field); });
}

Value processesIn(const ClusterState& state, ProcessState process) {
    const auto all = members(state);
    return count(static_cast<std::size_t>(
        std::count_if(all.begin(), all.end(), [&](const NodeState* node) { return node->process == process; })));
}

// The index of the newest entry with this text; 0: it is not there.
Value entryAt(const ClusterState& state, Arguments arguments) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        const observe::LogEntries& log = node.log.entries;
        for (std::size_t i = log.size(); i-- > 0;)
            if (summaryOf(*log[i].operation) == textOf(arguments[1])) return number(log[i].index);
        return Value(std::int64_t{0});
    });
}

Value termAt(const ClusterState& state, Arguments arguments) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        const auto* index = std::get_if<std::int64_t>(&arguments[1]);
        const auto* entry = index == nullptr ? nullptr : node.log.find(static_cast<std::uint64_t>(*index));
        return number(entry == nullptr ? std::uint64_t{0} : entry->term);
    });
}

const observe::Progress* progressOf(const ClusterState& state, const Value& name) {
    const NodeState* const leader = leaderOf(state);
    const NodeState* const node = member(state, name);
    if (leader == nullptr || node == nullptr) return nullptr;
    for (const observe::Progress& one : leader->progress)
        if (one.peer == node->id) return &one;
    return nullptr;
}

Value progressState(const ClusterState& state, Arguments arguments) {
    const observe::Progress* const progress = progressOf(state, arguments[0]);
    if (progress == nullptr) return std::string();
    switch (progress->state) {
        case observe::ProgressState::probe:
            return std::string("probe");
        case observe::ProgressState::replicate:
            return std::string("replicate");
        case observe::ProgressState::snapshot:
            return std::string("snapshot");
    }
    return std::string();
}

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

// Seconds that the leader gives the lease still, rounded up; 0: there is no such lease.
Value leaseLeft(const ClusterState& state, Arguments arguments) {
    const NodeState* const leader = leaderOf(state);
    if (leader == nullptr) return std::int64_t{0};
    for (const auto& [id, lease] : leader->leases) {
        if (textOf(arguments[0]) != base::hexId(static_cast<std::uint64_t>(id)) || lease.deadlineNs == 0) continue;
        return std::max<std::int64_t>((lease.deadlineNs - state.nowNs + 999'999'999) / 1'000'000'000, 0);
    }
    return std::int64_t{0};
}

Value followerAt(const ClusterState& state, Arguments arguments) {
    const auto all = followersOf(state);
    const auto* place = arguments.empty() ? nullptr : std::get_if<std::int64_t>(&arguments[0]);
    const std::int64_t at = place == nullptr ? 1 : *place;
    return at >= 1 && at <= static_cast<std::int64_t>(all.size()) ? all[static_cast<std::size_t>(at - 1)]->name : "";
}

Value nameOfMember(const ClusterState& state, observe::NodeId id) { return id == 0 ? std::string() : state.nameOf(id); }

Value newestMember(const ClusterState& state, Arguments) {
    const auto all = members(state);
    return all.empty() ? std::string() : all.back()->name;
}

Value rolesHeld(const ClusterState& state, Arguments arguments) {
    std::int64_t found = 0;
    for (const NodeState* node : members(state)) found += runs(*node) && textOf(arguments[0]) == roleName(node->role);
    return found;
}

// How many voters this member can talk with, itself too.
std::int64_t inTouch(const ClusterState& state, const NodeState& node) {
    if (!runs(node)) return 0;
    const auto passes = [&state](observe::NodeId from, observe::NodeId to) {
        const observe::LinkFaults faults = observe::faultsOf(state, from, to);
        return !faults.cut && !faults.hold;
    };
    const auto& voters = state.configuration.voters;
    return std::count_if(voters.begin(), voters.end(), [&](observe::NodeId id) {
        const NodeState* const other = state.node(id);
        return other != nullptr && runs(*other) && (id == node.id || (passes(node.id, id) && passes(id, node.id)));
    });
}

// How many members, dead ones too, have an entry with this text at an index up to `end`.
Value copiesOf(const ClusterState& state, const Value& text, std::uint64_t observe::LogView::*end) {
    std::int64_t copies = 0;
    for (const NodeState* node : members(state)) {
        const observe::LogEntries& log = node->log.entries;
        bool has = false;
        for (std::size_t i = log.size(); i-- > 0 && !has;)
            has = log[i].index <= node->log.*end && summaryOf(*log[i].operation) == textOf(text);
        copies += has ? 1 : 0;
    }
    return copies;
}

// A majority has voted in the newest term, and nobody can win it with the votes of those that run and are still free.
Value votesAreSplit(const ClusterState& state, Arguments) {
    std::map<observe::NodeId, std::size_t> votes;
    std::size_t cast = 0, free = 0, most = 0;
    for (const observe::NodeId id : state.configuration.voters) {
        const NodeState* const node = state.node(id);
        if (node == nullptr) continue;
        if (node->term == state.term && node->votedFor != 0) {
            ++cast;
            most = std::max(most, ++votes[node->votedFor]);
        } else if (runs(*node)) {
            ++free;
        }
    }
    const std::size_t majority = state.configuration.voters.size() / 2 + 1;
    return std::int64_t{cast >= majority && most + free < majority};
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

// Returns the key's latest version or tombstone, or null if the key never existed or its state was not recorded.
const observe::StoreRow* currentRowOf(const ClusterState& state, Arguments arguments) {
    const NodeState* const node = member(state, arguments[0]);
    if (node == nullptr) return nullptr;
    const observe::StoreRows& store = node->storage.store->store;
    return store.lookUp(textOf(arguments[1]), store.revision).row;
}

using S = const ClusterState&;
using A = Arguments;

constexpr std::array kFacts{
    Fact{"leader", 0, 1, "leader or leader(NODE)",
         "the leader of the latest term, or the node that NODE believes is the leader",
         [](S s, A a) -> Value {
             if (!a.empty()) {
                 const NodeState* node = member(s, a[0]);
                 return node == nullptr ? Value(std::string()) : nameOfMember(s, node->leader);
             }
             const NodeState* leader = leaderOf(s);
             return leader == nullptr ? std::string() : leader->name;
         }},
    Fact{"follower", 0, 1, "follower or follower(2)",
         "the first follower in name order, or the nth follower if a number is given", followerAt},
    Fact{"candidate", 0, 0, "candidate",
         "the candidate with the highest term (the first in name order if there is a tie)",
         [](S s, A) -> Value {
             const NodeState* found = nullptr;
             for (const NodeState* node : members(s))
                 if (runs(*node) && (node->role == Role::candidate || node->role == Role::preCandidate) &&
                     (found == nullptr || node->term > found->term))
                     found = node;
             return found == nullptr ? std::string() : found->name;
         }},
    Fact{"newest", 0, 0, "newest", "the member that joined most recently", newestMember},
    Fact{"calm", 0, 0, "calm",
         "true if all running nodes follow the same leader and have applied that leader's entire log",
         [](S s, A) -> Value { return std::int64_t{isCalm(s)}; }},
    Fact{"members", 0, 0, "members", "number of members, including learners",
         [](S s, A) { return count(members(s).size()); }},
    Fact{"voters", 0, 0, "voters", "number of voters", [](S s, A) { return count(s.configuration.voters.size()); }},
    Fact{"majority", 0, 0, "majority", "quorum size: more than half of the voters",
         [](S s, A) { return count(s.configuration.voters.size() / 2 + 1); }},
    Fact{"running", 0, 0, "running", "number of running nodes",
         [](S s, A) { return processesIn(s, ProcessState::running); }},
    Fact{"paused", 0, 0, "paused", "number of paused nodes",
         [](S s, A) { return processesIn(s, ProcessState::paused); }},
    Fact{"stopped", 0, 0, "stopped", "number of stopped nodes",
         [](S s, A) { return processesIn(s, ProcessState::stopped); }},
    Fact{"hanging", 0, 0, "hanging", "number of disks that are frozen or take at least one second to complete an fsync",
         [](S s, A) {
             const auto all = members(s);
             return count(static_cast<std::size_t>(std::count_if(all.begin(), all.end(), [](const NodeState* node) {
                 return runs(*node) && node->disk.syncDelayNs >= 1'000'000'000;
             })));
         }},
    Fact{"in_touch", 0, 1, "in_touch or in_touch(NODE)",
         "number of voters that NODE (default: the best-connected node) can reach, including itself",
         [](S s, A a) -> Value {
             if (!a.empty()) return ofMember(s, a[0], [&s](auto& n) { return number(inTouch(s, n)); });
             std::int64_t most = 0;
             for (const NodeState* node : members(s)) most = std::max(most, inTouch(s, *node));
             return most;
         }},
    Fact{"roles", 1, 1, "roles('candidate')", "number of running nodes with this role", rolesHeld},
    Fact{"role", 1, 1, "role(NODE)", "the node's role: 'follower', 'pre-candidate', 'candidate', 'leader' or 'learner'",
         [](S s, A a) -> Value {
             const NodeState* node = member(s, a[0]);
             return std::string(node == nullptr ? "" : roleName(node->role));
         }},
    Fact{"process", 1, 1, "process(NODE)", "the node's process state: 'starting', 'running', 'paused' or 'stopped'",
         [](S s, A a) -> Value {
             const NodeState* node = member(s, a[0]);
             return std::string(node == nullptr ? "" : processName(node->process));
         }},
    Fact{"term", 0, 1, "term or term(NODE)", "the latest term, or NODE's term",
         [](S s, A a) {
             return a.empty() ? number(s.term) : ofMember(s, a[0], [](auto& n) { return number(n.term); });
         }},
    Fact{"vote", 1, 1, "vote(NODE)", "the candidate that the node voted for in its current term",
         [](S s, A a) -> Value {
             const NodeState* node = member(s, a[0]);
             return node == nullptr ? Value(std::string()) : nameOfMember(s, node->votedFor);
         }},
    Fact{"votes", 1, 1, "votes(NODE)", "number of votes that a candidate has received, including its vote for itself",
         [](S s, A a) {
             return ofMember(s, a[0], [](auto& n) { return count(n.tally ? n.tally->granted.size() : 0); });
         }},
    Fact{"votes_are_split", 0, 0, "votes_are_split",
         "true if a majority has voted in the latest term and no candidate can win", votesAreSplit},
    Fact{"commit", 0, 1, "commit or commit(NODE)", "the commit index",
         [](S s, A a) {
             return a.empty() ? number(s.commitIndex) : memberNumber(s, a, &observe::LogView::commitIndex);
         }},
    Fact{"first", 1, 1, "first(NODE)", "the first index in the node's log",
         [](S s, A a) { return memberNumber(s, a, &observe::LogView::firstIndex); }},
    Fact{"last", 1, 1, "last(NODE)", "the last index in the node's log",
         [](S s, A a) { return memberNumber(s, a, &observe::LogView::lastIndex); }},
    Fact{"durable", 1, 1, "durable(NODE)", "the last index that is durable on the node's disk",
         [](S s, A a) { return memberNumber(s, a, &observe::LogView::durableIndex); }},
    Fact{"applied", 1, 1, "applied(NODE)", "the last index that the node has applied to its store",
         [](S s, A a) { return memberNumber(s, a, &observe::LogView::appliedIndex); }},
    Fact{"entry", 2, 2, "entry(NODE, 'put x = 5')", "the index of the latest entry with this text in the node's log",
         entryAt},
    Fact{"logs_with", 1, 1, "logs_with('put x = 5')",
         "number of nodes, including stopped ones, whose log contains an entry with this text",
         [](S s, A a) { return copiesOf(s, a[0], &observe::LogView::lastIndex); }},
    Fact{"disks_with", 1, 1, "disks_with('put x = 5')", "number of nodes whose disk contains an entry with this text",
         [](S s, A a) { return copiesOf(s, a[0], &observe::LogView::durableIndex); }},
    Fact{"termat", 2, 2, "termat(NODE, INDEX)", "the term of the entry at INDEX in the node's log", termAt},
    Fact{"progress", 1, 1, "progress(NODE)",
         "the leader's progress state for the node: 'probe', 'replicate' or 'snapshot'", progressState},
    Fact{"match", 1, 1, "match(NODE)", "the leader's match index for the node",
         [](S s, A a) {
             const observe::Progress* progress = progressOf(s, a[0]);
             return number(progress == nullptr ? std::uint64_t{0} : progress->match);
         }},
    Fact{"revision", 0, 1, "revision or revision(NODE)", "the store's revision",
         [](S s, A a) {
             return a.empty() ? number(s.revision) : ofMember(s, a[0], [](auto& n) { return number(n.revision); });
         }},
    Fact{"compacted", 1, 1, "compacted(NODE)", "the node's compaction revision",
         [](S s, A a) { return ofMember(s, a[0], [](auto& n) { return number(n.compactRevision); }); }},
    Fact{"purged", 1, 1, "purged(NODE)", "the last compaction whose rows the node has removed",
         [](S s, A a) {
             return ofStorage(s, a[0], [](const observe::FullState& f) {
                 return f.recentChanges ? f.recentChanges->finishedCompaction : 0;
             });
         },
         true},
    Fact{"keys", 1, 1, "keys(NODE)", "number of keys in the node's store",
         [](S s, A a) {
             return ofStorage(s, a[0],
                              [](const observe::FullState& f) { return f.recentChanges ? f.recentChanges->keys : 0; });
         },
         true},
    Fact{"value", 2, 2, "value(NODE, 'x')", "the current value of a recently written key, or '' if it has none",
         [](S s, A a) -> Value {
             const observe::StoreRow* row = currentRowOf(s, a);
             return std::string(row == nullptr ? std::string_view() : row->value.view());
         },
         true},
    Fact{"deleted", 2, 2, "deleted(NODE, 'x')", "the revision of a recently deleted key's tombstone, or 0",
         [](S s, A a) {
             const observe::StoreRow* row = currentRowOf(s, a);
             return number(row != nullptr && row->deleted ? row->revision.main : 0);
         },
         true},
    Fact{"saved", 1, 1, "saved(NODE)", "the consistent index that the node's backend has saved to disk",
         [](S s, A a) {
             return ofStorage(s, a[0],
                              [](const observe::FullState& f) { return f.backend ? f.backend->consistentIndex : 0; });
         },
         true},
    Fact{"db_size", 1, 1, "db_size(NODE)", "the size of the node's backend in bytes, as counted against the quota",
         [](S s, A a) {
             return ofStorage(s, a[0], [](const observe::FullState& f) { return f.backend ? f.backend->size : 0; });
         },
         true},
    Fact{"db_used", 1, 1, "db_used(NODE)", "number of bytes in use in the node's backend",
         [](S s, A a) {
             return ofStorage(s, a[0],
                              [](const observe::FullState& f) { return f.backend ? f.backend->sizeInUse : 0; });
         },
         true},
    Fact{"written", 1, 1, "written(NODE)",
         "the last index that the node has written to its WAL, with or without an fsync",
         [](S s, A a) {
             return ofStorage(s, a[0],
                              [](const observe::FullState& f) { return f.wal ? f.wal->written.lastIndex : 0; });
         },
         true},
    Fact{"wal_snapshot", 1, 1, "wal_snapshot(NODE)", "the index of the last snapshot record in the node's WAL",
         [](S s, A a) {
             return ofStorage(s, a[0], [](const observe::FullState& f) {
                 return f.wal && f.wal->snapshot ? f.wal->snapshot->index : 0;
             });
         },
         true},
    Fact{"replayed", 1, 1, "replayed(NODE)", "number of entries that the node replayed from its WAL when it started",
         [](S s, A a) { return ofStorage(s, a[0], replayedEntries); }, true},
    Fact{"queued", 1, 1, "queued(NODE)", "number of batches in the node's longest watch queue",
         [](S s, A a) { return ofStorage(s, a[0], longestWatchQueue); }, true},
    Fact{"blocked", 1, 1, "blocked(NODE)", "number of the node's watch streams whose client has stopped reading",
         [](S s, A a) {
             return ofStorage(s, a[0], [](const observe::FullState& f) {
                 return std::ranges::count(f.watchQueues, true, &observe::WatchQueue::blocked);
             });
         },
         true},
    Fact{"stalled", 1, 2, "stalled(NODE, 'backend')",
         "true if background work is stalled on the node, optionally only 'backend', 'catch-up' or 'compaction'",
         isStalled, true},
    Fact{"watchers", 1, 2, "watchers(NODE, 'unsynced')",
         "number of watchers on the node, optionally only 'synced', 'unsynced' or 'victim' ones; 'canceled' counts "
         "the watchers that compaction canceled, up to two",
         watchersIn},
    Fact{"delivered", 1, 1, "delivered(NODE)", "the newest revision that the node has sent to its current watchers",
         [](S s, A a) { return ofMember(s, a[0], newestDeliveredRevision); }, true},
    Fact{"leases", 1, 1, "leases(NODE)", "number of leases on the node",
         [](S s, A a) { return ofMember(s, a[0], [](auto& n) { return count(n.leases.size()); }); }},
    Fact{"left", 1, 1, "left(LEASE)", "seconds until the lease expires, as tracked by the leader", leaseLeft},
    Fact{"alarms", 0, 0, "alarms", "number of active alarms",
         [](S s, A) {
             const NodeState* leader = leaderOf(s);
             return count(leader == nullptr ? 0 : leader->alarms.size());
         }},
    Fact{"waiting", 0, 0, "waiting", "number of client requests that are still waiting for a response",
         [](S s, A) {
             return count(static_cast<std::size_t>(std::count_if(
                 s.calls.begin(), s.calls.end(), [](const auto& call) { return call.second.answeredNs == 0; })));
         }},
};

}  // namespace

std::span<const Fact> facts() { return kFacts; }

const Fact* findFact(std::string_view name) {
    const auto it = std::find_if(kFacts.begin(), kFacts.end(), [name](const Fact& fact) { return name == fact.name; });
    return it == kFacts.end() ? nullptr : &*it;
}

bool isReservedName(std::string_view name) {
    const Fact* const fact = findFact(name);
    return fact != nullptr && !fact->sharesName;
}

}  // namespace raftarium::lesson
