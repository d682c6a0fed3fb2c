// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These captions describe faults. An action reaches the nodes one by one, so its caption is made from the faults that
// are in force at the playhead, not from what the action asked for.

#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/common/telemetry/removed_exit.h"
#include "cluster/observe/action_names.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/state_caption.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/feed/feed_parts.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/link_faults.h"
#include "cluster/observe/store_comparison.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace raftarium::observe::captions {
namespace {

std::vector<NodeId> memberIds(const ClusterState& state) {
    std::vector<NodeId> ids;
    for (const auto& [id, node] : state.nodes)
        if (!node.left) ids.push_back(id);
    std::ranges::sort(ids, {}, [&state](NodeId id) { return state.nameOf(id); });
    return ids;
}

// Neither end reports the link between two nodes that are down, so such links are left out.
std::vector<LinkFaults> reportedLinks(const ClusterState& state) {
    const std::vector<NodeId> ids = memberIds(state);
    std::vector<LinkFaults> links;
    for (const NodeId from : ids)
        for (const NodeId to : ids)
            if (from != to && (isRunning(state.node(from)) || isRunning(state.node(to))))
                links.push_back(faultsOf(state, from, to));
    return links;
}

MaybeCaption describeState(const Context& context) {
    if (!areFaultsKnown(context.state)) return std::nullopt;
    return withKind(CaptionKind::state, context.caption(stateCaption(context.state)));
}

MaybeCaption describePartition(const Context& context) {
    const std::vector<NodeId> ids = memberIds(context.state);
    const auto groups = groupsOf(context.state, ids);
    if (groups.size() < 2) return describeState(context);
    std::string sides;
    for (const std::vector<std::size_t>& group : groups) {
        std::vector<NodeId> side;
        for (const std::size_t place : group) side.push_back(ids[place]);
        sides += (sides.empty() ? "" : " | ") + namesOf(context.state, side);
    }
    return context.caption(templateOf(Say::divided), {sides});
}

// Describes a value that all links share, or else one that most links do not have: that of the action's link, or the
// highest.
template <typename Value, typename Format>
MaybeCaption describeWorstLink(const Context& context, const RecordedAction& action,
                               const std::vector<LinkFaults>& links, Value LinkFaults::* value, Format format, Say one,
                               Say all) {
    const auto rank = [&](const LinkFaults& link) {
        const bool isUnusual = 2 * std::ranges::count(links, link.*value, value) <= std::ssize(links);
        const bool isNamed =
            action.from == context.state.nameOf(link.from) && action.to == context.state.nameOf(link.to);
        return std::tuple(isUnusual && link.*value != 0, isUnusual && link.*value != 0 && isNamed, link.*value);
    };
    const LinkFaults worst = std::ranges::max(links, {}, rank);
    if (worst.*value == 0) return describeState(context);
    if (std::ranges::count(links, worst.*value, value) == std::ssize(links))
        return context.caption(templateOf(all), {format(worst.*value)});
    return context.caption(templateOf(one),
                           {context.state.nameOf(worst.from), context.state.nameOf(worst.to), format(worst.*value)});
}

base::TextTemplate effectOfCopy(MessageKind kind) {
    using enum MessageKind;
    switch (kind) {
        case voteRequest:
        case preVoteRequest:
            return RAFTARIUM_TEXT("Caption", "A voter repeats its response, in case the first one was lost");
        case appendAck:
        case voteGranted:
        case voteRefused:
        case heartbeatAck:
            return RAFTARIUM_TEXT("Caption", "Each voter counts only once");
        case appendReject:
            return RAFTARIUM_TEXT("Caption",
                                  "The copy changes nothing, because a rejection counts only for the append that the "
                                  "leader has just tried");
        case snapshot:
            return RAFTARIUM_TEXT("Caption", "The copy is ignored, because its entries are then already committed");
        default:
            return RAFTARIUM_TEXT("Caption",
                                  "The copy is harmless, because handling this message twice has the same result");
    }
}

MaybeCaption describeDuplicate(const Context& context, const RecordedAction& action) {
    if (!action.duplicatesMessage) return std::nullopt;
    const ClusterState& state = context.state;
    const auto delayed =
        latest(context.history, context.event.atNs, kindSet<MessageDelayed>(), [&](const Event& event) {
            const MessageKey& key = std::get<MessageDelayed>(event.kind).message.key;
            return key.counter == action.counter && state.nameOf(key.sender) == action.sender &&
                   (action.incarnation == 0 || key.incarnation == action.incarnation);
        });
    if (!delayed) return std::nullopt;
    const Message& message = std::get<MessageDelayed>(delayed->kind).message;
    // A forwarded write is never duplicated.
    if (message.kind == MessageKind::proposal || !isRunning(state.node(message.to)) ||
        faultsOf(state, message.from, message.to).cut)
        return std::nullopt;
    const CaptionFact caption =
        context.caption(RAFTARIUM_TEXT("Caption", "{0}'s {2} to {1} was duplicated, so it is delivered twice"),
                        {state.nameOf(message.from), state.nameOf(message.to), nameOf(message)});
    return context.stepping ? withNote(caption, effectOfCopy(message.kind)) : caption;
}

// Returns the last action up to this event if it is of this kind. Comparisons of the stores do not count.
std::optional<Event> lastActionIf(const Context& context, ActionKind kind) {
    const auto last = latest(context.history, context.event.atNs, kindSet<ActionTaken>(), [](const Event& event) {
        return !isAction(std::get<ActionTaken>(event.kind), ActionKind::compareStores);
    });
    return last && isAction(std::get<ActionTaken>(last->kind), kind) ? last : std::nullopt;
}

// The node's restart and the other nodes' removal are parts of this action.
MaybeCaption describeForcedCluster(const Context& context) {
    const auto forced = lastActionIf(context, ActionKind::forceNewCluster);
    if (!forced || std::get<ActionTaken>(forced->kind).outcome != ActionOutcome::done) return std::nullopt;
    const NodeState* const node = context.state.node(forced->node);
    if (node == nullptr || !isRunning(node) || !node->evidence.isAllReported()) return std::nullopt;
    return context.caption(CaptionKind::change, templateOf(Say::forcedNew), {node->name});
}

MaybeCaption describeTimeout(const Context& context) {
    MaybeCaption caption = context.sentence(kindSet<RoleChanged, ProcessChanged>());
    const NodeState* const node = context.node();
    if (!isRunning(node)) return caption;
    if (const LogEntry* const entry =
            findEntry(node->log, node->log.appliedIndex, node->log.commitIndex, isMemberEntry))
        return withNote(std::move(caption),
                        RAFTARIUM_TEXT("Caption",
                                       "{0} does not campaign until it has applied the membership change in entry "
                                       "{1}, because it would count votes by the old configuration"),
                        {node->name, entry->index});
    if (node->evidence.isAllReported() && std::ranges::count(context.state.configuration.voters, node->id) > 0 &&
        std::ranges::count(node->configuration.voters, node->id) == 0)
        return withNote(std::move(caption),
                        RAFTARIUM_TEXT("Caption",
                                       "{0} does not campaign, because it has not applied the membership change that "
                                       "makes it a voter"),
                        {node->name});
    return caption;
}

// An exit of the node's own has a long enough caption already.
MaybeCaption withLostQuorum(const Context& context, MaybeCaption caption) {
    const ClusterState& state = context.state;
    const std::vector<NodeId>& voters = state.configuration.voters;
    const std::size_t up = countVotersUp(state), quorum = voters.size() / 2 + 1;
    if (up == 0 || up >= quorum || context.node()->exitSignal == 0 ||
        std::ranges::count(voters, context.event.node) == 0 || !state.configuration.votersOutgoing.empty() ||
        !areFaultsKnown(state))
        return caption;
    return withNote(std::move(caption),
                    RAFTARIUM_TEXT("Caption", "That leaves {0} of {1} voters running, and the quorum is {2}"),
                    {up, voters.size(), quorum});
}

// Messages wait at their receiver, so they vanish from a paused stage when it stops.
MaybeCaption withLostMessages(const Context& context, MaybeCaption caption, TimeNs stoppedNs) {
    if (context.nowNs - stoppedNs >= kSameTimeNs || !isPausedAt(context.history, stoppedNs)) return caption;
    std::vector<Flight> lost = context.history.flights(stoppedNs, stoppedNs);
    std::erase_if(lost, [&](const Flight& flight) {
        return flight.message.to != context.event.node || flight.end != FlightEnd::dropped ||
               flight.endNs != stoppedNs || isRoutine(flight.message);
    });
    if (lost.empty()) return caption;
    const Message& message = lost.front().message;
    if (lost.size() > 1)
        return withNote(std::move(caption),
                        RAFTARIUM_TEXT("Caption", "The {0} messages that were in flight to {1} are lost"),
                        {lost.size(), context.self()});
    return withNote(std::move(caption), RAFTARIUM_TEXT("Caption", "{0}'s {2} to {1} was in flight, and is lost"),
                    {context.state.nameOf(message.from), context.self(), nameOf(message)});
}

MaybeCaption describeStart(const Context& context, const ProcessChanged& process, const NodeState& own) {
    // A new member's start is a part of its joining, and any start is old news after a campaign.
    const MaybeCaption caption = context.sentence(kindSet<VoteTally>());
    if (own.log.lastIndex == 0) return withKind(CaptionKind::aftermath, caption);
    if (process.state != ProcessState::starting || !own.known || context.nowNs - context.event.atNs >= kSameTimeNs)
        return caption;
    if (own.role == Role::leader && own.configuration.voters.size() == 1)
        return withNote(caption,
                        RAFTARIUM_TEXT("Caption",
                                       "{0} is the only voter, so it elects itself as leader of term {1} "
                                       "without waiting for a timeout"),
                        {own.name, own.term});
    if (own.role != Role::follower && own.role != Role::learner) return caption;
    if (own.log.firstIndex > 1)
        return withNote(caption,
                        RAFTARIUM_TEXT("Caption",
                                       "It reads its term {0}, its vote, its snapshot up to entry {1} "
                                       "and any later entries from disk, and waits for a leader"),
                        {own.term, own.log.firstIndex - 1});
    return withNote(caption,
                    RAFTARIUM_TEXT("Caption",
                                   "It reads its term {0}, its vote and its log up to entry {1} from disk, "
                                   "replays the committed entries that its store lacks, and waits for a leader"),
                    {own.term, own.log.lastIndex});
}

// A cluster with given logs is paused at this moment, and it does not matter which node was the last to start.
bool isFirstStart(const Context& context) {
    const auto isIdle = [](const auto& entry) {
        return entry.second.incarnation != 0 && entry.second.leader == 0 && entry.second.rules.empty();
    };
    return std::ranges::all_of(context.state.nodes, isIdle) && lastActionIf(context, ActionKind::startAll);
}

std::optional<Event> earlierProcess(const Context& context, ProcessState state) {
    return context.earlier(context.event.node, kindSet<ProcessChanged>(),
                           [state](const Event& event) { return std::get<ProcessChanged>(event.kind).state == state; });
}

bool hasStartedSinceRemoval(const Context& context) {
    const auto start = earlierProcess(context, ProcessState::starting);
    if (!start) return false;
    const ClusterState then = context.history.stateBefore(context.history.positionAt(start->atNs));
    return then.node(context.event.node) != nullptr && then.node(context.event.node)->left;
}

base::TextTemplate exitOfRemoved(const NodeState& node) {
    if (std::ranges::count(node.configuration.members, node.id, &Member::id) == 0)
        return RAFTARIUM_TEXT("Caption", "{0} has applied its own removal, and exits");
    if (exitedAsRemoved(node.processText))
        return RAFTARIUM_TEXT(
            "Caption", "{0} exits without having applied its removal, because a member has rejected its message");
    return RAFTARIUM_TEXT("Caption",
                          "{0} is shut down without having applied its removal, because it is no longer a member");
}

MaybeCaption describeHealedDisks(const Context& context) {
    std::vector<NodeId> healed;
    for (const Event& event : context.eventsSince(context.event.atNs - kBurstNs, kindSet<DiskChanged>()))
        if (const NodeState* const node = context.state.node(event.node);
            isRunning(node) && node->disk.none() && std::ranges::count(healed, node->id) == 0)
            healed.push_back(node->id);
    if (healed.size() < 2) return context.sentence();
    return context.caption(RAFTARIUM_TEXT("Caption", "The disks of {0} are healthy again"),
                           {nameList(context.state, healed)});
}

}  // namespace

