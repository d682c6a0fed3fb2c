// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function evaluates the results of `check perf`, with etcdctl's limits and wording.
#pragma once

#include "cluster/control/load/load.h"

#include <string>

namespace raftarium::tools {

struct PerfVerdict {
    bool passed = false;
    std::string text;
};
// `wanted` is in writes per second. To pass, the run must reach 90% of that, with no response slower than 500 ms and a
// standard deviation of at most 100 ms.
PerfVerdict judgePerf(const load::LoadReport& report, double wanted);

}  // namespace raftarium::tools
