// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header defines how telemetry represents a frozen disk, on which no fsync completes until the fault is removed.
// The fault is reported as a delay that is too long to wait for.
#pragma once

#include "cluster/common/telemetry/parts.h"

namespace raftarium::telemetry {

inline constexpr TimeNs kHangingNs = TimeNs{24} * 3600 * 1'000'000'000;

inline bool hangs(const DiskFaults& faults) { return faults.syncDelayNs >= kHangingNs; }

}  // namespace raftarium::telemetry
