// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions draw the log next to each node, with its indexes.
#include "gui/kit/canvas/log_position.h"
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/entry_cell.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/ring/log_window.h"
#include "gui/views/ring/stage_frame.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

using observe::NodeState;

// An index in the millions is wider than several cells, so only the newest one is written, within the log's width.
void drawNewestIndex(ShapeList& shapes, const StageFrame& frame, std::size_t place, const LogWindow& window) {
    const StageLayout& layout = *frame.layout;
    const QRectF& log = layout.places[place].log;
    const QRectF cell = layout.cellRect(place, static_cast<int>(window.highest - window.first));
    const Lettering look{.color = frame.palette->dim, .pixels = frame.bodySize};
    QString text = QString::number(window.highest);
    if (textWidth(text, look) > log.width()) text = lastDigitsText(window.highest, 4);
    const qreal width = std::min(textWidth(text, look), log.width());
    const qreal left = std::max(log.left(), std::min(cell.center().x() - width / 2, log.right() - width));
    shapes.text({left, cell.top() - layout.rulerHeight, width, layout.rulerHeight}, text, look);
}

// Long indexes are written over every second or third cell, always over the last.
void drawRuler(ShapeList& shapes, const StageFrame& frame, std::size_t place, const LogWindow& window) {
    const StageLayout& layout = *frame.layout;
    if (layout.rulerHeight <= 0) return;
    constexpr std::uint64_t kLongIndex = 1'000'000;
    if (window.highest >= kLongIndex) return drawNewestIndex(shapes, frame, place, window);
    const int columns = layout.columns;
    const QString last = QString::number(window.first + static_cast<std::uint64_t>(std::max(0, columns - 1)));
    const qreal wanted = static_cast<qreal>(last.size()) * layout.rulerHeight * 0.52 + 4;
    const qreal pitch = layout.cell + layout.cellGap;
    const int every = std::max(1, static_cast<int>(std::ceil(wanted / pitch)));
    for (int column = (columns - 1) % every; column < columns; column += every) {
        const std::uint64_t index = window.first + static_cast<std::uint64_t>(column);
        if (index > window.highest) break;
        const QRectF cell = layout.cellRect(place, column);
        const bool asked = column == frame.questionColumn;
        Lettering look{.color = asked ? frame.palette->text : frame.palette->dim, .pixels = frame.bodySize};
        if (asked) look.weight = QFont::Bold;
        shapes.text(
            {cell.center().x() - pitch * every / 2, cell.top() - layout.rulerHeight, pitch * every, layout.rulerHeight},
            QString::number(index), look);
    }
}

void drawLog(ShapeList& shapes, const StageFrame& frame, std::size_t place, const NodeState& node,
             const LogWindow& window) {
    const Palette& p = *frame.palette;
    const qreal u = frame.layout->unit;
    const bool down = isDown(&node);
    for (int column = 0; column < frame.layout->columns; ++column) {
        const std::uint64_t index = window.first + static_cast<std::uint64_t>(column);
        const QRectF cell = frame.layout->cellRect(place, column);
        // Empty slots tie a short log to the disc on its right.
        if (index > window.highest) {
            shapes.roundRect(cell, 0.16 * cell.height(), withAlpha(p.track, 0.25F));
            continue;
        }
        const EntryLook look = entryLook(node, index);
        drawEntry(shapes, look, cell, p, down ? 0.42F : 1.0F);
        if (index == frame.selectedIndex)
            shapes.roundFrame(cell.adjusted(-3 * u, -3 * u, 3 * u, 3 * u), 6 * u, 1.8 * u, p.accent);
        if (look.state == EntryState::missing || look.state == EntryState::compacted) continue;
        const bool filled = isFilled(look.state) && !down;
        shapes.text(cell, look.term > 0 ? cellTermText(look.term) : QStringLiteral("·"),
                    {.color = filled ? p.termText(look.term) : p.text,
                     .pixels = std::max(frame.bodySize, static_cast<int>(std::lround(frame.layout->cell * 0.54))),
                     .weight = QFont::Bold,
                     .fixed = true,
                     .shrinks = true});
    }
}

