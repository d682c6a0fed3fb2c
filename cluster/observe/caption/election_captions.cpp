// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These captions follow an election while its candidate is still waiting. The feed's sentences cover its start and end.

#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/feed/feed_parts.h"
#include "cluster/observe/feed/sentences.h"
#include "cluster/observe/link_faults.h"

#include <algorithm>

namespace raftarium::observe::captions {
namespace {

// A pre-candidate campaigns for the term after its own.
bool isCampaigning(const NodeState* node, std::uint64_t term, bool preVote) {
    if (!isRunning(node)) return false;
    return preVote ? node->role == Role::preCandidate && node->term + 1 == term
                   : node->role == Role::candidate && node->term == term;
}

bool hasHeldLink(const ClusterState& state, NodeId from) {
    return std::ranges::any_of(allVoters(state),
                               [&](NodeId to) { return to != from && faultsOf(state, from, to).hold; });
}

// A node that is cut off retries its pre-vote forever. That must not keep interrupting what the majority does, or hide
// that there is no majority. A candidate whose messages are held can still win, because the user may deliver them.
bool isHopeless(const ClusterState& state, NodeId candidate) {
    if (hasHeldLink(state, candidate)) return false;
    if (const NodeState* const node = state.node(candidate); node != nullptr && lacksOldQuorum(state, *node))
        return true;
    if (areFaultsKnown(state) && state.term > 1 && largestQuorum(state).empty()) return true;
    return canCommit(state, state.leader) && !isQuorum(state.configuration, votersInReach(state, candidate));
}

// Returns the node whose pre-vote the event belongs to, or 0.
NodeId preCandidateOf(const Event& event) {
    if (const auto* const change = std::get_if<RoleChanged>(&event.kind))
        return change->role == Role::preCandidate ? event.node : 0;
    if (const auto* const vote = std::get_if<VoteCast>(&event.kind)) return vote->preVote ? vote->candidate : 0;
    if (const auto* const tally = std::get_if<VoteTally>(&event.kind)) return tally->preVote ? event.node : 0;
    const auto ownerOf = [](const Message& message) -> NodeId {
        if (message.kind == MessageKind::preVoteRequest) return message.from;
        return message.preVote ? message.to : 0;
    };
    if (const auto* const lost = std::get_if<MessageDropped>(&event.kind)) return ownerOf(lost->message);
    const auto* const received = std::get_if<MessageReceived>(&event.kind);
    return received != nullptr ? ownerOf(received->message) : 0;
}

std::vector<const NodeState*> candidatesOf(const ClusterState& state, std::uint64_t term) {
    std::vector<const NodeState*> candidates;
    for (const auto& [id, node] : state.nodes)
        if (isCampaigning(&node, term, false) && node.tally && node.tally->term == term && !node.tally->preVote)
            candidates.push_back(&node);
    std::ranges::sort(candidates, {}, &NodeState::name);
    return candidates;
}

// The votes that are still in flight count too, and so do the running voters that have not voted yet.
bool canStillWin(const ClusterState& state, const NodeState& candidate) {
    std::vector<NodeId> votes = candidate.tally->granted;
    for (const auto& [id, node] : state.nodes) {
        const bool hasVoted = node.term > candidate.term || (node.term == candidate.term && node.votedFor != 0);
        if (hasVoted ? node.term == candidate.term && node.votedFor == candidate.id
                     : isRunning(&node) || !node.has(Facet::vote))
            votes.push_back(id);
    }
    return isQuorum(candidate.configuration, votes);
}

MaybeCaption describeRivals(const Context& context, const VoteTally& tally) {
    const ClusterState& state = context.state;
    const std::vector<const NodeState*> candidates = candidatesOf(state, tally.term);
    if (candidates.size() < 2 || state.term != tally.term || state.leader != 0) return std::nullopt;
    std::vector<base::Text> tallies;
    for (const NodeState* const candidate : candidates)
        tallies.push_back(
            {RAFTARIUM_TEXT("Caption", "{0} has {1}"), {candidate->name, candidate->tally->granted.size()}});
    constexpr base::TextTemplate kComma = RAFTARIUM_TEXT("StateCaption", "{0}, {1}");
    const bool isSplit =
        std::ranges::none_of(candidates, [&](const NodeState* one) { return canStillWin(state, *one); });
    return context.caption(
        isSplit
            ? RAFTARIUM_TEXT(
                  "Caption",
                  "Split vote in term {0}: {1}, and nobody can reach {2} votes, so a timer must expire again")
            : RAFTARIUM_TEXT("Caption", "Several candidates compete in term {0}: {1}, and the winner needs {2} votes"),
        {tally.term, joined(tallies, kComma, kComma), tally.needed});
}

// The rejection ends the campaign, so its reason stays until the candidate has a leader.
MaybeCaption describeLatePreVote(const Context& context, const NodeState& candidate, const VoteCast& vote) {
    const bool hasGivenUp = isRunning(&candidate) && candidate.role == Role::follower && candidate.leader == 0;
    const bool hasRival =
        !context.stepping && !candidatesOf(context.state, vote.term).empty();  // whose election matters more
    if (hasRival || (!hasGivenUp && !isCampaigning(&candidate, vote.term, true))) return std::nullopt;
    return context.caption(
        RAFTARIUM_TEXT("Caption", "{0} rejects {1}'s pre-vote request, because term {2} has already begun"),
        {context.self(), candidate.name, vote.term});
}

bool followsManualTimeout(const Context& context) {
    return manualTimeoutBefore(context.history, context.event).has_value();
}

MaybeCaption describeHopelessElection(const Context& context, const RoleChanged& change) {
    const ClusterState& state = context.state;
    const NodeId id = context.event.node;
    const std::vector<NodeId> reached = votersInReach(state, id);
    if (!isCampaigning(context.node(), change.term, false) || !areFaultsKnown(state) || hasHeldLink(state, id) ||
        isQuorum(state.configuration, reached) || !state.configuration.votersOutgoing.empty() ||
        !(context.stepping || followsManualTimeout(context)))
        return std::nullopt;
    return context.caption(
        RAFTARIUM_TEXT("Caption",
                       "{0} starts an election for term {1}, but it needs {2} votes and can get at most {3}"),
        {context.self(), change.term, state.configuration.voters.size() / 2 + 1, reached.size()});
}

// By the newest configuration, this node could win.
MaybeCaption describeOldQuorum(const Context& context, const RoleChanged& change) {
    const ClusterState& state = context.state;
    const NodeState* const node = context.node();
    const bool preVote = change.role == Role::preCandidate;
    if (!isCampaigning(node, change.term + (preVote ? 1 : 0), preVote) || !lacksOldQuorum(state, *node) ||
        !isQuorum(state.configuration, votersInReach(state, node->id)))
        return std::nullopt;
    const std::size_t voters = node->configuration.voters.size();
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "{0} times out, but cannot win. It has missed the commit of a membership "
                                          "change, so it still needs {1} of the {2} old voters"),
                           {node->name, voters / 2 + 1, voters});
}

