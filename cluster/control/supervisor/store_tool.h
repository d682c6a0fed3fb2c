// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions modify the stores of stopped nodes. This library does not link any node code, so they run
// raftariumctl (see findCtlProgram()). Calls block, and errors include its output.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

#include <string>

namespace raftarium::control {

// Restores the snapshot into a data directory for each node of `spec`, as the initial members of a cluster. Each
// directory is the node's dataDir with `suffix` appended.
base::Status restoreStores(const std::string& nodeProgram, const ClusterSpec& spec, const std::string& snapshot,
                           const std::string& suffix = {});
// Writes a data directory for each node, with the logs in the cluster's spec file.
base::Status seedStores(const std::string& nodeProgram, const std::string& clusterDirectory);

base::Status damageStore(const std::string& nodeProgram, const NodeSpec& node, const std::string& key);

// Replaces the peer URLs of the cluster `from` with those of its copy `to`, in the data directory of one node.
base::Status relocateStore(const NodeSpec& node, const ClusterSpec& from, const ClusterSpec& to);

}  // namespace raftarium::control
