// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This benchmark measures how long each built-in puzzle takes to open, to play a move, and to take one back.
#pragma once

#include "cluster/common/base/result.h"

#include <string>

namespace raftarium::bench {

base::Status measurePuzzles(const std::string& nodeProgram);  // prints its rows

}  // namespace raftarium::bench