MaybeCaption describe(const Context& context, const ActionTaken& action) {
    if (changesMembers(action)) return describeMemberRequest(context, action);
    const RecordedAction decoded = decodeAction(action);
    if (action.outcome == ActionOutcome::done) {
        if (decoded.kind == ActionKind::forceNewCluster) return describeForcedCluster(context);
        if (decoded.kind == ActionKind::restoreCluster)
            return context.caption(RAFTARIUM_TEXT("Caption",
                                                  "All nodes are restored from a backup. They form a new cluster with "
                                                  "a new log, and every later write is gone"));
        if (decoded.kind == ActionKind::resolveHeld) return describeDuplicate(context, decoded);
        if (decoded.kind == ActionKind::defragment) return describeDefragmented(context);
        if (decoded.kind == ActionKind::timeOut) return describeTimeout(context);
    }
    if (const auto comparison = storeComparisonIn(action)) {
        const auto hasLeft = [&context](NodeId id) {
            const NodeState* const node = context.state.node(id);
            return node != nullptr && node->left;
        };
        if (std::ranges::any_of(comparison->nodes(), hasLeft)) return std::nullopt;
        return context.caption(comparisonSummary(*comparison, context.state));
    }
    const bool heals = decoded.kind == ActionKind::healAll || decoded.kind == ActionKind::healLink;
    const bool cuts = decoded.kind == ActionKind::partition || decoded.kind == ActionKind::cutLink;
    const bool drops = decoded.kind == ActionKind::dropOnLink, delays = decoded.kind == ActionKind::delayLink;
    if (!(heals || cuts || drops || delays || decoded.kind == ActionKind::holdLink) ||
        action.outcome != ActionOutcome::done || decoded.targetsTimers)
        return std::nullopt;
    const std::vector<LinkFaults> links = reportedLinks(context.state);
    if (links.empty()) return std::nullopt;
    const auto percent = [](double share) { return std::lround(share * 100); };
    if (drops)
        return describeWorstLink(context, decoded, links, &LinkFaults::dropShare, percent, Say::lossy, Say::allLossy);
    if (delays)
        return describeWorstLink(context, decoded, links, &LinkFaults::delayNs, milliseconds, Say::slow, Say::allSlow);
    if (std::ranges::all_of(links, &LinkFaults::hold)) return context.caption(templateOf(Say::allHeld), {});
    const bool isHealthy = std::ranges::all_of(links, [&links](const LinkFaults& link) {
        return !link.cut && !link.hold && link.dropShare == 0 && link.delayNs == links.front().delayNs;
    });
    if (isHealthy)
        return heals ? MaybeCaption(context.caption(templateOf(Say::allHealed), {})) : describeState(context);
    return heals || cuts ? describePartition(context) : describeState(context);
}

