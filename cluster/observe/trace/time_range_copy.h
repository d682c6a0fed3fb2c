// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header copies a time range of a recording into a new recording, which begins with the state at the start of the
// range.
#pragma once

#include "cluster/observe/trace/caption.h"
#include "cluster/observe/trace/trace_file.h"

#include <cstddef>
#include <limits>
#include <memory>
#include <vector>

namespace raftarium::observe {

struct TimeRange {
    TimeNs fromNs = std::numeric_limits<TimeNs>::min(), toNs = std::numeric_limits<TimeNs>::max();  // both inclusive
    std::size_t maxEvents = std::numeric_limits<std::size_t>::max();
};
struct CopyResult {
    TimeNs beginNs = 0, endNs = 0;  // the times of the first and last event
    std::size_t events = 0;         // if this exceeds maxEvents, the copy is incomplete
};

// Reads `from` up to the end of the range. The marks and captions within the range are copied too.
base::Result<CopyResult> copyTimeRange(TraceReader& from, const std::vector<Caption>& captions, const TimeRange& range,
                                       std::unique_ptr<TraceWriter> to);

}  // namespace raftarium::observe
