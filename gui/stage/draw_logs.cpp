// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Beside each node: the indexes, its log, and the meter of who has the newest entry or who voted.
#include "gui/glyphs/entry_cell.h"
#include "gui/glyphs/node_disc.h"
#include "gui/stage/log_window.h"
#include "gui/stage/stage_frame.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

using observe::NodeState;

// Long indexes are written over every second or third cell, always over the last.
void drawRuler(ShapeList& shapes, const StageFrame& frame, std::size_t place, const LogWindow& window) {
    const StageLayout& layout = *frame.layout;
    if (layout.rulerHeight <= 0) return;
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
        if (index > window.highest) break;
        const QRectF cell = frame.layout->cellRect(place, column);
        const EntryLook look = entryLook(node.log, index);
        drawEntry(shapes, look, cell, p, down ? 0.42F : 1.0F);
        if (index == frame.selectedIndex)
            shapes.roundFrame(cell.adjusted(-3 * u, -3 * u, 3 * u, 3 * u), 6 * u, 1.8 * u, p.accent);
        if (look.state == EntryState::missing || look.state == EntryState::compacted) continue;
        const bool filled = isFilled(look.state) && !down;
        shapes.text(cell, look.term > 0 ? QString::number(look.term) : QStringLiteral("·"),
                    {.color = filled ? p.termText(look.term) : p.text,
                     .pixels = std::max(frame.bodySize, static_cast<int>(std::lround(frame.layout->cell * 0.54))),
                     .weight = QFont::Bold,
                     .fixed = true,
                     .shrinks = true});
    }
}

void drawValues(ShapeList& shapes, const StageFrame& frame, std::size_t place, const NodeState& node) {
    const Palette& p = *frame.palette;
    const bool down = isDown(&node);
    const int letters = std::max(frame.bodySize, static_cast<int>(std::lround(frame.layout->cell * 0.47)));
    for (const ValueCell& cell : frame.cells) {
        const QRectF rect = placeOf(cell, *frame.layout, place);
        const std::uint64_t last = cell.folded ? std::clamp(node.log.lastIndex, cell.first, cell.last) : cell.last;
        EntryLook look = entryLook(node.log, last);
        look.applied = false;
        // On a sheet it is no news that a member which has just started does not know yet what is committed.
        const bool old = frame.looks.sheet && look.state == EntryState::onDisk && last <= frame.state->commitIndex;
        if (cell.folded && (old || look.state == EntryState::compacted)) look.state = EntryState::committed;
        drawEntry(shapes, look, rect, p, down ? 0.42F : 1.0F);
        if (last == frame.selectedIndex)
            shapes.roundFrame(rect.adjusted(-3, -3, 3, 3), 8, 2 * frame.layout->unit, p.accent);
        if (look.state == EntryState::missing) continue;
        const observe::LogEntry* entry = node.log.find(last);
        QString said = cell.folded ? QStringLiteral("…") : entry ? valueLabel(*entry->operation) : QString();
        // Another member has a write at this index.
        if (entry && said.isEmpty()) said = QCoreApplication::translate("StageModel", "term %1").arg(entry->term);
        const bool filled = isFilled(look.state) && !down;
        shapes.text(rect.adjusted(rect.height() * 0.1, 0, -rect.height() * 0.1, 0), said,
                    {.color = filled ? p.termText(look.term) : p.text,
                     .pixels = letters,
                     .weight = QFont::DemiBold,
                     .shrinks = said.size() < 14});
    }
    if (!frame.looks.sheet || frame.cells.empty() || frame.cells.back().folded || down) return;
    // In place of a legend.
    const QRectF newest = placeOf(frame.cells.back(), *frame.layout, place);
    const EntryState state = entryLook(node.log, frame.cells.back().last).state;
    const QString said = state == EntryState::missing ? QCoreApplication::translate("StageModel", "not yet")
                         : state == EntryState::inLog ? QCoreApplication::translate("StageModel", "not on disk yet")
                                                      : QCoreApplication::translate("StageModel", "on disk");
    const qreal wide = frame.bodySize * 9.0;
    shapes.text({newest.center().x() - wide / 2, newest.bottom() + frame.bodySize * 0.25, wide, frame.bodySize * 1.4},
                said,
                {.color = state == EntryState::missing ? p.dim : p.text,
                 .pixels = frame.bodySize,
                 .weight = QFont::DemiBold,
                 .isData = false});
}

