// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WatcherRecovery counts the watchers that became victims and then caught up without missing an event. It uses only
// the watchers' changes of group, which telemetry never drops.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <map>
#include <tuple>

namespace raftarium::exercise {

class WatcherRecovery {
public:
    // Takes events in time order, each with the state that follows it.
    void add(const observe::Event& event, const observe::ClusterState& after);
    std::int64_t count() const { return m_count; }

private:
    using WatcherId = std::tuple<observe::NodeId, std::uint64_t, std::uint64_t, std::int64_t>;  // process, stream, ID

    std::map<WatcherId, observe::Watcher> m_victims;  // each as it was when it first fell behind
    std::int64_t m_count = 0;
};

}  // namespace raftarium::exercise
