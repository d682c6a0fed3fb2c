// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The shapes of the timeline: the tape of terms, what hangs on it, a lane per member, the clients' lane, the small map
// and the playhead.
#pragma once

#include "cluster/observe/timeline_view.h"
#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"
#include "gui/views/timeline/time_axis.h"
#include "gui/views/timeline/time_scale.h"

#include <QSizeF>

#include <algorithm>
#include <vector>

namespace raftarium::gui {

// What a frame of it is drawn from. Sizes are in pixels.
struct TimelineFrame {
    const observe::TimelineView& timeline;
    const TimeAxis& axis;
    const TimeScale& scale;
    const Palette& palette;
    bool dark = true;
    observe::TimeNs playheadNs = 0, beginNs = 0, edgeNs = 0;
    QSizeF size;
    qreal unit = 1;  // a scaled pixel
    qreal tapeTop = 0, tapeHeight = 0;

    qreal x(observe::TimeNs time) const { return scale.x(axis.place(time)); }
    observe::TimeNs at(qreal x) const { return axis.time(scale.at(x)); }
    // Of a span whose end may be open: left and right edge, a little outside of the item at most.
    std::pair<qreal, qreal> reach(observe::TimeNs fromNs, observe::TimeNs toNs) const {
        return {std::max(-8.0, x(fromNs)), std::min(size.width() + 8, x(toNs > 0 ? toNs : edgeNs))};
    }
};

void drawTape(ShapeList& shapes, const TimelineFrame& frame);
// What people did: a small flag for each action, above the tape.
void drawActions(ShapeList& shapes, const TimelineFrame& frame);
inline constexpr qreal kActionHalfWidth = 3.5;
// Between `top` and `bottom`: stretches of time in which something was wrong.
void drawTroubles(ShapeList& shapes, const TimelineFrame& frame, qreal top, qreal bottom);
// Where idle time is left out.
void drawFolds(ShapeList& shapes, const TimelineFrame& frame);
// One member's roles, and what happened to it: syncs, starts, crashes, lost telemetry.
void drawLane(ShapeList& shapes, const TimelineFrame& frame, observe::NodeId id, qreal y, qreal height);
// What clients felt: a bar as high as the slowest answer was late, on a logarithmic scale; red where a call failed, and
// a ground where one waited.
void drawClients(ShapeList& shapes, const TimelineFrame& frame, qreal y, qreal height);
// Elections, crashes and failed calls of all in one row: what a thin timeline has instead of lanes.
void drawSigns(ShapeList& shapes, const TimelineFrame& frame, qreal y, qreal height);
void drawMap(ShapeList& shapes, const TimelineFrame& frame, qreal top, qreal height);
// With the band between it and the live edge, if the view is `behind`.
void drawPlayhead(ShapeList& shapes, const TimelineFrame& frame, qreal bottom, bool behind);

// First span that may reach into what is shown from `from` on: spans are in the order of time.
template <typename Span>
auto firstVisible(const std::vector<Span>& spans, observe::TimeNs from) {
    auto found = std::upper_bound(spans.begin(), spans.end(), from,
                                  [](observe::TimeNs time, const Span& span) { return time < span.fromNs; });
    return found == spans.begin() ? found : found - 1;
}

}  // namespace raftarium::gui
