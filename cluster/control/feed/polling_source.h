// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This event source reports on remote members, which stream no telemetry. It derives their events from Status polls.
#pragma once

#include "cluster/control/connect/member_monitor.h"
#include "cluster/control/feed/event_source.h"

#include <cstdint>
#include <memory>

namespace raftarium::control {

enum class WatchKeys : std::uint8_t { no, yes };

// The source also reports whether each member is reachable, as ProcessChanged events.
std::unique_ptr<EventSource> openPollingSource(const std::shared_ptr<MemberMonitor>& monitor, WatchKeys watchKeys,
                                               EventCallbacks callbacks);

}  // namespace raftarium::control
