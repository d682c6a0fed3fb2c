// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A replay may give a node other ports than the original run did, and the log has a member's URLs. These functions let
// entries be compared across runs all the same.
#pragma once

#include "cluster/common/telemetry/operation.h"

namespace raftarium::observe {

inline bool containsUrls(const telemetry::Operation& operation) {
    return telemetry::isMemberChange(operation.kind) || operation.kind == telemetry::OperationKind::publish;
}

inline telemetry::Operation withoutUrls(telemetry::Operation operation) {
    operation.peerUrls.clear();
    return operation;
}

}  // namespace raftarium::observe
