// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These captions describe clients' requests and responses. A write that succeeds is described by its commit.

#include "cluster/common/base/api_error.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/common/telemetry/command_names.h"
#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/keys_text.h"
#include "cluster/observe/open_call.h"

#include <algorithm>

namespace raftarium::observe::captions {
namespace {

base::TextTemplate unansweredWriteText(const Context& context, const ClientStatus& client) {
    if (client.findings.fate == EntryFate::committed)
        return RAFTARIUM_TEXT("Caption", "{0} gets no response from {1}, although {2} was committed");
    if (client.findings.fate == EntryFate::overwritten)
        return RAFTARIUM_TEXT("Caption", "{0} gets no response from {1}, and does not know that {2} was overwritten");
    if (!isRunning(context.state.node(client.node)))
        return RAFTARIUM_TEXT("Caption", "{1} is not running, so {0} does not know whether {2} was written");
    if (const auto wait = writeWait(context, client); wait && wait->isLost)
        return RAFTARIUM_TEXT(
            "Caption",
            "{0} gets no response from {1}, because the forwarded request with {2} was lost, and nodes "
            "never resend one. Only {0} can retry, without knowing whether it was written");
    return RAFTARIUM_TEXT("Caption", "{0} gets no response from {1}, and does not know whether {2} was written");
}

MaybeCaption describeWrite(const Context& context, const ClientStatus& client) {
    const base::TextValue write = writeText(client.operation);
    const std::string node = context.state.nameOf(client.node);
    const auto caption = [&](base::TextTemplate pattern, std::vector<base::TextValue> values) {
        return context.caption(pattern, std::move(values), client.findings.entryIndex);
    };
    if (client.phase == ClientPhase::waiting)
        return caption(RAFTARIUM_TEXT("Caption", "{0} sends {1} to {2}"), {client.name, write, node});
    if (client.phase == ClientPhase::answered) {
        if (client.error == telemetry::kCompareFailed) {
            const CaptionFact failed = caption(
                RAFTARIUM_TEXT("Caption", "{0}'s transaction is committed, but its compare fails"), {client.name});
            const base::Text reason = failedConditionText(client.operation);
            return context.stepping ? withNote(failed, reason.pattern, reason.values) : failed;
        }
        if (!client.error.empty()) return std::nullopt;
        const std::vector<base::TextValue> values{node, write, client.findings.entryIndex, client.name};
        if (const NodeId leader = client.findings.appendedBy; leader != 0 && leader != client.node)
            return caption(
                RAFTARIUM_TEXT("Caption",
                               "{0} has learned of the commit and applied {1} (entry {2}), so it responds to {3}"),
                values);
        // A slow disk keeps a leader from responding right after its commit.
        if (context.stepping && client.findings.entryIndex != 0 &&
            context.eventsSince(context.event.atNs - kBurstNs, kindSet<CommitAdvanced>()).empty())
            return caption(
                RAFTARIUM_TEXT("Caption", "{0} has now synced and applied {1} (entry {2}), so it responds to {3}"),
                values);
        if (!context.busy || !changesKeys(client.operation.kind)) return std::nullopt;
        return caption(RAFTARIUM_TEXT("Caption", "{0} confirms {1} to {2}"), {node, write, client.name});
    }
    return caption(unansweredWriteText(context, client), {client.name, node, write});
}

bool hasReadNewerEntry(const NodeState& node, const ClientStatus& client, std::uint64_t readIndex) {
    if (client.results.empty() || client.results.front().revision <= client.findings.keyRevision) return false;
    const BasicOperation& result = client.results.front();
    return findEntry(node.log, readIndex, node.log.commitIndex, [&result](const LogEntry& entry) {
               return entry.operation->key == result.key && entry.operation->value == result.value;
           }) != nullptr;
}

MaybeCaption describeRead(const Context& context, const ClientStatus& client) {
    const base::TextValue key = readTarget(client);
    const std::string node = context.state.nameOf(client.node);
    const auto caption = [&](base::TextTemplate pattern) {
        return context.caption(pattern, {clientName(client), key, node});
    };
    if (client.phase == ClientPhase::waiting && !client.serializable && !hasReachedNode(context.state, client))
        return caption(RAFTARIUM_TEXT("Caption", "{0} sends a read of {1} to {2}"));
    if (client.phase == ClientPhase::waiting)
        return caption(
            client.serializable
                ? RAFTARIUM_TEXT("Caption", "{0} sends a serializable read of {1} to {2}")
                : RAFTARIUM_TEXT(
                      "Caption",
                      "{0}'s read of {1} is linearizable, so {2} waits until a majority confirms the leader"));
    if (base::apiErrorNamed(client.error) == base::ApiError::leaderChanged) return describeRejection(context, client);
    const NodeState* const own = context.state.node(client.node);
    const auto index =
        client.serializable ? std::nullopt : readIndexOf({context.history, context.state, context.event.atNs}, client);
    if (client.phase == ClientPhase::timedOut && index && own != nullptr && own->log.appliedIndex < *index)
        return context.caption(
            RAFTARIUM_TEXT(
                "Caption",
                "{0} gets no response from {2} to the read of {1}, because {2} has not applied the read index {3}"),
            {clientName(client), key, node, *index});
    if (client.phase == ClientPhase::timedOut && !client.serializable && isRunning(own))
        return caption(RAFTARIUM_TEXT("Caption",
                                      "{0} gets no response from {2} to the read of {1}, because {2} could not "
                                      "confirm that its data is current"));
    if (client.isUnanswered())
        return caption(RAFTARIUM_TEXT("Caption", "{0} gets no response from {2} to the read of {1}"));
    const base::TextValue result =
        client.results.empty() ? base::TextValue(base::Text{RAFTARIUM_TEXT("Caption", "no value for {0}"), {key}})
                               : base::TextValue(assignmentText(client.results.front()));
    if (client.isStale())
        return context.caption(
            RAFTARIUM_TEXT("Caption",
                           "{0} reads {1} from {2}, which is stale because {2} had not applied revision {3}"),
            {clientName(client), result, node, client.findings.keyRevision});
    if (index)
        return context.caption(
            own != nullptr && hasReadNewerEntry(*own, client, *index)
                ? RAFTARIUM_TEXT("Caption",
                                 "{0} reads {1} from {2}. That is newer than the read index {3}, which is allowed "
                                 "because the write committed while the read waited")
                : RAFTARIUM_TEXT("Caption",
                                 "{0} reads {1} from {2}, because a majority has confirmed the leader, and {2} has "
                                 "applied the read index {3}"),
            {clientName(client), result, node, *index});
    return context.caption(
        client.serializable
            ? RAFTARIUM_TEXT("Caption", "{0} reads {1} from {2}, which does not check with the other nodes")
            : RAFTARIUM_TEXT("Caption", "{0} reads {1} from {2}"),
        {clientName(client), result, node});
}

MaybeCaption describeWatch(const Context& context, const ClientStatus& client) {
    if (client.phase != ClientPhase::answered) return std::nullopt;
    const std::string node = context.state.nameOf(client.node);
    // This finds the watch's last status without a connection, or else before its latest event.
    const auto earlier = context.earlier(0, kindSet<Shared<ClientStatus>>(), [&client](const Event& event) {
        const ClientStatus& status = *std::get<Shared<ClientStatus>>(event.kind);
        return status.name == client.name && (status.phase != ClientPhase::answered || status.count < client.count);
    });
    const ClientStatus before = earlier ? *std::get<Shared<ClientStatus>>(earlier->kind) : ClientStatus();
    const std::int64_t from = before.revision > 0 ? before.revision + 1 : client.operation.revision;
    if (before.phase != ClientPhase::answered && before.count == client.count && from > 0)
        return context.caption(
            from > context.state.revision + 1
                ? RAFTARIUM_TEXT("Caption",
                                 "{0} watches {1} on {2} from revision {3}, which is in the store's future, so {0} "
                                 "misses the changes before it")
                : RAFTARIUM_TEXT("Caption",
                                 "{0} watches {1} on {2}, and resumes from revision {3}, so no event is missed"),
            {client.name, keysText(client.operation), node, from});
    if (client.results.empty())
        return context.caption(
            RAFTARIUM_TEXT(
                "Caption",
                "{0} watches {1} on {2}, which reports each change as it applies it, without involving the leader"),
            {client.name, keysText(client.operation), node});
    if (context.busy) return std::nullopt;
    const BasicOperation& last = client.results.back();
    const auto beforeMoment = context.earlier(0, kindSet<Shared<ClientStatus>>(), [&](const Event& event) {
        return std::get<Shared<ClientStatus>>(event.kind)->name == client.name &&
               context.event.atNs - event.atNs > kMomentNs;
    });
    if (const std::int64_t count =
            beforeMoment ? client.count - std::get<Shared<ClientStatus>>(beforeMoment->kind)->count : 1;
        count > 1)
        return context.caption(
            RAFTARIUM_TEXT("Caption", "{0} notifies {1} of {4} changes in order, ending with {2} at revision {3}"),
            {node, client.name, writeText(Operation(last)), last.revision, count});
    return context.caption(RAFTARIUM_TEXT("Caption", "{0} notifies {1} of {2} at revision {3}"),
                           {node, client.name, writeText(Operation(last)), last.revision});
}

MaybeCaption describeMaintenance(const Context& context, const ClientCall& call) {
    const bool isBackup = call.operation->name == kBackupCommand;
    if (!isRunning(context.node())) return std::nullopt;
    if (!isBackup && call.answeredNs == 0)
        return context.caption(
            RAFTARIUM_TEXT("Caption", "{0} gets a request to defragment its own file, which needs no log entry"),
            {context.self()});
    if (call.answeredNs != context.event.atNs) return std::nullopt;
    if (!isBackup) return describeDefragmented(context);
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "{0} sends a copy of its own store as a backup. This needs no log entry and "
                                          "no quorum, so the backup lacks any write that {0} has not applied"),
                           {context.self()});
}

