// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/layout_plan.h"

#include "gui/kit/canvas/view_metrics.h"

#include <QtMath>

#include <algorithm>
#include <cmath>
#include <limits>

namespace raftarium::gui {

namespace {

constexpr qreal kFar = std::numeric_limits<qreal>::max();
constexpr qreal kRoomMost = 30;         // what room between the nodes counts at most
constexpr qreal kFullRingShare = 0.15;  // the product of the radii of a ring that fills a phone, as a share of its area

// Seen from the disc's centre; `out` is 1 for nodes on the right, -1 on the left.
QRectF blockAt(BlockSide side, qreal out, const QSizeF& block, qreal reach, qreal crown, qreal inset) {
    const qreal w = block.width(), h = block.height();
    const qreal beside = out > 0 ? reach : -reach - w;
    switch (side) {
        case BlockSide::beside:
            return {beside, -h / 2, w, h};
        case BlockSide::besideHigh:
            return {beside, -reach, w, h};
        case BlockSide::besideLow:
            return {beside, reach - h, w, h};
        case BlockSide::below:
            return {-w / 2, reach, w, h};
        case BlockSide::belowOut:
            return {out > 0 ? -inset : inset - w, reach, w, h};
        case BlockSide::above:
            return {-w / 2, -reach - crown - h, w, h};
        case BlockSide::aboveOut:
            return {out > 0 ? -inset : inset - w, -reach - crown - h, w, h};
    }
    return {};
}

// The largest radius with which all spans [factor * radius + low, factor * radius + high] fit into `room`; negative if
// none does.
struct Span {
    qreal factor, low, high;
};
qreal radiusFor(const std::vector<Span>& spans, qreal room) {
    qreal radius = kFar;
    for (const Span& a : spans)
        for (const Span& b : spans) {
            const qreal left = room - (a.high - b.low);
            const qreal apart = a.factor - b.factor;
            if (left < 0 && apart > -1e-6) return -1;
            if (apart > 1e-6 && left < radius * apart) radius = left / apart;
        }
    return radius;
}
qreal shiftFor(const std::vector<Span>& spans, qreal radius, qreal from, qreal to) {
    qreal low = kFar, high = -kFar;
    for (const Span& span : spans) {
        low = std::min(low, span.factor * radius + span.low);
        high = std::max(high, span.factor * radius + span.high);
    }
    return (from + to - low - high) / 2;
}

// A search calls this too often for std::hypot.
qreal distance(QPointF a, QPointF b) {
    const QPointF way = b - a;
    return std::sqrt(way.x() * way.x() + way.y() * way.y());
}

// The room below the strip, for the dots of applied entries or for a note.
qreal dotsHeight(const StageLayout& layout, const StageMetrics& m) {
    if (m.cellNotes) return std::ceil(1.7 * m.text);
    if (layout.detail != NodeDetail::full) return 9 * m.unit;
    return std::max(14 * m.unit, std::ceil(layout.cell * 0.34 + 2 * m.unit));
}

QSizeF logSize(const StageLayout& layout, const StageMetrics& m) {
    return {layout.columns * (layout.cell + layout.cellGap) - layout.cellGap,
            layout.rulerHeight + layout.cell + dotsHeight(layout, m)};
}

QSizeF blockSize(const StageLayout& layout, const StageMetrics& m) {
    const QSizeF log = logSize(layout, m);
    switch (layout.detail) {
        case NodeDetail::full:
            return {std::max(log.width(), m.text * (m.values ? 11 : 14.4)), 2 * m.line() + log.height()};
        case NodeDetail::shortWords:
        case NodeDetail::noRuler:
            return {std::max(log.width(), m.text * 7.4), m.line() + log.height()};
        case NodeDetail::logOnly:
            return log;
        case NodeDetail::noLog:
            return {m.text * 7.4, m.line()};
        case NodeDetail::discOnly:
            break;
    }
    return {0, 0};
}

// The role is always the line closest to the disc, so a block above its disc has the reverse order.
void fillBlock(NodePlace& place, const QRectF& block, const StageLayout& layout, const StageMetrics& m) {
    if (layout.detail == NodeDetail::discOnly) return;
    place.block = block.translated(place.centre);
    place.block.moveTopLeft({std::round(place.block.x()), std::round(place.block.y())});
    const bool reversed = block.bottom() < -layout.ringRadius;
    qreal used = 0;
    const auto nextRow = [&](qreal height) {
        used += height;
        const qreal top = reversed ? place.block.bottom() - used : place.block.top() + used - height;
        return QRectF(place.block.x(), top, place.block.width(), height);
    };
    if (layout.detail != NodeDetail::logOnly) place.words = nextRow(m.line());
    if (layout.columns == 0) return;
    const QSizeF log = logSize(layout, m);
    place.log = nextRow(log.height());
    place.strip = place.nearDisc(
        {place.log.x(), std::round(place.log.y() + layout.rulerHeight), place.log.width(), layout.cell}, log.width());
    if (layout.detail == NodeDetail::full) place.meter = nextRow(m.line());
}

// The room between the nearest two discs; negative if one covers another, or one or its crown the switches.
qreal gapOf(const StageLayout& layout) {
    qreal gap = kFar;
    for (std::size_t a = 0; a < layout.places.size(); ++a) {
        const QPointF& centre = layout.places[a].centre;
        const qreal half = layout.discRadius * 0.4, crown = layout.ringRadius + layout.discRadius * 0.5;
        if (discTouches(centre, layout.ringRadius + 4 * layout.unit, layout.corner)) return -1;
        if (QRectF(centre.x() - half, centre.y() - crown, 2 * half, crown).intersects(layout.corner)) return -1;
        for (std::size_t b = a + 1; b < layout.places.size(); ++b)
            gap = std::min(gap, distance(layout.places[a].centre, layout.places[b].centre) - 2 * layout.ringRadius);
    }
    return gap;
}

// Whether no block covers anything, and no link passes one.
bool blocksAreClear(const StageLayout& layout) {
    const qreal u = layout.unit, lane = layout.laneOffset + layout.messageRadius;
    const auto& places = layout.places;
    // On a phone, one node's log can end up right above another's, and they must not read as one block.
    const qreal apart = layout.meterRow.isNull() ? 4 * u : 1.7 * layout.text;
    for (std::size_t a = 0; a < places.size(); ++a) {
        const QRectF& block = places[a].block;
        if (block.isNull()) continue;
        if (block.adjusted(-4 * u, -4 * u, 4 * u, 4 * u).intersects(layout.corner)) return false;
        const QRectF roomy = block.adjusted(-7 * u, -apart, 7 * u, apart);
        for (std::size_t b = 0; b < places.size(); ++b) {
            if (b > a && roomy.intersects(places[b].block)) return false;
            if (b != a && discTouches(places[b].centre, layout.ringRadius + 10 * u, block)) return false;
            // No link leaves the polygon of the nodes.
            const QPointF from = places[b].centre, to = places[(b + 1) % places.size()].centre;
            if (places.size() > 1 && touches(from, to, block.adjusted(-lane, -lane, lane, lane))) return false;
        }
    }
    return true;
}

}  // namespace

bool discTouches(QPointF centre, qreal radius, const QRectF& rect) {
    const QPointF nearest(std::clamp(centre.x(), rect.left(), rect.right()),
                          std::clamp(centre.y(), rect.top(), rect.bottom()));
    return distance(centre, nearest) < radius;
}

bool touches(QPointF a, QPointF b, const QRectF& rect) {
    qreal from = 0, to = 1;  // the part of the way that is inside, by Liang and Barsky
    const auto cut = [&](qreal step, qreal room) {
        if (step == 0) return room >= 0;
        const qreal at = room / step;
        if (step < 0)
            from = std::max(from, at);
        else
            to = std::min(to, at);
        return from <= to;
    };
    const QPointF way = b - a;
    return cut(-way.x(), a.x() - rect.left()) && cut(way.x(), rect.right() - a.x()) &&
           cut(-way.y(), a.y() - rect.top()) && cut(way.y(), rect.bottom() - a.y());
}

std::vector<NodeDirection> nodeDirections(int nodes) {
    std::vector<NodeDirection> all;
    const qreal start = nodes % 2 == 0 ? -180.0 / nodes : 0;
    for (int i = 0; i < nodes; ++i) {
        const qreal radians = qDegreesToRadians(start + 360.0 * i / nodes);
        const qreal x = std::sin(radians), up = std::cos(radians);
        all.push_back({x, -up, up > 0.99 ? 0U : up > 0.4 ? 1U : up > -0.4 ? 2U : 3U});
    }
    return all;
}

bool isPhoneStage(const QSizeF& size, const StageMetrics& metrics) {
    return isNarrow(size) && metrics.corner.isEmpty() && !metrics.withoutLogs;
}

qreal LayoutPlan::scoreMost(qreal unit) const {
    return disc / unit + 4.5 * std::min(columns, 6) + 1.2 * std::max(0, columns - 6) + kRoomMost;
}

std::optional<PlannedLayout> tryPlan(const LayoutPlan& plan, const QSizeF& size, const std::vector<NodeDirection>& ways,
                                     const StageMetrics& m) {
    const std::size_t nodes = ways.size();
    const qreal u = m.unit;
    StageLayout layout;
    layout.detail = plan.detail;
    layout.size = size;
    layout.unit = u;
    layout.text = static_cast<int>(std::lround(m.text));
    layout.columns = plan.detail <= NodeDetail::logOnly ? plan.columns : 0;
    layout.discRadius = std::round(plan.disc);
    layout.ringRadius = layout.discRadius + std::max(8.0, layout.discRadius * 0.24);
    const qreal cellLeast = m.text * (plan.detail == NodeDetail::logOnly ? 1.35 : 1.6);
    layout.cell =
        std::round(std::clamp(layout.discRadius * (m.values ? 0.5 : 0.6), cellLeast, (nodes == 1 ? 60 : 44) * u));
    layout.cellGap = std::round(std::max(3.0, layout.cell * 0.12));
    layout.rulerHeight = plan.detail <= NodeDetail::shortWords && !m.values ? std::round(m.text * 1.2) : 0;
    layout.messageRadius = std::clamp(layout.discRadius * 0.24, 8 * u, 14 * u);
    layout.laneOffset = layout.messageRadius * 0.75;
    layout.clientRadius = std::clamp(layout.discRadius * 0.36, 15 * u, 21 * u);
    layout.corner = {QPointF(0, 0), m.corner};
    layout.legend = {0, size.height() - m.bottom, size.width(), m.bottom};
    const bool phone = isPhoneStage(size, m);
    if (phone) layout.corner = layout.meterRow = {0, 0, size.width(), std::ceil(1.25 * m.line())};

    const qreal crown = layout.discRadius * 0.5, reach = layout.ringRadius + 9 * u, edge = 12 * u;
    const qreal top = m.above + (plan.underSwitches || phone ? layout.corner.height() : edge * 0.75),
                bottom = size.height() - m.bottom - m.below - edge * 0.75;
    const QSizeF block = blockSize(layout, m);
    // Beside the board, a label starts at the middle of its disc, unless the ring needs that width.
    const qreal inset = (!m.withoutLogs ? 0.35 : isNarrow(size) ? 0.7 : 0) * reach;
    std::vector<QRectF> blocks;
    std::vector<Span> across, down;
    blocks.reserve(nodes);
    across.reserve(nodes);
    down.reserve(nodes);
    for (const NodeDirection& way : ways) {
        const QRectF own = blockAt(plan.sides[way.group], way.x >= -1e-6 ? 1 : -1, block, reach, crown, inset);
        const qreal ring = layout.ringRadius + 7 * u;
        const QRectF disc(-ring, -ring - crown, 2 * ring, 2 * ring + crown);
        const QRectF whole = plan.detail == NodeDetail::discOnly ? disc : disc.united(own);
        blocks.push_back(own);
        across.push_back({way.x, whole.left(), whole.right()});
        down.push_back({way.y, whole.top(), whole.bottom()});
    }
    const qreal left = edge + std::max(m.left, plan.aside * m.corner.width()), right = size.width() - edge - m.right;
    qreal radiusX = radiusFor(across, right - left);
    if (radiusX < 0) return std::nullopt;
    qreal radiusY = radiusFor(down, bottom - top);
    if (radiusY < 0) return std::nullopt;
    if (nodes == 1) radiusX = radiusY = 0;
    // Many need a flatter ellipse, so that those at its sides stand apart.
    const qreal flat = nodes == 2 ? kFar : nodes < 7 ? 1.9 : 2.6;
    radiusX = std::min({radiusX, radiusY * flat, layout.ringRadius * (nodes == 2 ? 3.6 : nodes < 7 ? 7 : 10)});
    radiusY = std::min(radiusY, radiusX * plan.maxStretch);
    layout.middle = {shiftFor(across, radiusX, left, right), shiftFor(down, radiusY, top, bottom)};
    layout.places.resize(nodes);
    for (std::size_t i = 0; i < nodes; ++i) {
        const QPointF centre = layout.middle + QPointF(ways[i].x * radiusX, ways[i].y * radiusY);
        layout.places[i].centre = {std::round(centre.x()), std::round(centre.y())};
    }
    const qreal gap = gapOf(layout);
    const qreal gapLeast = plan.detail == NodeDetail::full ? 5 : plan.detail == NodeDetail::discOnly ? 0 : 2.6;
    if (gap < gapLeast * layout.messageRadius) return std::nullopt;
    for (std::size_t i = 0; i < nodes; ++i) fillBlock(layout.places[i], blocks[i], layout, m);
    if (!blocksAreClear(layout)) return std::nullopt;
    for (std::size_t i = 0; i < nodes; ++i)
        layout.places[i].degrees = qRadiansToDegrees(std::atan2(ways[i].x, -ways[i].y));
    qreal room = nodes == 1 ? 0 : std::min(gap / u, 150.0) * 0.12 + std::min(12.0, (radiusX + radiusY) / u * 0.02);
    if (phone) room = kRoomMost * std::min(1.0, radiusX * radiusY / (kFullRingShare * size.width() * size.height()));
    return PlannedLayout{std::move(layout), plan.scoreMost(u) - kRoomMost + room};
}

}  // namespace raftarium::gui