void drawOverwritten(ShapeList& shapes, const StageFrame& frame, const QRectF& rect, const observe::LogEntry& entry) {
    const qreal u = frame.layout->unit, inset = 0.14 * rect.height();
    Lettering look = valueCellLettering(*frame.layout);
    look.color = frame.palette->text;
    drawBox(shapes, rect, {.edge = frame.palette->danger, .edgeWidth = 1.6 * u, .radius = inset});
    shapes.line(rect.bottomLeft() + QPointF(inset, -inset), rect.topRight() + QPointF(-inset, inset), 2.6 * u,
                frame.palette->danger);
    drawFirstFittingText(shapes, rect.adjusted(inset, 0, -inset, 0),
                         {valueCellLabel(entry, *frame.layout), QStringLiteral("…")}, look, frame.bodySize);
}

// The empty cells understate the lag of a log that ends inside the folded cell.
void drawLag(ShapeList& shapes, const StageFrame& frame, std::size_t place, const NodeState& node,
             const std::vector<ValueCell>& cells) {
    const auto isOverwritten = [](const ValueCell& cell) { return cell.overwritten; };
    if (frame.looks.sheet || cells.size() < 2 || node.log.lastIndex >= cells.front().last ||
        std::any_of(cells.begin(), cells.end(), isOverwritten))
        return;
    const QRectF empty = placeOf(cells[1], *frame.layout, place).united(placeOf(cells.back(), *frame.layout, place));
    const QString count = QString::number(cells.back().last - node.log.lastIndex);
    drawFirstFittingText(
        shapes, empty, {QCoreApplication::translate("Ring", "%1 behind").arg(count), QStringLiteral("−") + count},
        {.color = frame.palette->dim, .pixels = frame.bodySize, .halo = frame.palette->stage}, frame.bodySize);
}

void drawValues(ShapeList& shapes, const StageFrame& frame, std::size_t place, const NodeState& node) {
    const Palette& p = *frame.palette;
    const bool down = isDown(&node);
    const std::vector<ValueCell> cells = frame.cellsOf(node);
    drawLag(shapes, frame, place, node, cells);
    for (const ValueCell& cell : cells) {
        const QRectF rect = placeOf(cell, *frame.layout, place);
        if (cell.overwritten) {
            drawOverwritten(shapes, frame, rect, node.overwritten);
            continue;
        }
        const std::uint64_t last = cell.folded ? std::clamp(node.log.lastIndex, cell.first, cell.last) : cell.last;
        EntryLook look = entryLook(node, last);
        look.applied = false;
        // On a sheet it is no news that a member which has just started does not know yet what is committed.
        const bool old = frame.looks.sheet && look.state == EntryState::onDisk && last <= frame.state->commitIndex;
        if (cell.folded && (old || look.state == EntryState::compacted)) look.state = EntryState::committed;
        drawEntry(shapes, look, rect, p, down ? 0.42F : 1.0F);
        if (last == frame.selectedIndex)
            shapes.roundFrame(rect.adjusted(-3, -3, 3, 3), 8, 2 * frame.layout->unit, p.accent);
        if (look.state == EntryState::missing) continue;
        const observe::LogEntry* entry = node.log.find(last);
        Lettering text = valueCellLettering(*frame.layout);
        text.color = isFilled(look.state) && !down ? p.termText(look.term) : p.text;
        const QString label = cell.folded || !entry ? QString() : valueCellLabel(*entry, *frame.layout);
        QRectF padded = rect.adjusted(0.14 * rect.height(), 0, -0.14 * rect.height(), 0);
        if (const qreal width = label.isEmpty() ? 0 : valueCellTermWidth(*entry, *frame.layout); width > 0) {
            const qreal x = padded.left() + width - 0.15 * rect.height(), inset = 0.25 * rect.height();
            shapes.text({padded.left(), rect.top(), x - padded.left(), rect.height()}, cellTermText(entry->term),
                        {.color = text.color, .pixels = frame.bodySize});
            shapes.line({x, rect.top() + inset}, {x, rect.bottom() - inset}, 1, text.color);
            padded.setLeft(padded.left() + width);
        }
        const QString brief = label.isEmpty() ? QStringLiteral("…") : QString::number(entry->term);
        if (label.isEmpty() || drawFirstFittingText(shapes, padded, {label}, text, frame.bodySize) == 0)
            shapes.text(rect, brief, text);
    }
    if (!frame.looks.sheet || frame.cells.empty() || frame.cells.back().folded || down) return;
    if (!node.has(observe::Facet::durableIndex)) return;
    // In place of a legend.
    const QRectF newest = placeOf(frame.cells.back(), *frame.layout, place);
    const EntryState state = entryLook(node.log, frame.cells.back().last).state;
    const QString said = state == EntryState::missing ? QCoreApplication::translate("StageModel", "not yet")
                         : state == EntryState::inLog ? QCoreApplication::translate("StageModel", "not on disk yet")
                                                      : QCoreApplication::translate("StageModel", "on disk");
    const Lettering look{.color = state == EntryState::missing ? p.dim : p.text,
                         .pixels = frame.bodySize,
                         .weight = QFont::DemiBold,
                         .isData = false};
    const QRectF& log = frame.layout->places[place].log;
    const qreal wide = textWidth(said, look);
    if (wide > log.width()) return;
    const qreal left = std::clamp(newest.center().x() - wide / 2, log.left(), log.right() - wide);
    shapes.text({left, newest.bottom() + frame.bodySize * 0.25, wide, frame.bodySize * 1.4}, said, look);
}

