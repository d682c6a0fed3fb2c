// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The ids of the watches that the app makes (cluster/common/telemetry/app_watch.h).
#pragma once

#include "cluster/common/telemetry/app_watch.h"

#include <atomic>
#include <cstdint>
#include <unistd.h>

namespace raftarium::gui {

using telemetry::isAppWatch;
using telemetry::isInternalWatch;

// After the mark the process, then whether a person made it, in the Watches tab, then a count.
inline std::int64_t newAppWatchId(bool persons = false) {
    static std::atomic<std::uint32_t> count{0};
    return telemetry::kAppWatchMark | (static_cast<std::int64_t>(::getpid()) & 0xff'ffff) << 24 |
           static_cast<std::int64_t>(++count & 0x7f'ffff) | (persons ? telemetry::kUserWatchBit : 0);
}

}  // namespace raftarium::gui
