// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Processes, links, lost messages, leases, watchers and clients.
#include "cluster/common/base/coding.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/action_names.h"
#include "cluster/observe/etcd_differences.h"
#include "cluster/observe/feed/feed_links.h"
#include "cluster/observe/feed/feed_parts.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/open_call.h"
#include "cluster/observe/store_comparison.h"

#include <string_view>

namespace raftarium::observe {

namespace {

constexpr TimeNs kTickMax = 60'000'000'000;  // more than the control service allows
constexpr TimeNs kTicksMax = 100'000;
constexpr int kSigKill = 9;

const char* alarmName(AlarmType type) {
    return type == AlarmType::noSpace ? "NOSPACE" : type == AlarmType::corrupt ? "CORRUPT" : "NONE";
}

// Heartbeats and answers are lost many times a second on a cut link; the cut itself has a line.
bool worthALine(MessageKind kind) {
    switch (kind) {
        case MessageKind::heartbeat:
        case MessageKind::heartbeatAck:
        case MessageKind::appendAck:
        case MessageKind::appendReject:
        case MessageKind::readIndex:
        case MessageKind::readIndexAnswer:
        case MessageKind::other:
            return false;
        default:
            return true;
    }
}

// All members apply the same entries; one of them is enough for a line.
bool speaksForAll(const Event& event, const ClusterState& before) {
    return before.leader == event.node || before.leader == 0;
}

base::TextValue orNone(const std::string& reason) {
    return reason.empty() ? base::TextValue(noReason()) : base::TextValue(reason);
}

std::string exitReason(std::string_view line) {
    constexpr std::string_view kPrefix = "raftarium-node: ";
    return std::string(line.starts_with(kPrefix) ? line.substr(kPrefix.size()) : line);
}

MaybeLine ended(const Event& event, const std::string& self, const ProcessChanged& process) {
    if (process.powerFailure) return feedLine(event, Say::lostPower, {self}, 2);
    if (process.signal == kSigKill) return feedLine(event, Say::killed, {self}, 2);
    if (process.signal != 0) return feedLine(event, Say::ended, {self, text(process.signal)}, 2);
    if (process.exitCode != 0 && process.text.find("cannot sync ") != std::string::npos)
        return feedLine(event, Say::exitedAfterSync, {self}, 2);
    if (process.exitCode != 0)
        return feedLine(event, Say::exitedWithCode, {self, text(process.exitCode), orNone(exitReason(process.text))},
                        2);
    if (process.text.empty()) return feedLine(event, Say::stopped, {self}, 1);
    return feedLine(event, Say::exited, {self, process.text}, 1);
}

base::Text unsyncedReason(WatcherCause cause) {
    if (cause == WatcherCause::created) return {RAFTARIUM_TEXT("Cause", "the client asked for past revisions"), {}};
    if (cause == WatcherCause::queueFull || cause == WatcherCause::storeReplaced) return textOf(cause);
    return {RAFTARIUM_TEXT("Cause", "the watcher is behind the store"), {}};
}

}  // namespace

MaybeLine sayPart(const Event& event, const ClusterState& before, const FullState& full) {
    const NodeState* was = before.node(event.node);
    const std::string self = full.name.empty() ? before.nameOf(event.node) : full.name;
    if (was && was->process == ProcessState::unreachable && !full.evidence.isEmpty())
        return feedLine(event, Say::respondsAgain, {self}, 1);
    if (!full.evidence.has(Facet::role)) return std::nullopt;
    if (!full.evidence.has(Facet::log)) {
        if (was && was->has(Facet::role) && was->term == full.term && was->role == full.role) return std::nullopt;
        return feedLine(event, full.role == Role::leader ? Say::isLeader : Say::isInTerm, {self, text(full.term)});
    }
    const bool again = was && was->incarnation == full.incarnation && full.incarnation != 0;
    if (was && was->known && again) return std::nullopt;
    return feedLine(event, again ? Say::heardAgain : Say::reports, {self, text(full.term), text(full.lastIndex)});
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const StreamEnded&) {
    const NodeState* was = before.node(event.node);
    if (!was || !was->known || was->process == ProcessState::stopped) return std::nullopt;
    if (was->evidence.sourceOf(Facet::role) == Source::polled) return std::nullopt;  // it never sent telemetry
    return feedLine(event, Say::silent, {before.nameOf(event.node)}, 2);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const ProcessChanged& process) {
    const NodeState* was = before.node(event.node);
    const std::string self = process.name.empty() ? before.nameOf(event.node) : process.name;
    switch (process.state) {
        case ProcessState::starting:
            return feedLine(event, Say::starts, {self}, 1);
        case ProcessState::running:
            if (was && was->process == ProcessState::paused) return feedLine(event, Say::resumed, {self}, 1);
            if (was && was->process == ProcessState::unreachable) return feedLine(event, Say::respondsAgain, {self}, 1);
            if (was && was->process == ProcessState::stopped) return feedLine(event, Say::starts, {self}, 1);
            return std::nullopt;
        case ProcessState::paused:
            return feedLine(event, Say::paused, {self}, 2);
        case ProcessState::unreachable:
            if (was && was->process == ProcessState::unreachable) return std::nullopt;
            return feedLine(event, Say::unreachable, {self}, 2);
        case ProcessState::stopped: {
            // Members that were never started are told as stopped when a cluster is opened.
            const bool plain = process.signal == 0 && process.exitCode == 0 && process.text.empty();
            if (plain && (!was || was->process == ProcessState::stopped)) return std::nullopt;
            // The removal of a node that is down reports its end once more.
            if (was && was->process == ProcessState::stopped && process.signal != 0 &&
                was->exitSignal == process.signal && !process.powerFailure)
                return std::nullopt;
            return ended(event, self, process);
        }
    }
    return std::nullopt;
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const Lifecycle& step) {
    const std::string self = before.nameOf(event.node);
    if (step.phase == LifecyclePhase::ready) return feedLine(event, Say::serves, {self});
    if (step.phase == LifecyclePhase::stopping) return feedLine(event, Say::stopping, {self});
    if (step.phase == LifecyclePhase::removed) return feedLine(event, Say::removed, {self}, 1);
    return std::nullopt;
}

// By itself; the feed's writer looks at all members at once.
MaybeLine sayPart(const Event& event, const ClusterState& before, const FaultsChanged& change) {
    const Links then = linksOf(before);
    Links now = then;
    std::erase_if(
        now, [&event](const auto& link) { return link.first.first == event.node || link.first.second == event.node; });
    for (const LinkFaults& link : change.links)
        if (!link.none()) now[{link.from, link.to}] = link;
    std::vector<FeedLine> lines = tellLinks(event, then, now, before);
    return lines.empty() ? std::nullopt : MaybeLine(std::move(lines.front()));
}

// Every member reports it; the first of them is enough.
MaybeLine sayPart(const Event& event, const ClusterState& before, const PaceChanged& change) {
    const Pace& pace = change.pace;
    if (pace.tickNs < 0 || pace.tickNs > kTickMax || pace.heartbeatTicks > kTicksMax || pace.electionTicks > kTicksMax)
        return std::nullopt;  // no node accepts such a pace
    const NodeState* was = before.node(event.node);
    for (const auto& [id, node] : before.nodes)
        if (node.process == ProcessState::running && node.pace == pace) return std::nullopt;
    const Pace then = was ? was->pace : Pace{};
    const bool sameTimes = then.tickNs == pace.tickNs && then.heartbeatTicks == pace.heartbeatTicks &&
                           then.electionTicks == pace.electionTicks;
    const auto onOff = [](bool on) {
        return on ? base::Text{RAFTARIUM_TEXT("Feed", "on"), {}} : base::Text{RAFTARIUM_TEXT("Feed", "off"), {}};
    };
    if (sameTimes) return feedLine(event, Say::protocolSet, {onOff(pace.preVote), onOff(pace.checkQuorum)}, 1);
    const TimeNs election = pace.tickNs * pace.electionTicks;
    return feedLine(
        event, Say::paceSet,
        {milliseconds(pace.tickNs * pace.heartbeatTicks), milliseconds(election), milliseconds(2 * election)}, 1);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const DiskChanged& change) {
    const std::string self = before.nameOf(event.node);
    if (change.faults.failNext) return feedLine(event, Say::diskFails, {self}, 2);
    if (leadsDespiteSlowDisk(before, event.node, change.faults))
        return feedLine(event, Say::leadersDiskSlow,
                        {self, milliseconds(change.faults.syncDelayNs), base::Text{kSlowLeaderDisk.sentence, {}}}, 1);
    if (hangs(change.faults)) return feedLine(event, Say::diskFrozen, {self}, 1);
    if (change.faults.syncDelayNs > 0)
        return feedLine(event, Say::diskSlow, {self, milliseconds(change.faults.syncDelayNs)}, 1);
    return feedLine(event, Say::diskHealed, {self}, 1);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const Holds& holds) {
    const NodeState* const node = before.node(event.node);
    const Holds previous = node == nullptr ? Holds() : node->storage.holds;
    if (holds == previous) return std::nullopt;
    const Say say = holds.backendCommit && !previous.backendCommit ? Say::backendStalled
                    : holds.watchCatchUp && !previous.watchCatchUp ? Say::catchUpStalled
                    : holds.compaction && !previous.compaction     ? Say::compactionStalled
                                                                   : Say::stallEnded;
    return feedLine(event, say, {before.nameOf(event.node)}, 1);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const MessageReceived& received) {
    if (received.message.kind != MessageKind::timeoutNow) return std::nullopt;
    return feedLine(event, Say::toldToCampaign, {before.nameOf(event.node), before.nameOf(received.message.from)}, 1);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const MessageDropped& dropped) {
    const Message& message = dropped.message;
    if (!worthALine(message.kind) && dropped.reason != DropReason::byHand) return std::nullopt;
    const auto line = [&](Say say) {
        return feedLine(event, say, {before.nameOf(message.from), before.nameOf(message.to), nameOf(message)}, 2);
    };
    switch (dropped.reason) {
        case DropReason::linkCut:
            return line(Say::lostCut);
        case DropReason::loss:
            return line(Say::lostChance);
        case DropReason::unreachable:
            return line(Say::lostUnreachable);
        case DropReason::queueFull:
            return line(Say::lostQueue);
        case DropReason::byHand:
            return line(Say::lostByHand);
        case DropReason::stepRefused:
            return line(Say::lostRefused);
        case DropReason::unknown:
            return std::nullopt;
    }
    return std::nullopt;
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const MessageDelayed& delayed) {
    if (delayed.untilNs != 0) return std::nullopt;
    const Message& message = delayed.message;
    return feedLine(event, Say::messageHeld, {before.nameOf(message.from), before.nameOf(message.to), nameOf(message)},
                    1);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const LeaseChanged& change) {
    if (change.cause == LeaseCause::newLeader) {  // this is reported for each lease, and the first speaks for all
        const NodeState* const node = before.node(event.node);
        if (node == nullptr || node->leases.empty() || node->leases.begin()->first != change.lease.id)
            return std::nullopt;
        return feedLine(event, Say::leasesRestarted, {before.nameOf(event.node)}, 1);
    }
    if (!speaksForAll(event, before)) return std::nullopt;
    const std::string lease = base::leaseIdText(change.lease.id);
    if (change.kind == LeaseChange::granted)
        return feedLine(event, Say::leaseGranted, {lease, text(change.lease.ttlSeconds)});
    if (change.kind == LeaseChange::revoked) {
        if (change.lease.keys > 1) return feedLine(event, Say::leaseRevokedWithKeys, {lease, text(change.lease.keys)});
        return feedLine(event, change.lease.keys == 1 ? Say::leaseRevokedWithKey : Say::leaseRevoked, {lease});
    }
    if (change.kind == LeaseChange::expired)
        return feedLine(event, Say::leaseExpired, {lease, before.nameOf(event.node)}, 1);
    return std::nullopt;
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const Compacted& compacted) {
    if (!speaksForAll(event, before)) return std::nullopt;
    if (!compacted.finished) return feedLine(event, Say::compactionScheduled, {text(compacted.revision)}, 1);
    if (event.source != Source::reported) return std::nullopt;  // the number of rows is unknown
    return feedLine(event, Say::compactionDone, {text(compacted.revision), text(compacted.rowsRemoved)});
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const AlarmChanged& change) {
    if (!speaksForAll(event, before)) return std::nullopt;
    const std::string name = alarmName(change.alarm.type), member = before.nameOf(change.alarm.member);
    if (change.active) return feedLine(event, Say::alarmRaised, {name, member}, 2);
    return feedLine(event, Say::alarmCleared, {name, member}, 1);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const WatcherMoved& moved) {
    if (telemetry::isAppWatch(moved.watcher.id)) return std::nullopt;  // it only reads for the app
    const Watcher& watcher = moved.watcher;
    const Watcher* keyed = &watcher;
    if (const NodeState* was = before.node(event.node); was && watcher.key.empty())
        if (const auto it = was->watchers.find({watcher.stream, watcher.id}); it != was->watchers.end())
            keyed = &it->second;
    BasicOperation range;
    range.key = keyed->key;
    range.rangeEnd = keyed->rangeEnd;
    const std::string self = before.nameOf(event.node), keys = keyRangeText(range), at = text(watcher.nextRevision);
    switch (watcher.group) {
        case WatcherGroup::none: {
            FeedLine line = feedLine(event, Say::watcherGone, {self, keys, textOf(moved.cause)});
            line.quiet = moved.cause == WatcherCause::cancelledByClient;
            return line;
        }
        case WatcherGroup::victim:
            return feedLine(event, Say::watcherWaits, {self, keys, textOf(moved.cause)}, 1);
        case WatcherGroup::unsynced:
            return feedLine(event, Say::watcherBehind, {self, keys, at, unsyncedReason(moved.cause)},
                            moved.from == WatcherGroup::synced ? 1 : 0);
        case WatcherGroup::synced:
            if (moved.from == WatcherGroup::none) return feedLine(event, Say::watcherMade, {self, keys, at});
            return feedLine(event, Say::watcherSynced, {self, keys, text(watcher.nextRevision - 1)});
    }
    return std::nullopt;
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const ClientRequest& request) {
    const std::string self = before.nameOf(event.node);
    const auto call = before.calls.find(request.requestId);
    // No line without its beginning: a member's own request, or one whose first event was left out under load.
    const bool reported = request.operation->kind != OperationKind::none;
    if (!reported && call == before.calls.end() && request.phase != RequestPhase::failed) return std::nullopt;
    const base::TextValue asked =
        reported ? base::TextValue(summaryOf(*request.operation))
        : call != before.calls.end()
            ? base::TextValue(summaryOf(*call->second.operation))
            : base::TextValue(base::Text{RAFTARIUM_TEXT("Feed", "request {0}"), {base::hexId(request.requestId)}});
    const bool isQuery = call != before.calls.end() && needsNoEntry(*call->second.operation);
    switch (request.phase) {
        case RequestPhase::received:
            return feedLine(event, Say::requestMade, {self, asked});
        case RequestPhase::forwarded:
            return feedLine(event, Say::requestForwarded, {self, before.nameOf(request.forwardedTo), asked});
        case RequestPhase::answered:
            if (isQuery || (call != before.calls.end() && isMemberChange(call->second.operation->kind)))
                return std::nullopt;
            if (request.error == telemetry::kCompareFailed) {
                const base::Text rejected{RAFTARIUM_TEXT("Feed", "{0} (compare failed)"), {asked}};
                return feedLine(event, Say::requestAnswered, {self, rejected, text(request.revision)});
            }
            return feedLine(event, Say::requestAnswered, {self, asked, text(request.revision)});
        case RequestPhase::failed:
            if (!isQuery && phaseAfterError(request.error) == ClientPhase::timedOut)
                return feedLine(event, Say::requestInDoubt, {self, asked}, 2);
            return feedLine(event, Say::requestFailed, {self, asked, orNone(request.error)}, 2);
        default:
            return std::nullopt;
    }
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const ActionTaken& action) {
    if (action.outcome == ActionOutcome::failed)
        return feedLine(event, Say::actionFailed, {action.line, orNone(action.error)}, 2);
    if (isAction(action, ActionKind::reopened)) return feedLine(event, Say::reopened, {}, 1);
    if (const auto comparison = storeComparisonIn(action)) {
        const std::uint8_t severity = comparison->differs() ? 2 : 1;
        return FeedLine{event.atNs, event.node, comparisonDetails(*comparison, before), severity, refOf(event)};
    }
    if (hashGapIn(action)) return std::nullopt;  // the safety checks show it
    // With PreVote, nothing else would be said until the other nodes respond.
    if (isAction(action, ActionKind::timeOut)) {
        const NodeState* node = before.node(event.node);
        const bool leads = node != nullptr && node->role == Role::leader;
        return feedLine(event, leads ? Say::leaderChecksQuorum : Say::timerExpired, {before.nameOf(event.node)}, 1);
    }
    const NodeState* const target = before.node(event.node);
    const bool hasEnded = isAction(action, ActionKind::transferLeadership) && target != nullptr &&
                          (target->role == Role::leader || target->role == Role::candidate);
    return feedLine(event, hasEnded ? Say::actionEnded : Say::actionTaken, {action.line}, 1);
}

MaybeLine sayPart(const Event& event, const ClusterState& before, const Lost& lost) {
    return feedLine(event, lost.sampled ? Say::eventsSampled : Say::eventsLost,
                    {before.nameOf(event.node), text(lost.count)}, lost.sampled ? 0 : 2);
}

}  // namespace raftarium::observe
