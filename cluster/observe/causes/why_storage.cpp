// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions answer "Why?" for a revision, a WAL record and a watch event.
#include "cluster/observe/causes/storage_text.h"
#include "cluster/observe/causes/wal_records.h"
#include "cluster/observe/causes/why_chain.h"

namespace raftarium::observe {
namespace {

// The latest event of a kind that `fits`. Node 0 stands for any node.
template <typename Kind, typename Fits>
std::optional<std::size_t> latestOfKind(const History& history, NodeId node, TimeNs at, Fits fits) {
    return latestEvent(history, at, [&](const Event& event) {
        const auto* kind = std::get_if<Kind>(&event.kind);
        return kind && (node == 0 || event.node == node) && fits(*kind);
    });
}

std::optional<std::size_t> findKeyChange(const History& history, NodeId node, const RevisionRef& revision, TimeNs at) {
    return latestOfKind<KeyChanged>(history, node, at, [&revision](const KeyChanged& change) {
        return change.main == revision.main && change.sub == revision.sub;
    });
}

// The event at `cause` is the first step.
Why answerWithCause(const History& history, const ClusterState& state, const Subject& subject, base::Text answer,
                    std::optional<std::size_t> cause) {
    Why why = cause ? whyEvent(history, *cause, state.configuration.voters, true) : Why{};
    why.answer = std::move(answer);
    why.subject = subject;
    return why;
}

std::optional<std::size_t> findRecordCause(const History& history, NodeId node, const ReportedRecord& found) {
    const WalRecord& record = found.record;
    if (found.fromFullState) return std::nullopt;
    if (record.type == WalRecordType::entry)
        return latestOfKind<LogAppended>(history, node, found.atNs, [&record](const LogAppended& appended) {
            return appended.firstIndex <= record.index && record.index <= appended.lastIndex;
        });
    if (record.type != WalRecordType::hardState) return std::nullopt;
    return latestEvent(history, found.atNs, [&](const Event& event) {
        const auto* commit = std::get_if<CommitAdvanced>(&event.kind);
        const auto* term = std::get_if<TermChanged>(&event.kind);
        const auto* vote = std::get_if<VoteCast>(&event.kind);
        return event.node == node &&
               ((commit && commit->index == record.index) || (term && term->term == record.term) ||
                (vote && !vote->preVote && vote->result == VoteResult::granted));
    });
}

Why whyNotDelivered(const History& history, const ClusterState& state, const WatchEventRef& ref, TimeNs at) {
    const auto move = latestOfKind<WatcherMoved>(history, ref.node, at, [&ref](const WatcherMoved& moved) {
        return moved.watcher.stream == ref.stream && moved.watcher.id == ref.watcher;
    });
    Watcher watcher;
    if (const NodeState* node = state.node(ref.node))
        if (const auto found = node->watchers.find({ref.stream, ref.watcher}); found != node->watchers.end())
            watcher = found->second;
    const std::vector<base::TextValue> values{state.nameOf(ref.node), ref.revision.main, ref.watcher};
    const std::int64_t firstUnsent = watcher.held.events > 0 ? watcher.held.firstRevision : watcher.nextRevision;
    const bool waits = ref.revision.main >= firstUnsent;
    if (waits && watcher.group == WatcherGroup::victim)
        return answerWithCause(
            history, state, ref,
            {RAFTARIUM_TEXT("Why",
                            "{0} has not sent revision {1} to watcher {2} because the queue of its stream is full"),
             values},
            move);
    if (waits && watcher.group == WatcherGroup::unsynced)
        return answerWithCause(
            history, state, ref,
            {RAFTARIUM_TEXT("Why",
                            "{0} has not sent revision {1} to watcher {2} because the watcher is still catching up"),
             values},
            move);
    return answerWithCause(history, state, ref,
                           {RAFTARIUM_TEXT("Why", "{0} has not reported sending revision {1} to watcher {2}"), values},
                           watcher.group == WatcherGroup::none ? move : std::nullopt);
}

}  // namespace

std::optional<Why> whyRevision(const History& history, const ClusterState& state, const RevisionRef& ref, TimeNs at) {
    const auto position = findKeyChange(history, 0, ref, at);
    if (!position) return std::nullopt;
    // The first node to apply it is the leader, whose chain has no detour through a follower's messages.
    const CausalGraph graph(history, history.at(*position).atNs, state.configuration.voters);
    const auto changes = graph.find(ref);
    Why why =
        whyEvent(history, changes.empty() ? *position : graph.position(changes.front()), state.configuration.voters);
    why.subject = ref;
    return why;
}

std::optional<Why> whyWalRecord(const History& history, const ClusterState& state, const WalRecordRef& ref, TimeNs at) {
    const auto found = findWalRecord(history, ref, at);
    if (!found) return std::nullopt;
    return answerWithCause(history, state, ref, explainWalRecord(found->record, state.nameOf(ref.node)),
                           findRecordCause(history, ref.node, *found));
}

Why whyWatchEvent(const History& history, const ClusterState& state, const WatchEventRef& ref, TimeNs at) {
    const auto position = latestOfKind<WatchDelivered>(history, ref.node, at, [&ref](const WatchDelivered& delivered) {
        return delivered.stream == ref.stream && delivered.watcher == ref.watcher &&
               delivered.firstRevision <= ref.revision.main && ref.revision.main <= delivered.lastRevision;
    });
    if (!position) return whyNotDelivered(history, state, ref, at);
    // A batch can hold many revisions, and the question is about one of them.
    Event single = history.at(*position);
    std::get<WatchDelivered>(single.kind).lastRevision = ref.revision.main;
    const auto change = findKeyChange(history, ref.node, ref.revision, single.atNs);
    Why why = answerWithCause(history, state, ref, explainStorageEvent(single, state).value_or(base::Text{}), change);
    why.incomplete = why.incomplete || !change;
    return why;
}

}  // namespace raftarium::observe
