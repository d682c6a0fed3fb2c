// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Random values of every kind of telemetry. Each struct is taken apart by name: one that gets a field, or a kind that
// is added, does not compile until it is filled here.
#pragma once

#include "cluster/common/base/rng.h"
#include "cluster/common/telemetry/event.h"

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::telemetry::testing {

constexpr Role lastOf(Role) { return Role::learner; }
constexpr RoleCause lastOf(RoleCause) { return RoleCause::forgotLeader; }
constexpr VoteResult lastOf(VoteResult) { return VoteResult::oldTerm; }
constexpr TallyResult lastOf(TallyResult) { return TallyResult::won; }
constexpr DropReason lastOf(DropReason) { return DropReason::stepRefused; }
constexpr ProgressState lastOf(ProgressState) { return ProgressState::snapshot; }
constexpr SnapshotPhase lastOf(SnapshotPhase) { return SnapshotPhase::installed; }
constexpr WatcherGroup lastOf(WatcherGroup) { return WatcherGroup::victim; }
constexpr WatcherCause lastOf(WatcherCause) { return WatcherCause::storeReplaced; }
constexpr LeaseChange lastOf(LeaseChange) { return LeaseChange::deadlineMoved; }
constexpr LeaseCause lastOf(LeaseCause) { return LeaseCause::expirySpread; }
constexpr AlarmType lastOf(AlarmType) { return AlarmType::corrupt; }
constexpr RequestPhase lastOf(RequestPhase) { return RequestPhase::failed; }
constexpr LifecyclePhase lastOf(LifecyclePhase) { return LifecyclePhase::restarted; }
constexpr ProcessState lastOf(ProcessState) { return ProcessState::unreachable; }
constexpr Source lastOf(Source) { return Source::watched; }
constexpr ActionOutcome lastOf(ActionOutcome) { return ActionOutcome::failed; }
constexpr OperationKind lastOf(OperationKind) { return OperationKind::otherEntryType; }
constexpr CompareTarget lastOf(CompareTarget) { return CompareTarget::lease; }
constexpr CompareResult lastOf(CompareResult) { return CompareResult::notEqual; }
constexpr ReadOutcome lastOf(ReadOutcome) { return ReadOutcome::future; }
constexpr WalRecordType lastOf(WalRecordType) { return WalRecordType::snapshot; }
constexpr ClientVerb lastOf(ClientVerb) { return ClientVerb::lock; }
constexpr ClientPhase lastOf(ClientPhase) { return ClientPhase::disconnected; }
constexpr EntryFate lastOf(EntryFate) { return EntryFate::overwritten; }
constexpr Rule lastOf(Rule) { return Rule::successorHasAll; }

class RandomValues {
public:
    explicit RandomValues(std::uint64_t seed) : m_rng(seed) {}

    // The kind with this index in EventKind.
    EventKind kind(std::size_t index) {
        return kindAt(index, std::make_index_sequence<std::variant_size_v<EventVariant>>());
    }

private:
    template <std::size_t... Is>
    EventKind kindAt(std::size_t index, std::index_sequence<Is...>) {
        EventKind out;
        ((Is == index ? static_cast<void>(out = make<std::variant_alternative_t<Is, EventVariant>>()) : void()), ...);
        return out;
    }
    template <typename T>
    T make() {
        T value;
        fill(value);
        return value;
    }
    template <typename... Fields>
    void all(Fields&... fields) {
        (fill(fields), ...);
    }

    template <std::integral T>
    void fill(T& value) {
        if constexpr (std::is_same_v<T, bool>) {
            value = m_rng.chance(0.5);
        } else {
            const std::uint64_t choice = m_rng.below(8);
            value = choice == 0   ? T(0)
                    : choice == 1 ? std::numeric_limits<T>::max()
                    : choice == 2 ? std::numeric_limits<T>::min()
                                  : static_cast<T>(m_rng.next());
        }
    }
    template <typename E>
    requires std::is_enum_v<E>
    void fill(E& value) { value = static_cast<E>(m_rng.below(static_cast<std::uint64_t>(lastOf(E{})) + 1)); }
    void fill(double& value) { value = static_cast<double>(m_rng.below(1001)) / 1000; }
    void fill(std::string& value) {
        value.clear();
        for (std::uint64_t left = m_rng.below(12); left > 0; --left)
            value += m_rng.chance(0.1) ? std::string("\xc3\xa9") : std::string(1, static_cast<char>(m_rng.below(128)));
    }
    // Keys and values may be any bytes; none at all decodes to null.
    void fill(base::Bytes& value) {
        std::string bytes(m_rng.below(20), '\0');
        for (char& byte : bytes) byte = static_cast<char>(m_rng.below(256));
        value = bytes.empty() ? base::Bytes() : base::Bytes(std::move(bytes));
    }
    template <typename T>
    void fill(std::vector<T>& values) {
        values.resize(m_rng.below(4));
        for (T& value : values) fill(value);
    }
    template <typename T>
    void fill(std::optional<T>& value) {
        value = m_rng.chance(0.8) ? std::optional(make<T>()) : std::nullopt;
    }
    template <typename T>
    void fill(Shared<T>& boxed) {
        boxed = make<T>();
    }

    void fill(MessageKey& value) {
        auto& [sender, incarnation, counter] = value;
        all(sender, incarnation, counter);
    }
    void fill(Message& value) {
        auto& [key, kind, type, from, to, term, logTerm, index, commit, rejectHint, reject, preVote, transfer,
               confirmsRead, entryCount, firstEntry, lastEntryTerm, bytes] = value;
        all(key, type, from, to, term, logTerm, index, commit, rejectHint, reject, transfer, confirmsRead, entryCount,
            firstEntry, lastEntryTerm, bytes);
        if (m_rng.chance(0.8)) type = static_cast<std::uint8_t>(m_rng.below(20));
        kind = messageKindOf(type, reject);
        preVote = isPreVote(type);
    }
    void fill(BasicOperation& value) {
        auto& [kind, ignoreValue, redacted, valueSize, key, rangeEnd, bytes, lease, revision] = value;
        all(kind, ignoreValue, redacted, valueSize, key, rangeEnd, bytes, lease, revision);
        if (kind < OperationKind::noop) kind = OperationKind::txn;  // the first two kinds have no fields
    }
    void fill(Compare& value) {
        auto& [target, result, redacted, valueSize, key, rangeEnd, bytes, number] = value;
        all(target, result, redacted, valueSize, key, rangeEnd, bytes, number);
    }
    void fill(Transaction& value) {
        auto& [compares, success, failure, compareCount, successCount, failureCount] = value;
        all(compares, success, failure, compareCount, successCount, failureCount);
    }
    void fill(ConfChange& value) {
        auto& [kind, member] = value;
        all(kind, member);
    }
    void fill(SharedOperation& value) {
        Operation operation(make<BasicOperation>());
        all(operation.number, operation.member, operation.name, operation.peerUrls, operation.furtherChanges);
        if (operation.kind == OperationKind::txn) operation.transaction = make<Transaction>();
        value = std::move(operation);
    }
    void fill(LogEntry& value) {
        auto& [index, term, type, operation, bytes, requestId, payload] = value;
        all(index, term, type, operation, bytes, requestId);
        payload = {};  // never leaves the node
    }
    void fill(Progress& value) {
        auto& [peer, state, match, next, inFlight, paused, recentlyActive] = value;
        all(peer, state, match, next, inFlight, paused, recentlyActive);
    }
    void fill(Member& value) {
        auto& [id, name, peerUrls, clientUrls, learner] = value;
        all(id, name, peerUrls, clientUrls, learner);
    }
    void fill(Configuration& value) {
        auto& [voters, learners, votersOutgoing, learnersNext, autoLeave, members] = value;
        all(voters, learners, votersOutgoing, learnersNext, autoLeave, members);
    }
    void fill(LinkFaults& value) {
        auto& [from, to, cut, delayNs, jitterNs, dropShare, duplicateShare, hold] = value;
        all(from, to, cut, delayNs, jitterNs, dropShare, duplicateShare, hold);
    }
    void fill(Pace& value) {
        auto& [tickNs, heartbeatTicks, electionTicks, preVote, checkQuorum] = value;
        all(tickNs, heartbeatTicks, electionTicks, preVote, checkQuorum);
    }
    void fill(DiskFaults& value) {
        auto& [syncDelayNs, failNext] = value;
        all(syncDelayNs, failNext);
    }
    void fill(Watcher& value) {
        auto& [stream, id, group, key, rangeEnd, nextRevision, startRevision, held] = value;
        all(stream, id, group, key, rangeEnd, nextRevision, startRevision, held);
    }
    void fill(Lease& value) {
        auto& [id, ttlSeconds, deadlineNs, keys] = value;
        all(id, ttlSeconds, deadlineNs, keys);
    }
    void fill(Alarm& value) {
        auto& [member, type] = value;
        all(member, type);
    }
    void fill(FullState& value) {
        auto& [name, version, clusterId, incarnation, pid, role, term, votedFor, leader, firstIndex, lastIndex,
               durableIndex, commitIndex, appliedIndex, tail, configuration, progress, deadline, revision,
               compactRevision, faults, pace, watchers, leases, alarms, disk, recentChanges, wal, backend, watchQueues,
               holds, evidence, held, heldIsComplete, lacksRule] = value;
        all(name, version, clusterId, incarnation, pid, role, term, votedFor, leader, firstIndex, lastIndex,
            durableIndex, commitIndex, appliedIndex, tail, configuration, progress, deadline, revision, compactRevision,
            faults, pace, watchers, leases, alarms, disk, recentChanges, wal, backend, watchQueues, holds, evidence,
            held, heldIsComplete, lacksRule);
    }
    void fill(Evidence& value) {
        value = Evidence::none();
        for (std::size_t facet = 0; facet < kFacetCount; ++facet)
            if (make<bool>()) value.set(static_cast<Facet>(facet), make<Source>());
    }

    void fill(StreamEnded& value) {
        auto& [reason] = value;
        all(reason);
    }
    void fill(ProcessChanged& value) {
        auto& [state, name, exitCode, signal, text, powerFailure, syncedIndex] = value;
        all(state, name, exitCode, signal, text, powerFailure, syncedIndex);
    }
    void fill(ClockChanged& value) {
        auto& [wallNs, rate, requested] = value;
        all(wallNs, rate, requested);
    }
    void fill(ActionTaken& value) {
        auto& [line, json, by, outcome, error] = value;
        all(line, json, by, outcome, error);
    }
    void fill(ClientStatus& value) {
        auto& [name, node, sentNs, changedNs, verb, operation, serializable, phase, revision, results, count, error,
               findings] = value;
        auto& [requestId, entryIndex, entryTerm, appendedBy, fate, keyRevision] = findings;
        all(name, node, sentNs, changedNs, verb, serializable, phase, revision, results, count, error);
        all(requestId, entryIndex, entryTerm, appendedBy, fate, keyRevision);
        operation = Operation(make<BasicOperation>());
    }
    void fill(RoleChanged& value) {
        auto& [role, term, leader, cause, causedBy] = value;
        all(role, term, leader, cause, causedBy);
    }
    void fill(TermChanged& value) {
        auto& [term, previous, seenFrom] = value;
        all(term, previous, seenFrom);
    }
    void fill(VoteCast& value) {
        auto& [candidate, term, preVote, result, candidateLastTerm, candidateLastIndex, ownLastTerm, ownLastIndex,
               votedFor] = value;
        all(candidate, term, preVote, result, candidateLastTerm, candidateLastIndex, ownLastTerm, ownLastIndex,
            votedFor);
    }
    void fill(VoteTally& value) {
        auto& [term, preVote, granted, refused, needed, result] = value;
        all(term, preVote, granted, refused, needed, result);
    }
    void fill(ElectionDeadline& value) {
        auto& [deadlineNs, timeoutNs, redrawn] = value;
        all(deadlineNs, timeoutNs, redrawn);
    }
    void fill(MessageSent& value) {
        auto& [message] = value;
        all(message);
    }
    void fill(MessageReceived& value) {
        auto& [message] = value;
        all(message);
    }
    void fill(MessageDropped& value) {
        auto& [message, reason, atReceiver] = value;
        all(message, reason, atReceiver);
    }
    void fill(MessageDelayed& value) {
        auto& [message, untilNs, atReceiver] = value;
        all(message, untilNs, atReceiver);
    }
    void fill(LogAppended& value) {
        auto& [entries, firstIndex, lastIndex, lastTerm] = value;
        all(entries, firstIndex, lastIndex, lastTerm);
    }
    void fill(LogTruncated& value) {
        auto& [fromIndex, toIndex, fromTerm] = value;
        all(fromIndex, toIndex, fromTerm);
    }
    void fill(LogCompacted& value) {
        auto& [firstIndex] = value;
        all(firstIndex);
    }
    void fill(WalSynced& value) {
        auto& [index, term, bytes, entries, durationNs, segment, offset, syncs] = value;
        all(index, term, bytes, entries, durationNs, segment, offset, syncs);
        syncs = std::max(syncs, 1U);
    }
    void fill(CommitAdvanced& value) {
        auto& [index, term] = value;
        all(index, term);
    }
    void fill(Applied& value) {
        auto& [firstIndex, lastIndex, revision] = value;
        all(firstIndex, lastIndex, revision);
    }
    void fill(ProgressChanged& value) {
        auto& [progress] = value;
        all(progress);
    }
    void fill(ConfigurationChanged& value) {
        auto& [configuration, index] = value;
        all(configuration, index);
    }
    void fill(SnapshotProgress& value) {
        auto& [phase, index, term, peer, bytesDone, bytesTotal] = value;
        all(phase, index, term, peer, bytesDone, bytesTotal);
    }
    void fill(KeyChanged& value) {
        auto& [main, sub, deleted, key, content, valueSize, version, createRevision, lease, index, requestId] = value;
        all(main, sub, deleted, key, content, valueSize, version, createRevision, lease, index, requestId);
    }
    void fill(WatcherMoved& value) {
        auto& [watcher, from, cause] = value;
        all(watcher, from, cause);
    }
    void fill(WatchDelivered& value) {
        auto& [stream, watcher, firstRevision, lastRevision, events, requestId] = value;
        all(stream, watcher, firstRevision, lastRevision, events, requestId);
    }
    void fill(LeaseChanged& value) {
        auto& [kind, lease, cause] = value;
        all(kind, lease, cause);
    }
    void fill(Compacted& value) {
        auto& [revision, finished, rowsRemoved] = value;
        all(revision, finished, rowsRemoved);
    }
    void fill(AlarmChanged& value) {
        auto& [alarm, active] = value;
        all(alarm, active);
    }
    void fill(ClientRequest& value) {
        auto& [requestId, phase, operation, index, revision, error, forwardedTo, payload] = value;
        all(requestId, phase, operation, index, revision, error, forwardedTo);
        payload = {};  // never leaves the node
    }
    void fill(FaultsChanged& value) {
        auto& [links] = value;
        all(links);
    }
    void fill(PaceChanged& value) {
        auto& [pace] = value;
        all(pace);
    }
    void fill(DiskChanged& value) {
        auto& [faults] = value;
        all(faults);
    }
    void fill(Lifecycle& value) {
        auto& [phase] = value;
        all(phase);
    }
    void fill(RuleFired& value) {
        auto& [rule, values] = value;
        all(rule, values);
    }
    void fill(ReadServed& value) {
        auto& [startedNs, key, modRevision, revision] = value;
        all(startedNs, key, modRevision, revision);
    }
    void fill(HeldBatch& value) {
        auto& [firstRevision, lastRevision, events] = value;
        all(firstRevision, lastRevision, events);
    }
    void fill(KeyRead& value) {
        auto& [key, rangeEnd, requestedRevision, revision, serializable, outcome, main, sub, content, valueSize,
               count] = value;
        all(key, rangeEnd, requestedRevision, revision, serializable, outcome, main, sub, content, valueSize, count);
    }
    void fill(WalRecord& value) {
        auto& [type, segment, offset, size, index, term, vote, head] = value;
        all(type, segment, offset, size, index, term, vote, head);
    }
    void fill(WalWritten& value) {
        auto& [records, omitted, lastIndex, segment, offset] = value;
        all(records, omitted, lastIndex, segment, offset);
    }
    void fill(WalReplay& value) {
        auto& [snapshotIndex, consistentIndex, commitIndex, lastIndex] = value;
        all(snapshotIndex, consistentIndex, commitIndex, lastIndex);
    }
    void fill(WalTail& value) {
        auto& [written, snapshot, syncedSegment, syncedOffset, replay] = value;
        all(written, snapshot, syncedSegment, syncedOffset, replay);
    }
    void fill(RecentChanges& value) {
        auto& [changes, completeFrom, keys, finishedCompaction] = value;
        all(changes, completeFrom, keys, finishedCompaction);
    }
    void fill(BackendSaved& value) {
        auto& [consistentIndex, revision, size, sizeInUse, quota] = value;
        all(consistentIndex, revision, size, sizeInUse, quota);
    }
    void fill(WatcherAdvanced& value) {
        auto& [stream, watcher, nextRevision] = value;
        all(stream, watcher, nextRevision);
    }
    void fill(WatchQueue& value) {
        auto& [stream, length, capacity, blocked, sentRevision] = value;
        all(stream, length, capacity, blocked, sentRevision);
    }
    void fill(Holds& value) {
        auto& [backendCommit, watchCatchUp, compaction] = value;
        all(backendCommit, watchCatchUp, compaction);
    }
    void fill(Lost& value) {
        auto& [count, sampled] = value;
        all(count, sampled);
    }

    base::Rng m_rng;
};

}  // namespace raftarium::telemetry::testing
