// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write the last step of an answer to "Why?" when the cause of an event cannot be observed.
#pragma once

#include "cluster/observe/causes/why_steps.h"
#include "cluster/observe/cluster_state.h"

#include <optional>

namespace raftarium::observe {

// `before` is the state just before the event. Returns nullopt if the event's cause can be observed.
std::optional<WhyStep> evidenceEndAt(const Event& event, const ClusterState& before);

// Says that nothing but the node's Status can be seen.
WhyStep onlyPolledStep(const ClusterState& state, NodeId node, TimeNs atNs);

}  // namespace raftarium::observe
