// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These captions follow a write from the leader's log to its commit, and a follower's log as it catches up.

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/observe/action_names.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/cluster_reset.h"
#include "cluster/observe/feed/sentences.h"
#include "cluster/observe/leadership.h"
#include "cluster/observe/link_faults.h"
#include "cluster/observe/open_call.h"

#include <algorithm>
#include <cstdlib>

namespace raftarium::observe::captions {
namespace {

constexpr std::uint64_t kMaxEntriesVisited = 256;
constexpr TimeNs kLateNs = 250'000'000;  // a follower that is only a little slower than the majority missed nothing

// Returns the writes in (`after`, `last`], the newest first.
std::vector<const LogEntry*> writesIn(const LogView& log, std::uint64_t after, std::uint64_t last) {
    std::vector<const LogEntry*> writes;
    for (std::uint64_t index = last; index > after && last - index < kMaxEntriesVisited; --index)
        if (const LogEntry* entry = log.find(index); entry != nullptr && changesKeys(entry->operation->kind))
            writes.push_back(entry);
    return writes;
}

bool isNotable(const LogEntry& entry) {  // a cluster starts with the membership changes of term 1
    return changesKeys(entry.operation->kind) || (isMemberChange(entry.operation->kind) && entry.term > 1);
}

// If there is no write, a Step follows any other entry, and so does a request during a pause. An internal entry counts
// only if it takes other entries along.
std::vector<const LogEntry*> subjectsIn(const Context& context, const LogView& log, std::uint64_t after,
                                        std::uint64_t last) {
    std::vector<const LogEntry*> subjects = writesIn(log, after, last);
    const LogEntry* const entry = last > after ? log.find(last) : nullptr;
    if (!subjects.empty() || entry == nullptr) return subjects;
    const auto call = context.state.calls.find(entry->requestId);
    const bool isInput = call != context.state.calls.end() && isFromOtherProgram(call->second) &&
                         isPausedAt(context.history, context.event.atNs);
    const bool isStepNews = context.stepping && findEntry(log, after, last, std::not_fn(isInternal)) != nullptr;
    if (isStepNews || isNotable(*entry) || isInput) subjects.push_back(entry);
    return subjects;
}

bool hasEntry(const NodeState& node, const LogEntry& entry) {
    const LogEntry* const own = node.log.find(entry.index);
    return own != nullptr && own->term == entry.term;
}

// This is how far an uncommitted entry has come among the voters.
struct Replication {
    std::vector<NodeId> inMemory, unheard;  // followers that have not synced it, or whose acknowledgment is missing
    std::vector<NodeId> learners;           // that have acknowledged it
    std::size_t acknowledgments = 0;        // including the leader's own
    bool leaderHasSynced = false;
};

Replication replicationOf(const ClusterState& state, const NodeState& leader, const LogEntry& entry) {
    Replication replication;
    if (!leader.has(Facet::progress) || !leader.has(Facet::durableIndex)) return replication;
    replication.leaderHasSynced = leader.log.durableIndex >= entry.index;
    replication.acknowledgments = replication.leaderHasSynced ? 1 : 0;
    for (const auto& [id, node] : state.nodes) {
        if (id == leader.id || !state.isMember(id)) continue;
        const auto progress = std::ranges::find(leader.progress, id, &Progress::peer);
        if (progress == leader.progress.end() || progress->match < entry.index) {
            if (hasEntry(node, entry) && node.has(Facet::durableIndex))
                (node.log.durableIndex >= entry.index ? replication.unheard : replication.inMemory).push_back(id);
        } else if (std::ranges::count(state.configuration.learners, id) > 0) {
            replication.learners.push_back(id);
        } else {
            ++replication.acknowledgments;
        }
    }
    return replication;
}

MaybeCaption describeMemberChange(const Context& context, const NodeState& leader, const LogEntry& entry) {
    const CaptionFact caption =
        context.caption(RAFTARIUM_TEXT("Caption",
                                       "{0} appends a membership change as entry {1}. It takes effect after it is "
                                       "committed"),
                        {leader.name, entry.index}, entry.index);
    const auto isLostAttempt = [&](const LogEntry& old) {
        return old.term < entry.term && *old.operation == *entry.operation &&
               leader.log.termAt(old.index).value_or(old.term) != old.term;
    };
    const auto asked = latest(context.history, context.nowNs, kindSet<ActionTaken>(),
                              [](const Event& event) { return changesMembers(std::get<ActionTaken>(event.kind)); });
    if (!asked) return caption;
    for (const Event& event : context.eventsSince(asked->atNs, kindSet<LogAppended>()))
        if (std::ranges::any_of(std::get<LogAppended>(event.kind).entries, isLostAttempt))
            return withNote(
                caption,
                RAFTARIUM_TEXT("Caption", "The old leader did not commit it, so Raftarium has sent the request again"));
    return caption;
}

// Names the entry, or else the batch of several writes in which the event's node has received it.
base::TextValue receivedText(const Context& context, const LogEntry& entry) {
    const base::TextValue write = writeText(*entry.operation);
    const auto event = std::holds_alternative<LogAppended>(context.event.kind)
                           ? context.event
                           : context.earlier(context.event.node, kindSet<LogAppended>());
    const auto* const batch = event ? &std::get<LogAppended>(event->kind) : nullptr;
    if (batch == nullptr || batch->lastIndex != entry.index || context.node()->role == Role::leader ||
        writesIn(context.node()->log, batch->firstIndex - 1, entry.index).size() < 2)
        return write;
    return base::Text{RAFTARIUM_TEXT("Caption", "the batch that ends with {0}"), {write}};
}

MaybeCaption describeWaiting(const Context& context, const NodeState& leader, const LogEntry& entry) {
    const ClusterState& state = context.state;
    const std::string name = state.nameOf(leader.id);
    const base::TextValue write = writeText(*entry.operation);
    const Replication replication = replicationOf(state, leader, entry);
    const std::size_t needed = state.configuration.voters.size() / 2 + 1;
    const auto caption = [&](base::TextTemplate pattern, std::vector<base::TextValue> values) {
        return context.caption(pattern, std::move(values), entry.index);
    };
    if (!replication.learners.empty() && replication.acknowledgments < needed)
        return caption(RAFTARIUM_TEXT("Caption",
                                      "{0} has {1} of the {2} acknowledgments that it needs to commit {3}, because the "
                                      "learner {4} does not count"),
                       {name, replication.acknowledgments, needed, write, state.nameOf(replication.learners.front())});
    // Once the leader has heard from someone, the count is the news.
    const bool hasHeard = std::holds_alternative<ProgressChanged>(context.event.kind) && context.stepping &&
                          replication.acknowledgments > 1;
    if (const auto& nodes = replication.unheard; !nodes.empty() && !hasHeard)
        return caption(nodes.size() == 1
                           ? RAFTARIUM_TEXT("Caption", "{0} has stored {1}, but {2} has not heard back yet")
                           : RAFTARIUM_TEXT("Caption", "{0} have stored {1}, but {2} has not heard back yet"),
                       {nameList(state, nodes), receivedText(context, entry), name});
    if (replication.acknowledgments > (replication.leaderHasSynced ? 1U : 0U)) {
        if (replication.acknowledgments >= needed || !state.configuration.votersOutgoing.empty()) return std::nullopt;
        return caption(RAFTARIUM_TEXT("Caption", "{0} has {1} of the {2} acknowledgments that it needs to commit {3}"),
                       {name, replication.acknowledgments, needed, write});
    }
    if (const auto& nodes = replication.inMemory; !nodes.empty()) {
        const CaptionFact received = caption(
            nodes.size() == 1 ? RAFTARIUM_TEXT("Caption", "{0} has received {1}, but has not synced it to disk yet")
                              : RAFTARIUM_TEXT("Caption", "{0} have received {1}, but have not synced it to disk yet"),
            {nameList(state, nodes), receivedText(context, entry)});
        if (!context.stepping) return received;
        return withNote(received, RAFTARIUM_TEXT("Caption",
                                                 "An acknowledgment waits for the fsync, because a power failure "
                                                 "could otherwise erase a committed entry"));
    }
    // What another node has done is no reason to say this again.
    const auto* const progress = std::get_if<ProgressChanged>(&context.event.kind);
    if (context.stepping && (progress != nullptr ? progress->progress.peer : context.event.node) != leader.id)
        return std::nullopt;
    if (isMemberChange(entry.operation->kind)) return describeMemberChange(context, leader, entry);
    // A held message can still be delivered.
    const bool isHeld = std::ranges::any_of(leader.faults, [](const auto& link) { return link.second.hold; });
    if (!isHeld && areFaultsKnown(state) && !canCommit(state, leader.id))
        return caption(
            RAFTARIUM_TEXT("Caption", "{0} appends {1} to its log as entry {2}, but no majority can acknowledge it"),
            {name, write, entry.index});
    return caption(RAFTARIUM_TEXT("Caption", "{0} appends {1} to its log as entry {2}"), {name, write, entry.index});
}

// False if the frame does not show it, because the nodes' disks are not visible or their events are late.
bool isOnMajorityOfDisks(const ClusterState& state, const LogEntry& entry) {
    std::vector<NodeId> nodes;
    for (const auto& [id, node] : state.nodes)
        if (hasEntry(node, entry) && node.has(Facet::durableIndex) && node.log.durableIndex >= entry.index)
            nodes.push_back(id);
    return isQuorum(state.configuration, nodes);
}

// This is figure 8 of the Raft paper. The leader's own events are left out, because its election is the news then.
MaybeCaption describeOldWrite(const Context& context, const NodeState& leader, const LogEntry& entry) {
    if (context.event.node == leader.id || leader.lacksRule || context.state.commitIndex >= entry.index ||
        !isOnMajorityOfDisks(context.state, entry))
        return std::nullopt;
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "A majority has stored {1} from term {2}, but {0} may commit it only "
                                          "together with an entry of its own term {3}"),
                           {context.state.nameOf(leader.id), writeText(*entry.operation), entry.term, leader.term},
                           entry.index);
}

