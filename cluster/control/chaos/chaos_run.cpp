// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/chaos/chaos_run.h"

#include "cluster/control/chaos/cluster_chaos.h"

#include <algorithm>
#include <set>
#include <utility>

namespace raftarium::control {
namespace {

// Whether the action is one on all links of a node.
bool isOnAllLinks(const Action& action) {
    return std::visit(
        [](const auto& one) {
            if constexpr (requires { one.to; })
                return one.to == "*";
            else
                return false;
        },
        action);
}

// The other ends of the node's links that nobody else has set faults on; all of them: an empty list.
struct FreeLinks {
    std::vector<std::string> ends;
    bool any = true;
};
FreeLinks freeLinks(const ClusterStatus& status, const std::string& node) {
    std::uint64_t id = 0;
    for (const NodeStatus& one : status.nodes)
        if (one.spec.name == node) id = one.spec.id;
    std::set<std::uint64_t> taken;
    for (const observe::LinkFaults& faults : status.faults) {
        if (faults.from == id) taken.insert(faults.to);
        if (faults.to == id) taken.insert(faults.from);
    }
    if (taken.empty()) return {};
    FreeLinks free;
    for (const NodeStatus& one : status.nodes)
        if (one.spec.id != id && !taken.contains(one.spec.id)) free.ends.push_back(one.spec.name);
    free.any = !free.ends.empty();
    return free;
}

Action towards(Action action, const std::string& end) {
    std::visit(
        [&end](auto& one) {
            if constexpr (requires { one.to; }) one.to = end;
        },
        action);
    return action;
}

}  // namespace

ChaosRun::ChaosRun(std::shared_ptr<Cluster> cluster, const ChaosOptions& options, std::function<void(const Done*)> tell)
    : m_cluster(std::move(cluster)),
      m_options(options),
      m_tell(std::move(tell)),
      m_beganNs(m_cluster->clock()->monotonicNow()),
      m_thread([this] { run(); }) {}

ChaosRun::~ChaosRun() {
    m_stop.request_stop();
    m_thread.join();
}

bool ChaosRun::waitUntil(std::int64_t ms) {
    return m_cluster->clock()->sleepUntil(m_beganNs + ms * base::kMillisecond, m_stop.get_token());
}

// Others may have stopped nodes, too. Only what can be seen from here counts: processes, not links that were cut by
// hand.
bool ChaosRun::tooManyHarmed(const ChaosAct& act) {
    if (m_options.anyNumber || !act.undo) return false;
    std::set<std::string> harmed{act.node};
    for (const Harm& harm : m_harms) harmed.insert(harm.act.node);
    const ClusterStatus status = m_cluster->status();
    for (const NodeStatus& node : status.nodes) {
        if (node.process == observe::ProcessState::running) continue;
        if (node.spec.name == act.node) return true;  // it is harmed enough
        harmed.insert(node.spec.name);
    }
    return harmed.size() > minorityOf(status.nodes.size());
}

void ChaosRun::apply(const ChaosAct& act, const std::vector<std::string>& ends) {
    base::Status status;
    const auto one = [&](const Action& action) {
        if (const auto outcome = m_cluster->apply(action); !outcome && status) status = outcome.error();
    };
    if (ends.empty()) one(act.action);
    for (const std::string& end : ends) one(towards(act.action, end));
    Done done{act, std::move(status), false};
    if (m_tell) m_tell(&done);
}

void ChaosRun::run() {
    for (const ChaosAct& act : planClusterChaos(m_cluster->status(), m_options)) {
        if (!waitUntil(act.atMs)) break;
        const auto harm = std::find_if(m_harms.begin(), m_harms.end(), [&](const Harm& each) {
            return each.act.node == act.node && *each.act.undo == act.action;
        });
        const bool heals = harm != m_harms.end();
        // The end of a harm that was left out.
        if (!heals && !act.undo && !std::holds_alternative<TransferLeadership>(act.action)) continue;
        FreeLinks links;
        if (heals) {
            links.ends = std::move(harm->ends);
            m_harms.erase(harm);
        } else if (isOnAllLinks(act.action)) {
            links = freeLinks(m_cluster->status(), act.node);
        }
        if (!links.any || tooManyHarmed(act)) {
            const Done left{act, {}, true};
            if (m_tell) m_tell(&left);
            continue;
        }
        if (act.undo) m_harms.push_back({act, links.ends});
        apply(act, links.ends);
    }
    for (const Harm& harm : std::exchange(m_harms, {}))
        apply({m_options.forMs, harm.act.node, *harm.act.undo, std::nullopt}, harm.ends);
    if (m_tell) m_tell(nullptr);
}

}  // namespace raftarium::control
