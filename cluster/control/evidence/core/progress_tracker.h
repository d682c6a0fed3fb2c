// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProgressTracker infers a leader's view of its followers from the messages that the leader sends and receives. A match
// index is a lower bound, because an acknowledgment may be seen late or never.
#pragma once

#include "cluster/control/evidence/core/event_output.h"
#include "cluster/server/raft/message.h"

#include <deque>
#include <map>
#include <vector>

namespace raftarium::evidence {

class ProgressTracker {
public:
    ProgressTracker(raft::NodeId self, EventOutput& output) : m_self(self), m_output(output) {}

    // Adds and removes followers. New ones are probed at `next`.
    void setMembers(const std::vector<raft::NodeId>& members, raft::Index next);
    void clear() { m_followers.clear(); }
    void setOwnLastIndex(raft::Index index, const Origin& origin);
    // Both take only messages of the term that the node leads.
    void onSent(const raft::Message& message);
    void onReceived(const raft::Message& message, const telemetry::Cause& cause);

    bool isSendingSnapshot() const;
    std::vector<telemetry::Progress> all() const;

private:
    struct Follower {
        telemetry::Progress progress, published;
        std::deque<raft::Index> inFlight;  // the last index of each unacknowledged append
        raft::SnapshotMetadata snapshot;   // in the snapshot state
    };
    Follower& followerOf(raft::NodeId id);
    void onAppendSent(Follower& follower, const raft::Message& append);
    void acknowledge(Follower& follower, raft::Index index, const Origin& origin);
    void setState(Follower& follower, telemetry::ProgressState state);
    void publishSnapshot(const Follower& follower, telemetry::SnapshotPhase phase, const Origin& origin);
    void publish(Follower& follower, const Origin& origin);

    const raft::NodeId m_self;
    EventOutput& m_output;
    std::map<raft::NodeId, Follower> m_followers;  // includes the leader itself, as in etcd
};

}  // namespace raftarium::evidence
