// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These captions follow snapshots and leadership transfers, and name any message that has no other visible effect.

#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/link_faults.h"

#include <algorithm>

namespace raftarium::observe::captions {

// Appends have no retry timer, so this is how a leader recovers from a lost append or acknowledgment.
static MaybeCaption describeEmptyAppend(const Context& context, const Message& append, std::uint64_t match) {
    const auto last = context.earlier(append.from, kindSet<MessageReceived>(), [&append](const Event& event) {
        return std::get<MessageReceived>(event.kind).message.from == append.to;
    });
    if (!last || std::get<MessageReceived>(last->kind).message.kind != MessageKind::heartbeatAck ||
        context.event.atNs - last->atNs > kMomentNs || faultsOf(context.state, append.from, append.to).cut)
        return std::nullopt;
    const auto isLoss = [&](const Event& event) {
        const Message& lost = std::get<MessageDropped>(event.kind).message;
        return lost.term == append.term && lost.index + lost.entryCount > match &&
               ((lost.kind == MessageKind::append && lost.to == append.to) ||
                (lost.kind == MessageKind::appendAck && lost.from == append.to));
    };
    if (std::ranges::none_of(context.eventsSince(0, kindSet<MessageDropped>()), isLoss)) return std::nullopt;
    return context.caption(CaptionKind::detail,
                           RAFTARIUM_TEXT("Caption",
                                          "{1}'s heartbeat response arrives while entry {2} is unacknowledged, "
                                          "so {0} checks {1}'s log with an empty append"),
                           {context.self(), context.state.nameOf(append.to), append.index});
}

static MaybeCaption describeTimeoutNow(const Context& context, const NodeState& leader, const std::string& target) {
    const CaptionFact caption = context.caption(
        RAFTARIUM_TEXT(
            "Caption",
            "{1} has all {2} entries, so {0} sends it TimeoutNow to start an election, and writes wait meanwhile"),
        {context.self(), target, leader.log.lastIndex});
    const auto removesLeader = [&leader](const auto& entry) {
        const ClientCall& call = entry.second;
        return call.answeredNs == 0 && call.operation->kind == OperationKind::removeMember &&
               call.operation->member == leader.id;
    };
    if (std::ranges::none_of(context.state.calls, removesLeader)) return caption;
    return withNote(caption, RAFTARIUM_TEXT("Caption", "{0} hands over because it is being removed"), {context.self()});
}

// The commit of a change can arrive together with the TimeoutNow, and is then applied a moment too late.
static MaybeCaption describeIgnoredTimeoutNow(const Context& context, const NodeState& target, const Message& message) {
    const LogEntry* const entry = target.log.find(target.log.commitIndex);
    if (entry == nullptr || !isMemberChange(entry->operation->kind)) return std::nullopt;
    const ClusterState before = context.history.stateBefore(context.history.positionAt(context.event.atNs - 1));
    if (before.node(target.id) == nullptr || before.node(target.id)->log.appliedIndex >= entry->index)
        return std::nullopt;
    return context.caption(
        RAFTARIUM_TEXT("Caption",
                       "{0} ignores {1}'s TimeoutNow, because it had not applied the membership change in entry {2}"),
        {context.self(), context.state.nameOf(message.from), entry->index});
}

MaybeCaption describe(const Context& context, const MessageSent& sent) {
    const NodeState* const node = context.node();
    const Message& message = sent.message;
    if (node == nullptr || !isLeader(node)) return std::nullopt;
    const std::string peer = context.state.nameOf(message.to);
    if (message.kind == MessageKind::timeoutNow && transfereeOf(*node) == message.to)
        return withKind(CaptionKind::change, describeTimeoutNow(context, *node, peer));
    if (!context.stepping || message.kind != MessageKind::append) return std::nullopt;
    const std::uint64_t last = message.index + message.entryCount;
    const auto progress = std::ranges::find(node->progress, message.to, &Progress::peer);
    if (progress == node->progress.end() || progress->match >= last) return std::nullopt;
    if (message.entryCount == 0) return describeEmptyAppend(context, message, progress->match);
    const NodeState* const receiver = context.state.node(message.to);
    const auto detail = [&](base::TextTemplate pattern) {
        return context.caption(CaptionKind::detail, pattern, {context.self(), peer, last});
    };
    if (receiver != nullptr && receiver->process == ProcessState::stopped)
        return detail(RAFTARIUM_TEXT("Caption", "{0} sends {1} the entries up to {2}, but {1} is down"));
    if (receiver != nullptr && receiver->log.firstIndex > last)
        return detail(RAFTARIUM_TEXT(
            "Caption",
            "{0} sends {1} the entries up to {2}, because it has not heard that {1}'s snapshot covers them"));
    if (receiver != nullptr && receiver->log.termAt(last) == message.lastEntryTerm)
        return detail(RAFTARIUM_TEXT(
            "Caption", "{0} sends {1} the entries up to {2} again, because their acknowledgment has not arrived"));
    if (message.entryCount == 1)
        return detail(RAFTARIUM_TEXT("Caption", "{0} sends {1} entry {2}, which {1} has not acknowledged"));
    return context.caption(
        CaptionKind::detail,
        RAFTARIUM_TEXT("Caption", "{0} sends {1} entries {3} to {2}, which {1} has not acknowledged"),
        {context.self(), peer, last, message.index + 1});
}

MaybeCaption describe(const Context& context, const MessageReceived& received) {
    using enum MessageKind;
    const Message& message = received.message;
    const NodeState* const node = context.node();
    if (message.kind == snapshot && isRunning(node) && node->disk.syncDelayNs > 0 && node->term == message.term &&
        node->log.appliedIndex < message.index)
        return context.caption(CaptionKind::commit,
                               RAFTARIUM_TEXT("Caption",
                                              "{0} has received {1}'s snapshot, but installs it only after its "
                                              "slow disk has saved it"),
                               {context.self(), context.state.nameOf(message.from)});
    if (!context.stepping || !isRunning(node) || message.confirmsRead || message.kind == appendAck ||
        (message.kind == append && message.entryCount == 0))
        return std::nullopt;
    if (message.kind == timeoutNow && node->role == Role::follower && node->term == message.term)
        if (MaybeCaption ignored = describeIgnoredTimeoutNow(context, *node, message))
            return withKind(CaptionKind::change, ignored);
    if (message.kind == readIndex && node->leader == 0)
        return context.caption(
            CaptionKind::detail,
            RAFTARIUM_TEXT("Caption", "{0} drops {1}'s read index request, because it knows no leader"),
            {context.self(), context.state.nameOf(message.from)});
    const bool isLate = (message.kind == voteGranted || message.kind == voteRefused) &&
                        node->role != (message.preVote ? Role::preCandidate : Role::candidate);
    return context.caption(
        CaptionKind::detail,
        isLate ? RAFTARIUM_TEXT("Caption", "{0} receives {1}'s {2}, but that round is over")
        : message.kind == voteRefused
            ? RAFTARIUM_TEXT("Caption",
                             "{0} receives {1}'s {2}, but keeps waiting, because a majority has not rejected it")
            : RAFTARIUM_TEXT("Caption", "{0} receives {1}'s {2}"),
        {context.self(), context.state.nameOf(message.from), nameOf(message)});
}

MaybeCaption describe(const Context& context, const MessageDropped& dropped) {
    if (const Message& lost = dropped.message; lost.kind == MessageKind::snapshot && dropped.atReceiver)
        return context.caption(CaptionKind::decision,
                               RAFTARIUM_TEXT("Caption",
                                              "{0}'s snapshot to {1} is lost. {0} finds out when {1} next "
                                              "rejects an append, and then sends another"),
                               {context.state.nameOf(lost.from), context.state.nameOf(lost.to)});
    const bool isEmpty = dropped.message.kind == MessageKind::append && dropped.message.entryCount == 0;
    if (dropped.reason != DropReason::byHand && (!context.stepping || isEmpty)) return std::nullopt;
    // Unlike a cut, a random loss cannot be seen coming.
    return dropped.reason == DropReason::loss ? withKind(CaptionKind::echo, context.sentence(0)) : context.sentence(0);
}

MaybeCaption describe(const Context& context, const SnapshotProgress& snapshot) {
    if (snapshot.phase == SnapshotPhase::installed)
        return withKind(CaptionKind::commit, context.sentence(kindSet<ProcessChanged>()));
    const NodeState *const node = context.node(), *const peer = context.state.node(snapshot.peer);
    if (node == nullptr || !isLeader(node) || peer == nullptr) return std::nullopt;
    if (snapshot.phase == SnapshotPhase::failed)
        return context.caption(RAFTARIUM_TEXT("Caption",
                                              "The snapshot transfer from {0} to {1} failed, as far as {0} can tell. "
                                              "{0} starts again when {1} next responds to a heartbeat"),
                               {context.self(), peer->name});
    const bool begins =
        snapshot.phase == SnapshotPhase::sending && snapshot.bytesTotal == 0 && peer->log.commitIndex < snapshot.index;
    return begins ? withKind(CaptionKind::commit, context.sentence(kindSet<ProcessChanged>())) : std::nullopt;
}

}  // namespace raftarium::observe::captions
