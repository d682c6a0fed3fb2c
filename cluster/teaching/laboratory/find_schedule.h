// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function resolves a schedule argument from the command line.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/teaching/schedule/schedule.h"

#include <string>

namespace raftarium::laboratory {

// Returns the built-in schedule with this name, or loads a file if `wanted` contains a slash or ends in .yaml.
base::Result<schedule::Schedule> findSchedule(const std::string& wanted);

}  // namespace raftarium::laboratory
