// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read and write schedules as YAML.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/teaching/schedule/schedule.h"

#include <string>

namespace raftarium::schedule {

// The error has one line per problem, in the form "FILE:LINE: message".
base::Result<Schedule> parseSchedule(const std::string& text, const std::string& file, const std::string& name);
// The output parses back to the same schedule.
std::string writeSchedule(const Schedule& schedule);

}  // namespace raftarium::schedule
