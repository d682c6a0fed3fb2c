// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/action_detector.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/spec/cluster_spec.h"
#include "cluster/observe/cluster_reset.h"

#include <algorithm>
#include <csignal>
#include <string>
#include <utility>

namespace raftarium::exercise {
namespace {

using telemetry::OperationKind;

// These operations map to one verb each.
constexpr std::pair<OperationKind, std::string_view> kVerbsByOperation[] = {
    {OperationKind::put, "put"},
    {OperationKind::deleteRange, "del"},
    {OperationKind::leaseGrant, "grant"},
    {OperationKind::alarmClear, "disarm"},
    {OperationKind::addMember, "add"},
    {OperationKind::addLearner, "add"},
    {OperationKind::updateMember, "update"},
    {OperationKind::promoteMember, "promote"},
};

// A process gets these signals from its own faults, so they are not the student's doing.
bool isCrashSignal(int signal) {
    return signal == SIGABRT || signal == SIGSEGV || signal == SIGBUS || signal == SIGFPE || signal == SIGILL ||
           signal == SIGTRAP || signal == SIGPIPE || signal == SIGXFSZ;
}

std::uint64_t keptIndexOf(const observe::NodeState& node) {
    return std::min(node.log.commitIndex, node.log.durableIndex);
}

}  // namespace

ActionDetector::ActionDetector(const observe::ClusterState& start) : m_startCommitIndex(start.commitIndex) {
    for (const auto& [id, node] : start.nodes) {
        NodeHistory& history = m_nodes[id];
        history.down = node.process == observe::ProcessState::stopped;
        history.removed = node.left;
        history.leader = node.leader;
        history.incarnation = node.incarnation;
        history.keptIndex = history.down ? keptIndexOf(node) : 0;
        m_compactRevision = std::max(m_compactRevision, node.compactRevision);
        for (const observe::Member& member : node.configuration.members) m_nodes.try_emplace(member.id);
        for (std::uint64_t index = node.log.lastIndex; index > m_startCommitIndex; --index) {
            const observe::LogEntry* const entry = node.log.find(index);
            if (entry == nullptr) break;
            m_lastIndexByTerm[entry->term] = std::max(m_lastIndexByTerm[entry->term], index);
        }
    }
}

std::vector<DetectedAction> ActionDetector::add(const observe::Event& event, const observe::ClusterState& after) {
    if (observe::isClusterReset(event)) forgetData();
    const observe::NodeState* const node = after.node(event.node);
    if (node == nullptr) return {};
    NodeHistory& history = m_nodes[event.node];
    if (const auto* process = std::get_if<observe::ProcessChanged>(&event.kind)) {
        onProcess(event, *process, *node);
    } else if (std::holds_alternative<observe::StreamEnded>(event.kind)) {
        history.streamEndedNs = event.atNs;
    } else if (const auto* state = std::get_if<observe::Shared<observe::FullState>>(&event.kind)) {
        onFullState(event, **state);
    } else if (const auto* lifecycle = std::get_if<observe::Lifecycle>(&event.kind)) {
        if (lifecycle->phase == observe::LifecyclePhase::removed && !std::exchange(history.removed, true))
            m_detected.push_back({"remove", event.atNs, event.node});
        if (lifecycle->phase == observe::LifecyclePhase::stopping && !std::exchange(history.stopping, true) &&
            !history.removed)
            m_detected.push_back({"stop", event.atNs, event.node});
    } else if (const auto* role = std::get_if<observe::RoleChanged>(&event.kind)) {
        // A leader hands over leadership by itself when it shuts down or has been removed.
        const NodeHistory& oldLeader = m_nodes[history.leader];
        if (role->cause == observe::RoleCause::transfer && !oldLeader.stopping && !oldLeader.removed)
            m_detected.push_back({"transfer", event.atNs, history.leader});
    } else if (const auto* appended = std::get_if<observe::LogAppended>(&event.kind)) {
        for (const observe::LogEntry& entry : appended->entries) onEntry(event, entry, after);
    } else if (const auto* change = std::get_if<observe::ConfigurationChanged>(&event.kind)) {
        onConfiguration(event, *change);
    } else {
        onStoreEvent(event);
    }
    if (node->leader != 0) history.leader = node->leader;
    return std::exchange(m_detected, {});
}

void ActionDetector::onProcess(const observe::Event& event, const observe::ProcessChanged& process,
                               const observe::NodeState& node) {
    NodeHistory& history = m_nodes[event.node];
    const bool wasDown = std::exchange(history.down, process.state == observe::ProcessState::stopped);
    if (wasDown && !history.down) history.stopping = false;
    if (wasDown || !history.down) return;
    history.keptIndex = keptIndexOf(node);
    if (process.signal == 0 || isCrashSignal(process.signal) || history.removed) return;
    // The broken stream is often noticed before the exit, and it can already satisfy a goal.
    const bool streamJustEnded = history.streamEndedNs > event.atNs - base::kSecond;
    m_detected.push_back({process.signal == SIGTERM || process.signal == SIGINT ? "stop" : "kill",
                          streamJustEnded ? history.streamEndedNs : event.atNs, event.node});
}

void ActionDetector::onFullState(const observe::Event& event, const observe::FullState& state) {
    NodeHistory& history = m_nodes[event.node];
    m_compactRevision = std::max(m_compactRevision, state.compactRevision);
    if (std::exchange(history.incarnation, state.incarnation) == state.incarnation) return;
    history.stopping = false;
    if (history.down) m_detected.push_back({"start", event.atNs, event.node});
    // Raft never drops committed entries, so the data directory was deleted or replaced.
    if (state.evidence.has(observe::Facet::log) && state.lastIndex < std::exchange(history.keptIndex, 0))
        m_detected.push_back({state.revision > 1 ? "restore" : "wipe", event.atNs, event.node});
}

void ActionDetector::onEntry(const observe::Event& event, const observe::LogEntry& entry,
                             const observe::ClusterState& after) {
    // Term 1 holds only the entries that bootstrap a cluster.
    if (entry.term <= 1 || entry.index <= m_startCommitIndex) return;
    std::uint64_t& lastIndex = m_lastIndexByTerm[entry.term];
    if (entry.index <= lastIndex) return;
    lastIndex = entry.index;
    const telemetry::Operation& operation = *entry.operation;
    for (const auto& [kind, verb] : kVerbsByOperation)
        if (operation.kind == kind) m_detected.push_back({verb, event.atNs, 0});
    if (operation.kind == OperationKind::txn)
        m_transactionNs[entry.index] = event.atNs;
    else
        m_transactionNs.erase(entry.index);
    if (operation.kind == OperationKind::leaseRevoke) onRevokeEntry(event, operation.lease, *after.node(event.node));
    if (operation.kind != OperationKind::removeMember) return;
    observe::NodeId removed = 0;
    for (const auto& [id, node] : after.nodes) {
        const bool matches = operation.member == id || (!operation.name.empty() && operation.name == node.name);
        if (matches && operation.furtherChanges.empty()) removed = id;
    }
    if (removed != 0) m_nodes[removed].removed = true;
    m_detected.push_back({"remove", event.atNs, removed});
}

// The leader proposes the same entry when a lease expires.
void ActionDetector::onRevokeEntry(const observe::Event& event, std::int64_t leaseId, const observe::NodeState& node) {
    for (const auto& [id, lease] : node.leases) {
        if (id != leaseId) continue;
        const bool expired = m_expiredLeases.contains(id) || (lease.deadlineNs != 0 && lease.deadlineNs <= event.atNs);
        if (!expired) m_detected.push_back({"revoke", event.atNs, 0});
    }
}

// Under load, nodes report only a sample of their log entries, so a new member may first appear here.
void ActionDetector::onConfiguration(const observe::Event& event, const observe::ConfigurationChanged& change) {
    if (change.index <= std::max<std::uint64_t>(m_startCommitIndex, control::kNodesMax)) return;
    for (const observe::Member& member : change.configuration.members)
        if (m_nodes.try_emplace(member.id).second) m_detected.push_back({"add", event.atNs, 0});
}

void ActionDetector::onStoreEvent(const observe::Event& event) {
    if (const auto* key = std::get_if<observe::KeyChanged>(&event.kind)) {
        // Only its effects show what a transaction did.
        const auto transaction = m_transactionNs.find(key->index);
        if (transaction == m_transactionNs.end()) return;
        m_detected.push_back({key->deleted ? "del" : "put", transaction->second, 0});
    } else if (const auto* lease = std::get_if<observe::LeaseChanged>(&event.kind)) {
        if (lease->kind == observe::LeaseChange::expired) m_expiredLeases.insert(lease->lease.id);
        if (lease->kind == observe::LeaseChange::renewed) m_detected.push_back({"renew", event.atNs, 0});
    } else if (const auto* compacted = std::get_if<observe::Compacted>(&event.kind)) {
        if (compacted->revision <= m_compactRevision) return;
        m_compactRevision = compacted->revision;
        m_detected.push_back({"compact", event.atNs, 0});
    }
}

// The cluster starts over with empty logs.
void ActionDetector::forgetData() {
    m_startCommitIndex = 0;
    m_compactRevision = 0;
    m_lastIndexByTerm.clear();
    m_transactionNs.clear();
    for (auto& [id, history] : m_nodes) {
        history.keptIndex = 0;
        history.removed = false;
    }
}

}  // namespace raftarium::exercise