// Of its endless attempts, only the first and those that the user has caused are described.
MaybeCaption describeCutOffTimeout(const Context& context, const RoleChanged& change) {
    if (change.cause != RoleCause::electionTimeout || context.event.source != Source::reported) return std::nullopt;
    const auto previous = context.earlier(context.event.node, kindSet<RoleChanged>());
    const bool isFirst = !previous || std::get<RoleChanged>(previous->kind).role != Role::preCandidate;
    if (!(isFirst && canCommit(context.state, context.state.leader)) && !followsManualTimeout(context) &&
        !context.stepping)
        return std::nullopt;
    return context.caption(
        isFirst
            ? RAFTARIUM_TEXT(
                  "Caption",
                  "{0} times out, but a majority cannot respond, so it gets too few pre-votes and stays in term {1}")
            : RAFTARIUM_TEXT("Caption",
                             "{0} times out again, but a majority still cannot respond, so it stays in term {1}"),
        {context.self(), change.term});
}

MaybeCaption describePreCandidate(const Context& context, const RoleChanged& change) {
    if (!isCampaigning(context.node(), change.term + 1, true)) return std::nullopt;
    if (isHopeless(context.state, context.event.node)) return describeCutOffTimeout(context, change);
    const bool hasExpired = change.cause == RoleCause::electionTimeout && context.event.source == Source::reported;
    return context.caption(
        followsManualTimeout(context)
            ? RAFTARIUM_TEXT("Caption",
                             "{0}'s election timer is triggered manually, so it requests pre-votes for term {1}")
        : hasExpired ? RAFTARIUM_TEXT("Caption", "{0}'s election timer expires, so it requests pre-votes for term {1}")
                     : RAFTARIUM_TEXT("Caption", "{0} requests pre-votes for term {1}"),
        {context.self(), change.term + 1});
}

