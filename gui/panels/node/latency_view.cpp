// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/node/latency_view.h"

#include "gui/session/models/text/time_text.h"

#include <algorithm>
#include <map>

namespace raftarium::gui {

namespace {

constexpr observe::TimeNs kBarNs = 1'000'000'000;
constexpr double kOutlier = 3;  // times the line: what takes longer is cut off there, so that the others are seen

// One bar a second: the longest of it. Seconds are whole ones of the clock, so that a bar keeps its height while the
// window moves on.
QVariantMap latencyPlotOf(const std::vector<LatencySample>& samples, observe::TimeNs atNs) {
    const observe::TimeNs high = quantile(samples, 0.99);
    std::map<observe::TimeNs, observe::TimeNs> longest;
    observe::TimeNs top = 1;
    for (const LatencySample& sample : samples) {
        observe::TimeNs& bar = longest[sample.atNs / kBarNs];
        bar = std::max(bar, sample.durationNs);
        top = std::max(top, sample.durationNs);
    }
    const double scale = std::min(static_cast<double>(top), std::max(1.0, kOutlier * static_cast<double>(high)));
    const observe::TimeNs begin = atNs - LatencyWindow::kSpanNs;
    QVariantList bars;
    for (const auto& [second, duration] : longest) {
        const double x = static_cast<double>(second * kBarNs - begin) / static_cast<double>(LatencyWindow::kSpanNs);
        bars << QVariantMap{
            {"x", x}, {"height", std::min(1.0, static_cast<double>(duration) / scale)}, {"over", duration > high}};
    }
    return {{"any", !samples.empty()},
            {"median", samples.empty() ? QString() : durationText(quantile(samples, 0.5))},
            {"high", samples.empty() ? QString() : durationText(high)},
            {"line", static_cast<double>(high) / scale},
            {"bars", bars}};
}

}  // namespace

void LatencyView::opened(Session*) { m_window.clear(); }

void LatencyView::refresh() {
    const Session& shown = *session();
    m_window.show(shown.history(), shown.roster()->selectedId(), shown.player()->atNs());
    m_syncs = latencyPlotOf(m_window.syncs(), m_window.atNs());
    m_applies = latencyPlotOf(m_window.applies(), m_window.atNs());
    m_spanText = durationText(std::min(LatencyWindow::kSpanNs, m_window.atNs() - m_window.fromNs()));
    emit changed();
}

}  // namespace raftarium::gui
