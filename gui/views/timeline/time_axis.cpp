// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/timeline/time_axis.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::TimeNs;

constexpr TimeNs kKeptNs = 1'000'000'000;       // of an idle stretch, on both sides of the fold
constexpr TimeNs kFoldLeastNs = 4'000'000'000;  // less is not worth a fold

// From one axis to the other between two knots.
template <typename Knot>
TimeNs between(const std::vector<Knot>& knots, TimeNs value, TimeNs Knot::*from, TimeNs Knot::*to) {
    if (knots.empty()) return value;
    const auto after = std::upper_bound(knots.begin(), knots.end(), value,
                                        [from](TimeNs one, const Knot& knot) { return one < knot.*from; });
    if (after == knots.begin()) return knots.front().*to - (knots.front().*from - value);
    const Knot& a = *(after - 1);
    if (after == knots.end()) return a.*to + (value - a.*from);
    const double share = static_cast<double>(value - a.*from) / static_cast<double>((*after).*from - a.*from);
    return a.*to + static_cast<TimeNs>(share * static_cast<double>((*after).*to - a.*to));
}

}  // namespace

void TimeAxis::update(Kind kind, const observe::Activity& activity, TimeNs beginNs, TimeNs edgeNs) {
    m_kind = kind;
    m_beginNs = beginNs;
    m_knots.clear();
    m_folds.clear();
    if (kind == Kind::folded) fold(activity);
    if (kind == Kind::index) count(activity, edgeNs);
}

void TimeAxis::fold(const observe::Activity& activity) {
    TimeNs less = 0;
    const auto& busy = activity.busy();
    for (std::size_t i = 1; i < busy.size(); ++i) {
        const Fold one{busy[i - 1].toNs + kKeptNs, busy[i].fromNs - kKeptNs};
        if (one.toNs - one.fromNs < kFoldLeastNs || one.fromNs < m_beginNs) continue;
        m_knots.push_back({one.fromNs, one.fromNs - less});
        less += one.toNs - one.fromNs - kFoldPlace;
        m_knots.push_back({one.toNs, one.toNs - less});
        m_folds.push_back(one);
    }
}

void TimeAxis::count(const observe::Activity& activity, TimeNs edgeNs) {
    const auto& commits = activity.commits();
    if (commits.empty()) return;
    m_firstIndex = commits.front().index;
    for (const observe::Activity::Step& step : commits) {
        if (!m_knots.empty() && step.atNs <= m_knots.back().time) continue;
        m_knots.push_back({step.atNs, placeOfIndex(step.index)});
    }
    // Since the last entry time goes on, but never as far as the next one.
    const TimeNs since = edgeNs - m_knots.back().time;
    if (since > 0)
        m_knots.push_back(
            {edgeNs, m_knots.back().place + std::max<TimeNs>(1, std::min(since / 10, kEntryPlace * 9 / 10))});
}

TimeNs TimeAxis::place(TimeNs time) const { return between(m_knots, time, &Knot::time, &Knot::place); }
TimeNs TimeAxis::time(TimeNs place) const { return between(m_knots, place, &Knot::place, &Knot::time); }

TimeNs TimeAxis::foldedNs() const {
    TimeNs sum = 0;
    for (const Fold& one : m_folds) sum += one.toNs - one.fromNs;
    return sum;
}

TimeNs TimeAxis::placeOfIndex(std::uint64_t index) const {
    return m_beginNs + static_cast<TimeNs>(index - std::min(index, m_firstIndex)) * kEntryPlace;
}

std::uint64_t TimeAxis::indexAt(TimeNs place) const {
    return m_firstIndex + static_cast<std::uint64_t>(std::max<TimeNs>(0, place - m_beginNs) / kEntryPlace);
}

}  // namespace raftarium::gui