bool isLostTo(const ClusterState& state, NodeId leader, NodeId follower) {
    return areFaultsKnown(state) && (!isRunning(state.node(leader)) || faultsOf(state, leader, follower).cut);
}

MaybeCaption describeFollower(const Context& context, const RoleChanged& change) {
    const NodeState* const node = context.node();
    if (!isRunning(node) || node->role != change.role || node->term != change.term) return std::nullopt;
    if (change.leader != 0 && node->leader != change.leader) return std::nullopt;
    const auto previous = context.earlier(node->id, kindSet<RoleChanged>());
    const Role before = previous ? std::get<RoleChanged>(previous->kind).role : Role::follower;
    const bool givesUp = before == Role::candidate || before == Role::preCandidate;
    if (givesUp && change.leader != 0 && isLostTo(context.state, change.leader, node->id))
        return context.caption(RAFTARIUM_TEXT("Caption",
                                              "{0} stops campaigning, because an earlier message from {1} "
                                              "arrives, and {0} cannot know that this leader is lost"),
                               {context.self(), context.state.nameOf(change.leader)});
    const MaybeCaption caption = context.sentence(kindSet<ProcessChanged>());
    // Until a rival has won, the tally's caption describes a lost election.
    const bool hasLostToRival = before == Role::candidate && context.state.leader != 0;
    if (!givesUp || (change.cause == RoleCause::voteLost && !hasLostToRival)) return caption;
    return withKind(context.stepping ? CaptionKind::decision : CaptionKind::routine, caption);
}

MaybeCaption withStaleLeader(const Context& context, MaybeCaption caption) {
    if (!caption || !context.stepping) return caption;
    for (const auto& [id, node] : context.state.nodes)
        if (isLeader(&node) && !node.left && node.term < context.node()->term)
            return withNote(std::move(caption),
                            RAFTARIUM_TEXT("Caption", "{0} does not know yet, and still acts as leader of term {1}"),
                            {node.name, node.term});
    return caption;
}

// A new leader's no-op is mentioned only if it decides the fate of an earlier entry.
MaybeCaption withNoOp(const Context& context, MaybeCaption caption) {
    if (!caption || !context.stepping) return caption;
    const LogView& log = context.node()->log;
    const LogEntry* const noOp = log.find(log.lastIndex);
    if (noOp == nullptr || noOp->operation->kind != OperationKind::noop || noOp->term != context.node()->term)
        return caption;
    const LogEntry* const old = log.find(log.lastIndex - 1);
    if (old == nullptr || old->index <= context.state.commitIndex || isInternal(*old)) return caption;
    caption->entryIndex = old->index;
    return withNote(
        caption,
        RAFTARIUM_TEXT("Caption",
                       "It keeps {0} (entry {1}) from an earlier term, and will commit it together with its own no-op"),
        {writeText(*old->operation), old->index});
}