// Describes the newest write up to `lastIndex` in the log of the event's node, if that write waits for its commit.
MaybeCaption describeNewestWrite(const Context& context, std::uint64_t lastIndex) {
    const NodeState* const node = context.node();
    if (node == nullptr) return std::nullopt;
    const std::vector<const LogEntry*> writes = subjectsIn(context, node->log, node->log.commitIndex, lastIndex);
    if (writes.empty()) return std::nullopt;
    const LogEntry* const last = node->log.find(lastIndex);
    const LogEntry& entry = last != nullptr && isNotable(*last) ? *last : *writes.front();
    for (const auto& [id, leader] : context.state.nodes)
        if (isLeader(&leader) && leader.term == entry.term && leader.term >= node->term && hasEntry(leader, entry) &&
            leader.log.commitIndex < entry.index)
            return withKind(isNotable(entry) ? CaptionKind::routine : CaptionKind::aftermath,
                            describeWaiting(context, leader, entry));
    const NodeState* const leader = context.state.node(leadershipOf(context.state).leader);
    if (isLeader(leader) && leader->term > entry.term && hasEntry(*leader, entry))
        return describeOldWrite(context, *leader, entry);
    return std::nullopt;
}

// Returns the highest commit index that a node (or, for 0, any node) reported in the last events up to this time.
std::optional<std::uint64_t> commitIndexAt(const History& history, TimeNs timeNs, NodeId node) {
    int reportsLeft = node == 0 ? 20 : 1;
    std::optional<std::uint64_t> index;
    history.visitBack(
        timeNs, kindSet<CommitAdvanced, Shared<FullState>, ActionTaken>(), kMaxEventsVisited, [&](const Event& event) {
            if (std::holds_alternative<ActionTaken>(event.kind)) return !isClusterReset(event);
            if (node != 0 && event.node != node) return true;
            const auto* const commit = std::get_if<CommitAdvanced>(&event.kind);
            index = std::max(index.value_or(0),
                             commit != nullptr ? commit->index : std::get<Shared<FullState>>(event.kind)->commitIndex);
            return --reportsLeft > 0;
        });
    return index;
}

