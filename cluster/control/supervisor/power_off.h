// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function performs the PowerOff action (action/action.h).

#pragma once

#include "cluster/control/supervisor/clock_driver.h"
#include "cluster/control/supervisor/processes.h"

namespace raftarium::control {

base::Status powerOff(NodeTable& table, Processes& processes, ClockDriver& clock);

}  // namespace raftarium::control
