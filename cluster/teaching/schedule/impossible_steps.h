// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function finds steps that are impossible whatever the members do, such as a stopped node acting or a running
// node starting.
#pragma once

#include "cluster/teaching/schedule/schedule.h"

#include <string>
#include <utility>
#include <vector>

namespace raftarium::schedule {

std::vector<std::pair<int, std::string>> findImpossibleSteps(const Schedule& schedule);  // line numbers and errors

}  // namespace raftarium::schedule
