// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A FrameCaption is the sentence above the stage in free play.

#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/subject.h"

namespace raftarium::observe {

struct FrameCaption {
    base::Text text;
    TimeNs atNs = 0;               // of the event; 0 if the caption describes the state
    std::uint64_t entryIndex = 0;  // of the log entry that the caption is about; 0 if there is none
    EventRef event{};              // that the caption describes

    // Step and Back stop wherever a caption is news, both in a live cluster and in its past.
    bool isNewsSince(TimeNs timeNs) const { return atNs >= timeNs; }
    friend bool operator==(const FrameCaption&, const FrameCaption&) = default;
};

}  // namespace raftarium::observe
