// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Transactions. The guards choose the branches by the state before; the chosen operations are checked, then run.
#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/mvcc/txn/write_txn.h"

#include <utility>

namespace raftarium::mvcc {
namespace {
const std::vector<Operation>& branchOf(const TxnOp& op, bool succeeded) { return succeeded ? op.success : op.failure; }

base::Result<bool> guardsHold(const RangeRead& reads, const TxnOp& op) {
    for (const Compare& compare : op.compares) {
        auto holds = reads.holds(compare);
        if (!holds || !*holds) return holds;
    }
    return true;
}
}  // namespace

base::Result<WriteTxn::Path> WriteTxn::choosePath(const TxnOp& op) const {
    struct Place {
        const std::vector<Operation>* branch;
        std::size_t next = 0;
    };
    const auto holds = guardsHold(reads(), op);
    if (!holds) return holds.error();
    Path path{*holds, {}};
    std::vector<Place> open{{&branchOf(op, *holds)}};
    path.steps.reserve(open.back().branch->size());
    while (!open.empty()) {
        Place& at = open.back();
        if (at.next == at.branch->size()) {
            open.pop_back();
            if (!open.empty()) path.steps.push_back({});
            continue;
        }
        const Operation& operation = (*at.branch)[at.next++];
        path.steps.push_back({&operation});
        const auto* nested = std::get_if<NestedTxn>(&operation.op);
        if (nested == nullptr || *nested == nullptr) continue;
        const auto inner = guardsHold(reads(), **nested);
        if (!inner) return inner.error();
        path.steps.back().holds = *inner;
        open.push_back({&branchOf(**nested, *inner)});
    }
    return path;
}

base::Status WriteTxn::checkPath(const Path& path) const {
    const RangeRead before = reads();
    for (const Step& step : path.steps) {
        const auto* put = step.operation == nullptr ? nullptr : std::get_if<PutOp>(&step.operation->op);
        if (put == nullptr) continue;
        if (auto status = checkKey(*put); !status) return status;
        if (auto status = checkLease(*put); !status) return status;
    }
    for (const Step& step : path.steps) {
        const auto* range = step.operation == nullptr ? nullptr : std::get_if<RangeOp>(&step.operation->op);
        if (range == nullptr) continue;
        if (auto status = before.check(*range); !status) return status;
    }
    return {};
}

base::Status WriteTxn::runOperation(const Operation& operation, OperationResult& out) {
    const auto keep = [&out](auto&& result) -> base::Status {
        if (!result) return result.error();
        out.result = std::move(*result);
        return {};
    };
    if (const auto* put = std::get_if<PutOp>(&operation.op)) return keep(this->put(*put));
    if (const auto* del = std::get_if<DeleteOp>(&operation.op)) return keep(erase(*del));
    if (const auto* range = std::get_if<RangeOp>(&operation.op)) {
        ++m_operations;
        ++m_core.figures.ranges;
        return keep(reads().run(*range));
    }
    out.result = NestedResult();  // an empty operation
    return {};
}

base::Result<TxnResult> WriteTxn::run(const TxnOp& op) {
    const auto path = choosePath(op);
    if (!path) return path.error();
    if (auto status = checkPath(*path); !status) return status.error();
    TxnResult result;
    result.succeeded = path->holds;
    result.results.reserve(branchOf(op, path->holds).size());
    std::vector<TxnResult*> open{&result};
    for (const Step& step : path->steps) {
        if (step.operation == nullptr) {
            open.pop_back();
            continue;
        }
        OperationResult& out = open.back()->results.emplace_back();
        const auto* nested = std::get_if<NestedTxn>(&step.operation->op);
        if (nested == nullptr || *nested == nullptr) {
            if (auto status = runOperation(*step.operation, out); !status) return status.error();
            continue;
        }
        auto inner = std::make_unique<TxnResult>();
        inner->succeeded = step.holds;
        open.push_back(inner.get());
        out.result = std::move(inner);
    }
    // Only the outermost result has a revision; etcd leaves the headers of nested results empty.
    result.revision = visibleRevision();
    return result;
}

base::Result<TxnResult> runReadOnly(const RangeRead& reads, const TxnOp& op) {
    const auto holds = guardsHold(reads, op);
    if (!holds) return holds.error();
    TxnResult result;
    result.revision = reads.revision();  // also if the branch reads nothing
    result.succeeded = *holds;
    const auto& branch = branchOf(op, result.succeeded);
    for (const Operation& operation : branch) {
        const auto* range = std::get_if<RangeOp>(&operation.op);
        if (range == nullptr) {
            return base::Error{base::Errc::invalidArgument, "a read-only txn contains an operation other than a range"};
        }
        if (auto status = reads.check(*range); !status) return status.error();
    }
    for (const Operation& operation : branch) {
        auto read = reads.run(std::get<RangeOp>(operation.op));
        if (!read) return read.error();
        result.results.push_back({std::move(*read)});
    }
    return result;
}

}  // namespace raftarium::mvcc
