// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Work that is not one kind of request: what a compaction costs others, what is left of a store that is written over
// and over, and leases that are kept alive. One member each, which is started anew.
#pragma once

#include "tests/bench/service_rates.h"

#include <cstdint>
#include <string>

namespace raftarium::bench {

struct CompactionCost {
    double quietPerSecond = 0, quietP99Ms = 0;  // puts of 100 clients before
    double busyPerSecond = 0, busyP99Ms = 0;    // and from the compaction's begin on
};
// A compaction of `revisions` changed keys. An error text or nothing.
std::string measureCompaction(const std::string& program, const std::string& directory, std::uint64_t revisions,
                              CompactionCost& out);

struct Churn {
    double sizeMb = 0, inUseMb = 0;  // as Status says
};
// 1,000 keys of 256 bytes, written 40 times each in each of five rounds; a compaction follows each round.
std::string measureChurn(const std::string& program, const std::string& directory, Churn& out);

// 50 streams that keep a lease each alive, the next request after each answer.
std::string measureKeepAlives(const std::string& program, const std::string& directory, int perStream,
                              ServiceRate& out);

}  // namespace raftarium::bench
