// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/time_range_copy.h"

#include "cluster/observe/cluster_reset.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/store_findings.h"
#include "cluster/observe/trace/earlier_state.h"
#include "cluster/observe/trace/event_writer.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::observe {

namespace {

constexpr std::size_t kCopyBatchEvents = 20'000;

base::Status writeMarksAndCaptions(const TraceReader& from, const std::vector<Caption>& captions,
                                   const TimeRange& range, TraceWriter& to) {
    const auto isInside = [&range](TimeNs at) { return at >= range.fromNs && at <= range.toNs; };
    for (const auto& [at, text] : from.marks())
        if (isInside(at))
            if (auto written = to.addMark(at, text); !written) return written;
    for (Caption caption : captions) {
        if (!isInside(caption.atNs)) continue;
        if (caption.replayNs != 0 && !isInside(caption.replayNs)) {
            caption.replayNs = 0;
            caption.hasNoPicture = true;
        }
        if (auto written = addCaption(to, caption); !written) return written;
    }
    return {};
}

// The findings about the stores are not part of the state, so their events are repeated just before it.
std::vector<Event> openingEvents(const EarlierState& before, std::vector<Event> findings, TimeNs beginNs) {
    const std::vector<Event> state = before.events(beginNs);
    TimeNs atNs = (state.empty() ? beginNs : state.front().atNs) - std::ssize(findings);
    for (Event& event : findings) event.atNs = atNs++;
    findings.insert(findings.end(), state.begin(), state.end());
    return findings;
}

}  // namespace

base::Result<CopyResult> copyTimeRange(TraceReader& from, const std::vector<Caption>& captions, const TimeRange& range,
                                       std::unique_ptr<TraceWriter> to) {
    EventWriter writer(std::move(to));
    EarlierState before;
    std::vector<Event> findings;
    CopyResult copied;
    const auto write = [&](const Event& event) {
        copied.endNs = std::max(copied.endNs, event.atNs);
        ++copied.events;
        return writer.write(event);
    };
    while (copied.events <= range.maxEvents) {
        auto events = from.next(kCopyBatchEvents);
        if (!events) return events.error();
        if (events->empty() || events->front().atNs > range.toNs) break;
        for (const Event& event : *events) {
            if (event.atNs > range.toNs) break;
            if (copied.events == 0 && event.atNs < range.fromNs) {
                before.add(event);
                if (StoreFindings::isRelevant(event)) findings.push_back(event);
                if (isClusterReset(event)) findings.clear();
                continue;
            }
            if (copied.events == 0) {
                copied.beginNs = before.empty() ? event.atNs : range.fromNs;
                for (const Event& earlier : openingEvents(before, findings, copied.beginNs))
                    if (auto written = write(earlier); !written) return written.error();
            }
            if (auto written = write(event); !written) return written.error();
        }
    }
    if (auto written = writeMarksAndCaptions(from, captions, range, writer.recording()); !written)
        return written.error();
    if (auto written = writer.finish(); !written) return written.error();
    return copied;
}

}  // namespace raftarium::observe
