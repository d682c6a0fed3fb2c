// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/spacetime/diagram_fit.h"

#include "gui/kit/glyphs/node_knowledge.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::TimeNs;

constexpr TimeNs kMinFittedNs = 3'000'000;
constexpr TimeNs kMaxFittedNs = 20'000'000'000;
constexpr TimeNs kMinPolledNs = 8'000'000'000;  // polling cannot resolve milliseconds
constexpr std::size_t kMaxFittedEvents = 220;

TimeNs medianFlightNs(const observe::History& history, TimeNs around) {
    TimeNs reach = 2'000'000'000;
    while (reach > kMinFittedNs && history.positionAt(around + reach) - history.positionAt(around - reach) > 3000)
        reach /= 4;
    std::vector<TimeNs> took;
    for (const observe::Flight& flight : history.flights(around - reach, around + reach))
        if (flight.end == observe::FlightEnd::received && flight.sentNs != 0 && flight.heldNs == 0)
            took.push_back(flight.endNs - flight.sentNs);
    if (took.empty()) return 0;
    const auto middle = took.begin() + static_cast<std::ptrdiff_t>(took.size() / 2);
    std::nth_element(took.begin(), middle, took.end());
    return *middle;
}

}  // namespace

DiagramRange latestActivity(const observe::History& history, const observe::BusyTimes& busy, TimeNs playhead) {
    const auto& spans = busy.spans();
    std::size_t at = busy.after(playhead);
    if (at == spans.size() || (at > 0 && spans[at].fromNs > playhead)) --at;
    TimeNs from = spans[at].fromNs, to = std::clamp(spans[at].toNs, from, from + kMaxFittedNs);
    // A range that is too short would show only parts of arrows.
    const TimeNs least = isPolledCluster(history.live())
                             ? kMinPolledNs
                             : std::clamp(10 * medianFlightNs(history, playhead), kMinFittedNs, kMaxFittedNs);
    if (const TimeNs more = least - (to - from); more > 0) {
        from -= more / 2;
        to += more / 2;
    }
    // Too many events form a tangle, so a long or busy period is narrowed around the playhead.
    while (to - from > least && history.positionAt(to) - history.positionAt(from) > kMaxFittedEvents) {
        const TimeNs length = (to - from) * 3 / 4;
        from = std::clamp(playhead - length / 3, from, to - length);
        to = from + length;
    }
    return {from, to};
}

void fitView(FoldedScale::View& view, const DiagramRange& range) {
    const auto span = static_cast<double>(std::max(range.toNs - range.fromNs, kMinFittedNs));
    view.nsPerPixel = std::clamp(span / (0.72 * view.width), kMinNsPerPixel, kMaxNsPerPixel);
    view.anchorNs = range.fromNs;
    view.anchorX = 0.12 * view.width;
}

}  // namespace raftarium::gui
