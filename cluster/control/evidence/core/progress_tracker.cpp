// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/progress_tracker.h"

#include <algorithm>

namespace raftarium::evidence {

using raft::MessageType;
using telemetry::ProgressState;
using telemetry::SnapshotPhase;

ProgressTracker::Follower& ProgressTracker::followerOf(raft::NodeId id) {
    Follower& follower = m_followers[id];
    follower.progress.peer = id;
    return follower;
}

void ProgressTracker::setMembers(const std::vector<raft::NodeId>& members, raft::Index next) {
    const auto isRemoved = [&members](const auto& each) { return std::ranges::count(members, each.first) == 0; };
    if (!members.empty() && std::erase_if(m_followers, isRemoved) > 0) m_output.requestState();
    for (const raft::NodeId id : members) {
        if (id == m_self || m_followers.contains(id)) continue;
        Follower& follower = followerOf(id);
        follower.progress.next = next;
        publish(follower, {});
    }
}

void ProgressTracker::setOwnLastIndex(raft::Index index, const Origin& origin) {
    Follower& own = followerOf(m_self);
    own.progress = {m_self, ProgressState::replicate, index, index + 1, 0, false, true};
    publish(own, origin);
}

void ProgressTracker::onSent(const raft::Message& message) {
    Follower& follower = followerOf(message.to);
    if (message.type == MessageType::app) {
        onAppendSent(follower, message);
    } else if (message.type == MessageType::heartbeat) {
        // A heartbeat's commit index is limited to the follower's match index.
        if (message.commit > follower.progress.match) acknowledge(follower, message.commit, {});
    } else if (message.type == MessageType::snap && message.snapshot) {
        if (follower.progress.state == ProgressState::snapshot) publishSnapshot(follower, SnapshotPhase::failed, {});
        follower.snapshot = message.snapshot->metadata;
        setState(follower, ProgressState::snapshot);
        publishSnapshot(follower, SnapshotPhase::sending, {});
    }
    publish(follower, {});
}

void ProgressTracker::onAppendSent(Follower& follower, const raft::Message& append) {
    constexpr std::size_t kInFlightMax = 4096;
    telemetry::Progress& progress = follower.progress;
    if (progress.state == ProgressState::snapshot) {
        const bool arrived = append.index >= follower.snapshot.index;
        publishSnapshot(follower, arrived ? SnapshotPhase::sent : SnapshotPhase::failed, {});
        setState(follower, ProgressState::probe);
    }
    // Only a probing leader sends the same entries again. It never goes back before the match index, so an append that
    // does was overtaken on another connection.
    if (append.index < progress.match) return;
    if (progress.state == ProgressState::replicate && append.index + 1 < progress.next)
        setState(follower, ProgressState::probe);
    const raft::Index last = append.index + append.entries.size();
    const bool replicating = progress.state == ProgressState::replicate;
    progress.next = (replicating ? last : append.index) + 1;
    if (append.entries.empty()) return;
    progress.paused = !replicating;
    if (replicating && follower.inFlight.size() < kInFlightMax) follower.inFlight.push_back(last);
}

void ProgressTracker::onReceived(const raft::Message& message, const telemetry::Cause& cause) {
    const auto found = m_followers.find(message.from);
    if (found == m_followers.end()) return;
    Follower& follower = found->second;
    telemetry::Progress& progress = follower.progress;
    const Origin origin{telemetry::Source::wire, cause};
    progress.recentlyActive = true;
    if (message.type == MessageType::heartbeatResp) {
        progress.paused = progress.state == ProgressState::snapshot;
    } else if (!message.reject) {
        if (message.index > progress.match) acknowledge(follower, message.index, origin);
    } else if (progress.state == ProgressState::replicate && message.index > progress.match) {
        setState(follower, ProgressState::probe);
        progress.next = progress.match + 1;
    }
    publish(follower, origin);
}

void ProgressTracker::acknowledge(Follower& follower, raft::Index index, const Origin& origin) {
    telemetry::Progress& progress = follower.progress;
    progress.match = index;
    progress.next = std::max(progress.next, index + 1);
    if (progress.state == ProgressState::snapshot) {
        if (index < follower.snapshot.index) return;
        publishSnapshot(follower, SnapshotPhase::sent, origin);
    }
    if (progress.state != ProgressState::replicate) setState(follower, ProgressState::replicate);
    while (!follower.inFlight.empty() && follower.inFlight.front() <= index) follower.inFlight.pop_front();
}

void ProgressTracker::setState(Follower& follower, ProgressState state) {
    follower.progress.state = state;
    follower.progress.paused = state == ProgressState::snapshot;
    follower.inFlight.clear();
}

void ProgressTracker::publishSnapshot(const Follower& follower, SnapshotPhase phase, const Origin& origin) {
    m_output.add(
        telemetry::SnapshotProgress{phase, follower.snapshot.index, follower.snapshot.term, follower.progress.peer},
        origin);
}

void ProgressTracker::publish(Follower& follower, const Origin& origin) {
    follower.progress.inFlight = static_cast<std::uint32_t>(follower.inFlight.size());
    if (follower.progress == follower.published) return;
    follower.published = follower.progress;
    m_output.add(telemetry::ProgressChanged{follower.progress}, origin);
}

bool ProgressTracker::isSendingSnapshot() const {
    return std::ranges::any_of(m_followers,
                               [](const auto& each) { return each.second.progress.state == ProgressState::snapshot; });
}

std::vector<telemetry::Progress> ProgressTracker::all() const {
    std::vector<telemetry::Progress> all;
    all.reserve(m_followers.size());
    for (const auto& [id, follower] : m_followers) all.push_back(follower.progress);
    return all;
}

}  // namespace raftarium::evidence
