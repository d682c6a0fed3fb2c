// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/watches/watch_latency_plot.h"

#include "gui/kit/theme/theme.h"
#include "gui/session/models/text/time_text.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {
constexpr observe::TimeNs kShortestNs = 100'000;
constexpr int kDecades = 5;
}  // namespace

WatchLatencyPlot::WatchLatencyPlot(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, &WatchLatencyPlot::redraw);
}

void WatchLatencyPlot::setView(WatchView* view) {
    if (view == m_view) return;
    if (m_view) m_view->disconnect(this);
    m_view = view;
    if (view) connect(view, &WatchView::dotsChanged, this, &WatchLatencyPlot::redraw);
    emit viewChanged();
    redraw();
}

qreal WatchLatencyPlot::placeOf(observe::TimeNs ns) {
    const qreal decades = std::log10(static_cast<qreal>(std::max(ns, kShortestNs)) / static_cast<qreal>(kShortestNs));
    return std::min(1.0, decades / kDecades);
}

QVariantList WatchLatencyPlot::ticks() const {
    QVariantList out;
    observe::TimeNs ns = kShortestNs;
    for (int i = 0; i <= kDecades; ++i, ns *= 10)
        out << QVariantMap{{"place", static_cast<qreal>(i) / kDecades}, {"text", durationText(ns)}};
    return out;
}

void WatchLatencyPlot::draw(ShapeList& shapes) {
    const Theme& theme = *Theme::instance();
    const Palette& palette = theme.color();
    const qreal unit = theme.u(), radius = 3 * unit, left = radius, room = width() - 2 * radius;
    for (int i = 0; i <= kDecades; ++i) {
        const qreal x = left + room * i / kDecades;
        shapes.line({x, 0}, {x, height()}, 1, palette.line);
    }
    if (!m_view) return;
    int count = 0;
    for (const WatchView::Dot& dot : m_view->dots()) {
        // Spread up and down, so that equal times do not hide each other; always the same way.
        const qreal spread = ((++count * 7) % 11 - 5) / 5.0 * (m_rowHeight / 2 - radius - unit);
        const QPointF centre(left + room * placeOf(dot.tookNs), (dot.row + 0.5) * m_rowHeight + spread);
        if (dot.atClient)
            shapes.disc(centre, radius, withAlpha(palette.accent, 0.75F));
        else
            shapes.ring(centre, radius - unit / 2, unit, palette.dim);
    }
    int row = 0;
    for (const WatchStreamRow& stream : m_view->streams()->rows()) {
        const auto median = static_cast<observe::TimeNs>(stream.medianNs);
        if (median > 0) {
            const qreal x = left + room * placeOf(median);
            shapes.line({x, row * m_rowHeight + unit}, {x, (row + 1) * m_rowHeight - unit}, 2.5 * unit, palette.text);
        }
        ++row;
    }
}

}  // namespace raftarium::gui
