// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/timeline/draw_timeline.h"

#include <cmath>

namespace raftarium::gui {

namespace {

using observe::ProcessState;
using observe::RoleSpan;
using observe::Tick;
using observe::TickKind;
using observe::TimeNs;

void drawSpans(ShapeList& shapes, const TimelineFrame& frame, const std::vector<RoleSpan>& spans, qreal y,
               qreal height) {
    const Palette& p = frame.palette;
    const TimeNs last = frame.at(frame.size.width());
    for (auto span = firstVisible(spans, frame.at(0)); span != spans.end() && span->fromNs < last; ++span) {
        const auto [left, right] = frame.reach(span->fromNs, span->toNs);
        if (right <= left) continue;
        const QRectF bar(left, y, std::max(1.0, right - left - 0.5), height);
        if (span->process == ProcessState::stopped) {
            shapes.rect({bar.left(), std::round(y + height / 2), bar.width(), 1}, p.strongLine);
            continue;
        }
        // An outline shows that the role is unknown. The node may well be running.
        if (span->process == ProcessState::unreachable || !span->hasRole) {
            const QColor edge = span->process == ProcessState::unreachable ? withAlpha(p.warning, 0.7F) : p.strongLine;
            shapes.dashedFrame(bar, 1, edge);
            continue;
        }
        // The height of the bar shows the role: full for a leader, thin for a follower.
        const QColor fill = p.termFill(span->term);
        const float strength = !span->known || span->process == ProcessState::paused ? 0.25F : 1.0F;
        if (span->role == observe::Role::leader) {
            shapes.rect(bar, withAlpha(fill, strength));
            shapes.rect({bar.left(), bar.top(), bar.width(), 1}, p.termEdge(span->term));
            shapes.rect({bar.left(), bar.bottom() - 1, bar.width(), 1}, p.termEdge(span->term));
        } else if (span->role == observe::Role::candidate || span->role == observe::Role::preCandidate) {
            for (int x = 0; x < bar.width(); x += 5)
                shapes.rect({bar.left() + x, bar.top(), std::min(3.0, bar.width() - x), height},
                            withAlpha(p.vote, strength));
        } else {
            const qreal thin = std::max(2.0, std::round(height * 0.45));
            shapes.rect({bar.left(), std::round(y + (height - thin) / 2), bar.width(), thin},
                        withAlpha(fill, strength * 0.62F));
        }
    }
}

void drawCross(ShapeList& shapes, const TimelineFrame& frame, QPointF middle, qreal r) {
    const QColor& color = frame.palette.danger;
    shapes.line(middle - QPointF(r, r), middle + QPointF(r, r), 2 * frame.unit, color);
    shapes.line(middle - QPointF(r, -r), middle + QPointF(r, -r), 2 * frame.unit, color);
}

// All but the plain ones, of which there may be thousands in a pixel.
void drawTick(ShapeList& shapes, const TimelineFrame& frame, TickKind kind, qreal x, qreal y, qreal height) {
    const Palette& p = frame.palette;
    if (kind == TickKind::crash) {
        drawCross(shapes, frame, {x, y + height / 2}, 4 * frame.unit);
    } else if (kind == TickKind::start) {
        const QPointF sign[] = {{x, y - 1}, {x + 6 * frame.unit, y + height / 2}, {x, y + height + 1}};
        shapes.convex(sign, p.accent);
    } else if (kind == TickKind::lost) {
        shapes.rect({x, y - 2, 2 * frame.unit, height + 4}, p.warning);
    } else if (kind == TickKind::election) {
        shapes.rect({x, y - 2, 2 * frame.unit, height + 4}, p.vote);
    }
}

bool isPlain(TickKind kind) { return kind == TickKind::fsync || kind == TickKind::commit || kind == TickKind::fault; }

void drawTicks(ShapeList& shapes, const TimelineFrame& frame, const std::vector<Tick>& ticks, qreal y, qreal height) {
    const auto from = [&](TimeNs time) {
        return std::lower_bound(ticks.begin(), ticks.end(), time,
                                [](const Tick& one, TimeNs at) { return one.atNs < at; });
    };
    const TimeNs last = frame.at(frame.size.width());
    const qreal apart = 3;
    TimeNs nextSyncNs = 0;
    for (auto tick = from(frame.at(0)); tick != ticks.end() && tick->atNs <= last; ++tick) {
        if (tick->kind == TickKind::fsync && tick->atNs >= nextSyncNs) {
            const qreal x = std::round(frame.x(tick->atNs));
            shapes.rect({x, y - 1, 1, height + 2}, withAlpha(frame.palette.text, 0.55F));
            nextSyncNs = frame.at(x + apart);
        } else if (!isPlain(tick->kind)) {
            drawTick(shapes, frame, tick->kind, std::round(frame.x(tick->atNs)), y, height);
        }
    }
}

}  // namespace

void drawLane(ShapeList& shapes, const TimelineFrame& frame, observe::NodeId id, qreal y, qreal height) {
    const auto spans = frame.timeline.lanes().find(id);
    if (spans != frame.timeline.lanes().end()) drawSpans(shapes, frame, spans->second, y, height);
    const auto ticks = frame.timeline.ticks().find(id);
    if (ticks != frame.timeline.ticks().end()) drawTicks(shapes, frame, ticks->second, y, height);
}

void drawClients(ShapeList& shapes, const TimelineFrame& frame, qreal y, qreal height) {
    const Palette& p = frame.palette;
    const observe::ClientLane& lane = frame.timeline.clients();
    const auto count = static_cast<TimeNs>(lane.columns().size());
    const auto slotOf = [&](TimeNs time) {
        return std::clamp<TimeNs>((time - lane.beginNs()) / lane.widthNs(), 0, count);
    };
    const auto until = slotOf(frame.at(frame.size.width()) + lane.widthNs());
    // Without seams between the columns, and under their bars.
    const QColor ground = withAlpha(p.warning, 0.35F);
    for (TimeNs i = slotOf(frame.at(0)), from = i; i <= until; ++i) {
        if (i < until && lane.columns()[static_cast<std::size_t>(i)].waiting > 0) continue;
        const qreal left = frame.x(lane.beginNs() + from * lane.widthNs());
        if (i > from) shapes.rect({left, y, frame.x(lane.beginNs() + i * lane.widthNs()) - left, height}, ground);
        from = i + 1;
    }
    for (TimeNs i = slotOf(frame.at(0)); i < until;) {
        const qreal left = std::floor(frame.x(lane.beginNs() + i * lane.widthNs()));
        observe::ClientLane::Slot column;
        qreal right = left;
        for (; i < until && right - left < 2; ++i) {
            const observe::ClientLane::Slot& slot = lane.columns()[static_cast<std::size_t>(i)];
            column.answered += slot.answered;
            column.failed += slot.failed;
            column.slowestNs = std::max(column.slowestNs, slot.slowestNs);
            right = frame.x(lane.beginNs() + (i + 1) * lane.widthNs());
        }
        const qreal width = std::max(1.0, std::min(right - left - 0.5, 5 * frame.unit));
        if (column.answered > 0) {
            // From half a millisecond to five seconds.
            const double share = std::log10(std::max<double>(5e5, static_cast<double>(column.slowestNs)) / 5e5) / 4;
            const qreal tall = std::round(2 * frame.unit + std::min(1.0, share) * (height - 2 * frame.unit));
            shapes.rect({left, y + height - tall, width, tall}, p.client);
        }
        if (column.failed > 0) shapes.rect({left, y, std::max(2.0, width), height}, p.danger);
    }
    if (const TimeNs since = lane.waitingSinceNs(); since > 0 && frame.edgeNs - since > lane.widthNs()) {
        const auto [left, right] = frame.reach(since, 0);
        if (right > left) shapes.rect({left, y, right - left, height}, ground);
    }
}

void drawSigns(ShapeList& shapes, const TimelineFrame& frame, qreal y, qreal height) {
    const qreal middle = y + height / 2, half = 5 * frame.unit;
    const TimeNs first = frame.at(0), last = frame.at(frame.size.width());
    for (const Tick& tick : frame.timeline.signs()) {
        if (tick.atNs < first || tick.atNs > last) continue;
        const qreal x = std::round(frame.x(tick.atNs));
        if (tick.kind == TickKind::election) {
            const QPointF sign[] = {{x, middle - half}, {x + half, middle}, {x, middle + half}, {x - half, middle}};
            shapes.convex(sign, frame.palette.vote);
        } else if (tick.kind == TickKind::crash) {
            drawCross(shapes, frame, {x, middle}, 4 * frame.unit);
        } else {
            shapes.rect({x, y, 2 * frame.unit, height}, frame.palette.warning);
        }
    }
}

}  // namespace raftarium::gui
