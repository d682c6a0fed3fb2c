// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The schedules that are part of the programs (resources/schedules).
#pragma once

#include "cluster/schedule/schedule.h"
#include "cluster/yaml/embedded_file.h"

#include <string_view>
#include <vector>

namespace raftarium::schedule {

const std::vector<yaml::EmbeddedFile>& embeddedFiles();  // made while building

const std::vector<Schedule>& schedules();               // all of them; sorted by name
const Schedule* scheduleCalled(std::string_view name);  // null: there is none

}  // namespace raftarium::schedule
