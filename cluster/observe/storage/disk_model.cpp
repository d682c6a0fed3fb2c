// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/disk_model.h"

namespace raftarium::observe {

void reduceDiskModel(NodeState& /*node*/, const Event& /*event*/) {}

void addDiskModel(const NodeState& /*node*/, FullState& /*full*/) {}

}  // namespace raftarium::observe