bool isSavingVote(const Context& context, const NodeState& voter, const VoteCast& vote) {
    const auto isResponse = [&](const Event& event) {
        const Message& message = std::get<MessageSent>(event.kind).message;
        return message.kind == MessageKind::voteGranted && !message.preVote && message.from == voter.id &&
               message.term == vote.term;
    };
    return voter.disk.syncDelayNs > 0 &&
           std::ranges::none_of(context.eventsSince(context.event.atNs - kMomentNs, kindSet<MessageSent>()),
                                isResponse);
}

MaybeCaption describeVotes(const Context& context, const VoteCast& vote) {
    if (isSavingVote(context, *context.node(), vote))
        return context.caption(RAFTARIUM_TEXT("Caption",
                                              "{0} votes for {1} in term {2}, but responds only after its slow disk "
                                              "has saved the vote, or a restart could let it vote twice"),
                               {context.self(), context.state.nameOf(vote.candidate), vote.term});
    std::vector<NodeId> voters;
    for (const Event& event : context.eventsSince(context.event.atNs - kMomentNs, kindSet<VoteCast>()))
        if (const NodeState* const voter = context.state.node(event.node);
            voter != nullptr && voter->id != vote.candidate && voter->term == vote.term &&
            voter->votedFor == vote.candidate && std::ranges::count(voters, voter->id) == 0 &&
            !isSavingVote(context, *voter, vote))
            voters.push_back(voter->id);
    return context.caption(voters.size() == 1
                               ? RAFTARIUM_TEXT("Caption",
                                                "{0} votes for {1} in term {2}, because {1}'s log is at least as up to "
                                                "date. A vote is saved to disk before it is sent")
                               : RAFTARIUM_TEXT("Caption",
                                                "{0} vote for {1} in term {2}, because {1}'s log is at least as up to "
                                                "date. A vote is saved to disk before it is sent"),
                           {nameList(context.state, voters), context.state.nameOf(vote.candidate), vote.term});
}

MaybeCaption withIgnoringLeader(const Context& context, const VoteCast& vote, MaybeCaption caption) {
    const NodeId leader = context.node()->leader;
    if (!context.stepping || vote.result != VoteResult::leaderLease || leader == context.event.node) return caption;
    for (const Event& event : context.eventsSince(context.event.atNs - kMomentNs, kindSet<VoteCast>()))
        if (const auto& other = std::get<VoteCast>(event.kind);
            event.node == leader && other.result == vote.result && other.candidate == vote.candidate)
            return withNote(std::move(caption),
                            RAFTARIUM_TEXT("Caption", "The leader {0} ignores the request too, and keeps its term"),
                            {context.state.nameOf(leader)});
    return caption;
}

MaybeCaption withEarlyTimeout(const Context& context, const RoleChanged& change, MaybeCaption caption) {
    if (!caption || !context.stepping || change.cause != RoleCause::electionTimeout || followsManualTimeout(context))
        return caption;
    const Pace& pace = context.node()->pace;
    if (!hasJustStarted(context.history, context.event, pace.tickNs * pace.electionTicks)) return caption;
    return withNote(std::move(caption),
                    RAFTARIUM_TEXT("Caption", "A node that has just started skips most of its first timeout"));
}

