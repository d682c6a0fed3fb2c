// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/cutoff_migration.h"

namespace raftarium::control {

std::optional<base::Text> migrateCutoffReason(int stored) {
    constexpr int kSnapshotTransfer = 3, kDefragmentation = 4;
    switch (stored) {
        case kSnapshotTransfer:
            return base::Text{RAFTARIUM_TEXT("Control", "the leader sent a snapshot"), {}};
        case kDefragmentation:
            return base::Text{RAFTARIUM_TEXT("Control", "a node was defragmented"), {}};
        default:
            return std::nullopt;
    }
}

}  // namespace raftarium::control
