// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WatchModel records, for one node, the newest changes of its store and what its watchers have been sent. Every watcher
// has a name, but only a few are tracked in detail, so a checkpoint costs the same with 16 watchers as with 1,000.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <array>
#include <optional>
#include <vector>

namespace raftarium::observe {

struct StreamChange {
    std::int64_t main = 0, sub = 0;
    base::Bytes key, value;  // previews; a redacted value has only a size
    std::uint32_t valueSize = 0;
    bool deleted = false;
    TimeNs atNs = 0;  // 0 if the change comes from a full state
    friend bool operator==(const StreamChange&, const StreamChange&) = default;
};

// Watchers and their clients (one per stream) are numbered from 1, in order of appearance.
struct WatcherName {
    std::uint64_t stream = 0;
    std::int64_t id = 0;
    std::uint32_t number = 0, client = 0;
    friend bool operator==(const WatcherName&, const WatcherName&) = default;
};

// A change of group, or one batch of a catch-up. The group is `none` if compaction canceled the watcher.
struct WatcherStep {
    TimeNs atNs = 0;
    std::int64_t nextRevision = 0;
    WatcherGroup group = WatcherGroup::none;
    bool provisional = false;  // inferred from a delivery; the node's own report of that batch replaces it
    friend bool operator==(const WatcherStep&, const WatcherStep&) = default;
};

// Events that went into the stream's queue together.
struct SentBatch {
    std::int64_t firstRevision = 0, lastRevision = 0;
    std::uint32_t events = 0;  // 0 if no batch has been recorded
    bool catchUp = false;      // the watcher was unsynced or a victim
    TimeNs atNs = 0;
    std::array<StreamChange, 2> changes{};  // set only if these are all of the batch's events
    friend bool operator==(const SentBatch&, const SentBatch&) = default;
};

struct TrackedWatcher {
    WatcherName name;
    TimeNs activeNs = 0;                          // of the last move or delivery
    CopyOnWrite<std::vector<WatcherStep>> steps;  // the newest, in order
    CopyOnWrite<Watcher> canceled;                // its last state, once it has left NodeState::watchers
    SentBatch lastBatch;
    std::int64_t firstSentRevision = 0;
    std::uint64_t sentMask = 0;  // bit i is set if a batch spanned revision lastBatch.lastRevision - i
    std::uint64_t sentEvents = 0;
    bool countIsExact = false;  // tracked since its creation, with no telemetry lost
    std::optional<WatchQueue> queue;

    bool isCanceled() const { return !steps->empty() && steps->back().group == WatcherGroup::none; }
    // Whether a recorded batch spanned the revision. Only the 64 revisions up to the last batch are remembered.
    bool wasSent(std::int64_t revision) const;
};
bool operator==(const TrackedWatcher& a, const TrackedWatcher& b);

struct RevisionSample {
    TimeNs atNs = 0;
    std::int64_t revision = 0;
    friend bool operator==(const RevisionSample&, const RevisionSample&) = default;
};

struct WatchModel {
    static constexpr std::size_t kMaxChanges = 32;
    static constexpr std::size_t kMaxChangesPerRevision = 6;
    static constexpr std::size_t kMaxTracked = 16;
    static constexpr std::size_t kMaxSteps = 6;

    // Ascending, possibly with gaps. A large transaction keeps its first changes and its last, whose `sub` gives its
    // size.
    std::vector<StreamChange> changes;
    std::int64_t lossyThrough = 0;              // revisions up to this one may have had changes that were not reported
    std::array<RevisionSample, 2> rateSamples;  // the first is up to a second older than the newest change

    CopyOnWrite<std::vector<WatcherName>> names;  // sorted by stream and id; internal watches have none
    std::vector<TrackedWatcher> tracked;
    std::uint32_t watchersNamed = 0, clientsNamed = 0;
    std::uint64_t incarnation = 0;
    TimeNs compactedNs = 0;  // when the last compaction was scheduled

    const WatcherName* findName(std::uint64_t stream, std::int64_t id) const;
    const TrackedWatcher* findTracked(std::uint64_t stream, std::int64_t id) const;
    // The rate of the latest run of writes, or 0 if that run has five revisions or fewer.
    double revisionsPerSecond() const;
};
bool operator==(const WatchModel& a, const WatchModel& b);

// Called for each of the node's events, after the rest of `node` has been updated.
void reduceWatchModel(NodeState& node, const Event& event);
// Adds the model to the full state that opens an excerpt of a recording.
void addWatchModel(const NodeState& node, FullState& full);

}  // namespace raftarium::observe
