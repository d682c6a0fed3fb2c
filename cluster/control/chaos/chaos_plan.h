// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Chaos as a timetable: which node is harmed when, how, and when that ends. Pure: the same nodes, options and seed give
// the same timetable on every machine.
//
//   0 ms  kill n3        4200 ms  start n3       2600 ms  disk slow n1 240ms      9100 ms  disk heal n1 ...
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

struct ChaosOptions {
    std::uint64_t seed = 1;
    std::int64_t forMs = 60'000;
    std::int64_t everyMs = 4'000;  // between two harms, on average
    std::int64_t lastsMs = 8'000;  // one harm, on average
    std::int64_t linkDelayMs = 0;  // of the pace; what slows a link down comes on top
    // False: at any time a majority is unharmed, and the cluster goes on answering.
    bool anyNumber = false;
};

struct ChaosAct {
    std::int64_t atMs = 0;
    std::string node;  // that is harmed by it, or healed
    Action action;
    std::optional<Action> undo;  // of a harm: a later act of the timetable, or what is done if the chaos ends before
    friend bool operator==(const ChaosAct&, const ChaosAct&) = default;
};

// With times that suit a pace: an election fits into each harm.
ChaosOptions chaosFor(const PaceSpec& pace);
// Errc::invalidArgument: the times make no sense, or so few nodes that none may be harmed.
base::Status checkChaos(std::size_t nodes, const ChaosOptions& options);
// In the order of time. Every harm is undone by the end, `forMs`.
std::vector<ChaosAct> planChaos(const std::vector<std::string>& nodes, const ChaosOptions& options);

// How many of so many voters can be harmed while a majority is left.
constexpr std::size_t minorityOf(std::size_t nodes) { return nodes == 0 ? 0 : (nodes - 1) / 2; }

}  // namespace raftarium::control
