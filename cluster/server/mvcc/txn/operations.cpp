// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/txn/operations.h"

namespace raftarium::mvcc {
namespace {

void takeNested(std::vector<Operation>& from, std::vector<TxnOp*>& out) {
    for (Operation& each : from) {
        if (auto* nested = std::get_if<NestedTxn>(&each.op); nested && *nested) out.push_back(nested->release());
    }
}

}  // namespace

void EndNested::operator()(TxnOp* txn) const {
    std::vector<TxnOp*> rest{txn};
    while (!rest.empty()) {
        const std::unique_ptr<TxnOp> one(rest.back());
        rest.pop_back();
        takeNested(one->success, rest);
        takeNested(one->failure, rest);
    }
}

void EndNested::operator()(TxnResult* result) const {
    std::vector<TxnResult*> rest{result};
    while (!rest.empty()) {
        const std::unique_ptr<TxnResult> one(rest.back());
        rest.pop_back();
        for (OperationResult& each : one->results) {
            if (auto* nested = std::get_if<NestedResult>(&each.result); nested && *nested)
                rest.push_back(nested->release());
        }
    }
}

}  // namespace raftarium::mvcc
