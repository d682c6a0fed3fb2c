// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A transaction that only puts one key, as a lock does, is named after that put.
#pragma once

#include "cluster/common/telemetry/operation.h"

namespace raftarium::observe {

inline const telemetry::BasicOperation* conditionalPutOf(const telemetry::Operation& operation) {
    const telemetry::Transaction& transaction = *operation.transaction;
    const bool isOnlyPut = transaction.success.size() == 1 && transaction.failure.empty() &&
                           transaction.success.front().kind == telemetry::OperationKind::put;
    return isOnlyPut && transaction.compareCount > 0 ? &transaction.success.front() : telemetry::lockPutOf(operation);
}

}  // namespace raftarium::observe
