// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements --experimental-initial-corrupt-check, which stops a member from starting if its store differs
// from the other members' stores.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/node/config/config.h"
#include "cluster/server/node/node.h"

namespace raftarium::rpc {

// Call this before the node starts. It compares the store on disk with every other member's at the same revision. As in
// etcd, it skips members that are unreachable or have no hash for that revision. An Errc::corruption error names the
// members that differ and says what to do. Blocks for at most 7 s.
base::Status checkStoreWithOthers(const node::Config& config, node::Node& node);

}  // namespace raftarium::rpc
