// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/chaos/cluster_chaos.h"

#include "cluster/control/capabilities.h"

#include <set>
#include <string>

namespace raftarium::control {
namespace {

void slowLinksInsteadOfDisk(Action& action, const std::string& node, std::int64_t linkDelayMs) {
    if (const auto* slow = std::get_if<SlowDisk>(&action))
        action = DelayLink{node, "*", linkDelayMs + slow->delayMs, 0, true};
    else if (std::holds_alternative<HealDisk>(action))
        action = HealLink{node, "*", true};
}

}  // namespace

std::vector<ChaosAct> planClusterChaos(const ClusterStatus& cluster, const ChaosOptions& options) {
    std::vector<std::string> names;
    std::set<std::string> withoutDiskFaults;
    for (const NodeStatus& node : cluster.nodes) {
        names.push_back(node.spec.name);
        if (!capabilitiesOf(node.spec.engine).diskFaults) withoutDiskFaults.insert(node.spec.name);
    }
    std::vector<ChaosAct> acts = planChaos(names, options);
    for (ChaosAct& act : acts) {
        if (!withoutDiskFaults.contains(act.node)) continue;
        slowLinksInsteadOfDisk(act.action, act.node, options.linkDelayMs);
        if (act.undo) slowLinksInsteadOfDisk(*act.undo, act.node, options.linkDelayMs);
    }
    return acts;
}

}  // namespace raftarium::control
