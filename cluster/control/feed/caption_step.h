// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A CaptionStep advances a paused cluster until its caption is news. The nodes halt at everything that may matter, but
// only an observer has the whole history, so it decides whether to go on.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/observe/caption/caption_finder.h"

namespace raftarium::control {

class CaptionStep {
public:
    explicit CaptionStep(bool anyMessage = false) : m_anyMessage(anyMessage) {}

    base::Status advance(Cluster& cluster);  // blocks until the nodes halt
    // `history` must have all events up to that halt (LiveFeed::catchUp). If this is false, advance again.
    bool isFinished(const clock::ClusterClock& clock, const observe::History& history) const;

private:
    bool m_anyMessage;
    base::Nanoseconds m_fromNs = 0, m_beganRealNs = 0;
};

}  // namespace raftarium::control
