// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions give the names that the storage views, the inspector and the command line must agree on.
#pragma once

#include "cluster/common/telemetry/storage_events.h"

#include <algorithm>
#include <cstdint>
#include <string>

namespace raftarium::observe {

// "w1", "w2" and so on, for WatcherName::number.
inline std::string watcherName(std::uint32_t number) { return "w" + std::to_string(number); }

// "A" to "Z", then "A2" and so on, for WatcherName::client.
inline std::string watchClientName(std::uint32_t number) {
    const std::uint32_t index = std::max(number, 1U) - 1;
    const std::string letter(1, static_cast<char>('A' + index % 26));
    return index < 26 ? letter : letter + std::to_string(index / 26 + 1);
}

// The stalled work as the `stall` command spells it, such as "backend, catch-up". Empty if nothing is stalled.
inline std::string stalledWork(const telemetry::Holds& holds) {
    std::string names;
    const auto add = [&names](const char* name) { names.append(names.empty() ? "" : ", ").append(name); };
    if (holds.backendCommit) add("backend");
    if (holds.watchCatchUp) add("catch-up");
    if (holds.compaction) add("compaction");
    return names;
}

}  // namespace raftarium::observe
