// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/partition_shape.h"

#include "gui/views/ring/link_state.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>

namespace raftarium::gui {

std::vector<std::size_t> placesBySide(const std::vector<std::vector<std::size_t>>& groups) {
    std::vector<std::vector<std::size_t>> sorted = groups;
    std::sort(sorted.begin(), sorted.end());
    std::vector<std::size_t> wanted;  // the side at each place
    for (std::size_t side = 0; side < sorted.size(); ++side) wanted.insert(wanted.end(), sorted[side].size(), side);
    std::vector<std::size_t> sideOf(wanted.size()), best;
    for (std::size_t side = 0; side < sorted.size(); ++side)
        for (const std::size_t place : sorted[side]) sideOf[place] = side;
    int mostKept = -1;
    for (std::size_t turn = 0; turn < wanted.size(); ++turn) {
        const int kept =
            std::inner_product(wanted.begin(), wanted.end(), sideOf.begin(), 0, std::plus(), std::equal_to());
        if (kept > mostKept) best = wanted;
        mostKept = std::max(mostKept, kept);
        std::rotate(wanted.begin(), wanted.begin() + 1, wanted.end());
    }
    std::vector<std::size_t> order(best.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    for (std::size_t place = 0; place < order.size(); ++place)
        for (std::size_t other = place + 1; sideOf[order[place]] != best[place]; ++other)
            if (sideOf[order[other]] == best[place] && best[other] != best[place])
                std::swap(order[place], order[other]);
    return order;
}

namespace {

using Wall = std::vector<QPointF>;

QPointF unitOf(QPointF way, QPointF otherwise) {
    const qreal length = std::hypot(way.x(), way.y());
    return length > 1 ? way / length : otherwise;
}

// Where a wall before place `border` ends: outside the ellipse, short of anything written there.
QPointF borderEnd(const StageLayout& layout, std::size_t border) {
    const std::size_t count = layout.places.size();
    const QPointF between = (layout.places[(border + count - 1) % count].centre + layout.places[border].centre) / 2;
    const QPointF out = count == 2 ? QPointF(0, border == 0 ? -1 : 1) : unitOf(between - layout.middle, {0, -1});
    const qreal step = 4 * layout.unit, margin = 8 * layout.unit;
    const std::vector<QRectF> taken = layout.taken();
    const QRectF stage = QRectF(QPointF(), layout.size).adjusted(margin, margin, -margin, -margin);
    QPointF end = between;
    for (qreal way = 0; way < layout.ringRadius * 2.2; way += step) {
        const QPointF next = between + out * way;
        const auto covers = [&](const QRectF& one) {
            return one.adjusted(-margin, -margin, margin, margin).contains(next);
        };
        // Messages fly on both sides of the link: the wall reaches past them in any case.
        const bool needed = way <= 2 * layout.laneOffset;
        if (!needed && (!stage.contains(next) || std::any_of(taken.begin(), taken.end(), covers))) break;
        end = next;
    }
    return end;
}

Wall curve(QPointF from, QPointF bend, QPointF to) {
    Wall wall;
    constexpr int steps = 32;
    for (int k = 0; k <= steps; ++k) {
        const qreal t = static_cast<qreal>(k) / steps;
        wall.push_back(from * ((1 - t) * (1 - t)) + bend * (2 * t * (1 - t)) + to * (t * t));
    }
    return wall;
}

// Bent towards `inner` as far as it keeps clear of the discs.
Wall clearCurve(const StageLayout& layout, QPointF from, QPointF inner, QPointF to) {
    Wall best;
    qreal room = -1;
    for (const qreal share : {1.0, 0.7, 1.4, 0.4, 0.1}) {
        Wall wall = curve(from, (from + to) / 2 + (inner - (from + to) / 2) * share, to);
        qreal nearest = 1e9;
        for (const QPointF& point : wall)
            for (const NodePlace& place : layout.places)
                nearest = std::min(nearest, std::hypot(point.x() - place.centre.x(), point.y() - place.centre.y()));
        if (nearest > layout.ringRadius + 12 * layout.unit) return wall;
        if (nearest <= room) continue;
        room = nearest;
        best = std::move(wall);
    }
    return best;
}

}  // namespace

std::vector<std::vector<QPointF>> wallsFor(const std::vector<std::vector<std::size_t>>& groups,
                                           const StageLayout& layout) {
    std::vector<Wall> walls;
    const std::size_t count = layout.places.size();
    if (groups.size() < 2 || count < 2) return walls;
    std::vector<std::size_t> group(count, 0);
    for (std::size_t g = 0; g < groups.size(); ++g)
        for (const std::size_t place : groups[g])
            if (place < count) group[place] = g;
    std::vector<std::size_t> borders;  // a border stands before place i
    for (std::size_t i = 0; i < count; ++i)
        if (group[i] != group[(i + count - 1) % count]) borders.push_back(i);
    if (borders.size() < 2) return walls;
    if (borders.size() == 2) {
        walls.push_back(
            clearCurve(layout, borderEnd(layout, borders[0]), layout.middle, borderEnd(layout, borders[1])));
        return walls;
    }
    for (const std::size_t border : borders) {
        const QPointF end = borderEnd(layout, border);
        walls.push_back(curve(end, (end + layout.middle) / 2, layout.middle));
    }
    return walls;
}

std::vector<std::vector<std::size_t>> split(std::span<const QPointF> stroke, const StageLayout& layout,
                                            const QSizeF& size) {
    if (stroke.size() < 2) return {};
    const QPointF first = stroke.front();
    const QPointF last = stroke.back();
    const qreal length = std::hypot(last.x() - first.x(), last.y() - first.y());
    if (length < 20) return {};
    // Both ends go on in the direction of the whole stroke: a trembling hand at its end must not turn the wall around.
    const QPointF unit = (last - first) / length;
    const qreal far = 4 * (size.width() + size.height());
    const QPointF aside(-unit.y() * far, unit.x() * far);
    QPolygonF half;
    half << first - unit * far;
    for (const QPointF& point : stroke) half << point;
    half << last + unit * far << last + unit * far + aside << first - unit * far + aside;
    std::vector<std::size_t> inside, outside;
    for (std::size_t i = 0; i < layout.places.size(); ++i)
        (half.containsPoint(layout.places[i].centre, Qt::OddEvenFill) ? inside : outside).push_back(i);
    if (inside.empty() || outside.empty()) return {};
    return {inside, outside};
}

std::vector<std::vector<std::size_t>> refine(const std::vector<std::vector<std::size_t>>& first,
                                             const std::vector<std::vector<std::size_t>>& second,
                                             std::span<const QPointF> stroke, const StageLayout& layout) {
    const auto isCrossed = [&](const std::vector<std::size_t>& group) {
        std::vector<Wall> links;
        for (const std::size_t a : group)
            for (const std::size_t b : group)
                if (a < b) links.push_back({layout.places[a].centre, layout.places[b].centre});
        return crossing(stroke, links, -1) >= 0;
    };
    const bool isAnyCrossed = std::ranges::any_of(first, isCrossed);
    std::vector<std::vector<std::size_t>> refined;
    for (const auto& group : first) {
        if (isAnyCrossed && !isCrossed(group)) {
            refined.push_back(group);
            continue;
        }
        for (const auto& other : second) {
            std::vector<std::size_t> both;
            std::copy_if(group.begin(), group.end(), std::back_inserter(both),
                         [&](std::size_t i) { return std::find(other.begin(), other.end(), i) != other.end(); });
            if (!both.empty()) refined.push_back(std::move(both));
        }
    }
    return refined;
}

qreal crossing(std::span<const QPointF> path, const std::vector<std::vector<QPointF>>& walls, qreal none) {
    qreal nearest = 2;
    const auto cross = [](QPointF a, QPointF b) { return a.x() * b.y() - a.y() * b.x(); };
    for (std::size_t i = 0; i + 1 < path.size(); ++i)
        for (const auto& wall : walls)
            for (std::size_t k = 0; k + 1 < wall.size(); ++k) {
                const QPointF d = path[i + 1] - path[i];
                const QPointF e = wall[k + 1] - wall[k];
                const qreal base = cross(d, e);
                if (std::abs(base) < 1e-9) continue;
                const qreal t = cross(wall[k] - path[i], e) / base;
                const qreal s = cross(wall[k] - path[i], d) / base;
                if (t >= 0 && t <= 1 && s >= 0 && s <= 1)
                    nearest = std::min(nearest, (static_cast<qreal>(i) + t) / static_cast<qreal>(path.size() - 1));
            }
    return nearest > 1 ? none : nearest;
}

}  // namespace raftarium::gui
