// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CaptionLog collects the captions of a running lesson for the recording.
#pragma once

#include "cluster/observe/trace/caption.h"
#include "cluster/teaching/lesson/run.h"

#include <map>
#include <optional>

namespace raftarium::lesson {

// Adds how the lesson presents the ring (see ring_looks.h).
observe::ViewChoice viewWithLook(observe::ViewChoice view, const Run& run);

class CaptionLog {
public:
    // Returns the caption if it has changed since the last call. Call it after each update of the run.
    std::optional<observe::Caption> look(const Run& run, observe::TimeNs nowNs);

private:
    std::size_t m_step = 0;
    LocalizedText m_text;  // the latest caption of this step
    observe::TimeNs m_askedNs = 0;
    std::map<std::size_t, std::pair<observe::TimeNs, observe::ViewChoice>> m_shown;  // each step's caption, for replays
};

}  // namespace raftarium::lesson
