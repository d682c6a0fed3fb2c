// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This benchmark measures how long a step of the cluster clock takes, and how much CPU a paused cluster uses.
#pragma once

#include "cluster/base/result.h"

#include <string>

namespace raftarium::bench {

base::Status measureClock(const std::string& nodeProgram);  // prints its rows

}  // namespace raftarium::bench
