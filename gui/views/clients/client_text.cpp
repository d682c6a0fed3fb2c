// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/clients/client_text.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/keys_text.h"
#include "cluster/observe/leadership.h"
#include "cluster/observe/link_faults.h"
#include "cluster/observe/lock_holders.h"

#include <QCoreApplication>
#include <QStringList>

namespace raftarium::gui {
namespace client_text {

using observe::ClientPhase;
using observe::ClientStatus;
using observe::ClientVerb;
using observe::ClusterState;
using observe::OperationKind;

QString nodeName(const ClusterState& state, observe::NodeId id) { return QString::fromStdString(state.nameOf(id)); }

QString keysText(const observe::BasicOperation& operation) {
    return QString::fromStdString(observe::watchedKeysText(operation.key, operation.rangeEnd));
}

QString resultText(const observe::BasicOperation& result) {
    if (result.kind == OperationKind::put) {
        constexpr std::size_t kMaxKeyLength = 18;  // leaves room for the value
        observe::BasicOperation shortened = result;
        if (result.key.size() > kMaxKeyLength) shortened.key = base::byteTextEnds(result.key, kMaxKeyLength);
        return QString::fromStdString(assignmentText(shortened));
    }
    return QCoreApplication::translate("Ring", "%1 deleted").arg(keysText(result));
}

QString listText(const std::vector<observe::BasicOperation>& results) {
    QStringList texts;
    for (const observe::BasicOperation& result : results) texts.append(resultText(result));
    return texts.join(QStringLiteral(", "));
}

QString revisionDetail(std::int64_t revision) {
    return revision > 0 ? QCoreApplication::translate("Ring", "revision %1").arg(revision) : QString();
}

QString writeText(const observe::Operation& operation) {
    if (operation.kind == OperationKind::put)
        return QCoreApplication::translate("Ring", "write %1").arg(resultText(operation));
    if (operation.kind == OperationKind::deleteRange)
        return QCoreApplication::translate("Ring", "delete %1").arg(keysText(operation));
    if (operation.kind == OperationKind::leaseGrant)
        return QCoreApplication::translate("Ring", "grant a lease, %1 s").arg(operation.number);
    if (operation.kind == OperationKind::alarmClear) return QCoreApplication::translate("Ring", "disarm alarms");
    const auto& writes = operation.transaction->success;
    const bool onlyPuts =
        std::all_of(writes.begin(), writes.end(), [](const auto& one) { return one.kind == OperationKind::put; });
    if (!writes.empty() && writes.size() <= 2 && onlyPuts)
        return QCoreApplication::translate("Ring", "txn %1").arg(listText(writes));
    return QString::fromStdString(summaryOf(operation));
}

// The app reports only the kind of its own requests.
QString appRequestText(OperationKind kind) {
    if (kind == OperationKind::compact) return QCoreApplication::translate("Ring", "compact the store");
    if (kind == OperationKind::leaseRevoke) return QCoreApplication::translate("Ring", "revoke a lease");
    if (kind == OperationKind::alarmClear) return QCoreApplication::translate("Ring", "disarm alarms");
    return QCoreApplication::translate("Ring", "edit keys");
}

QString processProblem(const ClusterState& state, observe::NodeId id) {
    const observe::NodeState* node = state.node(id);
    if (node == nullptr) return {};
    switch (node->process) {
        case observe::ProcessState::stopped:
            return QCoreApplication::translate("Ring", "%1 is down").arg(nodeName(state, id));
        case observe::ProcessState::starting:
            return QCoreApplication::translate("Ring", "%1 is starting").arg(nodeName(state, id));
        case observe::ProcessState::paused:
            return QCoreApplication::translate("Ring", "%1 is frozen").arg(nodeName(state, id));
        case observe::ProcessState::unreachable:
            return QCoreApplication::translate("Ring", "%1 is unreachable").arg(nodeName(state, id));
        case observe::ProcessState::running:
            break;
    }
    return {};
}

bool holdsMessages(const ClusterState& state, observe::NodeId id) {
    return std::any_of(state.nodes.begin(), state.nodes.end(), [&](const auto& peer) {
        return peer.first != id &&
               (observe::faultsOf(state, id, peer.first).hold || observe::faultsOf(state, peer.first, id).hold);
    });
}

// Says why the node cannot get a request confirmed by a quorum, if that is known.
QString quorumProblem(const ClusterState& state, observe::NodeId id) {
    if (QString problem = processProblem(state, id); !problem.isEmpty()) return problem;
    const observe::NodeState* node = state.node(id);
    if (node == nullptr || !node->known || !node->has(observe::Facet::role)) return {};
    const observe::NodeId leader = node->role == observe::Role::leader ? id : node->leader;
    if (leader == 0) return QCoreApplication::translate("Ring", "%1 has no leader").arg(nodeName(state, id));
    if (!observe::areFaultsKnown(state)) return {};
    if (QString problem = processProblem(state, leader); !problem.isEmpty()) return problem;
    if (const observe::NodeState* const named = state.node(leader);
        named != nullptr && named->role != observe::Role::leader)
        return QCoreApplication::translate("Ring", "%1 no longer leads").arg(nodeName(state, leader));
    const bool linked =
        leader == id || (observe::linkDelivers(state, id, leader) && observe::linkDelivers(state, leader, id));
    if (linked && observe::canCommit(state, leader)) return {};
    QStringList frozen;
    for (const observe::NodeId voter : observe::allVoters(state))
        if (linked && state.node(voter) != nullptr && processProblem(state, voter).isEmpty() &&
            !observe::canAcknowledge(state, voter))
            frozen.append(nodeName(state, voter));
    if (frozen.size() == 1) return QCoreApplication::translate("Ring", "%1’s disk is frozen").arg(frozen.front());
    if (frozen.size() > 1) return QCoreApplication::translate("Ring", "%1 disks are frozen").arg(frozen.size());
    if (holdsMessages(state, leader)) return heldMessagesText();
    if (!linked)
        return QCoreApplication::translate("Ring", "%1 is cut off from %2")
            .arg(nodeName(state, id), nodeName(state, leader));
    return QCoreApplication::translate("Ring", "%1 has no quorum").arg(nodeName(state, leader));
}

// A committed entry needs no quorum to reach the client's node.
QString obstacleOf(const ClientStatus& client, const ClusterState& state) {
    const observe::NodeState* const node = state.node(client.node);
    const observe::NodeState* const leader = node != nullptr ? state.node(node->leader) : nullptr;
    if (leader == nullptr || !(processProblem(state, node->id) + processProblem(state, leader->id)).isEmpty() ||
        !observe::linkDelivers(state, leader->id, node->id))
        return quorumProblem(state, client.node);
    const bool isCommitted = client.verb == ClientVerb::lock ? leader->log.commitIndex == leader->log.lastIndex &&
                                                                   node->log.appliedIndex < leader->log.commitIndex
                                                             : client.findings.fate == observe::EntryFate::committed;
    return isCommitted ? QString() : quorumProblem(state, client.node);
}

// This is for a client whose entries are not followed one by one.
QString logReason(const ClusterState& state, observe::NodeId id) {
    const observe::NodeState *const node = state.node(id), *const leader = state.node(leadershipOf(state).leader);
    if (node == nullptr || leader == nullptr || !leader->has(observe::Facet::log)) return {};
    if (leader->log.commitIndex < leader->log.lastIndex) return QCoreApplication::translate("Ring", "for a majority");
    if (node->log.appliedIndex >= state.commitIndex)
        return QCoreApplication::translate("Ring", "its request is in no log");
    return QCoreApplication::translate("Ring", "for %1 to apply #%2")
        .arg(nodeName(state, id), QString::number(state.commitIndex));
}

// Each entry of an attempt to lock names the attempt's lease.
QString lockReason(const ClientStatus& client, const ClusterState& state) {
    constexpr std::uint64_t kMaxEntriesSearched = 64;
    const observe::NodeState *const node = state.node(client.node), *const leader =
                                                                        state.node(leadershipOf(state).leader);
    if (node == nullptr || leader == nullptr || client.operation.lease == 0) return logReason(state, client.node);
    const std::uint64_t last = std::min(leader->log.lastIndex, node->log.appliedIndex + kMaxEntriesSearched);
    for (std::uint64_t index = node->log.appliedIndex + 1; index <= last; ++index)
        if (const observe::LogEntry* const entry = leader->log.find(index);
            entry != nullptr && (entry->operation->lease == client.operation.lease ||
                                 std::ranges::count(entry->operation->transaction->success, client.operation.lease,
                                                    &observe::BasicOperation::lease) > 0))
            return index > leader->log.commitIndex ? QCoreApplication::translate("Ring", "for a majority")
                                                   : QCoreApplication::translate("Ring", "for %1 to apply #%2")
                                                         .arg(nodeName(state, client.node), QString::number(index));
    if (last < leader->log.lastIndex || !leader->has(observe::Facet::log)) return logReason(state, client.node);
    return QCoreApplication::translate("Ring", "its request is in no log");
}

// The app compacts up to the current revision, and gets its response when the old rows are gone.
bool isCompacting(const ClientStatus& client, const ClusterState& state) {
    const observe::NodeState* const node = state.node(client.node);
    return node != nullptr && std::ranges::any_of(state.calls, [&](const auto& entry) {
               const observe::ClientCall& call = entry.second;
               return call.operation->kind == OperationKind::compact && call.receivedNs >= client.sentNs &&
                      call.operation->revision == node->compactRevision &&
                      node->log.appliedIndex == node->log.lastIndex;
           });
}

QString waitReason(const ClientStatus& client, const ClusterState& state) {
    if (client.serializable || client.verb == ClientVerb::watch || client.verb == ClientVerb::backup)
        return processProblem(state, client.node);
    if (QString problem = obstacleOf(client, state); !problem.isEmpty()) return problem;
    if (client.verb == ClientVerb::read)
        return observe::hasReachedNode(state, client) ? QCoreApplication::translate("Ring", "for ReadIndex")
                                                      : QString();
    if (client.verb == ClientVerb::other)
        return isCompacting(client, state) ? QCoreApplication::translate("Ring", "for the cleanup")
                                           : logReason(state, client.node);
    if (client.findings.entryIndex == 0 || client.findings.fate != observe::EntryFate::open) return {};
    return QCoreApplication::translate("Ring", "for a majority");
}

// Removes the prefixes of "etcdserver: mvcc: ...".
QString serverError(const std::string& error) {
    const std::size_t colon = error.rfind(": ");
    return QString::fromStdString(colon == std::string::npos ? error : error.substr(colon + 2));
}

ClientOutcome readResult(const ClientStatus& client) {
    const bool isCounted = client.results.empty() && client.count > 0 && !client.operation.rangeEnd.empty();
    const QString value = isCounted ? QCoreApplication::translate("Ring", "keys found: %1").arg(client.count)
                          : client.results.empty() ? QCoreApplication::translate("Ring", "no such key")
                                                   : resultText(client.results.front());
    if (!client.isStale())
        return {value, revisionDetail(client.operation.revision > 0 ? client.operation.revision : client.revision),
                Tone::good};
    return {QCoreApplication::translate("Ring", "%1 (stale)").arg(value),
            QCoreApplication::translate("Ring", "revision %1, missed revision %2")
                .arg(client.revision)
                .arg(client.findings.keyRevision),
            Tone::doubtful};
}

ClientOutcome watchResult(const ClientStatus& client) {
    constexpr qsizetype kMaxListLength = 22;
    if (client.results.empty() && client.operation.revision > 1)  // such as a watcher that has moved to another node
        return {QCoreApplication::translate("Ring", "no new events"),
                QCoreApplication::translate("Ring", "after revision %1").arg(client.operation.revision - 1),
                Tone::good};
    if (client.results.empty()) return {QCoreApplication::translate("Ring", "no events yet"), {}, Tone::good};
    std::vector<observe::BasicOperation> newest = client.results;
    while (newest.size() > 1 && listText(newest).size() > kMaxListLength) newest.erase(newest.begin());
    return {listText(newest),
            QCoreApplication::translate("Ring", "event %1, revision %2").arg(client.count).arg(client.revision),
            Tone::good};
}

// After a restore, a watcher resumes from a revision that the store has not reached yet.
QString watchProblem(const ClientStatus& client, const ClusterState& state) {
    const observe::NodeState* const node = state.node(client.node);
    const std::int64_t next = std::max(client.revision + 1, client.operation.revision);
    if (node == nullptr || !node->known || !node->evidence.isAllReported() || next <= state.revision + 1)
        return quorumProblem(state, client.node);
    return QCoreApplication::translate("Ring", "skips revisions before %1").arg(next);
}

ClientOutcome response(const ClientStatus& client) {
    if (client.verb == ClientVerb::read && client.operation.name.empty()) return readResult(client);
    if (client.verb == ClientVerb::watch) return watchResult(client);
    if (client.verb == ClientVerb::renew)
        return {QCoreApplication::translate("Ring", "renewed"),
                client.count > 0 ? QCoreApplication::translate("Ring", "for %1 s").arg(client.count) : QString(),
                Tone::good};
    if (client.error == telemetry::kCompareFailed)
        return {QCoreApplication::translate("Ring", "compare failed"), {}, Tone::bad};
    return {QCoreApplication::translate("Ring", "done"), revisionDetail(client.revision), Tone::good};
}

ClientOutcome noResponse(const ClientStatus& client, const ClusterState& state) {
    const QString cause = client.phase == ClientPhase::timedOut ? QCoreApplication::translate("Ring", "timed out")
                          : client.error == "context canceled" ? QCoreApplication::translate("Ring", "stopped waiting")
                                                               : QCoreApplication::translate("Ring", "connection lost");
    if (client.verb == ClientVerb::watch && client.revision > 0)
        return {cause,
                QCoreApplication::translate("Ring", "retrying %1 from revision %2")
                    .arg(nodeName(state, client.node), QString::number(client.revision + 1)),
                Tone::doubtful};
    if (client.verb == ClientVerb::watch)
        return {cause, QCoreApplication::translate("Ring", "retrying %1").arg(nodeName(state, client.node)),
                Tone::doubtful};
    if (client.verb == ClientVerb::read || client.verb == ClientVerb::backup)
        return {QCoreApplication::translate("Ring", "no response"), cause, Tone::bad};
    if (client.findings.fate == observe::EntryFate::committed)
        return {QCoreApplication::translate("Ring", "committed after all"), cause, Tone::good};
    // A dead leader keeps the entry on its disk, where nothing can overwrite it yet.
    if (const observe::NodeState* node = state.node(client.findings.appendedBy);
        client.findings.fate == observe::EntryFate::superseded && node != nullptr &&
        (node->process == observe::ProcessState::stopped || client.phase == ClientPhase::disconnected))
        return {QCoreApplication::translate("Ring", "lost"), QCoreApplication::translate("Ring", "never acknowledged"),
                Tone::bad};
    return {QCoreApplication::translate("Ring", "outcome unknown"), cause, Tone::doubtful};
}

}  // namespace client_text

QString clientRequestText(const observe::ClientStatus& client) {
    const observe::Operation& operation = client.operation;
    const QString keys = client_text::keysText(operation);
    switch (client.verb) {
        case observe::ClientVerb::read:
            if (!operation.name.empty()) return client_text::writeText(operation);
            if (operation.revision > 0)
                return QCoreApplication::translate("Ring", "read %1 at revision %2")
                    .arg(keys, QString::number(operation.revision));
            return (client.serializable ? QCoreApplication::translate("Ring", "serializable read %1")
                                        : QCoreApplication::translate("Ring", "read %1"))
                .arg(keys);
        case observe::ClientVerb::watch:
            return QCoreApplication::translate("Ring", "watch %1").arg(keys);
        case observe::ClientVerb::renew:
            return QCoreApplication::translate("Ring", "renew the lease");
        case observe::ClientVerb::fill:
            return QCoreApplication::translate("Ring", "write %1* (%2×)").arg(keys, QString::number(operation.number));
        case observe::ClientVerb::lock:
            return QCoreApplication::translate("Ring", "lock");
        case observe::ClientVerb::backup:
            return QCoreApplication::translate("Ring", "save a backup");
        case observe::ClientVerb::other:
            return client_text::appRequestText(operation.kind);
        default:
            return client_text::writeText(operation);
    }
}

ClientOutcome clientOutcome(const observe::ClientStatus& client, const observe::ClusterState& state) {
    using observe::ClientPhase;
    // The stream stays open on a node that is cut off, but no events come.
    if (client.verb == observe::ClientVerb::watch && client.phase == ClientPhase::answered)
        if (const QString problem = client_text::watchProblem(client, state); !problem.isEmpty())
            return {client_text::watchResult(client).text, problem, Tone::doubtful};
    if (client.phase == ClientPhase::answered) {
        ClientOutcome outcome = client_text::response(client);
        if (const observe::NodeState* node = state.node(client.node);
            node != nullptr && node->process == observe::ProcessState::stopped)
            outcome.detail = QCoreApplication::translate("Ring", "before %1 went down")
                                 .arg(client_text::nodeName(state, client.node));
        return outcome;
    }
    if (client.findings.fate == observe::EntryFate::overwritten) {
        const observe::NodeState* node = state.node(client.node);
        const bool wasLost = node != nullptr && node->lostUnsynced &&
                             node->overwritten.index == client.findings.entryIndex &&
                             node->overwritten.term == client.findings.entryTerm;
        return {
            wasLost ? QCoreApplication::translate("Ring", "lost") : QCoreApplication::translate("Ring", "overwritten"),
            QCoreApplication::translate("Ring", "never acknowledged"), Tone::bad};
    }
    if (client.phase == ClientPhase::rejected)
        return {client.verb == observe::ClientVerb::watch ? QCoreApplication::translate("Ring", "canceled")
                                                          : QCoreApplication::translate("Ring", "rejected"),
                client_text::serverError(client.error), Tone::bad};
    if (client.phase == ClientPhase::notSent)
        return {QCoreApplication::translate("Ring", "could not connect"),
                QCoreApplication::translate("Ring", "nothing was sent"), Tone::bad};
    if (client.isUnanswered()) return client_text::noResponse(client, state);
    return {QCoreApplication::translate("Ring", "waiting"), client_text::waitReason(client, state)};
}

QString heldMessagesText() { return QCoreApplication::translate("Ring", "messages are held"); }

bool hasObstacle(const observe::ClientStatus& client, const observe::ClusterState& state) {
    return !client_text::obstacleOf(client, state).isEmpty();
}

ClientOutcome lockOutcome(const observe::ClientStatus& client, const observe::ClusterState& state,
                          observe::TimeNs now) {
    using observe::ClientPhase;
    const QString expired = QCoreApplication::translate("Ring", "lease expired");
    if (client.revision == 0 && client.phase == ClientPhase::rejected) return clientOutcome(client, state);
    if (client.revision == 0) {
        QString reason = client_text::obstacleOf(client, state);
        if (const observe::ClientStatus* holder = lockHolder(state); reason.isEmpty() && holder != nullptr)
            reason = QCoreApplication::translate("Ring", "for %1").arg(QString::fromStdString(holder->name));
        if (reason.isEmpty())
            reason = client.results.empty() ? client_text::lockReason(client, state)
                                            : QCoreApplication::translate("Ring", "for the key to be deleted");
        return {QCoreApplication::translate("Ring", "waiting"), reason};
    }
    if (!client.actsAsLockHolder()) return {QCoreApplication::translate("Ring", "lost the lock"), expired, Tone::bad};
    const QString believes = QCoreApplication::translate("Ring", "still acts as holder");
    if (hasLostLock(state, client))
        return {believes,
                leaseDeadline(state, client) > now ? QCoreApplication::translate("Ring", "key deleted") : expired,
                Tone::bad};
    QString left;
    if (const auto deadline = leaseDeadline(state, client))
        left = QCoreApplication::translate("Ring", "lease: %1 s")
                   .arg(std::max<observe::TimeNs>(*deadline - now + 999'999'999, 0) / 1'000'000'000);
    if (client.phase == ClientPhase::answered)
        return {QCoreApplication::translate("Ring", "holds the lock"), left, Tone::good};
    return {QCoreApplication::translate("Ring", "cannot renew"), left, Tone::doubtful};
}

}  // namespace raftarium::gui
