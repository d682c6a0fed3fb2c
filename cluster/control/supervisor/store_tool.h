// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is done to the stores of nodes that do not run. Control links no part of a member, so raftariumctl does it, the
// one beside `nodeProgram`. Calls block; the error has what it said.
#pragma once

#include "cluster/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

#include <string>

namespace raftarium::control {

// A data directory for each node of `spec`, as first members, with the store of a snapshot. It is made at the node's
// dataDir with `suffix` behind it.
base::Status restoreStores(const std::string& nodeProgram, const ClusterSpec& spec, const std::string& snapshot,
                           const std::string& suffix = {});
base::Status damageStore(const std::string& nodeProgram, const NodeSpec& node, const std::string& key);

}  // namespace raftarium::control
