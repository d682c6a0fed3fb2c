// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These audits check a WritePlan. They are not always on, because a damaged file or a faulty server can list keys out
// of order.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/txn.h"
#include "cluster/control/plan/write_plan.h"

#include <vector>

namespace raftarium::control {

// Each key has one step, the steps are in key order, and a move deletes no key that it also writes.
base::Status auditPlanSteps(const WritePlan& plan);
// The transaction that moves `steps` deletes only their sources, and each one after its copy.
base::Status auditMoveOrder(const std::vector<WriteStep*>& steps, const client::Txn& txn);
// After a run without an error, the counts add up to the keys, and each write was either made or had a conflict.
base::Status auditFinalCounts(const WriteCounts& counts, std::size_t keys);

}  // namespace raftarium::control
