// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/plan/plan_audit.h"

#include "cluster/common/base/audit.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <string>
#include <string_view>
#include <variant>

namespace raftarium::control {

base::Status auditPlanSteps(const WritePlan& plan) {
    for (std::size_t i = 1; i < plan.steps.size(); ++i)
        if (plan.steps[i].key <= plan.steps[i - 1].key)
            return base::brokenInvariant("step " + std::to_string(i) +
                                         " of the plan repeats a key, or is out of order");
    if (plan.operation != WritePlan::Operation::move) return {};
    for (const WriteStep& step : plan.steps)
        if (std::ranges::binary_search(plan.steps, step.sourceKey, {}, &WriteStep::key))
            return base::brokenInvariant("a move deletes a key that it also writes");
    return {};
}

base::Status auditMoveOrder(const std::vector<WriteStep*>& steps, const client::Txn& txn) {
    std::set<std::string_view> copiedSources;
    for (const client::TxnOp& op : txn.success) {
        if (const auto* put = std::get_if<client::TxnPut>(&op))
            for (const WriteStep* step : steps)
                if (step->key == put->key) copiedSources.insert(step->sourceKey);
        const auto* deletion = std::get_if<client::TxnDelete>(&op);
        if (deletion != nullptr && !copiedSources.contains(deletion->key))
            return base::brokenInvariant("a move deletes a key that it has not copied");
    }
    return {};
}

base::Status auditFinalCounts(const WriteCounts& counts, std::size_t keys) {
    if (std::accumulate(counts.kinds.begin(), counts.kinds.end(), std::size_t{0}) != keys)
        return base::brokenInvariant("the plan's counts do not add up to its " + std::to_string(keys) + " keys");
    if (counts.of(WriteOutcome::written) + counts.of(WriteOutcome::conflict) != counts.writes())
        return base::brokenInvariant("the plan ended without an error, but some writes have no outcome");
    return {};
}

}  // namespace raftarium::control
