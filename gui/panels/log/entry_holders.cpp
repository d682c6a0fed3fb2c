// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/log/entry_holders.h"

#include "gui/kit/glyphs/entry_cell.h"
#include "gui/kit/theme/theme.h"

#include <algorithm>

namespace raftarium::gui {

EntryHolders::EntryHolders(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, [this] { redraw(); });
}

void EntryHolders::setHolders(const QString& holders) {
    if (holders == m_holders) return;
    m_holders = holders;
    emit changed();
    redraw();
}

void EntryHolders::setTerm(double term) {
    if (term == m_term) return;
    m_term = term;
    emit changed();
    redraw();
}

void EntryHolders::draw(ShapeList& shapes) {
    if (m_holders.isEmpty()) return;
    const Palette& palette = Theme::instance()->color();
    const qreal pitch = width() / static_cast<qreal>(m_holders.size());
    const qreal size = std::min(pitch * 0.72, height() * 0.56);
    for (qsizetype i = 0; i < m_holders.size(); ++i) {
        const char letter = m_holders[i].toLatin1();
        EntryLook look;
        look.term = static_cast<std::uint64_t>(m_term);
        look.applied = letter == 'a';
        look.state = letter == '.' || letter == 'x' ? EntryState::missing
                     : letter == '-'                ? EntryState::compacted
                     : letter == 'l'                ? EntryState::inLog
                     : letter == 'd'                ? EntryState::onDisk
                                                    : EntryState::committed;
        const QRectF cell(pitch * (static_cast<qreal>(i) + 0.5) - size / 2, height() * 0.44 - size / 2, size, size);
        if (letter == '?') {
            shapes.disc(cell.center(), size * 0.14, palette.dim);
            continue;
        }
        drawEntry(shapes, look, cell, palette);
        if (letter != 'x') continue;
        const qreal inner = size * 0.24;
        shapes.line(cell.topLeft() + QPointF(inner, inner), cell.bottomRight() - QPointF(inner, inner), size * 0.1,
                    palette.danger);
        shapes.line(cell.topRight() + QPointF(-inner, inner), cell.bottomLeft() + QPointF(inner, -inner), size * 0.1,
                    palette.danger);
    }
}

}  // namespace raftarium::gui
