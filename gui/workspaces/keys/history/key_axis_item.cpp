// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/history/key_axis_item.h"

#include "gui/kit/theme/theme.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr qreal kHatchSpace = 8;

// Strokes from the lower left to the upper right, cut at the sides of the rectangle.
void hatchRect(ShapeList& shapes, const QRectF& rect, const QColor& color) {
    const qreal height = rect.height();
    for (qreal foot = rect.left() - height; foot < rect.right(); foot += kHatchSpace) {
        const qreal from = std::max(foot, rect.left()), to = std::min(foot + height, rect.right());
        if (to <= from) continue;
        shapes.line({from, rect.bottom() - (from - foot)}, {to, rect.bottom() - (to - foot)}, 1, color);
    }
}

}  // namespace

KeyAxisItem::KeyAxisItem(QQuickItem* parent) : ShapeItem(parent) {
    connect(this, &KeyAxisItem::axisChanged, this, [this] { redraw(); });
    connect(this, &QQuickItem::widthChanged, this, &KeyAxisItem::layOut);
    connect(this, &KeyAxisItem::changed, this, [this] { redraw(); });
    connect(Theme::instance(), &Theme::changed, this, [this] { redraw(); });
}

void KeyAxisItem::setPitch(double pitch) {
    if (pitch == m_pitch || pitch <= 0) return;
    m_pitch = pitch;
    layOut();
}

void KeyAxisItem::layOut() {
    if (!m_history) return;
    const std::int64_t newest =
        m_history->lacksNewer() ? m_history->past().upTo
                                : std::max({m_history->storeRevision(), static_cast<std::int64_t>(m_history->asOf())});
    KeyAxis now = layOutKeyAxis(m_history->past(), newest, width(), m_pitch, static_cast<std::size_t>(m_shift));
    const bool same = now.marks == m_axis.marks && now.generations == m_axis.generations &&
                      now.leases == m_axis.leases && now.horizon == m_axis.horizon && now.older == m_axis.older;
    m_axis = std::move(now);
    showAxisRows();
    if (!same) emit axisChanged();  // while the store goes on, what is drawn stays
    emit flagChanged();
}

void KeyAxisItem::scroll(int changes) {
    const int most = std::max(0, static_cast<int>(m_history->past().changes.size()) - 1);
    const int wanted = std::clamp(m_shift + changes, 0, changes > 0 && m_axis.older == 0 ? m_shift : most);
    if (wanted == m_shift) return;
    m_shift = wanted;
    layOut();
}

// In a list of the newest versions, the axis stays where the user has scrolled it.
void KeyAxisItem::revealSelection() {
    redraw();
    const bool wasWindow = std::exchange(m_showsWindow, m_history->lacksNewer());
    if (!wasWindow && !m_showsWindow) return;
    const auto& changes = m_history->past().changes;
    const auto selected =
        std::ranges::find(changes, static_cast<std::int64_t>(m_history->b()), &client::KeyValue::modRevision);
    m_shift = selected == changes.end() ? 0 : std::max(0, static_cast<int>(selected - changes.begin()) - 1);
    layOut();
}

void KeyAxisItem::showAxisRows() {
    static const QString kKinds[] = {QStringLiteral("put"), QStringLiteral("delete"), QStringLiteral("gone")};
    std::vector<AxisMarkRow> marks;
    for (const KeyAxis::Mark& mark : m_axis.marks)
        marks.push_back({mark.x, kKinds[static_cast<std::size_t>(mark.kind)], static_cast<double>(mark.revision),
                         static_cast<double>(mark.version), mark.kept});
    m_marks.show(std::move(marks));
    std::vector<AxisBandRow> bands;
    for (const KeyAxis::Generation& band : m_axis.generations)
        bands.push_back({band.from, band.to, bands.empty() ? -1 : bands.back().to, band.number,
                         static_cast<double>(band.first), static_cast<double>(band.last)});
    m_bands.show(std::move(bands));
}

double KeyAxisItem::flag() const {
    const auto asOf = static_cast<std::int64_t>(m_history ? m_history->asOf() : 0);
    if (asOf == 0 || asOf >= m_history->storeRevision()) return -1;
    const double x = m_axis.flagOf(asOf, m_pitch * 0.36);
    const bool isCompacted = m_axis.horizon > 0 && asOf < m_history->past().compactRevision;
    return isCompacted ? std::min(x, m_axis.horizon - m_pitch * 0.1) : x;
}

