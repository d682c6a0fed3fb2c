// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What may be done to a cluster now, and why not.
#pragma once

#include "cluster/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/cluster_status.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

// Why the action cannot be done to the cluster as it is, in a sentence that says what to do first; nullopt if it can be
// tried. Menus show it, and the supervisor refuses with it. The members themselves may still refuse: whether a change
// of members is safe, for instance, only they know.
std::optional<base::Error> whyNot(const Action& action, const ClusterStatus& status);

// The reasons that are about one process: what it is forbids what is asked.
base::Error notRunning(const std::string& node);
base::Error stillRunning(const std::string& node);
base::Error pausedAlready(const std::string& node);
base::Error notPaused(const std::string& node);
base::Error runsAlready(const std::string& node, observe::ProcessState state);
base::Error notServing(const std::string& node, observe::ProcessState state);             // state is not running
base::Error unknownNode(const std::string& node, const std::vector<std::string>& names);  // lists the names there are
base::Error untouchableLink(const std::string& from, const std::string& to);              // neither end takes faults

}  // namespace raftarium::control
