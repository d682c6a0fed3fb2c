// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function implements "raftarium-node-mutant find-schedule RULE [--seed N] [--tries N]", which prints the shortest
// schedule that it finds. With --shorten FILE, it minimizes that schedule instead. Users run it through `raftariumctl
// schedule find` and `shorten`.
#pragma once

#include <string>
#include <vector>

namespace raftarium::tools {

int findSchedule(const std::vector<std::string>& arguments);  // returns 1 if none is found, 2 for bad arguments

}  // namespace raftarium::tools
