// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/connect/connected_cluster.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/join/foreign_members.h"
#include "cluster/control/store/store_actions.h"
#include "cluster/control/supervisor/action_event.h"
#include "cluster/control/why_not.h"

#include <algorithm>
#include <cerrno>
#include <utility>

namespace raftarium::control {
namespace {

ClusterStatus initialConnectedStatus(ClusterSpec spec) {
    ClusterStatus status;
    status.spec = std::move(spec);
    status.running = true;
    return status;
}

NodeStatus connectedNodeStatus(const NodeSpec& node, const RemoteMember& member) {
    NodeStatus status;
    status.spec = node;
    const bool responding = member.reachability == Reachability::responding;
    status.process = responding ? observe::ProcessState::running : observe::ProcessState::unreachable;
    status.said = remarkOn(member);
    status.text = status.message = status.said.english();
    if (member.sample.status) status.version = member.sample.status->version;
    return status;
}

observe::Event connectedNodeEvent(const NodeStatus& node, observe::ProcessState state) {
    return {base::SystemClock().monotonicNow(),
            node.spec.id,
            0,
            observe::ProcessChanged{state, node.spec.name, 0, 0, node.message},
            {},
            observe::Source::polled};
}

base::Result<ActionOutcome> performAsClient(const Action& action, const ClusterStatus& status,
                                            const NodeAccess& access) {
    if (auto reason = whyNot(action, status)) return *reason;
    return std::visit(
        [&]<typename T>(const T& one) -> base::Result<ActionOutcome> {
            if constexpr (StoreAction<T>) {
                return StoreActions(status, access).perform(one);
            } else {
                return base::sayError(
                    base::Errc::unimplemented,
                    {RAFTARIUM_TEXT("Connect",
                                    "Raftarium is only a client of {0}, so it cannot control the cluster's processes "
                                    "or network"),
                     {status.spec.name}});
            }
        },
        action);
}

}  // namespace

ConnectedCluster::ConnectedCluster(ClusterSpec spec, std::shared_ptr<MemberMonitor> monitor)
    : m_monitor(std::move(monitor)),
      m_status(initialConnectedStatus(std::move(spec))),
      m_subscription(m_monitor, [this](const std::vector<RemoteMember>& members) { update(members); }) {}

void ConnectedCluster::awaitFirstPolls(std::chrono::milliseconds timeout) {
    std::unique_lock lock(m_mutex);
    m_updated.wait_for(lock, timeout, [this] { return !m_hasPendingMembers; });
}

ClusterStatus ConnectedCluster::status() {
    const std::lock_guard lock(m_mutex);
    ClusterStatus status = m_status;
    status.spec.writesAllowed = writesAllowed();
    return status;
}

base::Result<ActionOutcome> ConnectedCluster::apply(const Action& action) {
    const ClusterStatus now = status();
    observe::Event event = actionEvent(action, now.spec, program_invocation_short_name);
    auto outcome = performAsClient(action, now, m_access);
    finishActionEvent(event, outcome ? std::nullopt : std::optional(outcome.error().text));
    m_events.post(std::move(event));
    return outcome;
}

void ConnectedCluster::update(const std::vector<RemoteMember>& members) {
    const std::lock_guard lock(m_mutex);
    m_status.spec.nodes = nodesWithMembers(m_status.spec.nodes, members);
    std::vector<NodeStatus> before = std::exchange(m_status.nodes, {});
    for (const NodeSpec& node : m_status.spec.nodes) {
        const auto member = std::ranges::find(members, node.id, [](const RemoteMember& one) { return one.info.id; });
        const NodeStatus& now = m_status.nodes.emplace_back(connectedNodeStatus(node, *member));
        const auto was = std::ranges::find(before, node.id, [](const NodeStatus& one) { return one.spec.id; });
        if (was == before.end() || was->process != now.process || !isSameMember(was->spec, node))
            m_events.post(connectedNodeEvent(now, now.process));
        if (was != before.end()) before.erase(was);
    }
    for (const NodeStatus& removed : before)
        m_events.post(connectedNodeEvent(removed, observe::ProcessState::unreachable));
    m_hasPendingMembers = std::ranges::count(members, Reachability::pending, &RemoteMember::reachability) > 0;
    m_updated.notify_all();
}

}  // namespace raftarium::control
