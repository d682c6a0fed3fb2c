// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/clock/event_horizon.h"

#include <algorithm>

namespace raftarium::clock {

Nanoseconds EventHorizon::stampBefore(Nanoseconds delayNs) {
    if (!m_clock->isShared()) return m_clock->realNow() - delayNs;
    const Nanoseconds latestNs = m_clock->latest();
    const Nanoseconds realNs = m_clock->realNow(), thenNs = realNs - delayNs;
    if (m_samples.empty() || m_samples.back().stampNs != latestNs) m_samples.push_back({realNs, latestNs});
    while (m_samples.size() > 1 && m_samples[1].realNs <= realNs - kMaxDelayNs) m_samples.pop_front();

    const auto later = std::ranges::upper_bound(m_samples, thenNs, {}, &Sample::realNs);
    const Nanoseconds sampledNs = later == m_samples.begin()
                                      ? later->stampNs - static_cast<Nanoseconds>(kMaxSpeed) * delayNs
                                      : std::prev(later)->stampNs;
    // If the speed has not changed since then, the time is known between the samples too.
    const ClockState state = m_clock->state();
    return state.realNs <= thenNs ? std::max(sampledNs, state.timeAt(thenNs)) : sampledNs;
}

}  // namespace raftarium::clock
