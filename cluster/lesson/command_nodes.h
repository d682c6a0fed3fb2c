// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function lists the nodes that a lesson's command names, so that they can be checked when the file is read.
#pragma once

#include "cluster/lesson/deed.h"

#include <string>
#include <vector>

namespace raftarium::lesson {

std::vector<std::string> nodesNamedIn(Doing command);

}  // namespace raftarium::lesson
