// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions give access to the built-in schedules (resources/schedules).
#pragma once

#include "cluster/common/yaml/embedded_file.h"
#include "cluster/teaching/schedule/schedule.h"

#include <string_view>
#include <vector>

namespace raftarium::schedule {

const std::vector<yaml::EmbeddedFile>& embeddedFiles();  // generated at build time

const std::vector<Schedule>& schedules();                // sorted by name
const Schedule* builtInSchedule(std::string_view name);  // null if there is none

}  // namespace raftarium::schedule
