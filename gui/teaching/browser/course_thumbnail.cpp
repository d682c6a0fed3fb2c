// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/browser/course_thumbnail.h"

#include "cluster/teaching/course/course_file.h"
#include "gui/kit/glyphs/entry_cell.h"
#include "gui/kit/glyphs/log_marks.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/kit/theme/theme.h"
#include "gui/teaching/browser/thumbnail_icons.h"

#include <QLineF>

#include <algorithm>
#include <array>

namespace raftarium::gui {
namespace {

// MarkPainter scales the marks of a thumbnail to pixels and draws them.
struct MarkPainter {
    using Mark = course::Mark;

    ShapeList& shapes;
    QPointF origin;
    qreal scale;
    const Palette& palette;

    QPointF center(const Mark& mark) const { return origin + QPointF(mark.x, mark.y) * scale; }
    QPointF end(const Mark& mark) const { return origin + QPointF(mark.toX, mark.toY) * scale; }
    QRectF box(const Mark& mark, qreal width, qreal height) const {
        return {center(mark) - QPointF(width, height) * scale / 2, QSizeF(width, height) * scale};
    }

    void draw(const Mark& mark) const {
        switch (mark.kind) {
            case Mark::Kind::line:
                return shapes.line(center(mark), end(mark), scale, palette.strongLine);
            case Mark::Kind::wall:
                return shapes.dashedLine(center(mark), end(mark), 2 * scale, 6 * scale, 3 * scale, palette.danger);
            case Mark::Kind::arrow:
                return drawArrow(mark);
            case Mark::Kind::bar:
                return drawBar(mark);
            case Mark::Kind::timer:
                return drawTimer(mark);
            case Mark::Kind::node:
                return drawNode(mark);
            case Mark::Kind::cell:
                return drawCell(mark);
            case Mark::Kind::icon:
                return drawThumbnailIcon(shapes, mark.text, center(mark), mark.size * scale, palette);
            case Mark::Kind::text:
                return drawText(mark, mark.size, palette.text);
        }
    }

    void drawArrow(const Mark& mark) const {
        const QLineF direction = QLineF(center(mark), end(mark)).unitVector();
        const QPointF along = QPointF(direction.dx(), direction.dy()) * scale, across(-along.y(), along.x());
        const QPointF neck = end(mark) - 6 * along;
        shapes.line(center(mark), neck + along, 1.6 * scale, palette.dim);
        shapes.convex(std::array{end(mark), neck + 3.5 * across, neck - 3.5 * across}, palette.dim);
    }

    void drawBar(const Mark& mark) const {
        QRectF bar = box(mark, mark.size, 12);
        shapes.roundRect(bar, 4 * scale, palette.track);
        bar.setWidth(bar.width() * mark.value / 100);
        shapes.roundRect(bar, 4 * scale, mark.value == 100 ? palette.danger : palette.accent);
    }

    void drawTimer(const Mark& mark) const {
        const qreal radius = mark.size * scale * 1.3, sweep = 3.6 * mark.value;
        shapes.ring(center(mark), radius, 2 * scale, palette.ringTrack);
        shapes.arc(center(mark), radius, 2 * scale, 360 - sweep, sweep, palette.ring);
    }

    void drawNode(const Mark& mark) const {
        observe::NodeState node;
        node.known = true;
        node.term = static_cast<std::uint64_t>(mark.value);
        node.role = mark.state == 'L'   ? observe::Role::leader
                    : mark.state == 'C' ? observe::Role::candidate
                    : mark.state == 'N' ? observe::Role::learner
                                        : observe::Role::follower;
        node.process = mark.state == 'X'   ? observe::ProcessState::stopped
                       : mark.state == 'P' ? observe::ProcessState::paused
                                           : observe::ProcessState::running;
        const qreal radius = mark.size * scale;
        const qreal ring = radius * (mark.state == 'C' ? 1.5 : 1.34);
        drawNodeDisc(shapes, &node, center(mark), {radius, ring, radius / 24}, palette);
    }

    void drawCell(const Mark& mark) const {
        const EntryState state = mark.state == 'c'   ? EntryState::committed
                                 : mark.state == '.' ? EntryState::missing
                                 : mark.state == '-' ? EntryState::compacted
                                                     : EntryState::inLog;
        const auto term = static_cast<std::uint64_t>(mark.value);
        const QRectF cell = box(mark, mark.size, std::min(mark.size, course::kCellHeight));
        shapes.roundRect(cell, 2 * scale, palette.stage);  // hides any line behind the cell
        drawEntry(shapes, {state, false, term}, cell, palette);
        if (mark.state == '!') drawConflict(shapes, cell, palette);
        drawText(mark, 10, isFilled(state) ? palette.termText(term) : palette.text);
    }

    void drawText(const Mark& mark, qreal height, const QColor& color) const {
        if (mark.text.empty()) return;
        Lettering lettering;
        lettering.color = color;
        lettering.pixels = qRound(height * scale);
        lettering.weight = QFont::DemiBold;
        lettering.fixed = true;
        const qreal width = 0.7 * height * static_cast<qreal>(mark.text.size() + 1);
        shapes.text(box(mark, width, 1.5 * height), QString::fromStdString(mark.text), lettering);
    }
};

// The outline is used, because the whole course would delay the welcome screen by parsing every lesson.
const course::Item* findItem(const std::string& id) {
    const auto& outline = course::builtInOutline();
    return outline ? outline->find(id) : nullptr;
}

}  // namespace

CourseThumbnail::CourseThumbnail(QQuickItem* parent) : ShapeItem(parent) {
    connect(this, &CourseThumbnail::keyChanged, this, &CourseThumbnail::redraw);
    connect(Theme::instance(), &Theme::changed, this, &CourseThumbnail::redraw);
}

void CourseThumbnail::draw(ShapeList& shapes) {
    const course::Item* item = findItem(m_key.toStdString());
    if (!item) return;
    const qreal scale = std::min(width() / course::kThumbnailWidth, height() / course::kThumbnailHeight);
    const QPointF margins(width() - scale * course::kThumbnailWidth, height() - scale * course::kThumbnailHeight);
    const MarkPainter painter{shapes, margins / 2, scale, Theme::instance()->color()};
    for (const course::Mark& mark : item->thumbnail) painter.draw(mark);
}

}  // namespace raftarium::gui