bool hasJustOverwritten(const NodeState& node, TimeNs atNs) {
    return node.overwrittenNs != 0 && std::abs(atNs - node.overwrittenNs) < kLateNs;
}

MaybeCaption describeCatchUp(const Context& context, const NodeState& node, const LogAppended& appended) {
    const TimeNs atNs = context.event.atNs;
    if (!isRunning(&node) || node.role == Role::leader || hasJustOverwritten(node, atNs)) return std::nullopt;
    const std::uint64_t first = appended.firstIndex;
    const std::uint64_t last =
        std::min(appended.lastIndex, commitIndexAt(context.history, atNs - kLateNs, 0).value_or(0));
    const std::vector<const LogEntry*> writes = subjectsIn(context, node.log, first - 1, last);
    if ((writes.empty() && !(context.stepping && first < last)) || last > context.state.commitIndex)
        return std::nullopt;
    if (first == last)
        return context.caption(
            RAFTARIUM_TEXT("Caption", "{0} catches up: it receives {1} (entry {2}), which was committed without it"),
            {context.self(), writeText(*writes.front()->operation), last}, last);
    return context.caption(
        RAFTARIUM_TEXT("Caption", "{0} catches up: it receives entries {1} to {2}, which were committed without it"),
        {context.self(), first, last}, last);
}

