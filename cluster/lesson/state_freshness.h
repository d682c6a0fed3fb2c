// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StateFreshness tells whether the observed state of the cluster includes the effects of the latest commands. An older
// state could satisfy a condition such as `calm` before a command has had any effect.
#pragma once

#include "cluster/base/clock.h"
#include "cluster/lesson/run_time.h"
#include "cluster/observe/cluster_state.h"

#include <algorithm>
#include <cstdint>
#include <optional>

namespace raftarium::lesson {

class StateFreshness {
public:
    void expectRevision(std::int64_t revision) { m_revision = std::max(m_revision, revision); }
    // From now on, only a state that is newer than the next update() is fresh.
    void invalidate() { m_invalidated = true; }
    // Makes every state fresh until the next invalidate().
    void reset() {
        m_invalidated = false;
        m_since.reset();
    }
    void update(RunTime now) {
        if (m_invalidated) m_since = now;
        m_invalidated = false;
    }

    // `onRealTime` is for the etcd cluster of a side-by-side lesson.
    bool isFresh(const observe::ClusterState& state, RunTime now, bool onRealTime = false) const {
        if (m_invalidated) return false;
        if (!m_since) return true;
        const observe::TimeNs elapsedNs = now.realNs - m_since->realNs;
        if (state.revision < m_revision && elapsedNs < kMaxWriteLagNs) return false;
        return state.nowNs >= (onRealTime ? m_since->realNs : m_since->clusterNs) || elapsedNs >= kMaxLagNs;
    }

private:
    // Stopped nodes send no events, so a newer state may never arrive.
    static constexpr observe::TimeNs kMaxLagNs = 500 * base::kMillisecond;
    // A busy machine can report a write much later, and the nodes that could report it may have crashed.
    static constexpr observe::TimeNs kMaxWriteLagNs = 5 * base::kSecond;

    bool m_invalidated = false;
    std::optional<RunTime> m_since;
    std::int64_t m_revision = 0;
};

}  // namespace raftarium::lesson