MaybeCaption describe(const Context& context, const ProcessChanged& process) {
    const auto& nodes = context.state.nodes;
    if (isFirstStart(context)) return describeState(context);
    if (MaybeCaption forced = describeForcedCluster(context)) return forced;
    const NodeState* const own = context.node();
    if (own == nullptr) return std::nullopt;
    if (own->left && process.state == ProcessState::starting && own->process != ProcessState::stopped)
        return context.caption(RAFTARIUM_TEXT("Caption", "{0} starts, but cannot rejoin, because it was removed"),
                               {context.self()});
    const bool hasExited = own->left && process.state == ProcessState::stopped && own->process == process.state;
    if (hasExited && exitedAsRemoved(process.text) && hasStartedSinceRemoval(context))
        return context.caption(RAFTARIUM_TEXT("Caption",
                                              "{0} exits, because it was removed. It can rejoin only as a new member "
                                              "with an empty data directory"),
                               {context.self()});
    if (hasExited && context.stepping)
        return context.caption(CaptionKind::decision, exitOfRemoved(*own), {context.self()});
    if (own->left) return std::nullopt;
    if (process.state == ProcessState::starting || process.state == ProcessState::running) {
        if (MaybeCaption rejoining = describeNewMember(context)) return rejoining;
        if (own->process != process.state && !isRunning(own)) return std::nullopt;
        const MaybeCaption caption = describeStart(context, process, *own);
        // A restart leaves no time for a caption of the exit.
        const auto exit = earlierProcess(context, ProcessState::stopped);
        return exit ? withLostMessages(context, caption, exit->atNs) : caption;
    }
    const auto isUp = [](const auto& entry) {
        return !entry.second.left && entry.second.process != ProcessState::stopped;
    };
    if (!process.powerFailure || std::ranges::any_of(nodes, isUp)) {
        if (own->process != process.state) return std::nullopt;
        const MaybeCaption caption = withLostQuorum(context, context.sentence(0));
        return withKind(CaptionKind::change, own->exitSignal == 0 && !process.text.empty()
                                                 ? caption
                                                 : withLostMessages(context, caption, context.event.atNs));
    }
    for (const auto& [id, node] : nodes) {
        const LogEntry& lost = node.overwritten;
        const auto stillHasIt = [&lost](const auto& other) { return other.second.log.termAt(lost.index) == lost.term; };
        const bool isOfThisFailure = node.lostUnsynced && context.event.atNs - node.overwrittenNs < 1'000'000'000;
        if (isOfThisFailure && std::ranges::none_of(nodes, stillHasIt))
            return context.caption(
                RAFTARIUM_TEXT("Caption", "All nodes lose power. No disk had synced {0} (entry {1}), so it is lost"),
                {writeText(*lost.operation), lost.index}, lost.index);
    }
    return context.caption(RAFTARIUM_TEXT("Caption", "All nodes lose power, but keep what they had synced to disk"));
}

MaybeCaption describe(const Context& context, const DiskChanged& change) {
    const NodeState* const node = context.node();
    if (!isRunning(node) || node->disk != change.faults) return std::nullopt;
    if (change.faults.none()) return describeHealedDisks(context);
    if (change.faults.syncDelayNs == 0 || change.faults.failNext) return context.sentence();
    const std::string delay = milliseconds(change.faults.syncDelayNs);
    if (hangs(change.faults)) return context.caption(templateOf(Say::diskFrozen), {context.self()});
    const std::vector<NodeId> ids = memberIds(context.state);
    if (ids.size() < 2 ||
        std::ranges::any_of(ids, [&](NodeId id) { return context.state.node(id)->disk != change.faults; }))
        return context.caption(templateOf(Say::diskSlow), {context.self(), delay});
    return context.caption(RAFTARIUM_TEXT("Caption", "All disks are slow: each fsync takes {0} ms longer"), {delay});
}

}  // namespace raftarium::observe::captions