// The follower has just received entries that were committed without it, or a snapshot.
MaybeCaption describeCaughtUp(const Context& context, const NodeState& leader, const Progress& progress) {
    const NodeState* const peer = context.state.node(progress.peer);
    // The leader's match index can be ahead of the log that the follower has reported, which is the one on screen.
    if (!isRunning(peer) || std::min(progress.match, peer->log.lastIndex) < leader.log.commitIndex) return std::nullopt;
    const auto last = context.earlier(peer->id, kindSet<LogAppended, SnapshotProgress>(), [](const Event& event) {
        const auto* const snapshot = std::get_if<SnapshotProgress>(&event.kind);
        return snapshot == nullptr || snapshot->phase == SnapshotPhase::installed;
    });
    if (!last || hasJustOverwritten(*peer, last->atNs)) return std::nullopt;
    if (const auto* const appended = std::get_if<LogAppended>(&last->kind);
        appended != nullptr &&
        appended->firstIndex > commitIndexAt(context.history, last->atNs - kLateNs, 0).value_or(0))
        return std::nullopt;
    if (peer->log.lastIndex == leader.log.lastIndex)
        return context.caption(templateOf(Say::caughtUp), {peer->name, leader.name, leader.log.lastIndex});
    return context.caption(RAFTARIUM_TEXT("Caption", "{0} has caught up with {1}, and has all {2} committed entries"),
                           {peer->name, leader.name, leader.log.commitIndex});
}

// Returns whether an earlier acknowledgment was lost from the follower whose response has committed the entry.
bool wasAcknowledgmentLost(const Context& context, const NodeState& leader, const LogEntry& entry) {
    const auto isLost = [&](const Event& event) {
        const Message& lost = std::get<MessageDropped>(event.kind).message;
        return lost.kind == MessageKind::appendAck && lost.term == leader.term && lost.index >= entry.index &&
               lost.from == context.event.cause.message().sender;
    };
    return latest(context.history, context.event.atNs, kindSet<MessageDropped>(), isLost, kMaxEventsVisited / 10)
        .has_value();
}

// Entries that change no key are news only if somebody has delivered them by hand.
MaybeCaption describeDeliveredEntries(const Context& context, const NodeState& node, const LogAppended& appended) {
    if (!isRunning(&node) || node.leader == 0 || node.leader == node.id || node.log.lastIndex != appended.lastIndex ||
        hasJustOverwritten(node, context.event.atNs) || !faultsOf(context.state, node.leader, node.id).hold ||
        !writesIn(node.log, appended.firstIndex - 1, appended.lastIndex).empty())
        return std::nullopt;
    return context.caption(RAFTARIUM_TEXT("Caption", "{0} accepts {1}'s entries up to entry {2}"),
                           {context.self(), context.state.nameOf(node.leader), appended.lastIndex}, appended.lastIndex);
}

// This is the end of figure 8: a write has been overwritten on some nodes, but others could have brought it back.
MaybeCaption describeFinalLoss(const Context& context, const NodeState& leader, std::uint64_t commitBefore) {
    const auto& nodes = context.state.nodes;
    for (const auto& [id, node] : nodes) {
        const LogEntry& write = node.overwritten;
        if (node.overwrittenNs == 0 || write.index <= commitBefore || write.index > leader.log.commitIndex ||
            hasEntry(leader, write) ||
            std::ranges::none_of(nodes, [&write](const auto& other) { return hasEntry(other.second, write); }))
            continue;
        return context.caption(RAFTARIUM_TEXT("Caption", "{0} commits another entry {2}, so {1} is lost for good"),
                               {context.self(), writeText(*write.operation), write.index}, write.index);
    }
    return std::nullopt;
}