// Says what else Time out now has done, or has left as it was.
MaybeCaption withEffectsOfTimeout(const Context& context, MaybeCaption caption) {
    const std::optional<TimeNs> askedNs = caption ? manualTimeoutBefore(context.history, context.event) : std::nullopt;
    if (!askedNs) return caption;
    if (const TimeNs waitedNs = context.event.atNs - *askedNs; waitedNs > kBurstNs)
        return withNote(
            caption,
            RAFTARIUM_TEXT("Caption", "The clock first advanced by {0} ms, for the lost contact to be noticed"),
            {milliseconds(waitedNs)});
    for (const Flight& flight : context.history.flights(context.nowNs, context.nowNs)) {
        const Message& message = flight.message;
        if (flight.heldNs == 0 && flight.sentNs < *askedNs && flight.endNs > context.nowNs &&
            (message.kind == MessageKind::append || message.kind == MessageKind::heartbeat) &&
            isRunning(context.state.node(message.to)) && isLostTo(context.state, message.from, message.to))
            return withNote(caption,
                            RAFTARIUM_TEXT("Caption", "{0}'s last messages keep waiting for an election timeout"),
                            {context.state.nameOf(message.from)});
    }
    for (const Event& event : context.eventsSince(*askedNs, kindSet<RoleChanged>()))
        if (std::get<RoleChanged>(event.kind).cause == RoleCause::forgotLeader && event.node != context.event.node &&
            context.node()->pace.checkQuorum)
            return withNote(caption, RAFTARIUM_TEXT("Caption",
                                                    "This also skips the election timeout in which the lost leader's "
                                                    "followers would ignore candidates"));
    return caption;
}

}  // namespace

bool isEndlessPreVote(const Context& context) {
    constexpr int kAttemptsShown = 2;
    const NodeId candidate = preCandidateOf(context.event);
    if (candidate == 0 || !isHopeless(context.state, candidate)) return false;
    int attempts = 0;
    context.history.visitBack(
        context.event.atNs, kindSet<RoleChanged, ActionTaken>(), kMaxEventsVisited, [&](const Event& event) {
            const auto* const change = std::get_if<RoleChanged>(&event.kind);
            if (change == nullptr) return !isInput(event);
            return event.node != candidate || (change->role == Role::preCandidate && ++attempts <= kAttemptsShown);
        });
    return attempts > kAttemptsShown;
}

MaybeCaption describe(const Context& context, const RoleChanged& change) {
    const bool campaigns = change.role == Role::preCandidate || change.role == Role::candidate;
    if (const NodeState* const node = context.node();
        campaigns && isRunning(node) && node->left && node->role == change.role)
        return context.caption(RAFTARIUM_TEXT("Caption",
                                              "{0} has not learned of its removal, so it still requests votes. A "
                                              "member rejects its messages only after applying the removal"),
                               {context.self()});
    if (MaybeCaption stuck = campaigns ? describeOldQuorum(context, change) : std::nullopt) return stuck;
    MaybeCaption caption;
    if (change.role == Role::preCandidate)
        caption = describePreCandidate(context, change);
    else if (change.role == Role::follower || change.role == Role::learner)
        caption = describeFollower(context, change);
    else if (caption = describeHopelessElection(context, change); !caption)
        caption = context.sentence(kindSet<RoleChanged, TermChanged, ProcessChanged>());
    if (caption && context.stepping && change.role == Role::candidate && change.cause == RoleCause::transfer &&
        context.node()->pace.preVote)
        return withNote(caption,
                        RAFTARIUM_TEXT("Caption", "A transfer needs no pre-vote, because the leader has agreed"));
    return change.role == Role::leader ? withStaleLeader(context, withNoOp(context, caption))
                                       : withEffectsOfTimeout(context, withEarlyTimeout(context, change, caption));
}

