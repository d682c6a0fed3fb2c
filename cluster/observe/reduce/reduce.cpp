// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/coding.h"
#include "cluster/observe/cluster_reset.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/reduce/reducers.h"
#include "cluster/observe/storage/storage_models.h"

#include <algorithm>

namespace raftarium::observe {

namespace {
constexpr TimeNs kSweepPeriod = 100'000'000;

// Names and processes stay.
void forgetData(ClusterState& state) {
    ClusterState fresh;
    fresh.nowNs = state.nowNs;
    fresh.sweptNs = state.sweptNs;
    // Until the new members tell theirs, at any index.
    fresh.configuration = state.configuration;
    for (const auto& [id, was] : state.nodes) {
        NodeState& node = fresh.nodes[id];
        node.id = id;
        node.name = was.name;
        node.processText = was.processText;
        node.left = was.left;
        // What was inferred about the old cluster says nothing about the new one.
        if (!was.evidence.isAllReported()) node.evidence = Evidence::none();
    }
    state = std::move(fresh);
}

bool asksToConfirmRead(const Message& message) {
    return message.kind == MessageKind::readIndex || (message.kind == MessageKind::heartbeat && message.confirmsRead);
}

// Returns the leader of the highest term according to the reachable nodes, or 0 if they name none.
NodeId reportedLeader(const ClusterState& state) {
    NodeId named = 0;
    for (const auto& [id, node] : state.nodes) {
        if (node.left || !node.has(Facet::role) || node.term != state.term) continue;
        if (node.process == ProcessState::stopped || node.process == ProcessState::unreachable) continue;
        if (node.role == Role::leader) return id;
        if (named == 0) named = node.leader;
    }
    // The followers are believed unless their leader is known to be down, or to be something else in this term.
    const NodeState* const leader = named == 0 ? nullptr : state.node(named);
    if (leader == nullptr) return named;
    const bool lags = !leader->evidence.isAllReported() && leader->term < state.term;
    const bool isUnseen = !leader->known || !leader->has(Facet::role) || lags;
    return isUnseen && leader->process != ProcessState::stopped ? named : NodeId{0};
}

}  // namespace

const LogEntry* LogView::find(std::uint64_t index) const {
    if (entries.empty() || index < entries.front().index || index > entries.back().index) return nullptr;
    return &entries[index - entries.front().index];
}

std::optional<std::uint64_t> LogView::termAt(std::uint64_t index) const {
    if (index == 0 || index > lastIndex) return 0;
    const LogEntry* const entry = find(index);
    return entry != nullptr ? std::optional(entry->term) : std::nullopt;
}

// Terms never decrease along a log.
bool LogView::rulesOut(std::uint64_t index, std::uint64_t term) const {
    const LogEntry* const committed = find(std::min(commitIndex, index));
    return committed != nullptr && (committed->index == index ? committed->term != term : committed->term > term);
}

const NodeState* ClusterState::node(NodeId id) const {
    const auto it = nodes.find(id);
    return it == nodes.end() ? nullptr : &it->second;
}

bool ClusterState::isMember(NodeId id) const {
    const auto has = [id](const std::vector<NodeId>& ids) {
        return std::find(ids.begin(), ids.end(), id) != ids.end();
    };
    return has(configuration.voters) || has(configuration.learners) || has(configuration.votersOutgoing) ||
           has(configuration.learnersNext);
}

bool ClusterState::has(Facet facet) const {
    return std::any_of(nodes.begin(), nodes.end(), [facet](const auto& entry) { return entry.second.has(facet); });
}

std::string ClusterState::nameOf(NodeId id) const {
    if (const NodeState* found = node(id); found && !found->name.empty()) return found->name;
    for (const auto& [other, state] : nodes)
        for (const auto& member : state.configuration.members)
            if (member.id == id && !member.name.empty()) return member.name;
    return base::hexId(id);
}

void findLeader(ClusterState& state) {
    state.term = 0;
    // A removed member may have asked for votes in terms that the others never saw.
    for (const auto& [id, node] : state.nodes)
        if (!node.left) state.term = std::max(state.term, node.term);
    state.leader = reportedLeader(state);
}

void reduce(ClusterState& state, const Event& event) {
    state.nowNs = std::max(state.nowNs, event.atNs);
    if (isClusterReset(event)) forgetData(state);
    // What came of an action is told by the events that follow; it may be about no node at all.
    if (std::holds_alternative<ActionTaken>(event.kind) || std::holds_alternative<ClockChanged>(event.kind)) return;
    if (const auto* client = std::get_if<Shared<ClientStatus>>(&event.kind)) return reduceClient(state, **client);
    auto [it, isNew] = state.nodes.try_emplace(event.node);
    NodeState& node = it->second;
    if (isNew) {
        node.id = event.node;
        // A node that reports runs. What the supervisor saw, and a broken stream, are no reports of the node.
        node.known =
            !std::holds_alternative<ProcessChanged>(event.kind) && !std::holds_alternative<StreamEnded>(event.kind);
        if (node.known) node.process = ProcessState::running;
        if (!node.known || event.source != Source::reported) node.evidence = Evidence::none();
    }
    // A successful poll makes the remembered values current again.
    if (event.source == Source::polled && node.process == ProcessState::running && !node.evidence.isEmpty())
        node.known = true;
    std::visit([&](const auto& kind) { reducePart(state, node, event, kind); }, event.kind);
    reduceStorage(node, event);
    if (const auto* sent = std::get_if<MessageSent>(&event.kind); sent != nullptr && asksToConfirmRead(sent->message))
        node.readIndexNs = event.atNs;
    followClients(state, node, event);
    if (state.nowNs - state.sweptNs >= kSweepPeriod) {
        state.sweptNs = state.nowNs;
        sweepCalls(state);
    }
}

}  // namespace raftarium::observe
