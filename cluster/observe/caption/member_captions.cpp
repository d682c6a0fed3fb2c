// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These captions follow a membership change from its request to the new quorum, or to the reason for its refusal.

#include "cluster/common/base/api_error.h"
#include "cluster/observe/action_names.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"

#include <algorithm>

namespace raftarium::observe::captions {

MaybeCaption describeRefusedChange(const Context& context, OperationKind change, NodeId member,
                                   const std::string& error) {
    using enum base::ApiError;
    const base::ApiError refusal = base::apiErrorNamed(error);
    if (refusal == unhealthy || refusal == memberNotEnoughStarted || refusal == learnerNotReady) {
        if (change == OperationKind::removeMember && context.state.configuration.voters == std::vector{member})
            return context.caption(
                RAFTARIUM_TEXT("Caption", "{0} is not removed, because a cluster needs at least one voter"),
                {context.state.nameOf(member)});
        if (const auto reason = whyRefused(context.state, change, member)) return context.caption(*reason);
        return context.caption(
            refusal == learnerNotReady
                ? RAFTARIUM_TEXT(
                      "Caption",
                      "The promotion was rejected, because the learner had less than 90% of the leader's log")
                : RAFTARIUM_TEXT("Caption",
                                 "The membership change was rejected, because too few voters had been connected for 5 "
                                 "s to form the new quorum"));
    }
    if (refusal == tooManyLearners) {
        const std::size_t learners = context.state.configuration.learners.size();
        if (learners == 0) return std::nullopt;
        return context.caption(
            RAFTARIUM_TEXT("Caption",
                           "No learner is added, because the limit of {0} (--max-learners) keeps the leader from being "
                           "overloaded with replication. Promote or remove a learner first"),
            {learners});
    }
    if (refusal == noLeader)
        return context.caption(
            RAFTARIUM_TEXT("Caption", "The membership change was rejected, because there was no leader"));
    if (error.ends_with(base::apiErrorText(proposalDropped)))  // a client puts its endpoint before this text
        return context.caption(
            RAFTARIUM_TEXT("Caption", "The membership change was dropped, because no leader could append it"));
    if (phaseAfterError(error) != ClientPhase::timedOut) return std::nullopt;
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "The membership change timed out. If it is in "
                                          "a log, it may still take effect, and otherwise it must be sent again"));
}

// A change may wait for the clock or for an earlier change, and until then only its request can be described.
MaybeCaption describeMemberRequest(const Context& context, const ActionTaken& action) {
    const RecordedAction request = decodeAction(action);
    if (action.outcome == ActionOutcome::failed)
        return describeRefusedChange(context,
                                     request.addsLearner                       ? OperationKind::addLearner
                                     : request.kind == ActionKind::addNode     ? OperationKind::addMember
                                     : request.kind == ActionKind::promoteNode ? OperationKind::promoteMember
                                                                               : OperationKind::removeMember,
                                     context.event.node, action.error);
    if (request.kind == ActionKind::addNode)
        return context.caption(
            request.addsLearner
                ? RAFTARIUM_TEXT("Caption",
                                 "The cluster gets a request to add a learner, which gets the log but does not vote")
                : RAFTARIUM_TEXT("Caption", "The cluster gets a request to add a node"));
    const Configuration& configuration = context.state.configuration;
    const bool isLearner = std::ranges::count(configuration.learners, context.event.node) > 0;
    if (!isLearner && std::ranges::count(configuration.voters, context.event.node) == 0) return std::nullopt;
    if (request.kind == ActionKind::promoteNode && isLearner)
        return context.caption(RAFTARIUM_TEXT("Caption", "The cluster gets a request to promote {0} to a voter"),
                               {context.self()});
    if (request.kind == ActionKind::removeNode)
        return context.caption(RAFTARIUM_TEXT("Caption", "The cluster gets a request to remove {0}"), {context.self()});
    if (request.kind == ActionKind::wipeNode)
        return context.caption(RAFTARIUM_TEXT("Caption",
                                              "Wiping {0} removes it and adds it again as a new member, because it "
                                              "would forget its votes and its log"),
                               {context.self()});
    return std::nullopt;
}

// This lasts until the node has committed something. Only a wiped node has the name of a removed member.
MaybeCaption describeNewMember(const Context& context) {
    const NodeState* const node = context.node();
    if (node == nullptr || node->left || node->process == ProcessState::stopped || node->log.commitIndex > 0)
        return std::nullopt;
    const auto isFormerSelf = [node](const auto& other) {
        return other.second.left && other.second.name == node->name;
    };
    if (std::ranges::none_of(context.state.nodes, isFormerSelf)) return std::nullopt;
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "{0} was wiped, so it rejoins as a new member. Under its old ID, it could "
                                          "vote twice in a term, and would lack entries that it had acknowledged"),
                           {context.self()});
}

MaybeCaption describe(const Context& context, const ConfigurationChanged& change) {
    const ClusterState& state = context.state;
    // A new member's name is known a little later than its ID.
    const auto isNamed = [&state](const Member& member) {
        return state.node(member.id) != nullptr && !state.node(member.id)->name.empty();
    };
    const Configuration& now = change.configuration;
    const bool isCurrent = now.voters == state.configuration.voters && now.learners == state.configuration.learners;
    const NodeState* const node = context.node();
    if (!isCurrent || node == nullptr) return std::nullopt;
    const LogEntry* const entry = node->log.find(change.index);
    const bool addsLearner = entry != nullptr && entry->operation->kind == OperationKind::addLearner;
    if (context.stepping && isRunning(node) && node->id != state.leader &&
        std::ranges::count(now.voters, node->id) > 0 && entry != nullptr && entry->term > 1 && isMemberEntry(*entry) &&
        !addsLearner)
        return context.caption(CaptionKind::progress,
                               RAFTARIUM_TEXT("Caption",
                                              "{0} applies the membership change, and only now uses the new "
                                              "members and their quorum, {1} of {2}"),
                               {node->name, now.voters.size() / 2 + 1, now.voters.size()});
    if (const auto unnamed = std::ranges::find_if_not(now.members, isNamed); unnamed != now.members.end()) {
        if (context.event.node != state.leader || std::ranges::count(now.voters, unnamed->id) == 0 ||
            !context.sentence(0))
            return std::nullopt;
        return context.caption(
            RAFTARIUM_TEXT("Caption", "A new voter counts even before it starts, so the quorum is now {0} of {1}"),
            {now.voters.size() / 2 + 1, now.voters.size()});
    }
    const MaybeCaption caption = context.sentence(0);
    const auto up = std::ranges::count_if(
        now.voters, [&state](NodeId id) { return isRunning(state.node(id)) && state.node(id)->known; });
    const auto spare = up - (std::ssize(now.voters) / 2 + 1);
    if (!caption || !context.stepping || std::ssize(votersInReach(state, state.leader)) != up || spare < 0 ||
        addsLearner)
        return caption;
    return withNote(
        caption,
        spare == 0
            ? RAFTARIUM_TEXT("Caption", "With {0} of them running, any failure stops all commits")
            : RAFTARIUM_TEXT("Caption", "With {0} of them running, {1} more can fail once all have applied this"),
        {up, spare});
}

}  // namespace raftarium::observe::captions
