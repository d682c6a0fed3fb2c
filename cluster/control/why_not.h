// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions decide whether an action is currently possible on a cluster, and explain why if it is not.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/cluster_status.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

// Returns an error that says why the action is not possible and what to do first, or nullopt if it can be attempted.
// Menus show the error, and the supervisor rejects the action with it. The members may still reject an action: only
// they know whether a membership change is safe, for example.
std::optional<base::Error> whyNot(const Action& action, const ClusterStatus& status);

base::Error noClock(const ClusterSpec& cluster);
// Returns the error for a clock action on a cluster that has no shared clock.
base::Error rejectClockAction(const Action& action, const ClusterStatus& status);

// These errors say that the state of a process does not allow the action.
base::Error notRunning(const std::string& node);
base::Error stillRunning(const std::string& node);
base::Error alreadyPaused(const std::string& node);
base::Error notPaused(const std::string& node);
base::Error alreadyRunning(const std::string& node, observe::ProcessState state);
base::Error notServing(const std::string& node, observe::ProcessState state);             // for any state but running
base::Error unknownNode(const std::string& node, const std::vector<std::string>& names);  // lists the valid names
base::Error linkWithoutFaultSupport(const std::string& from, const std::string& to);      // neither end supports faults

}  // namespace raftarium::control