MaybeCaption describe(const Context& context, const VoteCast& vote) {
    const ClusterState& state = context.state;
    const NodeState* const voter = context.node();
    const NodeState* const candidate = state.node(vote.candidate);
    if (!isRunning(voter) || candidate == nullptr || voter == candidate) return std::nullopt;
    if (vote.preVote && voter->term >= vote.term && vote.result != VoteResult::granted &&
        vote.result != VoteResult::logBehind && vote.result != VoteResult::leaderLease)
        return describeLatePreVote(context, *candidate, vote);
    // The reason for ignoring a candidate stays on screen after the candidate has given up at the next heartbeat.
    if (vote.result == VoteResult::leaderLease) {
        // If a follower ignores the candidate too, its reason teaches more than the leader's.
        const bool hasWitness = std::ranges::any_of(votersInReach(state, vote.candidate),
                                                    [&](NodeId id) { return id != vote.candidate && id != voter->id; });
        if (voter->leader == 0 || (voter->role == Role::leader && hasWitness)) return std::nullopt;
    } else if (isHopeless(state, vote.candidate) && !context.stepping) {
        return std::nullopt;
    } else if (!isCampaigning(candidate, vote.term, vote.preVote)) {
        // An outdated log explains why the candidate has given up.
        if (vote.result != VoteResult::logBehind || candidate->role != Role::follower) return std::nullopt;
    }
    if (vote.result == VoteResult::granted) {
        if (!vote.preVote && (voter->term != vote.term || voter->votedFor != vote.candidate)) return std::nullopt;
        if (voter->role == Role::learner)
            return context.caption(CaptionKind::decision,
                                   vote.preVote
                                       ? RAFTARIUM_TEXT("Caption",
                                                        "{0} has not learned of its promotion, but grants {1} a "
                                                        "pre-vote, because {1} counts it as a voter")
                                       : RAFTARIUM_TEXT("Caption",
                                                        "{0} has not learned of its promotion, but votes for "
                                                        "{1}, because {1} counts it as a voter"),
                                   {context.self(), candidate->name});
        if (context.stepping && !vote.preVote && !voter->lacksRule) return describeVotes(context, vote);
        return context.caption(vote.preVote ? templateOf(Say::votedPre) : templateOf(Say::votedSeen),
                               {context.self(), state.nameOf(vote.candidate), vote.term});
    }
    const bool logsHaveChanged =
        voter->log.lastIndex != vote.ownLastIndex || candidate->log.lastIndex != vote.candidateLastIndex;
    if (vote.result == VoteResult::logBehind && logsHaveChanged) return std::nullopt;
    if (vote.result == VoteResult::alreadyVoted && (vote.preVote || voter->term != vote.term)) return std::nullopt;
    // These are the aftermath of an election, unless the user has delivered the request.
    const bool isLate = vote.result == VoteResult::leaderKnown || vote.result == VoteResult::oldTerm;
    if (isLate && !hasHeldLink(state, vote.candidate) && !context.stepping) return std::nullopt;
    const std::optional<FeedLine> line = observe::describe(context.event, state);
    if (!line) return std::nullopt;
    return withIgnoringLeader(context, vote, context.caption(line->text));
}

MaybeCaption describe(const Context& context, const VoteTally& tally) {
    const NodeState* const node = context.node();
    if (tally.result == TallyResult::lost) {
        if (tally.preVote) return withKind(CaptionKind::routine, context.sentence());
        const bool isOpen = context.state.term == tally.term && context.state.leader == 0;
        return isOpen ? context.sentence() : std::nullopt;
    }
    // The candidate's own vote is no news.
    if (!tally.preVote && tally.result == TallyResult::pending && tally.granted.size() + tally.refused.size() > 1)
        if (MaybeCaption rivals = describeRivals(context, tally)) return rivals;
    if (!isCampaigning(node, tally.term, tally.preVote) || node->tally != tally || tally.granted.size() < 2 ||
        tally.granted.size() >= tally.needed || (isHopeless(context.state, node->id) && !context.stepping))
        return std::nullopt;
    return context.caption(
        tally.preVote ? RAFTARIUM_TEXT("Caption", "{0} has {1} of the {2} pre-votes that it needs for term {3}")
                      : RAFTARIUM_TEXT("Caption", "{0} has {1} of the {2} votes that it needs for term {3}"),
        {context.self(), tally.granted.size(), tally.needed, tally.term});
}

}  // namespace raftarium::observe::captions
