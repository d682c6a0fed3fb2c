// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Finds what breaks a core without a rule, and makes it as short as it goes. The same seed finds the same.
#pragma once

#include "cluster/schedule/schedule.h"

#include <cstdint>
#include <optional>

namespace raftarium::tools {

struct FinderOptions {
    std::uint64_t seed = 1;
    int tries = 20'000;    // walks through what can happen, each a schedule of its own
    int longest = 40;      // steps of a walk
    bool faults = false;   // members die and disks forget
    bool large = false;    // clients also write what fills a message of its own
    bool changes = false;  // leaders make themselves the only voter
};

// From where `begin` begins; its steps are not looked at. Nothing: no walk broke anything.
std::optional<schedule::Schedule> findShortest(const schedule::Schedule& begin, const FinderOptions& options);

// Without every step that can be left out, one or two at a time. Nothing: it breaks nothing as it is.
std::optional<schedule::Schedule> shrunk(const schedule::Schedule& whole);

}  // namespace raftarium::tools
