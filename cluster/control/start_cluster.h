// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/control/controller.h"

#include <chrono>

namespace raftarium::control {

class LiveFeed;

// A cluster with given logs must not hold an election before the user has seen them.
enum class GivenLogsStart : std::uint8_t { paused, timersHeld };

// Starts all nodes of a cluster that this process has just opened. Only a running node reports its log, so the nodes
// that are down in a given state start too, and are killed once the run's recording and `feed` have their logs.
base::Status startCluster(Cluster& cluster, GivenLogsStart start, LiveFeed* feed = nullptr);

// Waits until no node is starting. Such a node rejects control calls, and gets its link faults late.
void awaitStartingNodes(Cluster& cluster, std::chrono::milliseconds timeout);

}  // namespace raftarium::control
