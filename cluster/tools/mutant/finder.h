// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions search for a schedule that violates safety when a rule is disabled, and minimize it. The same seed
// gives the same result.
#pragma once

#include "cluster/teaching/schedule/schedule.h"

#include <cstdint>
#include <optional>

namespace raftarium::tools {

struct FinderOptions {
    std::uint64_t seed = 1;
    int tries = 20'000;    // number of random walks
    int longest = 40;      // maximum steps per walk
    bool faults = false;   // allow crashes and power failures
    bool large = false;    // allow writes that fill a whole message
    bool changes = false;  // allow leaders to make themselves the only voter
};

// Searches from the initial state of `begin`, ignoring its steps. Returns nullopt if no walk finds a violation.
std::optional<schedule::Schedule> findShortest(const schedule::Schedule& begin, const FinderOptions& options);

// Removes every unnecessary step or pair of steps. Returns nullopt if the schedule violates nothing.
std::optional<schedule::Schedule> minimize(const schedule::Schedule& whole);

}  // namespace raftarium::tools
