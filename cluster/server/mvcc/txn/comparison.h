// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions evaluate one comparison of a transaction.
#pragma once

#include "cluster/server/mvcc/txn/operations.h"

#include <compare>

namespace raftarium::mvcc {

inline bool resultHolds(CompareResult wanted, std::strong_ordering order) {
    switch (wanted) {
        case CompareResult::equal:
            return order == 0;
        case CompareResult::notEqual:
            return order != 0;
        case CompareResult::greater:
            return order > 0;
        case CompareResult::less:
            return order < 0;
        case CompareResult::unknown:
            return true;
    }
    return true;
}

inline bool pairHolds(const Compare& compare, const KeyValueView& kv) {
    std::strong_ordering order = std::strong_ordering::equal;
    switch (compare.target) {
        case CompareTarget::version:
            order = kv.version <=> compare.number;
            break;
        case CompareTarget::create:
            order = kv.createRevision <=> compare.number;
            break;
        case CompareTarget::mod:
            order = kv.modRevision <=> compare.number;
            break;
        case CompareTarget::value:
            order = kv.value <=> compare.value;
            break;
        case CompareTarget::lease:
            order = kv.lease <=> compare.number;
            break;
        case CompareTarget::unknown:
            break;
    }
    return resultHolds(compare.result, order);
}

inline bool holdsWithoutKeys(const Compare& compare) {
    return compare.target != CompareTarget::value && pairHolds(compare, KeyValueView());
}

}  // namespace raftarium::mvcc
