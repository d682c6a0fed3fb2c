// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The feed's sentence about an event is in the present tense. This file says how long such a sentence stays true.

#include "cluster/observe/action_names.h"
#include "cluster/observe/caption/caption_parts.h"

#include <algorithm>

namespace raftarium::observe::captions {
namespace {

struct FeedClaims {
    const ClusterState& state;
    const NodeState& node;
    TimeNs atNs;

    bool operator()(const ProcessChanged& process) const {
        // After a campaign, the node's start is old news.
        const auto campaign = node.rules.find(Rule::preVoteFirst);
        if (isRunning(&node) && campaign != node.rules.end() && campaign->second.atNs > atNs) return false;
        return node.process == process.state || (process.state == ProcessState::starting && isRunning(&node));
    }
    bool operator()(const StreamEnded&) const { return !node.known && isRunning(&node); }
    bool operator()(const RoleChanged& change) const {
        return isRunning(&node) && node.role == change.role && node.term == change.term &&
               (change.role != Role::follower || node.leader == change.leader || change.leader == 0);
    }
    bool operator()(const VoteTally& tally) const {
        return tally.result == TallyResult::lost && !tally.preVote && state.term == tally.term && state.leader == 0;
    }
    bool operator()(const LogTruncated& cut) const {
        const LogEntry* const entry = node.log.find(cut.fromIndex);
        return entry == nullptr || entry->term != cut.fromTerm;
    }
    bool operator()(const ConfigurationChanged& change) const {
        // A new member's name is known a little later than its ID.
        const auto isNamed = [this](const Member& member) {
            return state.node(member.id) != nullptr && !state.node(member.id)->name.empty();
        };
        return std::ranges::all_of(change.configuration.members, isNamed) &&
               change.configuration.voters == state.configuration.voters &&
               change.configuration.learners == state.configuration.learners;
    }
    bool operator()(const SnapshotProgress& snapshot) const {
        if (snapshot.phase != SnapshotPhase::sending) return snapshot.phase != SnapshotPhase::created;
        const NodeState* const peer = state.node(snapshot.peer);
        return snapshot.bytesTotal == 0 && node.role == Role::leader && peer != nullptr &&
               peer->log.lastIndex < snapshot.index;
    }
    bool operator()(const PaceChanged& change) const { return node.pace == change.pace; }
    bool operator()(const DiskChanged& change) const { return isRunning(&node) && node.disk == change.faults; }
    bool operator()(const Holds& holds) const { return isRunning(&node) && node.storage.holds == holds; }
    bool operator()(const AlarmChanged& change) const {
        return change.active == (std::ranges::count(node.alarms, change.alarm) > 0);
    }
    bool operator()(const LeaseChanged& change) const {
        if (change.kind == LeaseChange::granted) return node.leases.contains(change.lease.id);
        return change.kind == LeaseChange::revoked ||
               (change.kind == LeaseChange::expired && node.role == Role::leader);
    }
    bool operator()(const WatcherMoved& moved) const {
        const auto watcher = node.watchers.find({moved.watcher.stream, moved.watcher.id});
        return watcher != node.watchers.end() && watcher->second.group == moved.watcher.group &&
               moved.watcher.group != WatcherGroup::synced;
    }
    bool operator()(const MessageDropped& dropped) const { return dropped.reason == DropReason::byHand; }
    bool operator()(const ActionTaken& action) const {
        // A timer that has started again since has not expired.
        const bool hasRestarted =
            node.role == Role::follower && node.deadline.deadlineNs - node.deadline.timeoutNs > atNs;
        return isAction(action, "timeOut") && isRunning(&node) && !hasRestarted;
    }
    template <typename Kind>
    bool operator()(const Kind&) const {
        return false;
    }
};

}  // namespace

bool isFeedLineTrue(const ClusterState& state, const Event& event) {
    const NodeState* const node = state.node(event.node);
    // That a removed member's process exits is part of its removal.
    if (node == nullptr || (node->left && !std::holds_alternative<ConfigurationChanged>(event.kind))) return false;
    return std::visit(FeedClaims{state, *node, event.atNs}, event.kind);
}

}  // namespace raftarium::observe::captions
