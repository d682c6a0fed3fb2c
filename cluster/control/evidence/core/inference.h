// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Inference turns what can be seen of a node from outside into the events that the node would report itself. It has no
// threads, clocks or I/O. Its inputs lag behind each other, so it relies only on the order in which etcd works:
//   - A follower or candidate writes and fsyncs its WAL before it sends a message.
//   - A leader sends entries before it writes them, but finishes the fsync before it sends their commit index.
//   - A node fsyncs an entry before it applies the entry. From etcd 3.6 on, this holds only for the leader.
//   - A commit index reaches the WAL late, together with the next entry or vote.
#pragma once

#include "cluster/control/evidence/core/progress_tracker.h"
#include "cluster/control/evidence/core/store_tracker.h"
#include "cluster/control/evidence/core/sync_tracker.h"
#include "cluster/control/evidence/core/vote_tracker.h"

namespace raftarium::evidence {

class Inference {
public:
    static constexpr int kTickMs = 25;

    Inference(telemetry::NodeId self, const telemetry::Pace& pace, std::function<void(telemetry::Event)> publish);
    Inference(const Inference&) = delete;
    Inference& operator=(const Inference&) = delete;

    // Pass the WAL's new records, and then call onWalEnd(). The first records describe the node's past, so they produce
    // no events. Do this before each call of onStatus() or onChanges(), and before onSent() if needsWal() says so.
    void onWalRecord(WalInput record);
    void onWalEnd();
    bool needsWal(const raft::Message& sent) const;

    void onSent(const raft::Message& message);
    void onReceived(const raft::Message& message, const telemetry::MessageKey& key);

    void onStatus(const StatusSample& sample);
    void onStatusRefused() {
        m_hasStatus = false;
        m_statusRefused = true;
    }
    void onWatchStarted(const WatchStart& start) { m_store.onWatchStarted(start); }
    void onChanges(const std::vector<client::WatchEvent>& events) { m_store.onChanges(events); }
    void onWatchStopped(const WatchStop& stop) { m_store.onWatchStopped(stop); }

    // Call this every kTickMs.
    void tick();
    // Publishes the events that are held back under load. state() is ahead of the events until then.
    void flush() { m_output.flush(); }
    // Returns true once after each change that no event expresses.
    bool takeStateRequest();
    // The name, the process ID and the incarnation are left empty.
    telemetry::FullState state() const;

private:
    static constexpr raft::Index kCatchUpEntries = 5000;  // etcd's DefaultSnapshotCatchUpEntries

    telemetry::Evidence knownFacets() const;
    void lead(raft::Term term, raft::Index commitIndex, telemetry::Source source);
    void commit(raft::Index index, const Origin& origin);
    void onAppliedEntry(raft::Index index, const Origin& origin);
    void noteEntries(EntrySpan added, const Origin& origin);
    void forgetFrom(raft::Index index);
    void compactWithoutRecord();
    void applyPolledLeader(const client::StatusResult& status);

    // inference_wal.cpp
    void endWrite(const std::optional<raft::HardState>& state);
    void addWrittenEntries(EntrySpan entries);
    void onSnapshotRecord(WalSnapshot snapshot);
    void installReceivedSnapshot();

    // inference_wire.cpp
    void onLeaderSent(const raft::Message& message);
    void onFollowerSent(const raft::Message& response);

    const telemetry::Pace m_pace;
    EventOutput m_output;
    Inbox m_inbox;
    LogTracker m_log;
    SyncTracker m_sync;
    MemberTracker m_members;
    RoleTracker m_role;
    VoteTracker m_votes;
    ProgressTracker m_progress;
    StoreTracker m_store;

    std::vector<raft::Entry> m_write;  // the entries since the last HardState
    std::size_t m_writeBytes = 0;
    raft::Index m_storedCommit = 0, m_snapshotIndex = 0;
    std::optional<WalSnapshot> m_receivedSnapshot;  // valid once the WAL commits it

    std::uint64_t m_clusterId = 0;
    std::string m_version;
    bool m_isAtLeast36 = false, m_statusRefused = false;
    bool m_walLoaded = false, m_hasSent = false, m_hasStatus = false, m_ready = false;
    telemetry::Evidence m_announcedFacets;
};

}  // namespace raftarium::evidence