// A waiter for a lock or an election closes its watch as soon as it has got the event.
MaybeCaption describeServedWatcher(const Context& context, const WatcherMoved& moved) {
    if (moved.cause != WatcherCause::cancelledByClient || !context.stepping || isInternalWatch(moved.watcher.id))
        return std::nullopt;
    for (const Event& event : context.eventsSince(context.event.atNs - kMomentNs, kindSet<WatchDelivered>()))
        if (const auto& sent = std::get<WatchDelivered>(event.kind);
            event.node == context.event.node && sent.stream == moved.watcher.stream && sent.watcher == moved.watcher.id)
            return context.caption(RAFTARIUM_TEXT("Caption",
                                                  "{0} has applied revision {1} and notified a watcher, whose client "
                                                  "then closes the watch"),
                                   {context.self(), sent.lastRevision});
    return std::nullopt;
}

}  // namespace

MaybeCaption describeDefragmented(const Context& context) {
    if (context.node() == nullptr) return std::nullopt;
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "{0} has rewritten its own file without the free pages. Defragmentation "
                                          "keeps every revision, and is not replicated to the other nodes"),
                           {context.self()});
}

MaybeCaption describeRejection(const Context& context, const ClientStatus& client) {
    const std::string node = context.state.nameOf(client.node);
    const auto caption = [&](base::TextTemplate pattern) {
        return context.caption(pattern, {clientName(client), node});
    };
    const base::ApiError error = base::apiErrorNamed(client.error);
    const bool isCompacted = error == base::ApiError::compacted;
    const NodeState* const own = context.state.node(client.node);
    if (const std::int64_t needed = client.revision > 0 ? client.revision + 1 : client.operation.revision;
        isCompacted && client.verb == ClientVerb::watch && own != nullptr && 0 < needed &&
        needed < own->compactRevision)
        return context.caption(RAFTARIUM_TEXT("Caption",
                                              "{1} cancels {0}'s watch, because it needs revision {2}, but all "
                                              "revisions before {3} were compacted. {0} must read the key again"),
                               {clientName(client), node, needed, own->compactRevision});
    if (isCompacted && client.verb == ClientVerb::watch)
        return caption(RAFTARIUM_TEXT("Caption",
                                      "{1} cancels {0}'s watch, because the events that it needs were "
                                      "compacted. {0} must read the key again"));
    if (isCompacted && client.verb == ClientVerb::read && own != nullptr && own->compactRevision > 0)
        return context.caption(
            RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s read, because all revisions before {2} were compacted"),
            {clientName(client), node, own->compactRevision});
    if (isCompacted && client.verb == ClientVerb::read)
        return caption(RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s read, because that revision was compacted"));
    using enum base::ApiError;
    if (client.error.ends_with(base::apiErrorText(proposalDropped)))  // a client puts its endpoint before this text
        return caption(RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request, because no leader can append it now"));
    constexpr std::pair<base::ApiError, base::TextTemplate> kReasons[] = {
        {notSupportedForLearner,
         RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request, because a learner serves only serializable reads")},
        {leaderChanged,
         RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request, because the leader changed while it waited")},
        {notLeader,
         RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request, because it is not the leader, and does not forward it")},
        {badLeaderTransferee,
         RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request, because only a voter can become the leader")},
        {noLeader, RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request, because it has no leader")},
        {noSpace, RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request, because the store has exceeded its quota")},
        {leaseNotFound,
         RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request, because the lease does not exist, or has ended")}};
    for (const auto& [known, reason] : kReasons)
        if (error == known) return caption(reason);
    return caption(RAFTARIUM_TEXT("Caption", "{1} rejects {0}'s request"));
}

MaybeCaption describe(const Context& context, const Shared<ClientStatus>& reported) {
    if (reported->phase == ClientPhase::gone) return describeRemovedHolder(context, *reported);
    const ClusterState& state = context.state;
    const auto client = std::ranges::find(state.clients, reported->name, &ClientStatus::name);
    if (client == state.clients.end() || client->changedNs != reported->changedNs) return std::nullopt;
    if (client->verb == ClientVerb::other && client->operation.kind == OperationKind::compact)
        return context.caption(RAFTARIUM_TEXT(
            "Caption",
            "A compaction is requested. It goes through the log, so that all nodes drop the same revisions"));
    const NodeState* const node = state.node(client->node);
    if (node == nullptr) return std::nullopt;
    const auto caption = [&](base::TextTemplate pattern) {
        return context.caption(pattern, {client->name, state.nameOf(client->node)});
    };
    // The caption of a power failure or a fatal error says more than the connections that it breaks.
    const bool hasFailed =
        node->process == ProcessState::stopped && !node->left && !node->processText.empty() && node->exitSignal == 0;
    if ((node->powerFailure && client->isUnanswered()) || (hasFailed && client->phase == ClientPhase::disconnected))
        return std::nullopt;
    if (client->verb == ClientVerb::lock) return describeLock(context, *client);
    if (client->phase == ClientPhase::notSent)
        return caption(RAFTARIUM_TEXT("Caption", "{0} could not connect to {1}, so nothing was sent"));
    if (client->phase == ClientPhase::rejected) return describeRejection(context, *client);
    if (client->phase == ClientPhase::waiting && node->process == ProcessState::stopped)
        return caption(RAFTARIUM_TEXT("Caption", "{0} cannot reach {1}, because {1} is down"));
    if (client->phase == ClientPhase::waiting && node->process == ProcessState::paused)
        return caption(RAFTARIUM_TEXT("Caption", "{0} cannot reach {1}, because {1} is frozen"));
    if (client->verb == ClientVerb::write) return describeWrite(context, *client);
    if (client->verb == ClientVerb::read) return describeRead(context, *client);
    if (client->verb == ClientVerb::watch) return describeWatch(context, *client);
    return std::nullopt;
}

// During a pause, this says how another program's request has ended, unless it became an entry.
MaybeCaption describe(const Context& context, const ClientRequest& request) {
    const auto found = context.state.calls.find(request.requestId);
    if (found == context.state.calls.end()) return std::nullopt;
    const ClientCall& call = found->second;
    const Operation& operation = *call.operation;
    if (needsNoEntry(operation) && call.error.empty() &&
        (operation.name == kDefragCommand || operation.name == kBackupCommand))
        return describeMaintenance(context, call);
    if (call.answeredNs != context.event.atNs || call.index != 0 || !isFromOtherProgram(call) ||
        !isPausedAt(context.history, context.event.atNs))
        return std::nullopt;
    const ClientStatus client = unnamedClient(context.state, call);
    if (isMemberChange(operation.kind) && client.phase == ClientPhase::timedOut)
        if (const auto wait = writeWait(context, client); wait && wait->isLost)
            return context.caption(RAFTARIUM_TEXT("Caption",
                                                  "The membership change that was replaced by a no-op has timed out. "
                                                  "It has had no effect"));
    if (isMemberChange(operation.kind) && !client.error.empty())
        if (auto refusal = describeRefusedChange(context, operation.kind, operation.member, client.error))
            return refusal;
    if (client.phase == ClientPhase::rejected) return describeRejection(context, client);
    if (client.verb != ClientVerb::read) return std::nullopt;
    if (client.isUnanswered()) {
        const auto isRetry = [&call](const auto& other) {
            const TimeNs delayNs = other.second.receivedNs - call.answeredNs;
            return delayNs >= 0 && delayNs < kBurstNs && *other.second.operation == *call.operation;
        };
        if (std::ranges::none_of(context.state.calls, isRetry)) return describeRead(context, client);
        return withNote(describeRead(context, client),
                        RAFTARIUM_TEXT("Caption", "The read is sent again at {0}, because a read is safe to repeat"),
                        {clockText(context.history, context.event.atNs)});
    }
    const auto index = readIndexOf(context, client);
    if (!index) return std::nullopt;
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "{0} serves the read of {1}, because a majority has confirmed the leader, "
                                          "and {0} has applied the read index {2}"),
                           {context.self(), readTarget(client), *index});
}

// This is for other programs, such as etcdctl. A named client reports its result a moment later.
MaybeCaption describe(const Context& context, const KeyRead& read) {
    // A later read may have no caption, and this one would then seem to describe it.
    if (!context.stepping && !context.eventsSince(context.event.atNs + kBurstNs, kindSet<KeyRead>()).empty())
        return std::nullopt;
    BasicOperation range;
    range.key = read.key.view();
    range.rangeEnd = read.rangeEnd.view();
    if (read.outcome == ReadOutcome::compacted && context.stepping)
        return context.caption(
            RAFTARIUM_TEXT("Caption", "{0} rejects a read of {1} at revision {2}, because that revision was compacted"),
            {context.self(), keysText(range), read.requestedRevision});
    const bool succeeded = read.outcome == ReadOutcome::found || read.outcome == ReadOutcome::absent;
    if (!succeeded || ((read.requestedRevision != 0 || !range.rangeEnd.empty()) && !context.stepping))
        return std::nullopt;
    if (read.serializable && read.requestedRevision == 0 && context.state.revision > read.revision &&
        context.node() != nullptr && context.node()->revision == read.revision &&
        context.nowNs - context.event.atNs < kSameTimeNs)
        return context.caption(
            RAFTARIUM_TEXT(
                "Caption",
                "{0} serves a serializable read of {1} at revision {2} without checking with the other nodes, "
                "so it may be stale. The cluster is at revision {3}"),
            {context.self(), keysText(range), read.revision, context.state.revision});
    return context.caption(
        read.serializable ? RAFTARIUM_TEXT("Caption", "{0} serves a serializable read of {1} at revision {2}")
                          : RAFTARIUM_TEXT("Caption", "{0} serves a linearizable read of {1} at revision {2}"),
        {context.self(), keysText(range), read.requestedRevision > 0 ? read.requestedRevision : read.revision});
}

// This is for other programs, as above.
MaybeCaption describe(const Context& context, const WatcherMoved& moved) {
    const NodeState* const node = context.node();
    if (MaybeCaption served = describeServedWatcher(context, moved)) return served;
    if (moved.cause != WatcherCause::revisionCompacted || isInternalWatch(moved.watcher.id) || node == nullptr ||
        moved.watcher.nextRevision <= 0 || moved.watcher.nextRevision >= node->compactRevision)
        return context.sentence();
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "{0} cancels a watch, because it needs revision {1}, but all revisions "
                                          "before {2} were compacted"),
                           {node->name, moved.watcher.nextRevision, node->compactRevision});
}

// This is true at once, although the rows are removed later.
MaybeCaption describe(const Context& context, const Compacted& compacted) {
    const NodeState* const node = context.node();
    if (compacted.finished || node == nullptr || node->compactRevision != compacted.revision ||
        (context.state.leader != node->id && context.state.leader != 0))
        return std::nullopt;
    const CaptionFact caption = context.caption(
        RAFTARIUM_TEXT("Caption", "The store is compacted, so revisions before {0} can no longer be read or watched"),
        {compacted.revision});
    if (!context.stepping) return caption;
    return withNote(
        caption,
        RAFTARIUM_TEXT("Caption",
                       "Current values and the Raft log are kept, and the file shrinks only when it is defragmented"));
}

}  // namespace raftarium::observe::captions
