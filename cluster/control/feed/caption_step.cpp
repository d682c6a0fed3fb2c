// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/caption_step.h"

#include "cluster/control/supervisor/clock_driver.h"

namespace raftarium::control {

namespace caption_step {
namespace {

// At a fast pace, a Step without news would take too long to reach its limit.
constexpr base::Nanoseconds kMaxRealNs = 3 * base::kSecond, kMinIdleNs = 3 * base::kSecond;

}  // namespace
}  // namespace caption_step

base::Status CaptionStep::advance(Cluster& cluster) {
    const clock::ClockPtr clock = cluster.clock();
    const bool extends = m_fromNs != 0;
    if (!extends) {
        if (const auto paused = cluster.apply(StopClock{}); !paused) return paused.error();
        m_fromNs = clock->latest() + 1;
        m_beganRealNs = clock->realNow();
    }
    if (const auto stepped = cluster.apply(StepClock{m_anyMessage, extends}); !stepped) return stepped.error();
    return {};
}

bool CaptionStep::isFinished(const clock::ClusterClock& clock, const observe::History& history) const {
    using namespace caption_step;
    if (m_anyMessage || !clock.isPaused()) return true;
    const base::Nanoseconds nowNs = clock.latest();
    if (observe::CaptionFinder().at(history, history.live(), nowNs).isNewsSince(m_fromNs)) return true;
    const bool isSlow = clock.realNow() - m_beganRealNs > kMaxRealNs;
    return nowNs - m_fromNs >= (isSlow ? kMinIdleNs : kMaxStepNs - base::kMillisecond);
}

}  // namespace raftarium::control
