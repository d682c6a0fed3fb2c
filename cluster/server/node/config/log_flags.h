// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The flags of the process log: its level, where it goes, and when a file of it is full.
#pragma once

#include "cluster/server/node/config/flag.h"

#include <string>
#include <vector>

namespace raftarium::node {

std::vector<Flag> logFlags();

// Whether they fit together: only a log that goes to one file can rotate.
base::Status checkLog(const Config& config, std::vector<std::string>& warnings);

}  // namespace raftarium::node
