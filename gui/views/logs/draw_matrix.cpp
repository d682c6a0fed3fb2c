// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The shapes of the log matrix. From back to front: the column at hand, the cells with their marks, the commit line,
// what covers cells that scroll under the names, the members.
#include "gui/kit/canvas/log_position.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/entry_cell.h"
#include "gui/kit/glyphs/log_marks.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/logs/matrix_frame.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr float kDownRowStrength = 0.42F, kFaintStrength = 0.2F;

bool isSelectedEntry(const MatrixFrame& frame, const observe::LogEntry* entry) {
    return entry && entry->index == frame.selected.index && entry->term == frame.selected.term;
}

void drawMatrixCells(ShapeList& shapes, const MatrixFrame& frame, std::size_t place) {
    const MatrixRow& row = frame.view.rows[place];
    if (!hasFacet(row.node, observe::Facet::log)) return;
    const float strength = isDown(row.node) ? kDownRowStrength : 1;
    const Palette& palette = *frame.palette;
    const qreal u = frame.layout.unit;
    for (const MatrixColumn& column : frame.columns) {
        auto [look, seen] = frame.cuts.shown(*row.node, column.index);
        look.applied = look.applied && !frame.layout.metrics.calm;
        if (frame.isFaint(column.index, look)) seen *= kFaintStrength;
        if (seen <= 0 || (look.state == EntryState::missing && !frame.view.isWanted(column.index))) continue;
        const QRectF cell = frame.cell(place, column);
        drawEntry(shapes, look, cell, palette, strength * seen);
        if (row.conflictFrom != 0 && column.index >= row.conflictFrom && look.state != EntryState::missing) {
            drawConflict(shapes, cell, look.term, palette, strength * seen);
            // The number stands on a plain ground.
            const qreal side = cell.height() * 0.56;
            shapes.roundRect(
                {cell.left() + ((column.index == frame.atHand ? frame.layout.termWidth : column.width) - side) / 2,
                 cell.center().y() - side / 2, side, side},
                3 * u, palette.stage);
        }
        if (isSelectedEntry(frame, row.node->log.find(column.index)))
            shapes.roundFrame(cell.adjusted(-3 * u, -3 * u, 3 * u, 3 * u), 9 * u, 2.2 * u, palette.text);
    }
}

void drawMatrixProgress(ShapeList& shapes, const MatrixFrame& frame, std::size_t place) {
    const MatrixRow& row = frame.view.rows[place];
    if (!row.progress) return;
    const qreal u = frame.layout.unit;
    const qreal y = frame.rowTops[place] + frame.layout.cellTop + frame.layout.cellHeight + 3 * u;
    qreal x = 0;
    const QRectF& area = frame.layout.columns;
    const auto inView = [&](qreal at) {
        return at >= area.left() - 1 && at <= area.right() + frame.layout.gap + 9 * u;
    };
    if (row.progress->match > 0 && frame.edgeAfter(row.progress->match, x) && inView(x - 8 * u))
        drawMatchMark(shapes, {x - 8 * u, y}, u, *frame.palette);
    if (row.progress->next > 0 && frame.edgeAfter(row.progress->next - 1, x) && inView(x + 8 * u))
        drawNextMark(shapes, {x + frame.layout.gap + 7 * u, y}, u, *frame.palette);
}

// One line behind the newest committed entry, through the rows that agree up to it.
void drawMatrixCommit(ShapeList& shapes, const MatrixFrame& frame) {
    qreal edge = 0;
    if (frame.view.commitIndex == 0 || !frame.column(frame.view.commitIndex)) return;
    if (!frame.edgeAfter(frame.view.commitIndex, edge)) return;
    const qreal x = edge + frame.layout.gap / 2, u = frame.layout.unit;
    const qreal top = frame.layout.rowsTop - 2 * u;
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) {
        if (!frame.view.rows[place].hasCommitted) continue;
        const qreal rowTop = frame.rowTops[place];
        shapes.line({x, place == 0 ? top : rowTop}, {x, rowTop + frame.layout.rowHeight}, 2.6 * u, frame.palette->text);
    }
}

void drawMatrixMember(ShapeList& shapes, const MatrixFrame& frame, std::size_t place) {
    const MatrixLayout& layout = frame.layout;
    const qreal u = layout.unit;
    const qreal top = frame.rowTops[place];
    const QRectF whole(6 * u, top + u, layout.columns.right() + layout.sides + 4 * u, layout.rowHeight - 2 * u);
    if (static_cast<int>(place) == frame.selectedRow) shapes.roundFrame(whole, 6 * u, 2 * u, frame.palette->accent);
    const qreal body = std::min(layout.rowHeight * 0.28, 22 * u);
    const QPointF centre(14 * u + layout.discs / 2, frame.rowMiddle(place));
    const observe::NodeState* node = frame.view.rows[place].node;
    const DiscSize size{body, body + std::max(3.5 * u, body * 0.24), u * 0.8, !isDown(node) || !layout.rolesShown};
    if (frame.view.rows[place].namedLeader) drawLeaderMark(shapes, frame.view.term, centre, size, *frame.palette);
    drawNodeDisc(shapes, node, centre, size, *frame.palette);
}

