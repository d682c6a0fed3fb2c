// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/event.h"

namespace raftarium::telemetry {

EventKind::EventKind() = default;
EventKind::EventKind(const EventKind& other) = default;
EventKind::EventKind(EventKind&& other) noexcept = default;
EventKind::~EventKind() = default;
EventKind& EventKind::operator=(const EventKind& other) = default;
EventKind& EventKind::operator=(EventKind&& other) noexcept = default;

bool operator==(const EventKind& a, const EventKind& b) {
    return static_cast<const EventVariant&>(a) == static_cast<const EventVariant&>(b);
}

}  // namespace raftarium::telemetry
