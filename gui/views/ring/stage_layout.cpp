// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/stage_layout.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

QRectF NodePlace::nearDisc(const QRectF& row, qreal width) const {
    if (width >= row.width()) return row;
    return {std::clamp(std::round(centre.x() - width / 2), row.left(), row.right() - width), row.top(), width,
            row.height()};
}

QRectF WatchSlot::tagPath() const {
    if (tag.isEmpty()) return {};
    const QPointF half(tag.width() / 2, tag.height() / 2);
    return QRectF(from - half, tag).united(QRectF(to - half, tag));
}

QRectF StageLayout::cellRect(std::size_t place, int column) const {
    const QRectF& strip = places[place].strip;
    return {strip.left() + column * (cell + cellGap), strip.top(), cell, cell};
}

std::vector<QRectF> StageLayout::taken() const {
    std::vector<QRectF> all{corner, legend};
    const qreal reach = ringRadius + 8 * unit;
    for (const NodePlace& place : places) {
        const qreal crown = discRadius * 0.4;
        all.emplace_back(place.centre.x() - reach, place.centre.y() - reach - crown, 2 * reach, 2 * reach + crown);
        if (!place.block.isNull()) all.push_back(place.block);
        for (const WatchSlot& slot : place.watchSlots)
            for (const QRectF& area : slot.areas())
                if (!area.isNull()) all.push_back(area);
    }
    for (const ClientPlace& client : clients)
        if (!client.card.isNull()) all.push_back(client.card);
    return all;
}

}  // namespace raftarium::gui
