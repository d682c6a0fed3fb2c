// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This benchmark runs long jobs on a large store, beside a steady writer, and reports how long each job delayed the
// Raft loop's heartbeats and the writer's puts.
#pragma once

#include <cstdint>
#include <string>

namespace raftarium::bench {

// Prints one line per job. Returns an error message, or an empty string.
std::string printLoopStalls(const std::string& program, const std::string& directory, std::uint64_t keys);

}  // namespace raftarium::bench
