// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This benchmark reads the history of a large data directory that etcd wrote, and compares the cost with etcd's own
// start.
#pragma once

#include <cstdint>
#include <string>

namespace raftarium::bench {

// Prints its rows, and returns an error text or nothing.
std::string measureHistory(const std::string& raftariumctl, const std::string& etcd, const std::string& directory,
                           std::uint64_t keys);

}  // namespace raftarium::bench
