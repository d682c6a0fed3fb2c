// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions explain which actions etcd does not support. Callers use whyNot() in why_not.h, which includes them.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/cluster_status.h"

#include <optional>

namespace raftarium::control {

// Returns an error if the action affects a local node that lacks the capability for it. `target` is the node that the
// action names, or null if it affects all nodes.
std::optional<base::Error> whyNotOnEtcd(const Action& action, const ClusterStatus& status, const NodeStatus* target);

base::Error etcdAlwaysChecksQuorum();

}  // namespace raftarium::control
