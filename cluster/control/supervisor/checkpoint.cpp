// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The data of all nodes at one moment.
#include "cluster/control/controller.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/supervisor/members.h"

namespace raftarium::control {

using observe::ProcessState;

// Pauses the nodes that run; those that were paused or stopped already stay so.
base::Status Members::pauseAll(std::vector<std::string>& paused) {
    for (const NodeEntry& node : m_table.nodes()) {
        if (node.removed || node.state == ProcessState::stopped || node.state == ProcessState::paused) continue;
        auto done = m_processes.pause(node.spec.name);
        if (done)
            paused.push_back(node.spec.name);
        else if (done.error().code != base::Errc::unavailable)  // it has ended meanwhile, which does as well
            return done;
    }
    return {};
}

base::Status Members::checkpoint(const std::string& name) {
    bool isCreated = false;
    base::Status copied = whileStill([&](const ClusterSpec& spec) {
        const auto copy = copyCluster(spec, name);
        isCreated = copy.ok();
        return copy ? base::Status() : base::Status(copy.error());
    });
    if (!copied && isCreated) (void)destroyCluster(name);
    return copied;
}

base::Status Members::whileStill(const std::function<base::Status(const ClusterSpec&)>& read) {
    const auto lock = awaitEarlierChanges();
    std::vector<std::string> paused;
    const auto copyNow = [&]() -> base::Status {
        // In lockstep, the caller holds the clock, so the nodes are idle already.
        if (auto still = m_table.clock()->isInLockstep() ? base::Status() : pauseAll(paused); !still) return still;
        const NodeTable::View before = m_table.view();
        if (auto copied = read(before.spec); !copied) return copied;
        // Somebody else may have let a node go on, or started one, and its files changed while they were read.
        const std::vector<NodeEntry> after = m_table.nodes();
        for (std::size_t i = 0; i < after.size(); ++i) {
            const NodeEntry& then = before.nodes[i];
            if (after[i].state == then.state && after[i].wakes == then.wakes) continue;
            return base::sayError(base::Errc::aborted,
                                  {RAFTARIUM_TEXT("Control", "{0} changed while the data was being copied: try again"),
                                   {after[i].spec.name}});
        }
        return {};
    };
    const base::Status copied = copyNow();
    for (const std::string& node : paused) (void)m_processes.resume(node);
    return copied;
}

}  // namespace raftarium::control
