// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/free_place.h"

#include "gui/views/ring/layout_plan.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

std::optional<QPointF> freePlace(const StageLayout& layout, const QSizeF& size, QPointF near,
                                 const std::vector<QRectF>& more,
                                 const std::function<bool(const QRectF& place)>& suits) {
    const qreal u = layout.unit, step = 14 * u, margin = 6 * u;
    std::vector<QRectF> taken = layout.taken();
    taken.insert(taken.end(), more.begin(), more.end());
    const auto linksUnder = [&](const QRectF& rect) {
        int count = 0;
        for (std::size_t a = 0; a < layout.places.size(); ++a)
            for (std::size_t b = a + 1; b < layout.places.size(); ++b)
                count += touches(layout.places[a].centre, layout.places[b].centre, rect);
        return count;
    };
    // Discs and texts between the place and what stands there.
    const auto passed = [&](const QRectF& rect) {
        const QPointF nearest(std::clamp(near.x(), rect.left(), rect.right()),
                              std::clamp(near.y(), rect.top(), rect.bottom()));
        return std::count_if(taken.begin(), taken.end(), [&](const QRectF& one) {
            return !one.isEmpty() && !one.contains(near) && touches(near, nearest, one);
        });
    };
    std::optional<QPointF> best;
    qreal bestCost = 0;
    for (qreal y = margin; y + size.height() <= layout.size.height() - margin; y += step)
        for (qreal x = margin; x + size.width() <= layout.size.width() - margin; x += step) {
            const QRectF rect({x, y}, size);
            const QPointF away = rect.center() - near;
            qreal cost = std::hypot(away.x(), away.y());
            if (best && cost >= bestCost) continue;
            const QRectF roomy = rect.adjusted(-margin, -margin, margin, margin);
            if (std::any_of(taken.begin(), taken.end(), [&](const QRectF& one) { return one.intersects(roomy); }))
                continue;
            cost += 240 * u * linksUnder(rect.adjusted(0, 3, 0, -3));
            if (best && cost >= bestCost) continue;
            cost += 160 * u * static_cast<qreal>(passed(rect));
            if (best && cost >= bestCost) continue;
            if (suits && !suits(rect)) continue;
            best = QPointF(x, y);
            bestCost = cost;
        }
    return best;
}

}  // namespace raftarium::gui
