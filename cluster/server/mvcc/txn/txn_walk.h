// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Visits a txn and those nested in it, at any depth, without calling itself.
//
//   struct Visitor {
//       base::Status enter(const TxnOp& txn);                      // before its operations
//       base::Status visit(const Operation& operation, bool success);  // each that is no txn, in order, of both
//       branches void leave(const TxnOp& txn, bool success);                // `success`: the branch that it stands in
//   };
//
// The first error ends the walk.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/mvcc/txn/operations.h"

#include <cstddef>
#include <vector>

namespace raftarium::mvcc {

template <typename Visitor>
base::Status walkTxn(const TxnOp& txn, Visitor& visitor) {
    struct Place {
        const TxnOp* txn;
        bool inSuccess;  // the branch of the outer txn that this one stands in
        std::size_t next = 0;
    };
    std::vector<Place> open{{&txn, true}};
    if (auto status = visitor.enter(txn); !status) return status;
    while (!open.empty()) {
        Place& at = open.back();
        const std::size_t successes = at.txn->success.size();
        if (at.next == successes + at.txn->failure.size()) {
            const Place left = at;
            open.pop_back();
            visitor.leave(*left.txn, left.inSuccess);
            continue;
        }
        const bool success = at.next < successes;
        const Operation& operation = success ? at.txn->success[at.next] : at.txn->failure[at.next - successes];
        ++at.next;
        const auto* nested = std::get_if<NestedTxn>(&operation.op);
        if (nested == nullptr || *nested == nullptr) {
            if (auto status = visitor.visit(operation, success); !status) return status;
            continue;
        }
        open.push_back({nested->get(), success});
        if (auto status = visitor.enter(**nested); !status) return status;
    }
    return {};
}

}  // namespace raftarium::mvcc
