// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/start_cluster.h"

#include "cluster/control/action/timer_actions.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/control/given/first_disks.h"
#include "cluster/control/supervisor/local_cluster.h"

#include <algorithm>
#include <thread>

namespace raftarium::control {

base::Status startCluster(Cluster& cluster, GivenLogsStart start, LiveFeed* feed) {
    const auto apply = [&cluster](const Action& action) {
        const auto outcome = cluster.apply(action);
        return outcome ? base::Status() : base::Status(outcome.error());
    };
    const ClusterSpec spec = cluster.status().spec;
    auto* const supervisor = dynamic_cast<LocalCluster*>(&cluster);
    if (spec.logs.empty() || supervisor == nullptr) return apply(StartAll{});

    // Without the pause, a fast pace could elect a leader before a node has been told to hold its timer.
    const bool wasRunning = !cluster.clock()->isPaused();
    base::Status status = apply(StopClock{});
    if (status && start == GivenLogsStart::timersHeld) status = apply(holdTimers(true));
    if (status) status = apply(StartAll{});
    if (!status) return status;
    if (feed != nullptr) feed->awaitReports();
    if (cluster.clock()->isInLockstep())
        if (auto path = supervisor->rewinder().completeRecording(); !path) return path.error();
    for (const std::string& node : takeNodesToKill(spec))
        if (auto killed = supervisor->killAtStart(node); !killed) return killed;
    return start == GivenLogsStart::timersHeld && wasRunning ? apply(RunClock{}) : base::Status();
}

void awaitStartingNodes(Cluster& cluster, std::chrono::milliseconds timeout) {
    const auto isStarting = [](const auto& node) { return node.process == observe::ProcessState::starting; };
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    while (std::ranges::any_of(cluster.status().nodes, isStarting) && std::chrono::steady_clock::now() < deadline)
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
}

}  // namespace raftarium::control
