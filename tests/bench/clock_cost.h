// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This benchmark measures how long a step of the cluster clock takes, how much CPU an idle cluster uses, and
// how long a rewind takes.
#pragma once

#include "cluster/common/base/result.h"

#include <string>

namespace raftarium::bench {

base::Status measureClock(const std::string& nodeProgram);  // prints its rows

}  // namespace raftarium::bench
