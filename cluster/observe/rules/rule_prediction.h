// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function repeats the Raft core's tests (cluster/server/raft) on what an observer knows about a node.
#pragma once

#include "cluster/observe/history.h"

#include <vector>

namespace raftarium::observe {

// Returns the rules that `receiver` would report if the message arrived at `nowNs`. The list ends early if the observer
// cannot know a rule's result.
std::vector<RuleFired> predictRules(const History& history, const ClusterState& state, const NodeState& receiver,
                                    const Message& message, TimeNs nowNs);

}  // namespace raftarium::observe
