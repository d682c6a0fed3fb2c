// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The checks after a broken property: they begin with what is known of each member now, as with its full state.
#include "cluster/observe/checks/checker.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/full_state_of.h"

#include <utility>

namespace raftarium::observe {

void Checker::beginAt(const ClusterState& now) {
    const std::uint64_t clusterId = m_clusterId;
    beginAnew();
    for (const auto& [id, node] : now.nodes) {
        if (node.left) continue;
        if (!node.known) {  // it counts as a node that the checks do not cover
            add({now.nowNs, id, 0, ProcessChanged{node.process, node.name, 0, 0, {}}});
            continue;
        }
        FullState whole = fullStateOf(node);
        whole.clusterId = clusterId;
        add({now.nowNs, id, 0, Shared<FullState>(std::move(whole))});
        // What the states of now say against each other was told.
        m_violation.reset();
    }
}

}  // namespace raftarium::observe