// Returns why applying a committed entry has failed, once a node has responded.
std::optional<base::Text> failureOf(const ClusterState& state, const LogEntry& entry) {
    const auto call = state.calls.find(entry.requestId);
    if (call == state.calls.end() || call->second.error.empty()) return std::nullopt;
    const auto reportsItself = [&entry](const ClientStatus& client) {
        return client.verb == ClientVerb::write && client.findings.requestId == entry.requestId;
    };
    if (call->second.error == telemetry::kCompareFailed && std::ranges::none_of(state.clients, reportsItself))
        return failedConditionText(*entry.operation);
    using enum base::ApiError;
    const base::ApiError error = base::apiErrorNamed(call->second.error);
    if (error != leaseNotFound && error != compacted && error != futureRevision) return std::nullopt;
    return base::Text{
        error == leaseNotFound
            ? RAFTARIUM_TEXT("Caption", "Applying it changes nothing on any node, because its lease does not exist")
        : error == compacted
            ? RAFTARIUM_TEXT("Caption",
                             "Applying it changes nothing on any node, because its revision is already compacted")
            : RAFTARIUM_TEXT("Caption",
                             "Applying it changes nothing on any node, because the store has not reached its revision"),
        {}};
}

bool hasChangedNothing(const Context& context, const NodeState& node, const LogEntry& entry) {
    const auto call = context.state.calls.find(entry.requestId);
    return changesKeys(entry.operation->kind) && node.log.appliedIndex == entry.index && node.lostEvents == 0 &&
           node.evidence.isAllReported() && (call == context.state.calls.end() || call->second.error.empty()) &&
           entry.operation->kind != OperationKind::put && entry.operation->transaction->compareCount == 0 &&
           context.eventsSince(context.event.atNs, kindSet<KeyChanged>()).empty();
}

MaybeCaption describeCommitNotice(const Context& context, const NodeState& follower, const LogEntry& write) {
    const ClusterState& state = context.state;
    // A leader that has stepped down since did not learn of its own commit.
    if (!context.event.cause.isMessage() || follower.role == Role::leader ||
        context.event.cause.message().sender != follower.leader)
        return std::nullopt;
    // The entry's own leader may have committed it before it was deposed.
    NodeId author = 0;
    context.history.visitBack(context.event.atNs, kindSet<RoleChanged>(), kMaxEventsVisited, [&](const Event& event) {
        const auto& change = std::get<RoleChanged>(event.kind);
        if (change.role == Role::leader && change.term == write.term) author = event.node;
        return author == 0 && write.term < follower.term;
    });
    std::vector<NodeId> informed;
    for (const auto& [id, node] : state.nodes)
        if (isRunning(&node) && !node.left && node.role != Role::leader && node.leader == follower.leader &&
            node.log.commitIndex >= write.index && node.log.commitIndex <= follower.log.commitIndex &&
            (id == follower.id || id != author))
            informed.push_back(id);
    if (informed.empty()) return std::nullopt;
    const CaptionFact caption = context.caption(
        informed.size() == 1
            ? RAFTARIUM_TEXT("Caption", "{0} has learned from the leader that {1} (entry {2}) is committed")
            : RAFTARIUM_TEXT("Caption", "{0} have learned from the leader that {1} (entry {2}) is committed"),
        {nameList(state, informed), writeText(*write.operation), write.index}, write.index);
    if (const auto failure = failureOf(state, write)) return withNote(caption, failure->pattern, failure->values);
    if (!context.stepping || !changesKeys(write.operation->kind)) return caption;
    return withNote(
        caption,
        RAFTARIUM_TEXT("Caption",
                       "Every node applies committed entries in log order, so all get the same keys and revisions"));
}

}  // namespace

MaybeCaption describe(const Context& context, const LogAppended& appended) {
    if (context.node() == nullptr) return std::nullopt;
    MaybeCaption caption = withKind(CaptionKind::progress, describeCatchUp(context, *context.node(), appended));
    if (!caption) caption = describeNewestWrite(context, appended.lastIndex);
    return caption ? caption : describeDeliveredEntries(context, *context.node(), appended);
}

