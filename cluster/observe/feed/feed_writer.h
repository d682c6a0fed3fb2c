// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Makes the feed of a stream of events: one line an act. A partition, a change of pace or a removal is told by every
// member that it concerns; the writer waits a moment, then says once what has changed. For the same moment it holds
// back what the next event may explain: a member that falls silent may just have been stopped.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "cluster/observe/feed/feed_line.h"
#include "cluster/observe/feed/feed_links.h"

#include <deque>
#include <limits>
#include <optional>
#include <vector>

namespace raftarium::observe {

class FeedWriter {
public:
    static constexpr TimeNs kHoldNs = 250'000'000;
    static constexpr TimeNs kEver = std::numeric_limits<TimeNs>::max();

    // In the order of time; `before` is the state just before the event.
    void take(const Event& event, const ClusterState& before);
    // The lines that no event after `now` can change, the oldest first. `state`: after all events taken. kEver: all.
    std::vector<FeedLine> release(TimeNs now, const ClusterState& state);
    TimeNs releasedNs() const { return m_releasedNs; }  // the lines up to this time have been released
    void clear() { *this = {}; }

private:
    struct Waiting {
        FeedLine line;
        bool silence = false;  // explained, if its node turns out to have been stopped
    };
    template <typename Before>
    struct Act {
        Event first;
        TimeNs lastNs = 0;
        Before before;
    };
    void add(FeedLine line, bool silence = false);
    void closeActs(TimeNs now, const ClusterState& state);
    bool forgetSilence(NodeId node);
    bool repeatsIgnoredCandidate(const Event& event, const ClusterState& before);

    std::deque<Waiting> m_lines;
    std::optional<Act<Links>> m_links;
    std::optional<Act<Configuration>> m_members;
    TimeNs m_releasedNs = 0;
    TimeNs m_pacedNs = 0;  // when the pace was changed last
    // The candidate that a follower last ignored because it still had a leader, and when.
    NodeId m_ignored = 0;
    TimeNs m_ignoredNs = 0;
};

}  // namespace raftarium::observe
