// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/watch_model.h"

namespace raftarium::observe {

void reduceWatchModel(NodeState& /*node*/, const Event& /*event*/) {}

void addWatchModel(const NodeState& /*node*/, FullState& /*full*/) {}

}  // namespace raftarium::observe
