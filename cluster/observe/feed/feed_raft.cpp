// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Elections, the log, snapshots and membership.
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/feed/feed_parts.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace raftarium::observe {

namespace {

constexpr std::uint64_t kFarBehind = 10;  // entries: catching up from there is worth a line
constexpr TimeNs kSlowSync = 100'000'000;

bool isOwn(const LogEntry& entry) {
    const OperationKind kind = entry.operation->kind;
    return kind == OperationKind::noop || kind == OperationKind::publish || kind == OperationKind::clusterVersion ||
           isMemberChange(kind);
}

// An election timer cannot be observed, so only the node itself can say that it expired.
bool isCauseUnseen(const Event& event, const RoleChanged& change) {
    return event.source != Source::reported &&
           (change.cause == RoleCause::unknown || change.cause == RoleCause::electionTimeout);
}

// A held timer has a negative deadline. A reported deadline may be off by a tick.
bool wasExpiredEarly(const NodeState& node, TimeNs atNs) {
    return node.deadline.deadlineNs < 0 ||
           (node.pace.tickNs > 0 && node.deadline.deadlineNs > atNs + 2 * node.pace.tickNs);
}

// A starting node skips most of its first timeout.
bool hasShortenedTimeout(const NodeState& node) {
    return node.role == Role::follower && node.leader == 0 && node.pace.tickNs > 0 &&
           node.deadline.deadlineNs - node.deadlineSetNs < node.deadline.timeoutNs - 2 * node.pace.tickNs;
}

MaybeLine becameFollowerUnseen(const Event& event, const ClusterState& before, const RoleChanged& change) {
    const std::string self = before.nameOf(event.node), term = text(change.term);
    const NodeState* const was = before.node(event.node);
    if (was && was->role == Role::leader) return feedLine(event, Say::noLongerLeader, {self}, 1);
    const bool isUnchanged = was && was->role == change.role && was->leader == change.leader;
    if (change.leader == 0) {
        if (isUnchanged) return std::nullopt;
        // Polling shows no other sign of an election, and does not show its term.
        if (event.source == Source::polled) return feedLine(event, Say::reportsNoLeader, {self});
        FeedLine line = feedLine(event, Say::hasNoLeader, {self, term});
        line.quiet = true;
        return line;
    }
    if (isUnchanged && was->term == change.term) return std::nullopt;
    const NodeState* const leader = before.node(change.leader);
    const bool isNews = before.leader != change.leader || before.term < change.term;
    if (isNews && (leader == nullptr || !leader->known))  // the leader will have no line of its own
        return feedLine(event, Say::namesLeader, {self, before.nameOf(change.leader), term}, 1);
    return feedLine(event, Say::follows, {self, before.nameOf(change.leader), term});
}

MaybeLine becameFollower(const Event& event, const ClusterState& before, const RoleChanged& change) {
    if (isCauseUnseen(event, change)) return becameFollowerUnseen(event, before, change);
    const std::string self = before.nameOf(event.node), term = text(change.term);
    const NodeState* was = before.node(event.node);
    const Role role = was ? was->role : Role::follower;
    const base::Text reason = textOf(change, before);
    if (role == Role::leader) return feedLine(event, Say::leaderSteppedDown, {self, reason}, 1);
    if (role == Role::candidate || role == Role::preCandidate)
        return feedLine(event, Say::candidateGaveUp, {self, reason});
    if (change.leader != 0 && (!was || was->leader != change.leader || was->term != change.term))
        return feedLine(event, Say::follows, {self, before.nameOf(change.leader), term});
    if (change.leader == 0 && was && was->leader != 0) return feedLine(event, Say::leaderLost, {self, term, reason});
    return std::nullopt;
}

}  // namespace

MaybeLine sayPart(const Event& event, const ClusterState& before, const RoleChanged& change) {
    const std::string self = before.nameOf(event.node), term = text(change.term);
    const NodeState* was = before.node(event.node);
    switch (change.role) {
        case Role::preCandidate:
            return feedLine(event, Say::preElectionStarted, {self, text(change.term + 1)});
        case Role::candidate:
            if (isCauseUnseen(event, change)) return feedLine(event, Say::electionSeen, {self, term}, 1);
            if (was && change.cause == RoleCause::electionTimeout && wasExpiredEarly(*was, event.atNs)) {
                // A lone voter skips its timeout by itself.
                if (was->configuration.voters.size() == 1) return feedLine(event, Say::electionSeen, {self, term}, 1);
                const base::Text reason{RAFTARIUM_TEXT("Feed", "its election timer was triggered manually"), {}};
                return feedLine(event, Say::electionStartedBecause, {self, term, reason}, 1);
            }
            if (was && was->deadline.timeoutNs > 0 && !hasShortenedTimeout(*was) &&
                (change.cause == RoleCause::unknown || change.cause == RoleCause::electionTimeout))
                return feedLine(event, Say::electionStarted, {self, term, milliseconds(was->deadline.timeoutNs)}, 1);
            return feedLine(event, Say::electionStartedBecause, {self, term, textOf(change, before)}, 1);
        case Role::leader: {
            if (!was || !was->tally || was->tally->preVote || was->tally->granted.empty())
                return feedLine(event, Say::leaderElectedAlone, {self, term}, 1);
            const std::size_t voters =
                was->configuration.voters.empty() ? 2 * was->tally->needed - 1 : was->configuration.voters.size();
            return feedLine(event, Say::leaderElected, {self, term, text(was->tally->granted.size()), text(voters)}, 1);
        }
        default:
            return becameFollower(event, before, change);
    }
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const TermChanged& change) {
    if (change.seenFrom == event.node) return std::nullopt;  // its own campaign: its new role reports it
    if (change.seenFrom == 0) return feedLine(event, Say::termMoved, {before.nameOf(event.node), text(change.term)});
    return feedLine(event, Say::termSeen,
                    {before.nameOf(event.node), text(change.term), before.nameOf(change.seenFrom)});
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const VoteCast& vote) {
    if (vote.candidate == event.node) return std::nullopt;
    const std::string self = before.nameOf(event.node), candidate = before.nameOf(vote.candidate);
    const std::string term = text(vote.term);
    const std::string theirTerm = text(vote.candidateLastTerm), theirIndex = text(vote.candidateLastIndex);
    const std::string ownTerm = text(vote.ownLastTerm), ownIndex = text(vote.ownLastIndex);
    const bool behind =
        std::pair(vote.candidateLastTerm, vote.candidateLastIndex) < std::pair(vote.ownLastTerm, vote.ownLastIndex);
    switch (vote.result) {
        case VoteResult::granted:
            if (vote.preVote) return feedLine(event, Say::votedPre, {self, candidate, term});
            if (const NodeState* voter = before.node(event.node); voter && !voter->has(Facet::log))
                return feedLine(event, Say::votedSeen, {self, candidate, term});
            return feedLine(event, Say::voted, {self, candidate, term, theirTerm, theirIndex, ownTerm, ownIndex});
        case VoteResult::alreadyVoted:
            return feedLine(
                event, Say::refusedVoted,
                {self, candidate, term,
                 vote.votedFor == event.node ? base::TextValue(base::Text{RAFTARIUM_TEXT("Feed", "itself"), {}})
                                             : base::TextValue(before.nameOf(vote.votedFor))});
        case VoteResult::logBehind:
            if (!behind) return std::nullopt;  // a node with a bug: the rule-book shows it
            return feedLine(event, vote.preVote ? Say::refusedLogPre : Say::refusedLog,
                            {self, candidate, theirTerm, theirIndex, ownTerm, ownIndex}, 1);
        case VoteResult::leaderKnown:
            return feedLine(event, Say::refusedLeaderKnown, {self, candidate, term});
        case VoteResult::leaderLease:
            if (const NodeState* voter = before.node(event.node); voter && voter->role == Role::leader)
                return feedLine(event, Say::ignoredByLeader, {self, candidate});
            return feedLine(event, Say::refusedLease, {self, candidate});
        case VoteResult::oldTerm:
            return feedLine(event, Say::refusedOldTerm, {self, candidate, term});
    }
    return std::nullopt;
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const VoteTally& tally) {
    if (tally.result != TallyResult::lost) return std::nullopt;  // the new role reports a win
    FeedLine line = feedLine(
        event, tally.preVote ? Say::preElectionLost : Say::electionLost,
        {before.nameOf(event.node), text(tally.term), text(tally.granted.size()), text(tally.refused.size())}, 1);
    line.quiet = line.quiet || (before.leader != 0 && before.term == tally.term);  // who won matters more
    return line;
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const LogTruncated& cut) {
    if (cut.fromIndex == cut.toIndex)
        return feedLine(event, Say::conflictOne, {before.nameOf(event.node), text(cut.fromIndex), text(cut.fromTerm)},
                        1);
    return feedLine(event, Say::conflict,
                    {before.nameOf(event.node), text(cut.fromIndex), text(cut.toIndex), text(cut.fromTerm)}, 1);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const LogCompacted& compacted) {
    return feedLine(event, Say::logCompacted, {before.nameOf(event.node), text(compacted.firstIndex)});
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const WalSynced& sync) {
    if (sync.durationNs < kSlowSync) return std::nullopt;
    return feedLine(event, Say::slowSync, {before.nameOf(event.node), milliseconds(sync.durationNs)}, 1);
}

// Only the leader's commit gets a line: followers learn of the same commit a moment later.
MaybeLine sayPart(const Event& event, const ClusterState& before, const CommitAdvanced& commit) {
    const NodeState* node = before.node(event.node);
    if (!node || node->role != Role::leader || commit.index <= node->log.commitIndex) return std::nullopt;
    if (!node->has(Facet::log) && event.source == Source::polled)
        return feedLine(event, Say::commitPolled, {before.nameOf(event.node), text(commit.index)});
    const LogEntry* entry = node->log.find(commit.index);
    // A new leader's first entry, the cluster's version, members; what comes of the latter has a line.
    if (commit.index == node->log.commitIndex + 1 && entry && isOwn(*entry))
        return feedLine(
            event, Say::committedOwn,
            {before.nameOf(event.node), text(commit.index), withNames(summaryOf(*entry->operation), before)});
    if (commit.index == node->log.commitIndex + 1 && entry && entry->operation->kind != OperationKind::none)
        return feedLine(event, Say::committedEntry,
                        {before.nameOf(event.node), text(commit.index), summaryOf(*entry->operation)});
    for (std::uint64_t index = commit.index; index > node->log.commitIndex; --index) {
        const LogEntry* const earlier = node->log.find(index);
        if (earlier == nullptr) break;
        if (changesKeys(earlier->operation->kind))
            return feedLine(event, Say::committedSeveral,
                            {before.nameOf(event.node), text(commit.index), summaryOf(*earlier->operation)});
    }
    return feedLine(event, Say::committed, {before.nameOf(event.node), text(commit.index)});
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const ProgressChanged& change) {
    const NodeState* node = before.node(event.node);
    const Progress& now = change.progress;
    if (!node || now.peer == event.node) return std::nullopt;  // a leader reports its own log, too
    const auto was = std::find_if(node->progress.begin(), node->progress.end(),
                                  [&](const Progress& p) { return p.peer == now.peer; });
    if (was == node->progress.end()) return std::nullopt;
    const std::string self = before.nameOf(event.node), peer = before.nameOf(now.peer);
    const std::uint64_t last = node->log.lastIndex;
    const bool caughtUp = now.state == ProgressState::replicate && now.match >= last;
    const bool wasBehind = was->match + kFarBehind < last || was->state == ProgressState::snapshot;
    if (caughtUp && wasBehind && was->match != 0)
        return feedLine(event, Say::caughtUp, {peer, self, text(now.match)}, 1);
    if (now.state == ProgressState::probe && was->state == ProgressState::replicate)
        return feedLine(event, Say::probing, {self, peer, text(now.next)});
    return std::nullopt;
}

std::vector<FeedLine> tellMembers(const Event& event, const Configuration& then, const Configuration& now,
                                  const ClusterState& state) {
    const auto has = [](const std::vector<NodeId>& ids, NodeId id) {
        return std::find(ids.begin(), ids.end(), id) != ids.end();
    };
    // Names of new members stand in the new configuration only.
    ClusterState named = state;
    for (const Member& member : now.members)
        if (!member.name.empty()) named.nodes[member.id].name = member.name;
    const std::string voters = namesOf(named, now.voters);
    const std::size_t quorum = now.voters.size() / 2 + 1;
    std::vector<FeedLine> lines;
    const auto say = [&](Say what, std::initializer_list<base::TextValue> values) {
        lines.push_back(feedLine(event, what, values, 1));
    };
    if (!now.votersOutgoing.empty()) say(Say::jointNow, {namesOf(named, now.votersOutgoing), voters});
    for (const NodeId id : now.voters) {
        if (has(then.learners, id))
            say(Say::promoted, {named.nameOf(id), voters, quorum});
        else if (!has(then.voters, id))
            say(Say::joined, {named.nameOf(id), voters, quorum});
    }
    for (const NodeId id : now.learners)
        if (!has(then.learners, id) && !has(then.voters, id)) say(Say::joinedLearning, {named.nameOf(id)});
    for (const auto* gone : {&then.voters, &then.learners})
        for (const NodeId id : *gone)
            if (!has(now.voters, id) && !has(now.learners, id))
                say(gone == &then.voters ? Say::leaves : Say::learnerLeaves, {named.nameOf(id), voters, quorum});
    return lines;
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const ConfigurationChanged& change) {
    const NodeState* node = before.node(event.node);
    if (!node || before.leader != event.node) return std::nullopt;
    std::vector<FeedLine> lines = tellMembers(event, node->configuration, change.configuration, before);
    return lines.empty() ? std::nullopt : MaybeLine(std::move(lines.front()));
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const SnapshotProgress& snapshot) {
    const std::string self = before.nameOf(event.node);
    switch (snapshot.phase) {
        case SnapshotPhase::created:
            return feedLine(event, Say::snapshotTaken, {self, text(snapshot.index)});
        case SnapshotPhase::sending:
            if (snapshot.bytesTotal != 0) return std::nullopt;  // how far it has come
            return feedLine(event, Say::snapshotSending, {self, before.nameOf(snapshot.peer), text(snapshot.index)}, 1);
        case SnapshotPhase::failed:
            if (snapshot.bytesTotal == 0 && event.source != Source::reported)
                return feedLine(event, Say::snapshotFailedSeen, {self, before.nameOf(snapshot.peer)}, 2);
            return feedLine(event, Say::snapshotFailed,
                            {self, before.nameOf(snapshot.peer), text(snapshot.bytesDone), text(snapshot.bytesTotal)},
                            2);
        case SnapshotPhase::installed:
            return feedLine(event, Say::snapshotInstalled, {self, text(snapshot.index)}, 1);
        default:
            return std::nullopt;
    }
}

}  // namespace raftarium::observe
