// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/node/latency_plot.h"

#include "gui/kit/theme/theme.h"
#include "gui/panels/node/latency_window.h"

#include <algorithm>

namespace raftarium::gui {

namespace {
constexpr qreal kBars = static_cast<qreal>(LatencyWindow::kSpanNs / 1'000'000'000);
}

LatencyPlot::LatencyPlot(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, &LatencyPlot::redraw);
}

void LatencyPlot::setPlot(const QVariantMap& plot) {
    if (plot == m_plot) return;
    m_plot = plot;
    emit plotChanged();
    redraw();
}

void LatencyPlot::draw(ShapeList& shapes) {
    const Theme& theme = *Theme::instance();
    const Palette& palette = theme.color();
    const qreal u = theme.u(), w = width(), h = height();
    shapes.line({0, h - u / 2}, {w, h - u / 2}, u, palette.line);
    const qreal pitch = w / kBars;
    for (const QVariant& value : m_plot.value(QStringLiteral("bars")).toList()) {
        const QVariantMap bar = value.toMap();
        const qreal left = std::max(0.0, bar.value(QStringLiteral("x")).toReal() * w);
        const qreal right = std::min(w, bar.value(QStringLiteral("x")).toReal() * w + pitch * 0.72);
        const qreal tall = std::max(2 * u, bar.value(QStringLiteral("height")).toReal() * (h - 2 * u));
        if (right <= left) continue;
        shapes.rect({left, h - u - tall, right - left, tall},
                    bar.value(QStringLiteral("over")).toBool() ? palette.warning : palette.accent);
    }
    if (!m_plot.value(QStringLiteral("any")).toBool()) return;
    const qreal line = h - u - m_plot.value(QStringLiteral("line")).toReal() * (h - 2 * u);
    shapes.dashedLine({0, line}, {w, line}, 1.2 * u, 4 * u, 3 * u, palette.warning);
}

}  // namespace raftarium::gui
