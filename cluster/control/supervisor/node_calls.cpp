// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/node_calls.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/action/action_words.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/store/servers.h"
#include "cluster/control/why_not.h"

#include <algorithm>
#include <iterator>

namespace raftarium::control {

using observe::ProcessState;

namespace {

// A duplicate of a message that carries a client write would repeat the write, so it is delivered only once.
bool mustNotDuplicate(const observe::Message& message, HeldAction action) {
    return action == HeldAction::duplicate && message.kind == observe::MessageKind::proposal;
}

base::Error transferError(const base::Error& error, const std::string& leader, const std::string& target) {
    if (error.code != base::Errc::timeout && !base::isApiError(error, base::ApiError::timeoutLeaderTransfer))
        return error;
    return base::sayError(
        base::Errc::timeout,
        {RAFTARIUM_TEXT("Control", "{1} did not take over: check that it is still a voter, and that {0} can reach it"),
         {leader, target}});
}

// Returns once the target is the leader.
base::Status moveEtcdLeader(const NodeSpec& leader, const NodeSpec& target, const ClusterSpec& cluster,
                            const NodeAccess& access) {
    client::ClientOptions options;
    options.endpoints = {leader.clientUrl()};
    options.credentials = cluster.credentials();
    // Raft abandons a transfer after one election timeout, but etcd keeps waiting until the request times out.
    options.requestTimeoutMs = 2 * cluster.timing.electionMs + 2000;
    const auto moved = access.etcd(options)->moveLeader(target.id);
    return moved ? base::Status() : transferError(moved.error(), leader.name, target.name);
}

}  // namespace

base::Result<NodeCalls::Control> NodeCalls::controlOf(const NodeEntry& node) const {
    if (!node.servesControl()) return notServing(node.spec.name, node.state);
    return m_access.control("unix:" + node.spec.adminSocket);
}

std::vector<NodeEntry> NodeCalls::listening() const {
    std::vector<NodeEntry> nodes = m_table.nodes();
    std::erase_if(nodes, [](const NodeEntry& node) { return node.removed || !node.servesControl(); });
    return nodes;
}

template <typename Call>
base::Status NodeCalls::callNode(const std::string& name, const Call& call) const {
    const auto index = m_table.find(name);
    if (!index) return index.error();
    const auto control = controlOf(m_table.at(*index));
    if (!control) return control.error();
    if (auto done = call(**control); !done) return done.error();
    return {};
}

base::Status NodeCalls::campaign(const std::string& name) const {
    return callNode(name, [](client::ControlClient& control) { return control.campaign(); });
}

base::Status NodeCalls::runOutTimer(const std::string& name) const {
    return callNode(name, [](client::ControlClient& control) { return control.runOutTimer(); });
}

base::Status NodeCalls::setPace(const std::string& name, const client::PaceSettings& pace) const {
    return callNode(name, [&pace](client::ControlClient& control) { return control.setPace(pace); });
}

base::Status NodeCalls::setVoters(const std::string& leader, const std::vector<std::string>& voters) const {
    std::vector<std::uint64_t> ids;
    for (const std::string& name : voters) {
        const auto index = m_table.find(name);
        if (!index) return index.error();
        ids.push_back(m_table.at(*index).spec.id);
    }
    return callNode(leader, [&ids](client::ControlClient& control) { return control.setVoters(ids); });
}

base::Status NodeCalls::trimLog(const std::string& name) const {
    return callNode(name, [](client::ControlClient& control) { return control.trimLog(); });
}

base::Status NodeCalls::setHolds(const std::string& name, const client::HoldSettings& holds) const {
    return callNode(name, [&holds](client::ControlClient& control) { return control.setHolds(holds); });
}

base::Status NodeCalls::releaseHolds(const std::string& name) const {
    const client::HoldSettings none{false, false, false};
    if (name != "*") return setHolds(name, none);
    base::Status first;
    for (const NodeEntry& node : listening()) {
        if (!capabilitiesOf(node.spec.engine).storeInternals) continue;
        if (auto released = setHolds(node.spec.name, none); !released && first) first = std::move(released);
    }
    return first;
}

base::Status NodeCalls::transferLeadership(const std::string& to) const {
    const auto target = m_table.find(to);
    if (!target) return target.error();
    const NodeTable::View now = m_table.view();
    const std::uint64_t targetId = now.nodes.at(*target).spec.id;
    for (const NodeEntry& node : now.nodes) {
        if (node.removed || node.state != ProcessState::running) continue;
        const std::uint64_t leader = leaderSeenBy(node.spec, now.spec.credentials(), m_access);
        if (leader == 0) continue;
        if (leader == targetId) return {};  // already the leader
        const auto known = std::find_if(now.nodes.begin(), now.nodes.end(),
                                        [&](const NodeEntry& one) { return !one.removed && one.spec.id == leader; });
        if (known == now.nodes.end()) continue;
        if (known->state != ProcessState::running) continue;  // this node's view is stale, so try the next one
        if (known->proxied) return moveEtcdLeader(known->spec, now.nodes.at(*target).spec, now.spec, m_access);
        const auto control = controlOf(*known);
        if (!control) return control.error();
        const auto done = (*control)->transferLeadership(targetId, *m_table.clock());
        // The old leader may have been cut off before it heard of its successor.
        const NodeEntry successor = m_table.at(*target);
        if (done ||
            (successor.servesControl() && leaderSeenBy(successor.spec, now.spec.credentials(), m_access) == targetId))
            return {};
        return transferError(done.error(), known->spec.name, to);
    }
    if (!capabilitiesOf(now.nodes.at(*target).spec.engine).timerControl)
        return base::sayError(
            base::Errc::unavailable,
            {RAFTARIUM_TEXT("Control", "cannot transfer leadership because no leader is running: wait for an election"),
             {}});
    return base::sayError(
        base::Errc::unavailable,
        {RAFTARIUM_TEXT(
             "Control",
             "cannot transfer leadership because no leader is running: wait for an election, or run campaign {0}"),
         {to}});
}

base::Result<std::map<observe::NodeId, client::ControlState>> NodeCalls::states() const {
    std::map<observe::NodeId, client::ControlState> out;
    for (const NodeEntry& node : listening()) {
        const auto control = controlOf(node);
        if (!control) return control.error();
        auto state = (*control)->state();
        if (!state) {
            const auto index = m_table.find(node.spec.name);
            if (!index || m_table.at(*index).starts != node.starts || !m_table.at(*index).servesControl())
                continue;  // the node has exited
            return state.error();
        }
        out[node.spec.id] = std::move(*state);
    }
    return out;
}

base::Result<std::vector<observe::Message>> NodeCalls::held() const {
    auto all = states();
    if (!all) return all.error();
    std::vector<observe::Message> out;
    for (const NodeEntry& node : m_table.nodes()) {
        const auto state = all->find(node.spec.id);
        if (state == all->end()) continue;
        std::ranges::move(state->second.held, std::back_inserter(out));
        if (m_table.clock()->isPaused()) std::ranges::move(state->second.delayed, std::back_inserter(out));
    }
    return out;
}

base::Result<ActionOutcome> NodeCalls::resolveAll(HeldAction action) const {
    ActionOutcome outcome;
    for (const NodeEntry& node : listening()) {
        const auto control = controlOf(node);
        if (!control) return control.error();
        if (const auto state = (*control)->state(); state)
            outcome.sentOnce += std::count_if(state->held.begin(), state->held.end(),
                                              [&](const auto& message) { return mustNotDuplicate(message, action); });
        if (auto done = (*control)->resolveHeld({}, action); !done) return done.error();
    }
    return outcome;
}

base::Result<ActionOutcome> NodeCalls::resolveHeld(const HeldName& message, HeldAction action) const {
    if (message.node.empty()) return resolveAll(action);
    const auto index = m_table.find(message.node);
    if (!index) return index.error();
    const NodeEntry sender = m_table.at(*index);
    // Messages wait at the sender, or at the receiver if it applies the delay or the sender supports no faults.
    const bool atSender = capabilitiesOf(sender.spec.engine).linkFaults && !m_table.delaysAtReceiver();
    for (const NodeEntry& node : atSender ? std::vector<NodeEntry>{sender} : listening()) {
        const auto control = controlOf(node);
        if (!control) return control.error();
        auto state = (*control)->state();
        if (!state) return state.error();
        std::ranges::move(state->delayed, std::back_inserter(state->held));
        for (const observe::Message& one : state->held) {
            if (one.key.sender != sender.spec.id || one.key.counter != message.counter) continue;
            if (message.incarnation != 0 && one.key.incarnation != message.incarnation) continue;
            if (auto done = (*control)->resolveHeld(one.key, action); !done) return done.error();
            ActionOutcome outcome;
            outcome.sentOnce = mustNotDuplicate(one, action) ? 1 : 0;
            return outcome;
        }
    }
    return base::sayError(
        base::Errc::notFound,
        {RAFTARIUM_TEXT(
             "Control",
             "message {0} is not held or in flight anymore: list the messages with 'raftariumctl cluster held'"),
         {heldText(message)}});
}

}  // namespace raftarium::control
