// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/store_model.h"

namespace raftarium::observe {

void reduceStoreModel(NodeState& /*node*/, const Event& /*event*/) {}

void addStoreModel(const NodeState& /*node*/, FullState& /*full*/) {}

}  // namespace raftarium::observe
