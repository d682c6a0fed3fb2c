// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/timeline/draw_timeline.h"

#include <cmath>

namespace raftarium::gui {

using observe::TermSpan;
using observe::TimeNs;

void drawTape(ShapeList& shapes, const TimelineFrame& frame) {
    const Palette& p = frame.palette;
    const std::vector<TermSpan>& terms = frame.timeline.terms();
    const TimeNs last = frame.at(frame.size.width());
    for (auto span = firstVisible(terms, frame.at(0)); span != terms.end() && span->fromNs < last; ++span) {
        const auto [left, right] = frame.reach(span->fromNs, span->toNs);
        if (right - left < 5) {
            shapes.rect({std::floor(left), frame.tapeTop, std::max(1.0, std::floor(right - left)), frame.tapeHeight},
                        p.termFill(span->term));
            continue;
        }
        const QRectF band(left + 0.5, frame.tapeTop, std::max(1.0, right - left - 1), frame.tapeHeight);
        // Without a leader the term is an outline.
        shapes.roundRect(band, 3 * frame.unit,
                         span->leader ? p.termFill(span->term) : withAlpha(p.termFill(span->term), 0.45F));
        shapes.roundFrame(band, 3 * frame.unit, 1, p.termEdge(span->term));
    }
}

void drawActions(ShapeList& shapes, const TimelineFrame& frame) {
    const Palette& p = frame.palette;
    const qreal half = kActionHalfWidth * frame.unit;
    qreal last = -10;
    for (const observe::ActionMark& mark : frame.timeline.actions()) {
        const qreal x = std::round(frame.x(mark.atNs));
        if (x < -half || x > frame.size.width() + half || x - last < 2) continue;
        last = x;
        const QPointF sign[] = {{x - half, 0}, {x + half, 0}, {x, half * 1.6}};
        shapes.convex(sign, mark.failed ? p.danger : p.text);
    }
}

void drawTroubles(ShapeList& shapes, const TimelineFrame& frame, qreal top, qreal bottom) {
    const auto& spans = frame.timeline.troubles();
    const TimeNs last = frame.at(frame.size.width());
    for (auto span = firstVisible(spans, frame.at(0)); span != spans.end() && span->fromNs < last; ++span) {
        const auto [left, right] = frame.reach(span->fromNs, span->toNs);
        if (right < 0) continue;
        const qreal width = std::max(2.0, right - left);
        if (bottom > top) shapes.rect({left, top, width, bottom - top}, withAlpha(frame.palette.danger, 0.10F));
    }
    const auto& cuts = frame.timeline.faults();
    for (auto span = firstVisible(cuts, frame.at(0)); span != cuts.end() && span->fromNs < last; ++span) {
        const auto [left, right] = frame.reach(span->fromNs, span->toNs);
        if (right < 0) continue;
        shapes.rect(
            {left, frame.tapeTop + frame.tapeHeight + 2 * frame.unit, std::max(2.0, right - left), 3 * frame.unit},
            frame.palette.danger);
    }
}

void drawFolds(ShapeList& shapes, const TimelineFrame& frame) {
    const Palette& p = frame.palette;
    for (const TimeAxis::Fold& fold : frame.axis.folds()) {
        const qreal left = frame.x(fold.fromNs), right = frame.x(fold.toNs);
        if (right < 0 || left > frame.size.width()) continue;
        const qreal middle = (left + right) / 2, top = frame.tapeTop, step = frame.tapeHeight / 4;
        const qreal half = std::clamp((right - left) / 2, 2.0, 4 * frame.unit);
        shapes.rect({middle - half, top - 1, 2 * half, frame.tapeHeight + 2}, p.panel);
        for (const qreal x : {middle - half, middle + half}) {
            const QPointF tear[] = {{x - half / 2, top},
                                    {x + half / 2, top + step},
                                    {x - half / 2, top + 2 * step},
                                    {x + half / 2, top + 3 * step},
                                    {x - half / 2, top + 4 * step}};
            shapes.polyline(tear, 1.5 * frame.unit, p.dim);
        }
    }
}

void drawMap(ShapeList& shapes, const TimelineFrame& frame, qreal top, qreal height) {
    const Palette& p = frame.palette;
    const TimeNs begin = frame.axis.place(frame.beginNs);
    const auto whole = static_cast<double>(std::max<TimeNs>(1, frame.axis.place(frame.edgeNs) - begin));
    const auto place = [&](TimeNs at) {
        return std::clamp(static_cast<double>(at - begin) / whole, 0.0, 1.0) * frame.size.width();
    };
    shapes.rect({0, top, frame.size.width(), height}, p.sunken);
    qreal drawnTo = -1;
    for (const TermSpan& span : frame.timeline.terms()) {
        const qreal left = place(frame.axis.place(span.fromNs));
        const qreal right = place(frame.axis.place(span.toNs > 0 ? span.toNs : frame.edgeNs));
        if (right < drawnTo + 1) continue;  // thousands of elections in an hour are one colour a pixel
        drawnTo = right;
        shapes.rect({left, top + 1, std::max(1.0, right - left - 1), height - 2},
                    withAlpha(p.termFill(span.term), 0.55F));
    }
    const qreal left = place(frame.scale.from());
    const qreal right = place(std::min(frame.scale.to(), frame.axis.place(frame.edgeNs)));
    shapes.roundFrame({left, top - 1, std::max(6.0, right - left), height + 2}, 2, 1.4 * frame.unit, p.text);
    const qreal head = place(frame.axis.place(frame.playheadNs));
    shapes.rect({std::round(head) - 1, top - 1, 2, height + 2}, p.text);
}

void drawPlayhead(ShapeList& shapes, const TimelineFrame& frame, qreal bottom, bool behind) {
    const Palette& p = frame.palette;
    const qreal head = frame.x(frame.playheadNs), edge = frame.x(frame.edgeNs);
    if (behind && edge - head > 3) {
        const qreal left = std::max(0.0, head), right = std::min(edge, frame.size.width());
        if (right > left)
            shapes.rect({left, frame.tapeTop, right - left, bottom - frame.tapeTop}, withAlpha(p.danger, 0.16F));
        if (edge <= frame.size.width())
            shapes.dashedLine({edge, frame.tapeTop}, {edge, bottom}, 1.5 * frame.unit, 4, 4, p.danger);
    }
    if (head < -2 || head > frame.size.width() + 2) return;
    const qreal x = std::round(head), half = 7 * frame.unit;
    shapes.rect({x - 2, 0, 4, bottom}, p.panel);
    shapes.rect({x - 1, 0, 2, bottom}, p.text);
    const QPointF halo[] = {{x - half - 3, 0}, {x + half + 3, 0}, {x, half * 1.3 + 4}};
    const QPointF knob[] = {{x - half, 0}, {x + half, 0}, {x, half * 1.3}};
    shapes.convex(halo, p.panel);
    shapes.convex(knob, p.text);
}

}  // namespace raftarium::gui
