// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe an action as the ActionTaken event that the feed shows and recordings keep.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/control/action/action.h"
#include "cluster/control/spec/cluster_spec.h"
#include "cluster/observe/event.h"

#include <optional>
#include <string>

namespace raftarium::control {

// Call this before the action is performed. `by` names the program that requests it. A Secret is masked.
observe::Event actionEvent(const Action& requested, const ClusterSpec& spec, const std::string& by,
                           const base::Clock& clock = base::SystemClock());

// Call this afterward. `error` is set if the action has failed.
void finishActionEvent(observe::Event& event, const std::optional<std::string>& error,
                       const base::Clock& clock = base::SystemClock());

}  // namespace raftarium::control