void KeyAxisItem::setHistory(KeyHistory* history) {
    if (history == m_history) return;
    if (m_history) m_history->disconnect(this);
    m_history = history;
    layOut();
    if (history) {
        connect(history, &KeyHistory::advanced, this, &KeyAxisItem::layOut);
        connect(history, &KeyHistory::asOfChanged, this, &KeyAxisItem::flagChanged);
        connect(history, &KeyHistory::keyChanged, this, [this] { m_shift = 0; });
        connect(history, &KeyHistory::pairChanged, this, &KeyAxisItem::revealSelection);
    }
    emit changed();
}

double KeyAxisItem::boxWidth(double version) const {
    const int digits = std::min(static_cast<int>(QString::number(version, 'f', 0).size()), maxDigits());
    return std::max(m_size, digits * m_digitWidth + m_size / 4);
}

void KeyAxisItem::drawMark(ShapeList& shapes, const KeyAxis::Mark& mark) const {
    const Palette& palette = Theme::instance()->color();
    const qreal half = m_size / 2;
    const QPointF middle(mark.x, m_line);
    const qreal box = boxWidth(static_cast<double>(mark.version));
    const QRectF square(middle.x() - box / 2, middle.y() - half, box, m_size);
    switch (mark.kind) {
        case KeyAxis::Mark::Kind::put: {
            const auto revision = static_cast<double>(mark.revision);
            const bool b = revision == m_history->b(), a = revision == m_history->a();
            shapes.roundRect(square, half * 0.4, b ? palette.accent : palette.sunken);
            shapes.roundFrame(square, half * 0.4, a ? 3 : 2, palette.accent);
            break;
        }
        case KeyAxis::Mark::Kind::deletion: {
            const qreal arm = half * 0.36;
            shapes.disc(middle, half, palette.sunken);
            shapes.ring(middle, half - 1, 2, palette.danger);
            shapes.line(middle - QPointF(arm, arm), middle + QPointF(arm, arm), 2, palette.danger);
            shapes.line(middle - QPointF(arm, -arm), middle + QPointF(arm, -arm), 2, palette.danger);
            break;
        }
        case KeyAxis::Mark::Kind::gone:
            shapes.rect(square, palette.panel);
            shapes.dashedFrame(square, 1.5, palette.dim);
            break;
    }
}

void KeyAxisItem::draw(ShapeList& shapes) {
    if (!m_history) return;
    const Palette& palette = Theme::instance()->color();
    const KeyAxis& axis = m_axis;
    if (axis.horizon > 0) {
        hatchRect(shapes, QRectF(0, 0, axis.horizon, height()), withAlpha(palette.strongLine, 0.55F));
        shapes.dashedLine({axis.horizon, 0}, {axis.horizon, height()}, 1.5, 4, 3, palette.warning);
    }
    for (const KeyAxis::Generation& one : axis.generations) {
        const QRectF band(one.from, m_line - 2.5, std::max(1.0, one.to - one.from), 5);
        shapes.rect(band, withAlpha(palette.accent, one.last == 0 ? 0.55F : 0.3F));
        if (one.begunEarlier)
            shapes.dashedLine({std::max(0.0, one.from - m_size * 1.4), m_line}, {one.from, m_line}, 3, 4, 4,
                              withAlpha(palette.accent, 0.5F));
    }
    for (const KeyAxis::Lease& lease : axis.leases)
        shapes.roundRect(QRectF(lease.from, height() - 3, std::max(4.0, lease.to - lease.from), 3), 1.5, palette.vote);
    for (const KeyAxis::Mark& mark : axis.marks) drawMark(shapes, mark);
}

LeaseRing::LeaseRing(QQuickItem* parent) : ShapeItem(parent) {
    connect(this, &LeaseRing::changed, this, [this] { redraw(); });
    connect(Theme::instance(), &Theme::changed, this, [this] { redraw(); });
}

void LeaseRing::draw(ShapeList& shapes) {
    const Palette& palette = Theme::instance()->color();
    const QPointF middle(width() / 2, height() / 2);
    const qreal line = std::max(2.0, width() * 0.16), radius = width() / 2 - line / 2;
    shapes.ring(middle, radius, line, palette.track);
    const qreal sweep = 360 * std::clamp(m_share, 0.0, 1.0);
    if (sweep > 0) shapes.arc(middle, radius, line, 0, sweep, palette.vote);
}

}  // namespace raftarium::gui
