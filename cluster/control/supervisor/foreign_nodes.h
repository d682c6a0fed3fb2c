// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions track the members of a joined cluster: which are reachable, and which join or leave.
#pragma once

#include "cluster/control/connect/member_monitor.h"
#include "cluster/control/supervisor/node_table.h"

#include <memory>

namespace raftarium::control {

// Polls the remote members and records their state in `table`, which must outlive the result. Returns null for a local
// cluster.
std::unique_ptr<MemberMonitor::Subscription> watchForeign(NodeTable& table);

}  // namespace raftarium::control
