// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/wal_strip.h"

#include "gui/kit/theme/theme.h"

#include <algorithm>

namespace raftarium::gui {

using inspect::WalMark;
using inspect::WalRecordKind;

WalStrip::WalStrip(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, [this] { redraw(); });
}

void WalStrip::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    if (log) {
        connect(log, &WalModel::stateChanged, this, [this] { redraw(); });
        connect(log, &WalModel::chosenChanged, this, [this] { redraw(); });
    }
    emit changed();
    redraw();
}

void WalStrip::setMoment(DiskMoment* moment) {
    if (moment == m_moment) return;
    if (m_moment) m_moment->disconnect(this);
    m_moment = moment;
    if (moment) connect(moment, &DiskMoment::changed, this, [this] { redraw(); });
    emit changed();
    redraw();
}

void WalStrip::setSegment(double segment) {
    const auto wanted = static_cast<std::uint64_t>(std::max(0.0, segment));
    if (wanted == m_segment) return;
    m_segment = wanted;
    emit changed();
    redraw();
}

double WalStrip::offsetAt(qreal x) const {
    if (!m_log || width() <= 0) return 0;
    const auto used = static_cast<double>(m_log->log().bytesRead(m_segment));
    return std::clamp(x / width(), 0.0, 1.0) * std::max(0.0, used - 1);
}

QColor WalStrip::colorOf(const WalMark& mark) const {
    const Palette& palette = Theme::instance()->color();
    if (!mark.crcOk) return palette.danger;
    if (mark.kind == WalRecordKind::entry) return palette.termFill(mark.term);
    return mark.kind == WalRecordKind::state ? palette.strongLine : palette.dim;
}

void WalStrip::drawRecords(ShapeList& shapes, const inspect::WalMarkList& marks, std::size_t first, std::size_t end) {
    const qreal scale = width() / static_cast<qreal>(marks[end - 1].end());
    const qreal unit = Theme::instance()->u();
    if (static_cast<qreal>(end - first) < width() / 4) {
        for (std::size_t i = first; i < end; ++i) {
            const qreal wide = marks[i].bytes * scale, gap = wide > 5 * unit ? 1.2 * unit : 0.4;
            shapes.roundRect({static_cast<qreal>(marks[i].offset) * scale, 0, std::max(0.6, wide - gap), height()},
                             std::min(3 * unit, wide / 4), colorOf(marks[i]));
        }
        return;
    }
    // More records than pixels: each stretch of pixels has the colour of the record at its middle.
    QColor color;
    qreal begin = 0;
    for (qreal x = 0; x < width(); ++x) {
        const auto offset = static_cast<std::uint64_t>((x + 0.5) / scale);
        const std::size_t at = std::max(marks.countBefore(m_segment, offset + 1), first + 1) - 1;
        const QColor here = colorOf(marks[at]);
        if (here == color) continue;
        if (x > begin) shapes.rect({begin, 0, x - begin, height()}, color);
        color = here;
        begin = x;
    }
    shapes.rect({begin, 0, width() - begin, height()}, color);
}

void WalStrip::draw(ShapeList& shapes) {
    const Palette& palette = Theme::instance()->color();
    const qreal unit = Theme::instance()->u();
    shapes.roundRect({0, 0, width(), height()}, 3 * unit, palette.track);
    if (!m_log) return;
    const auto& marks = m_log->log().marks();
    const std::size_t first = marks.countBefore(m_segment, 0), end = marks.countBefore(m_segment + 1, 0);
    if (first == end) return;
    drawRecords(shapes, marks, first, end);
    const qreal scale = width() / static_cast<qreal>(marks[end - 1].end());
    const auto chosen = m_log->chosen();
    if (chosen >= static_cast<double>(first) && chosen < static_cast<double>(end)) {
        const WalMark mark = marks[static_cast<std::size_t>(chosen)];
        const qreal wide = std::max(5 * unit, mark.bytes * scale);
        const qreal middle = (static_cast<qreal>(mark.offset) + mark.bytes / 2.0) * scale;
        const QRectF box(std::clamp(middle - wide / 2, 0.0, width() - wide), 0, wide, height());
        shapes.roundFrame(box.adjusted(-2 * unit, 0, 2 * unit, 0), 3 * unit, 2.5 * unit, palette.accent);
    }
    if (m_moment && m_moment->any() && static_cast<std::uint64_t>(m_moment->segment()) == m_segment) {
        const qreal x = std::min(width() - unit, m_moment->offset() * scale);
        shapes.rect({x - unit, 0, 2 * unit, height()}, m_moment->ended() ? palette.danger : palette.accent);
    }
}

}  // namespace raftarium::gui