// In the place of the log of a member that does not report it.
void drawUnseen(ShapeList& shapes, const StageFrame& frame, std::size_t place, const LogWindow& window) {
    if (frame.layout->columns <= 0 || window.highest == 0) return;
    const NodePlace& at = frame.layout->places[place];
    const QString text = QCoreApplication::translate("StageModel", "log not visible from here");
    const Lettering look{.color = frame.palette->dim, .pixels = frame.bodySize, .isData = false};
    const QRectF row(at.log.left(), at.strip.top(), at.log.width(), at.strip.height());
    drawFirstFittingText(shapes, at.nearDisc(row, textWidth(text, look)),
                         {text, QCoreApplication::translate("StageModel", "log hidden"), QStringLiteral("?")}, look,
                         frame.bodySize);
}

// A polled node has no quorum meter, so its position takes that row too.
void drawPosition(ShapeList& shapes, const StageFrame& frame, std::size_t place, const NodeState& node) {
    const NodePlace& at = frame.layout->places[place];
    const qreal gap = 2 * frame.layout->unit, line = 1.3 * frame.bodySize;
    QRectF area = (at.meter.isNull() ? at.log : at.log.united(at.meter)).adjusted(0, gap, 0, -gap);
    const qreal spare = std::max(0.0, area.height() - 3.7 * line);
    if (at.words.top() > area.top()) area.setTop(area.top() + spare);
    drawLogPosition(shapes, at.nearDisc(area, 11.0 * frame.bodySize), node, frame.state->commitIndex, *frame.palette,
                    {.color = {}, .pixels = frame.bodySize});
}

}  // namespace

void drawLogs(ShapeList& shapes, const StageFrame& frame) {
    if (frame.layout->columns <= 0) return;
    const LogWindow window = logWindow(*frame.state, frame.layout->columns);
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const NodeState* node = frame.node(place);
        const bool hasLog = hasFacet(node, observe::Facet::log);
        if (hasOnlyLogPosition(node)) {
            drawPosition(shapes, frame, place, *node);
        } else if (!hasLog && !isDown(node)) {
            drawUnseen(shapes, frame, place, window);
        } else if (frame.looks.values) {
            if (hasLog) drawValues(shapes, frame, place, *node);
        } else {
            drawRuler(shapes, frame, place, window);
            if (hasLog) drawLog(shapes, frame, place, *node, window);
        }
    }
}

}  // namespace raftarium::gui
