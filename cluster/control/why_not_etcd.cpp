// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/why_not_etcd.h"

#include "cluster/control/action/timer_actions.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/etcd_program.h"

namespace raftarium::control {
namespace {

// Checks an action against one of the nodes that it affects.
struct CapabilityChecker {
    using Reason = std::optional<base::Error>;
    const ClusterSpec& cluster;
    const NodeStatus& node;
    const Capabilities& can;

    // `reason` has the node's name as its only value.
    Reason unless(bool possible, base::TextTemplate reason) const {
        if (possible) return {};
        return base::sayError(base::Errc::unimplemented, {reason, {node.spec.name}});
    }
    bool isDown() const { return node.process == observe::ProcessState::stopped; }

    Reason timers(const std::string& from, const std::string& to) const {
        return unless(can.timerControl || !targetsTimers(to) || (from != "*" && from != node.spec.name),
                      RAFTARIUM_TEXT("Control", "{0} runs etcd, whose election timer cannot be held or delayed"));
    }
    Reason disk() const {
        return unless(can.diskFaults, RAFTARIUM_TEXT("Control", "{0} runs etcd, which does not support disk faults"));
    }
    Reason stall() const {
        return unless(can.storeInternals,
                      RAFTARIUM_TEXT("Control", "{0} runs etcd, whose background work cannot be stalled"));
    }

    Reason operator()(const HoldLink& a) const { return a.hold ? timers(a.from, a.to) : Reason(); }
    Reason operator()(const DelayLink& a) const { return a.delayMs + a.jitterMs > 0 ? timers(a.from, a.to) : Reason(); }
    Reason operator()(const SlowDisk&) const { return disk(); }
    Reason operator()(const FailDisk&) const { return disk(); }
    Reason operator()(const HealDisk&) const { return disk(); }
    Reason operator()(const StallBackend&) const { return stall(); }
    Reason operator()(const StallCatchUp&) const { return stall(); }
    Reason operator()(const StallCompaction&) const { return stall(); }
    Reason operator()(const CatchUp&) const { return stall(); }
    Reason operator()(const Unstall& a) const { return a.node == "*" ? Reason() : stall(); }
    Reason operator()(const Campaign&) const {
        return unless(can.timerControl,
                      RAFTARIUM_TEXT("Control",
                                     "{0} runs etcd, which cannot be told to start an election: transfer the "
                                     "leadership to {0}, or stop the leader"));
    }
    Reason operator()(const KeepVersions&) const {
        return unless(can.storeInternals,
                      RAFTARIUM_TEXT("Control",
                                     "{0} runs etcd, which cannot limit the versions of a single key: compact the "
                                     "history instead"));
    }
    Reason operator()(const DamageStore&) const {
        return unless(can.storeInternals,
                      RAFTARIUM_TEXT("Control", "{0} runs etcd, which does not support corrupting a stored value"));
    }
    Reason operator()(const SetProtocol& a) const {
        if (can.liveSettings) return {};
        if (!a.checkQuorum.value_or(true)) return etcdAlwaysChecksQuorum();
        return unless(isDown() || a.preVote.value_or(cluster.preVote) == cluster.preVote,
                      RAFTARIUM_TEXT("Control",
                                     "{0} runs etcd, which reads its PreVote setting only at startup: stop all etcd "
                                     "nodes, change the setting, and start them again"));
    }
    Reason operator()(const SetPace& a) const {
        if (can.liveSettings || !checkPace(a.pace)) return {};  // the supervisor reports an invalid pace
        const PaceSpec pace = etcdPace(a.pace);
        // A preset is adjusted for etcd, but values that the user typed are not.
        if (pace != a.pace && !presetOf(a.pace))
            return base::sayError(
                base::Errc::invalidArgument,
                {RAFTARIUM_TEXT("Control",
                                "etcd needs an election timeout of at least five whole heartbeats: use a heartbeat of "
                                "{0} ms and an election timeout of {1} ms, for example"),
                 {pace.heartbeatMs, pace.electionMs}});
        const bool onlyLinkDelay =
            pace.heartbeatMs == cluster.timing.heartbeatMs && pace.electionMs == cluster.timing.electionMs;
        return unless(isDown() || onlyLinkDelay,
                      RAFTARIUM_TEXT("Control",
                                     "{0} runs etcd, which reads its heartbeat and election timeout only at startup: "
                                     "stop all etcd nodes, change the pace, and start them again"));
    }
    template <typename T>
    Reason operator()(const T&) const {
        return {};
    }
};

}  // namespace

std::optional<base::Error> whyNotOnEtcd(const Action& action, const ClusterStatus& status, const NodeStatus* target) {
    for (const NodeStatus& node : status.nodes) {
        const Capabilities& can = capabilitiesOf(node.spec.engine);
        if (!can.localProcess || (target != nullptr && target != &node)) continue;
        if (auto reason = std::visit(CapabilityChecker{status.spec, node, can}, action)) return reason;
    }
    return {};
}

base::Error etcdAlwaysChecksQuorum() {
    return base::sayError(base::Errc::unimplemented,
                          {RAFTARIUM_TEXT("Control", "CheckQuorum cannot be turned off in etcd"), {}});
}

}  // namespace raftarium::control