// A row whose entries are not visible shows the node's position, or else says that nothing is known.
void drawRowWithoutLog(ShapeList& shapes, const MatrixFrame& frame, std::size_t place) {
    const observe::NodeState* node = frame.view.rows[place].node;
    if (hasFacet(node, observe::Facet::log)) return;
    const MatrixLayout& layout = frame.layout;
    const Lettering look{.color = frame.palette->dim,
                         .pixels = static_cast<int>(layout.metrics.body),
                         .across = Qt::AlignLeft,
                         .isData = false};
    const qreal left = layout.columns.left() + (layout.rolesShown ? 0 : 8 * layout.unit);
    const qreal right = layout.columns.right() + (frame.view.lastIndex == 0 ? layout.sides : 0);
    const qreal top = std::max(frame.rowTops[place] + layout.unit, frame.rowMiddle(place) - 1.1 * look.pixels);
    QRectF area(left, top, right - left, frame.rowTops[place] + layout.rowHeight - layout.unit - top);
    // A long name takes the place of the term at the left, so the term is written here.
    if (hasOnlyLogPosition(node) && frame.view.polled && area.width() > 48 * look.pixels) {
        area.setRight(right - 8 * look.pixels);
        drawFirstFittingText(shapes, {area.right() + look.pixels, top, 7.0 * look.pixels, 2.2 * look.pixels},
                             {QCoreApplication::translate("raftarium::gui::MatrixItem", "term %1").arg(node->term)},
                             look, look.pixels);
    }
    if (hasOnlyLogPosition(node))
        drawLogPosition(shapes, area, *node, frame.view.commitIndex, *frame.palette, look);
    else if (isUnreachable(node))
        drawFirstFittingText(
            shapes, {left, frame.rowMiddle(place) - look.pixels, area.width(), 2.0 * look.pixels},
            {QCoreApplication::translate("LogMatrix", "No response from this node, so its log is unknown."),
             QCoreApplication::translate("LogMatrix", "log unknown")},
            look, look.pixels);
}

// Without any entries there are no indexes to write, so the header explains why.
void drawPolledHeader(ShapeList& shapes, const MatrixFrame& frame) {
    const MatrixLayout& layout = frame.layout;
    const int pixels = static_cast<int>(layout.metrics.small);
    const qreal margin = 16 * layout.unit;
    drawFirstFittingText(
        shapes, {margin, layout.header, layout.width - 2 * margin, layout.headerHeight},
        {QCoreApplication::translate("LogMatrix",
                                     "A client can poll each member’s commit and applied index, but not its entries."),
         QCoreApplication::translate("LogMatrix", "A client cannot read log entries.")},
        {.color = frame.palette->dim,
         .pixels = static_cast<int>(layout.metrics.body),
         .across = Qt::AlignLeft,
         .isData = false},
        pixels);
}

}  // namespace

void drawMatrixEntries(ShapeList& shapes, const MatrixFrame& frame) {
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) {
        drawMatrixCells(shapes, frame, place);
        drawRowWithoutLog(shapes, frame, place);
    }
    drawMatrixCommit(shapes, frame);
    drawMatrixEntryLabels(shapes, frame);
}

void drawMatrix(ShapeList& shapes, const MatrixFrame& frame) {
    const MatrixLayout& layout = frame.layout;
    const Palette& palette = *frame.palette;
    const qreal u = layout.unit;
    if (const MatrixColumn* at = frame.column(frame.atHand))
        shapes.roundRect({at->left - layout.gap / 2, layout.header - 4 * u, at->width + layout.gap,
                          layout.bottom() - layout.header + 4 * u},
                         6 * u, withAlpha(palette.selection, 0.5F));
    shapes.beginPart();
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) drawMatrixCells(shapes, frame, place);
    shapes.beginPart();
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) drawMatrixProgress(shapes, frame, place);
    drawMatrixCommit(shapes, frame);
    shapes.beginPart();
    const qreal height = layout.bottom() - layout.header + 8 * u;
    shapes.rect({2 * u, layout.header - 4 * u, layout.names - layout.gap - 2 * u, height}, palette.stage);
    const qreal right = layout.columns.right() + layout.gap + 18 * u;
    if (layout.sides > 0) shapes.rect({right, layout.header - 4 * u, layout.sides - 18 * u, height}, palette.stage);
    for (std::size_t place = 0; place < frame.view.rows.size(); ++place) {
        drawMatrixMember(shapes, frame, place);
        drawRowWithoutLog(shapes, frame, place);
    }
    if (frame.view.polled) drawPolledHeader(shapes, frame);
    if (layout.learnersGap > 0) {
        const qreal y = layout.rowTop(layout.voters) - layout.learnersGap / 2;
        shapes.dashedLine({14 * u, y}, {layout.columns.right() + layout.sides, y}, 1.4 * u, 2 * u, 5 * u,
                          palette.strongLine);
    }
    drawMatrixLabels(shapes, frame);
}

}  // namespace raftarium::gui
