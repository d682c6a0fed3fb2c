// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How a schedule is played.
#pragma once

#include <cstdint>

namespace raftarium::laboratory {

inline constexpr std::int64_t kWatchedMessageMs = 1200;  // on its way, so that eyes can follow

struct PlayOptions {
    bool withRule = false;             // the members have the rule: nothing breaks
    std::int64_t messageMs = 0;        // how long a message is on its way, for those who watch
    std::int64_t patienceMs = 60'000;  // after which a step that does not come to rest is given up
};

}  // namespace raftarium::laboratory
