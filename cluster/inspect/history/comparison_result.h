// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// evaluateComparison() repeats one comparison of a transaction on a store's history.
#pragma once

#include "cluster/inspect/history/store_history.h"
#include "cluster/server/mvcc/txn/operations.h"

namespace raftarium::inspect {

struct ComparisonResult {
    std::string key;  // in a range, the first key that fails
    mvcc::CompareTarget target = mvcc::CompareTarget::version;
    mvcc::CompareResult wanted = mvcc::CompareResult::equal;
    std::int64_t number = 0;
    std::string value{};
    bool isRange = false;

    std::optional<bool> holds{};            // nothing if the files do not show it
    bool isAbsent = false;                  // no such key existed
    const HistoryVersion* found = nullptr;  // the version of `key`, if it is known
    std::int64_t foundNumber = 0;           // its property that `target` names
};

// `message` is an etcdserverpb.Compare. `revision` is the store's before the transaction, or 0 if that is unknown.
ComparisonResult evaluateComparison(const StoreHistory& history, std::string_view message, std::int64_t revision);

}  // namespace raftarium::inspect
