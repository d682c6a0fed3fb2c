// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CaptionFinder describes the latest event that matters and is still true of the state at the playhead, or else that
// state. The result depends only on the history up to the playhead.

#pragma once

#include "cluster/observe/caption/frame_caption.h"
#include "cluster/observe/feed/feed_line.h"
#include "cluster/observe/history.h"
#include "cluster/observe/positions.h"

#include <map>
#include <optional>

namespace raftarium::observe {

namespace captions {
struct CaptionFact;
}

// One CaptionFinder serves one history. Its only memory is a cache.
class CaptionFinder {
public:
    static constexpr TimeNs kMaxAgeNs = 7'000'000'000;  // of an event's caption, in cluster time

    // `state` is the one at `nowNs`.
    FrameCaption at(const History& history, const ClusterState& state, TimeNs nowNs);
    // Returns the next (1) or previous (-1) position at which Step and Back stop. That is the last one of each caption,
    // each frame from which the user began a Step, and the moment before each action if the cluster can be continued
    // there. Both directions have the same stops. It moves the history's seek() cursor.
    std::optional<TimeNs> neighbor(History& history, const Positions& positions, TimeNs fromNs, int direction);

private:
    captions::CaptionFact newest(const History& history, const ClusterState& state, TimeNs nowNs);
    const std::vector<base::Text>& sentencesBeforeStep(const History& history, TimeNs fromNs);

    std::map<EventRef, std::optional<FeedLine>> m_feedLines;  // each needs the state before its event, which is slow
    std::pair<TimeNs, std::size_t> m_stepStart;               // the time and the position of m_sentencesBeforeStep
    std::vector<base::Text> m_sentencesBeforeStep;
};

}  // namespace raftarium::observe
