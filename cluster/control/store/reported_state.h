// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function asks one of our own nodes for its state at its admin socket, which needs no login.
#pragma once

#include "cluster/control/spec/cluster_spec.h"
#include "cluster/observe/event.h"

#include <cstdint>
#include <optional>

namespace raftarium::control {

// Returns the full state with which the node's telemetry begins, or nothing if it does not respond in time.
std::optional<observe::FullState> reportedStateOf(const NodeSpec& node, std::int64_t withinMs);

}  // namespace raftarium::control
