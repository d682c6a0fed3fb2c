// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions track the members of a remote cluster: which are reachable, and which join or leave.
#pragma once

#include "cluster/control/join/foreign_members.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/node_table.h"

#include <memory>

namespace raftarium::control {

// Records the observed state of the remote members in the table.
void noteForeign(NodeTable& table, const ForeignMembers& seen);

// Polls the remote members until the result is destroyed. Returns null for a local cluster. `table` must outlive the
// result.
std::unique_ptr<ForeignWatch> watchForeign(NodeTable& table, const NodeAccess& access);

}  // namespace raftarium::control
