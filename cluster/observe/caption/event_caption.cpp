// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions turn one event into a CaptionFact, whose kind decides how it ranks against other captions.

#include "cluster/observe/action_names.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/open_call.h"

#include <algorithm>

namespace raftarium::observe::captions {

CaptionKind defaultKindOf(const Event& event) {
    if (const auto* const fired = std::get_if<RuleFired>(&event.kind))  // a stale rejection follows the one that counts
        return fired->rule == Rule::staleAnswerIgnored ? CaptionKind::echo : CaptionKind::decision;
    if (const auto* const vote = std::get_if<VoteCast>(&event.kind))
        return vote->result == VoteResult::logBehind ? CaptionKind::decision : CaptionKind::routine;
    if (const auto* const action = std::get_if<ActionTaken>(&event.kind))
        return isAction(*action, ActionKind::resolveHeld) ? CaptionKind::echo : CaptionKind::other;
    if (const auto* const change = std::get_if<RoleChanged>(&event.kind))
        return change->role == Role::leader || change->role == Role::follower ? CaptionKind::change
                                                                              : CaptionKind::other;
    const KindSet kind = kindSetOf(event);
    if (kind == kindSet<MessageDropped>()) return CaptionKind::echo;
    if (kind == kindSet<ConfigurationChanged>()) return CaptionKind::change;
    if ((kind & kindSet<CommitAdvanced, LogTruncated>()) != 0) return CaptionKind::commit;
    return (kind & kindSet<LogAppended, WalSynced, ProgressChanged>()) != 0 ? CaptionKind::routine : CaptionKind::other;
}

bool isBusy(const Frame& frame) {
    constexpr int kMaxRequests = 6;
    constexpr TimeNs kWindowNs = 2'000'000'000;
    if (isPausedAt(frame.history, frame.nowNs - kSameTimeNs)) return false;
    if (std::ranges::count_if(frame.state.calls, [](const auto& call) { return !call.second.named; }) > kMaxRequests)
        return true;
    // etcd does not report its requests, and reads are not listed among them.
    int commits = 0, reads = 0;
    frame.history.visitBack(frame.nowNs, kindSet<CommitAdvanced, KeyRead>(), kMaxEventsVisited,
                            [&](const Event& event) {
                                if (frame.nowNs - event.atNs > kWindowNs) return false;
                                if (std::holds_alternative<KeyRead>(event.kind))
                                    ++reads;
                                else if (event.node == frame.state.leader)
                                    ++commits;
                                return std::max(commits, reads) <= kMaxRequests;
                            });
    return std::max(commits, reads) > kMaxRequests;
}

bool isRoutine(const Message& message) {
    return (message.kind == MessageKind::heartbeat || message.kind == MessageKind::heartbeatAck) &&
           !message.confirmsRead;
}

bool isRoutineMessage(const Event& event) {
    if (const auto* const sent = std::get_if<MessageSent>(&event.kind)) return isRoutine(sent->message);
    if (const auto* const lost = std::get_if<MessageDropped>(&event.kind))
        return isRoutine(lost->message) && lost->reason != DropReason::byHand;
    const auto* const received = std::get_if<MessageReceived>(&event.kind);
    return received != nullptr && isRoutine(received->message);
}

std::vector<Wait> waitsOf(const Frame& frame) {
    std::vector<Wait> waits;
    for (const ClientStatus& client : frame.state.clients)
        if (auto wait = waitOf(frame, client)) waits.push_back(std::move(*wait));

    constexpr int kMaxUnnamedCalls = 6;
    int callsLeft = isPausedAt(frame.history, frame.nowNs) ? kMaxUnnamedCalls : 0;
    for (auto call = frame.state.calls.rbegin(); call != frame.state.calls.rend() && callsLeft > 0; ++call) {
        if (!isFromOtherProgram(call->second) || call->second.answeredNs != 0) continue;
        --callsLeft;
        if (auto wait = waitOf(frame, unnamedClient(frame.state, call->second))) waits.push_back(std::move(*wait));
    }
    for (PendingChange& change : changesAt(frame).pending) waits.push_back(std::move(change.wait));
    std::erase_if(waits, [](const Wait& wait) { return wait.sinceNs == 0; });
    return waits;
}

MaybeCaption describeEvent(const Context& context, const std::vector<Wait>& waits) {
    if (const auto wait = std::ranges::find(waits, context.event.atNs, &Wait::sinceNs);
        wait != waits.end() && !std::holds_alternative<CommitAdvanced>(context.event.kind))
        return CaptionFact{
            CaptionKind::progress, {wait->sentence}, wait->sinceNs, wait->entryIndex, refOf(context.event)};
    if (isEndlessPreVote(context)) return std::nullopt;
    return std::visit([&context](const auto& kind) { return describe(context, kind); }, context.event.kind);
}

}  // namespace raftarium::observe::captions