MaybeCaption describe(const Context& context, const WalSynced& sync) {
    return sync.entries == 0 ? std::nullopt : describeNewestWrite(context, sync.index);
}

// The leader also reports a change of progress when a heartbeat is acknowledged, which is no news about an entry.
MaybeCaption describe(const Context& context, const ProgressChanged& change) {
    const Progress& now = change.progress;
    const auto progressIn = [](const Event& event) { return std::get<ProgressChanged>(event.kind).progress; };
    const auto before = context.earlier(context.event.node, kindSet<ProgressChanged>(),
                                        [&](const Event& event) { return progressIn(event).peer == now.peer; });
    if (now.match <= (before ? progressIn(*before).match : 0)) return std::nullopt;
    if (MaybeCaption waiting = describeNewestWrite(context, now.match)) return waiting;
    const NodeState* const leader = context.node();
    if (leader == nullptr || !isLeader(leader) || now.peer == leader->id) return std::nullopt;
    if (MaybeCaption caughtUp = describeCaughtUp(context, *leader, now))
        return withKind(CaptionKind::progress, caughtUp);
    if (!context.stepping) return std::nullopt;
    return context.caption(CaptionKind::detail,
                           RAFTARIUM_TEXT("Caption", "{0} learns that {1}'s log matches up to entry {2}"),
                           {leader->name, context.state.nameOf(now.peer), now.match});
}

MaybeCaption describe(const Context& context, const CommitAdvanced& commit) {
    const NodeState* const node = context.node();
    const LogEntry* const last = node == nullptr ? nullptr : node->log.find(commit.index);
    if (last == nullptr || !isRunning(node)) return std::nullopt;
    // A Step describes a leader's commits of one moment together, with the last of them.
    TimeNs fromNs = context.event.atNs;
    if (const auto step = context.stepping ? stepAt(context.history, context.nowNs) : std::nullopt;
        step && node->role == Role::leader) {
        fromNs = std::min(fromNs, std::max(step->fromNs, fromNs - kMomentNs));
        for (const Event& later : context.eventsSince(context.event.atNs + 1, kindSet<CommitAdvanced>()))
            if (later.node == node->id && later.atNs - context.event.atNs < kMomentNs &&
                context.event.atNs >= step->fromNs)
                return std::nullopt;
    }
    const auto before = commitIndexAt(context.history, fromNs - 1, node->id);
    std::uint64_t known = before.value_or(commit.index - 1);
    // A new leader may not have known what its predecessor had committed.
    if (node->role == Role::leader && !node->lacksRule && node->log.termAt(known) != node->term)
        if (const auto others = commitIndexAt(context.history, fromNs - 1, 0); others && *others < commit.index)
            known = std::max(known, *others);
    const std::vector<const LogEntry*> writes = subjectsIn(context, node->log, known, commit.index);
    if (node->role == Role::leader && before && (writes.empty() || !isNotable(*writes.front())))
        if (MaybeCaption loss = describeFinalLoss(context, *node, *before)) return loss;
    if (writes.empty()) return std::nullopt;
    // Only the leader of a term can commit that term's entries. Followers learn of the same commit later.
    if (node->role != Role::leader || node->term != last->term)
        return withKind(CaptionKind::aftermath, describeCommitNotice(context, *node, *writes.front()));
    const auto isEntryOf = [](const LogEntry* write, const ClientStatus& client) {
        return client.findings.entryIndex == write->index && client.findings.entryTerm == write->term;
    };
    const auto named = std::ranges::find_first_of(writes, context.state.clients, isEntryOf);
    const LogEntry& entry = **(named == writes.end() ? writes.begin() : named);
    base::TextTemplate pattern = RAFTARIUM_TEXT("Caption", "{0} commits {1} (entry {2})");
    if (entry.term < node->term)  // a majority's copies are not enough for it (figure 8 of the Raft paper)
        pattern = RAFTARIUM_TEXT("Caption",
                                 "{0} commits an entry of its own term, which also commits the older {1} (entry {2})");
    else if (writes.size() > 1)
        pattern = RAFTARIUM_TEXT("Caption", "{0} commits several writes at once, including {1} (entry {2})");
    else if (isOnMajorityOfDisks(context.state, entry))
        pattern = RAFTARIUM_TEXT("Caption", "{0} commits {1} (entry {2}), which a majority has stored");
    const Operation& operation = *entry.operation;
    CaptionFact fact = context.caption(pattern, {context.self(), writeText(operation), entry.index}, entry.index);
    std::vector<base::Text>& notes = fact.sentences;
    if (const auto failure = failureOf(context.state, entry))
        notes.push_back(*failure);
    else if (context.stepping && writes.size() == 1 && hasChangedNothing(context, *node, entry))
        notes.push_back(
            {RAFTARIUM_TEXT("Caption", "It changes no key, so the revision stays at {0}"), {node->revision}});
    else if (context.stepping && operation.transaction->compareCount > 0)
        notes.push_back(
            {RAFTARIUM_TEXT("Caption", "Its condition is checked only when it is applied, after all earlier entries"),
             {}});
    if (context.stepping && operation.kind == OperationKind::put && node->leases.contains(operation.lease))
        notes.push_back({RAFTARIUM_TEXT("Caption", "The key belongs to lease {0} alone, which the put does not renew"),
                         {base::hexId(static_cast<std::uint64_t>(operation.lease))}});
    for (const ClientStatus& client : context.state.clients)
        if (context.stepping && client.phase == ClientPhase::timedOut && isEntryOf(&entry, client))
            notes.push_back({RAFTARIUM_TEXT("Caption", "{0} has timed out, but a timeout does not cancel a proposal"),
                             {client.name}});
    if (wasAcknowledgmentLost(context, *node, entry))
        notes.push_back(
            {RAFTARIUM_TEXT("Caption",
                            "{0}'s acknowledgment was lost, but its response to a later append covers the entry"),
             {context.state.nameOf(context.event.cause.message().sender)}});
    return withKind(isNotable(entry) ? CaptionKind::commit : CaptionKind::progress, fact);
}

