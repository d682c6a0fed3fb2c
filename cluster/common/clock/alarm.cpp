// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/clock/alarm.h"

#include <algorithm>
#include <utility>

namespace raftarium::clock {
namespace alarm {
namespace {

constexpr Nanoseconds kShortStepNs = base::kSecond / 2;

// A client that was killed leaves its alarm behind.
bool isFree(Nanoseconds time, Nanoseconds now) { return time == 0 || now - time > 5 * base::kSecond; }

}  // namespace
}  // namespace alarm

void Alarm::set(Nanoseconds time) {
    if (!m_clock->isShared()) return;
    Nanoseconds previous = std::exchange(m_time, time);
    if (m_slot != nullptr && m_slot->compare_exchange_strong(previous, time)) return;
    m_slot = nullptr;
    for (std::atomic<Nanoseconds>& slot : m_clock->file()->alarmsNs) {
        Nanoseconds seen = slot;
        if (!alarm::isFree(seen, m_clock->monotonicNow()) || !slot.compare_exchange_strong(seen, time)) continue;
        m_slot = &slot;
        return;
    }
}

void Alarm::clear() {
    if (m_slot != nullptr) std::exchange(m_slot, nullptr)->compare_exchange_strong(m_time, 0);
}

Nanoseconds Alarm::stepLimit(const ClusterClock& clock) {
    Nanoseconds limit = kNever;
    if (!clock.isShared()) return limit;
    const Nanoseconds now = clock.monotonicNow();
    for (const Nanoseconds time : clock.file()->alarmsNs)
        if (!alarm::isFree(time, now)) limit = std::min(limit, time > now ? time : now + alarm::kShortStepNs);
    return limit;
}

}  // namespace raftarium::clock
