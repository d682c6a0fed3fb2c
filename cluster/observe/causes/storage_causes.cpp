// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of CauseFinder that finds the causes of events in a node's store, watchers and WAL.
#include "cluster/observe/causes/cause_finder.h"

#include <algorithm>

namespace raftarium::observe {

struct CauseFinder::StorageVisitor {
    CauseFinder& all;
    Node& self;
    NodeId node;
    Place place;
    std::vector<Place>& causes;
    bool complete = true;

    void add(const MaybePlace& cause) {
        if (cause && std::find(causes.begin(), causes.end(), *cause) == causes.end()) causes.push_back(*cause);
    }
    void need(const MaybePlace& cause) {
        add(cause);
        complete = complete && cause.has_value();
    }
    template <typename Map>
    static MaybePlace placeIn(const Map& places, const typename Map::key_type& key) {
        const auto found = places.find(key);
        return found == places.end() ? std::nullopt : MaybePlace(found->second);
    }
    std::pair<std::uint64_t, NodeId> rowKey(std::int64_t main, std::int64_t sub) const {
        constexpr int kSubBits = 24;
        return {(static_cast<std::uint64_t>(main) << kSubBits) ^ static_cast<std::uint64_t>(sub), node};
    }

    // These only note what later events may follow from.
    void operator()(const LogAppended& appended) {
        for (const LogEntry& entry : appended.entries)
            if (entry.operation->kind == OperationKind::compact)
                self.compactEntries[entry.operation->revision] = entry.index;
    }
    void operator()(const KeyChanged& change) { all.m_rows[rowKey(change.main, change.sub)] = place; }
    void operator()(const WatchDelivered& delivered) { self.streams[delivered.stream].delivered = place; }
    void operator()(const SnapshotProgress& step) {
        if (step.phase == SnapshotPhase::installed) self.snapshotInstalled = place;
    }

    void operator()(const KeyRead& read) {
        if (read.outcome == ReadOutcome::found) need(placeIn(all.m_rows, rowKey(read.main, read.sub)));
        if (read.outcome == ReadOutcome::compacted) need(self.compaction);
    }
    // A write without entries holds a HardState, which follows from a commit or an election.
    void operator()(const WalWritten& written) {
        bool hasEntries = false;
        for (const WalRecord& record : written.records) {
            if (record.type != WalRecordType::entry) continue;
            hasEntries = true;
            need(covering(self.appended, record.index));
        }
        if (hasEntries || written.records.empty() || written.records.back().type != WalRecordType::hardState) return;
        const WalRecord& hardState = written.records.back();
        add(std::max(reached(self.committed, hardState.index), placeIn(self.votes, hardState.vote)));
    }
    void operator()(const BackendSaved& saved) { add(reached(self.committed, saved.consistentIndex)); }
    void operator()(const Compacted& compacted) {
        if (compacted.finished) return need(self.compaction);
        // An automatic or replayed compaction may have no entry among the events.
        if (const auto entry = self.compactEntries.find(compacted.revision); entry != self.compactEntries.end())
            add(reached(self.committed, entry->second));
        self.compaction = place;
    }
    void operator()(const WatchQueue& queue) {
        Stream& stream = self.streams[queue.stream];
        add(stream.blocked ? stream.blocked : stream.delivered);
        stream.blocked = queue.blocked ? MaybePlace(stream.blocked.value_or(place)) : std::nullopt;
        stream.queue = place;
    }
    void operator()(const WatcherAdvanced& advanced) {
        add(placeIn(self.watcherMoves, {advanced.stream, advanced.watcher}));
    }
    void operator()(const WatcherMoved& moved) {
        const std::pair key(moved.watcher.stream, moved.watcher.id);
        const Stream& stream = self.streams[moved.watcher.stream];
        if (moved.cause == WatcherCause::queueFull) add(stream.blocked ? stream.blocked : stream.queue);
        if (moved.cause == WatcherCause::revisionCompacted) need(self.compaction);
        if (moved.cause == WatcherCause::storeReplaced) add(self.snapshotInstalled);
        const bool continues = moved.cause == WatcherCause::queueHasRoom || moved.cause == WatcherCause::caughtUp ||
                               moved.cause == WatcherCause::revisionCompacted;
        if (continues) add(placeIn(self.watcherMoves, key));
        self.watcherMoves[key] = place;
    }
    template <typename Other>
    void operator()(const Other&) {}
};

bool CauseFinder::readStorage(Place place, const Event& event, std::vector<Place>& causes) {
    StorageVisitor visitor{*this, m_nodes[event.node], event.node, place, causes};
    std::visit(visitor, event.kind);
    return visitor.complete;
}

}  // namespace raftarium::observe