MaybeCaption describe(const Context& context, const LogTruncated& truncated) {
    const NodeState* const node = context.node();
    if (node == nullptr || node->log.termAt(truncated.fromIndex) == truncated.fromTerm) return std::nullopt;
    if (node->overwrittenNs != context.event.atNs || hasEntry(*node, node->overwritten)) return context.sentence();
    const LogEntry& entry = node->overwritten;
    const CaptionFact caption =
        truncated.fromIndex < entry.index
            ? context.caption(
                  RAFTARIUM_TEXT("Caption",
                                 "{0} drops entries {1} to {2}, including {3}, which conflict with the leader's log"),
                  {context.self(), truncated.fromIndex, truncated.toIndex, writeText(*entry.operation)}, entry.index)
            : context.caption(
                  RAFTARIUM_TEXT("Caption", "{0} drops {1} (entry {2}), which conflicts with the leader's log"),
                  {context.self(), writeText(*entry.operation), entry.index}, entry.index);
    if (!context.stepping || node->lacksRule) return caption;
    return withNote(caption,
                    RAFTARIUM_TEXT("Caption", "Uncommitted entries are never applied, so the store needs no rollback"));
}

// Under load, every node does this again and again.
MaybeCaption describe(const Context& context, const LogCompacted& compacted) {
    const NodeState* const node = context.node();
    if (context.busy || !isRunning(node) || node->log.firstIndex != compacted.firstIndex ||
        context.event.source != Source::reported)
        return std::nullopt;
    if (const auto saved = context.earlier(
            node->id, kindSet<SnapshotProgress>(),
            [](const Event& event) { return std::get<SnapshotProgress>(event.kind).phase == SnapshotPhase::created; });
        saved && std::get<SnapshotProgress>(saved->kind).index >= compacted.firstIndex)
        return context.caption(
            RAFTARIUM_TEXT("Caption",
                           "{0} has saved a snapshot up to entry {2}, but trims its log only up to {1}, so that a "
                           "follower that is slightly behind does not need the whole snapshot"),
            {context.self(), compacted.firstIndex - 1, std::get<SnapshotProgress>(saved->kind).index});
    return context.caption(RAFTARIUM_TEXT("Caption",
                                          "{0} trims its log, because a snapshot now covers the entries up to {1}. "
                                          "Each node does this every --snapshot-count entries, but then normally keeps "
                                          "the last 5,000 for lagging followers"),
                           {context.self(), compacted.firstIndex - 1});
}

}  // namespace raftarium::observe::captions
