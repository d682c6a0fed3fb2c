// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A full disk has many symptoms, such as a node that exits during a replay. These functions recognize and report it.
#pragma once

#include "cluster/common/base/result.h"

#include <string>

namespace raftarium::control {

// Returns true if `directory` has no room for one more node. It tries to use the space, so it notices quotas too.
bool isDiskFull(const std::string& directory);
bool reportsFullDisk(const std::string& message);  // the last line of a node's output
base::Error fullDiskError(const std::string& directory);

}  // namespace raftarium::control
