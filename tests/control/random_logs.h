// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/rng.h"
#include "cluster/control/given/impossible_logs.h"

#include <algorithm>

namespace raftarium::test {

// Returns logs that pass the checks. Any node may lead the next term here, so some of them have no history.
inline control::GivenLogs randomLogs(base::Rng& random) {
    control::GivenLogs logs{std::vector<control::GivenNode>(1 + random.below(9))};
    const std::uint64_t lastTerm = random.below(14);
    for (std::uint64_t term = 1; term <= lastTerm; term += 1 + random.below(2)) {
        auto& leader = logs.nodes[random.below(logs.nodes.size())].entries;
        for (std::uint64_t count = random.below(4); count > 0; --count) {
            leader.push_back({term});
            if (random.chance(0.2))
                leader.back().write = {control::GivenWrite::Kind::put, "x", std::to_string(random.below(100))};
            if (random.chance(0.1)) leader.back().write = {control::GivenWrite::Kind::noop};
        }
        for (control::GivenNode& node : logs.nodes) {
            if (&node.entries == &leader || random.chance(0.5)) continue;
            node.entries = leader;
            node.entries.resize(leader.size() - std::min<std::size_t>(leader.size(), random.below(3)));
        }
    }
    if (control::findImpossibility(logs)) return randomLogs(random);
    logs.commitIndex = random.below(logs.lastIndex() + 1);
    while (logs.commitIndex > 0 && control::findImpossibility(logs)) --logs.commitIndex;
    return logs;
}

}  // namespace raftarium::test