// In the place of the log of a member that does not report it.
void drawUnseen(ShapeList& shapes, const StageFrame& frame, std::size_t place, const LogWindow& window) {
    if (frame.layout->columns <= 0 || window.highest == 0) return;
    const QRectF strip = frame.layout->cellRect(place, 0) | frame.layout->cellRect(place, frame.layout->columns - 1);
    shapes.text(strip, QCoreApplication::translate("StageModel", "log not visible from here"),
                {.color = frame.palette->dim,
                 .pixels = frame.bodySize,
                 .across = Qt::AlignLeft,
                 .shrinks = true,
                 .isData = false});
}

// A box for each voter, those that agree filled; a stroke after as many as are needed.
void drawMeter(ShapeList& shapes, const StageFrame& frame, const QRectF& place, const Quorum& quorum, bool ofVotes) {
    const Palette& p = *frame.palette;
    const qreal u = frame.layout->unit * (frame.looks.values ? 1.4 : 1), split = 7 * u;  // for the stroke
    const qreal pitch = std::min((80 * u - split) / quorum.voters, 15 * u);
    const qreal wide = quorum.voters * pitch + split;  // the text stands behind the boxes
    const qreal side = std::min(pitch - 3 * u, 12 * u), top = place.center().y() - side / 2;
    for (int i = 0; i < quorum.voters; ++i) {
        const QRectF box(place.left() + i * pitch + (i >= quorum.needed ? split : 0), top, side, side);
        if (i < quorum.agreed)
            shapes.roundRect(box, 2.5 * u, p.accent);
        else
            shapes.roundFrame(box, 2.5 * u, 1.3 * u, p.stoppedEdge);
    }
    const qreal after = place.left() + quorum.needed * pitch + (split - pitch + side) / 2;
    shapes.line({after, top - 4 * u}, {after, top + side + 4 * u}, 2 * u, p.ring);
    QString said = QCoreApplication::translate("StageModel", "%1 of %2 (need %3)");
    if (frame.looks.values)
        said = ofVotes ? QCoreApplication::translate("StageModel", "%1 of %2 votes")
                       : QCoreApplication::translate("StageModel", "%1 of %2 disks");
    said = said.arg(quorum.agreed).arg(quorum.voters);
    if (!frame.looks.values) said = said.arg(quorum.needed);
    shapes.text(place.adjusted(wide + 8 * u, 0, 0, 0), said,
                {.color = p.text, .pixels = frame.bodySize, .across = Qt::AlignLeft, .shrinks = true, .isData = false});
}

}  // namespace

void drawLogs(ShapeList& shapes, const StageFrame& frame) {
    const LogWindow window = logWindow(*frame.state, frame.layout->columns);
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const NodeState* node = frame.node(place);
        const bool silent = node && isSilent(*node), folded = frame.looks.ballots;  // slips stand there
        if (silent && !folded) drawUnseen(shapes, frame, place, window);
        if (!silent && !folded && !frame.looks.values && frame.layout->columns > 0)
            drawRuler(shapes, frame, place, window);
        if (!node || silent) continue;
        if (!folded && frame.looks.values) drawValues(shapes, frame, place, *node);
        if (!folded && !frame.looks.values) drawLog(shapes, frame, place, *node, window);
        if (folded && node->role == observe::Role::leader)
            continue;  // its count of disks would be read as one of votes
        QRectF meter = frame.layout->places[place].meter;
        if (frame.looks.sheet && !folded && !meter.isNull())
            meter.translate(0, 1.7 * frame.bodySize);  // under the words
        if (const auto quorum = quorumOf(*node, frame.state->configuration); quorum && !meter.isNull())
            drawMeter(shapes, frame, meter, *quorum, node->role != observe::Role::leader);
    }
}

}  // namespace raftarium::gui
