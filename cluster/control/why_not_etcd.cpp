// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/why_not_etcd.h"

#include "cluster/control/action/action_needs.h"
#include "cluster/control/etcd_program.h"

namespace raftarium::control {
namespace {

base::Error unsupportedBy(const NodeStatus& node, base::TextTemplate reason) {
    return base::sayError(base::Errc::unimplemented, {reason, {node.spec.name}});
}

std::optional<base::Error> whyNoProtocol(const SetProtocol& action, const ClusterSpec& cluster,
                                         const NodeStatus& node) {
    if (!action.checkQuorum.value_or(true)) return etcdAlwaysChecksQuorum();
    const bool isUnchanged = action.preVote.value_or(cluster.preVote) == cluster.preVote;
    if (isUnchanged || node.process == observe::ProcessState::stopped) return {};
    return unsupportedBy(node,
                         RAFTARIUM_TEXT("Control",
                                        "{0} runs etcd, which reads its PreVote setting only at startup: stop all etcd "
                                        "nodes, change the setting, and start them again"));
}

std::optional<base::Error> whyNoPace(const SetPace& action, const ClusterSpec& cluster, const NodeStatus& node) {
    if (!checkPace(action.pace)) return {};  // the supervisor reports an invalid pace
    const PaceSpec pace = etcdPace(action.pace);
    // A preset is adjusted for etcd, but values that the user typed are not.
    if (pace != action.pace && !presetOf(action.pace))
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control",
                            "etcd needs an election timeout of at least five whole heartbeats: use a heartbeat of "
                            "{0} ms and an election timeout of {1} ms, for example"),
             {pace.heartbeatMs, pace.electionMs}});
    const bool onlyLinkDelay =
        pace.heartbeatMs == cluster.timing.heartbeatMs && pace.electionMs == cluster.timing.electionMs;
    if (onlyLinkDelay || node.process == observe::ProcessState::stopped) return {};
    return unsupportedBy(
        node, RAFTARIUM_TEXT("Control",
                             "{0} runs etcd, which reads its heartbeat and election timeout only at startup: "
                             "stop all etcd nodes, change the pace, and start them again"));
}

// A fault on a node's timers is written as a link that starts at that node.
bool startsAtOtherNode(const Action& action, const NodeStatus& node) {
    return std::visit(
        [&node](const auto& one) {
            if constexpr (requires { one.from; })
                return one.from != "*" && one.from != node.spec.name;
            else
                return false;
        },
        action);
}

std::optional<base::Error> whyNotWithoutCapability(const Action& action, const ClusterSpec& cluster,
                                                   const NodeStatus& node) {
    if (const auto* protocol = std::get_if<SetProtocol>(&action)) return whyNoProtocol(*protocol, cluster, node);
    if (const auto* pace = std::get_if<SetPace>(&action)) return whyNoPace(*pace, cluster, node);
    if (startsAtOtherNode(action, node)) return {};
    return unsupportedBy(node, needsOf(action).refusal);
}

}  // namespace

std::optional<base::Error> whyNotOnEtcd(const Action& action, const ClusterStatus& status, const NodeStatus* target) {
    const ActionNeeds needs = needsOf(action);
    for (const NodeStatus& node : status.nodes) {
        const Capabilities& can = capabilitiesOf(node.spec.engine);
        if (!can.localProcess || needs.isMetBy(can) || (target != nullptr && target != &node)) continue;
        if (auto reason = whyNotWithoutCapability(action, status.spec, node)) return reason;
    }
    return {};
}

base::Error etcdAlwaysChecksQuorum() {
    return base::sayError(base::Errc::unimplemented,
                          {RAFTARIUM_TEXT("Control", "CheckQuorum cannot be turned off in etcd"), {}});
}

}  // namespace raftarium::control
