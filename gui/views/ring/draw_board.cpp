// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions draw the board's logs (ring_board.h): the Logs view's cells, with names, notes and the quorum meter.

#include "cluster/observe/availability.h"
#include "cluster/observe/leadership.h"
#include "cluster/observe/rules/election_chance.h"
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/kit/glyphs/node_knowledge.h"
#include "gui/views/logs/matrix_text.h"
#include "gui/views/ring/draw_client_rows.h"
#include "gui/views/ring/log_window.h"
#include "gui/views/ring/stage_frame.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {
namespace draw_board {
namespace {

using observe::NodeState;
using observe::Role;

struct Note {
    QString text, shortText;
    bool isLoss = false, isWin = false;
};

// Returns the leader's oldest uncommitted entry among the columns, or null.
const observe::LogEntry* waitingEntry(const MatrixFrame& matrix) {
    const NodeState* const leader = matrix.view.leader;
    if (leader == nullptr || leader->role != Role::leader || isDown(leader)) return nullptr;
    for (const MatrixColumn& column : matrix.columns)
        if (column.index > leader->log.commitIndex) return leader->log.find(column.index);
    return nullptr;
}

QString replicationNote(const StageFrame& frame, const MatrixRow& row, const observe::LogEntry& waiting) {
    const observe::LogEntry* const own = row.node->log.find(waiting.index);
    if (own == nullptr || own->term != waiting.term || !row.node->has(observe::Facet::durableIndex)) return {};
    if (row.node->log.durableIndex < waiting.index) return QCoreApplication::translate("Board", "not synced");
    if (row.progress == nullptr) return QCoreApplication::translate("Board", "on disk");
    if (row.progress->match >= waiting.index) return QCoreApplication::translate("Board", "ack received");
    // The node may have the entry from an earlier leader.
    const bool hasSent = std::ranges::any_of(frame.flights, [&](const observe::Flight& flight) {
        const observe::Message& ack = flight.message;
        return ack.kind == observe::MessageKind::appendAck && ack.from == row.id &&
               ack.term == frame.matrix->view.leader->term && ack.index >= waiting.index && flight.sentNs <= frame.now;
    });
    return hasSent ? QCoreApplication::translate("Board", "ack sent") : QCoreApplication::translate("Board", "on disk");
}

Note chanceNote(const observe::ClusterState& state, observe::NodeId id) {
    using Result = observe::ElectionChance::Result;
    const observe::ElectionChance chance = observe::electionChanceOf(state, id);
    QStringList others;
    for (const observe::NodeId supporter : chance.supporters)
        if (supporter != id) others.append(QString::fromStdString(state.nameOf(supporter)));
    const QString couldWin = QCoreApplication::translate("Board", "could win");
    switch (chance.result) {
        case Result::couldWin:
            if (chance.supporters.size() == state.node(id)->configuration.voters.size() &&
                state.node(id)->configuration.votersOutgoing.empty())
                return {QCoreApplication::translate("Board", "could win: all votes"), couldWin, false, true};
            return {QCoreApplication::translate("Board", "could win with %1").arg(others.join(QLatin1Char(' '))),
                    couldWin, false, true};
        case Result::cannotWin:
            return {QCoreApplication::translate("Board", "cannot win: log behind"),
                    QCoreApplication::translate("Board", "cannot win")};
        case Result::notAVoter:
            return {QCoreApplication::translate("Board", "not a voter"), {}};
        case Result::ruleDisabled:
            return {QCoreApplication::translate("Board", "n/a: a rule is disabled"),
                    QCoreApplication::translate("Board", "n/a")};
        case Result::unknown:
            break;
    }
    return {QCoreApplication::translate("Board", "unknown"), {}};
}

Note noteOf(const StageFrame& frame, const MatrixRow& row, const observe::LogEntry* waiting) {
    if (row.node == nullptr) return {};
    const NodeState& node = *row.node;
    if (frame.showsChances) return chanceNote(*frame.state, node.id);
    if (frame.showsOverwritten(node)) {
        const QString label = entryLabel(frame.matrix->view, node.overwritten);
        const QString pattern = node.lostUnsynced ? QCoreApplication::translate("Board", "lost %1")
                                                  : QCoreApplication::translate("Board", "dropped %1");
        return {pattern.arg(label), pattern.arg(QStringLiteral("#%1").arg(node.overwritten.index)), true};
    }
    if (isDown(&node)) return {QCoreApplication::translate("Board", "down"), {}};
    if (waiting != nullptr && (!frame.looks.ballots || changesKeys(waiting->operation->kind)))
        if (QString note = replicationNote(frame, row, *waiting); !note.isEmpty()) {
            const bool isLastColumn = waiting->index == frame.matrix->columns.back().index;
            return {isLastColumn ? note : QStringLiteral("#%1: %2").arg(waiting->index).arg(note), note};
        }
    if (frame.looks.ballots)
        if (const auto [text, shortText] = ballotTexts(frame, node); !text.isEmpty()) return {text, shortText};
    const std::uint64_t commitIndex = frame.matrix->view.commitIndex;
    const std::uint64_t matching = row.conflictFrom == 0 ? node.log.lastIndex : row.conflictFrom - 1;
    if (!node.has(observe::Facet::log) || matching >= commitIndex) return {};
    const QString count = QString::number(commitIndex - matching);
    return {QCoreApplication::translate("Ring", "%1 behind").arg(count), QStringLiteral("−") + count};
}

void drawNames(ShapeList& shapes, const MatrixFrame& matrix, const QRectF& area) {
    const MatrixLayout& layout = matrix.layout;
    Lettering look{
        .color = {}, .pixels = static_cast<int>(layout.metrics.small), .weight = QFont::Bold, .across = Qt::AlignLeft};
    const qreal width = layout.columns.left() - area.left() - layout.gap;
    std::vector<QString> names;
    names.reserve(matrix.view.rows.size());
    for (const MatrixRow& row : matrix.view.rows) names.push_back(row.name);
    names = shortNames(names, look, width);
    for (std::size_t place = 0; place < names.size(); ++place) {
        look.color = isDown(matrix.view.rows[place].node) ? matrix.palette->dim : matrix.palette->text;
        shapes.text({area.left(), matrix.rowTops[place], width, layout.rowHeight}, names[place], look);
    }
}

void drawNotes(ShapeList& shapes, const StageFrame& frame) {
    const MatrixFrame& matrix = *frame.matrix;
    const MatrixLayout& layout = matrix.layout;
    const Palette& palette = *frame.palette;
    const QRectF& area = frame.board->logs;
    const qreal notesLeft =
        (matrix.columns.empty() ? layout.columns.right() : matrix.columns.back().right()) + 1.5 * layout.gap;
    const observe::LogEntry* const waiting = waitingEntry(matrix);
    for (std::size_t place = 0; place < matrix.view.rows.size(); ++place) {
        const MatrixRow& row = matrix.view.rows[place];
        const Note note = hasFacet(row.node, observe::Facet::log) ? noteOf(frame, row, waiting) : Note();
        const Lettering look{.color = note.isLoss  ? palette.danger
                                      : note.isWin ? palette.accent
                                                   : palette.dim,
                             .pixels = static_cast<int>(layout.metrics.body),
                             .across = Qt::AlignLeft,
                             .isData = false};
        if (!note.text.isEmpty())
            drawFirstFittingText(shapes, {notesLeft, matrix.rowTops[place], area.right() - notesLeft, layout.rowHeight},
                                 {note.text, note.shortText}, look, look.pixels);
    }
}

void drawIndexes(ShapeList& shapes, const MatrixFrame& matrix, const QRectF& area) {
    const MatrixLayout& layout = matrix.layout;
    const Lettering look{.color = matrix.palette->dim, .pixels = static_cast<int>(layout.metrics.body)};
    for (const MatrixColumn& column : matrix.columns)
        shapes.text({column.left, layout.header, column.width, layout.headerHeight},
                    (column.index == matrix.view.foldedIndex ? QStringLiteral("1–") : QString()) +
                        QString::number(column.index),
                    look);
    const QRectF corner(area.left(), layout.header, layout.columns.left() - area.left(), layout.headerHeight);
    drawFirstFittingText(shapes, corner, {QCoreApplication::translate("Views", "Logs")},
                         {.color = look.color, .pixels = look.pixels, .across = Qt::AlignLeft, .isData = false},
                         look.pixels);
}

// Returns the candidates of the latest round, those with the most votes first. One that is cut off from a working
// majority does not count.
std::vector<const NodeState*> leadingCandidates(const observe::ClusterState& state) {
    const bool hasLeader = canCommit(state, observe::leadershipOf(state).leader);
    std::vector<const NodeState*> candidates;
    for (const auto& [id, node] : state.nodes) {
        if (isDown(&node) || !node.tally || (node.role != Role::candidate && node.role != Role::preCandidate)) continue;
        if (!hasLeader || observe::isQuorum(state.configuration, votersInReach(state, id))) candidates.push_back(&node);
    }
    const auto round = [](const NodeState* node) { return std::pair(node->tally->term, !node->tally->preVote); };
    std::ranges::stable_sort(candidates, std::greater(), [&](const NodeState* node) {
        return std::pair(round(node), node->tally->granted.size());
    });
    if (!candidates.empty())
        std::erase_if(candidates,
                      [&, latest = round(candidates.front())](auto* node) { return round(node) != latest; });
    return candidates;
}

// Returns false if there is no candidate. The row has room for two.
bool drawTallies(ShapeList& shapes, const StageFrame& frame, const QRectF& row) {
    std::vector<const NodeState*> candidates = leadingCandidates(*frame.state);
    candidates.resize(std::min<std::size_t>(candidates.size(), 2));
    std::ranges::sort(candidates, {}, &NodeState::name);
    QRectF part = row;
    if (candidates.size() > 1) part.setWidth(row.width() / 2);
    bool hasAny = false;
    for (const NodeState* const candidate : candidates) {
        const auto votes = quorumOf(*candidate, *frame.state);
        if (!votes) continue;
        drawBoardMeter(shapes, frame, part, *votes, QString::fromStdString(frame.state->nameOf(candidate->id)),
                       part.left());
        part.translate(part.width(), 0);
        hasAny = true;
    }
    return hasAny;
}

void drawMeterRow(ShapeList& shapes, const StageFrame& frame) {
    const MatrixFrame& matrix = *frame.matrix;
    const BoardLayout& board = *frame.board;
    const QRectF row(board.logs.left(), matrix.layout.bottom(), board.logs.width(), board.meterHeight());
    const observe::LogEntry* const waiting = waitingEntry(matrix);
    if (drawTallies(shapes, frame, row)) return;
    qreal meterLeft = row.right();
    if (const auto acks =
            waiting == nullptr ? std::nullopt : quorumOf(*matrix.view.leader, *frame.state, waiting->index)) {
        meterLeft =
            drawBoardMeter(shapes, frame, row, *acks, {}, matrix.column(waiting->index)->left + matrix.layout.gap);
    }
    const MatrixColumn* const committed = matrix.column(matrix.view.commitIndex);
    if (committed == nullptr) return;
    const qreal x = committed->right() + matrix.layout.gap / 2, gap = matrix.layout.gap;
    const Lettering look{
        .color = frame.palette->dim, .pixels = board.smallText, .across = Qt::AlignRight, .isData = false};
    if (x < meterLeft) shapes.line({x, row.top()}, {x, row.bottom() - gap / 2}, 2.6 * board.scale, frame.palette->text);
    if (const qreal right = std::min(x, meterLeft) - gap; right > row.left() && x < meterLeft)
        drawFirstFittingText(shapes, {row.left(), row.top(), right - row.left(), row.height()},
                             {QCoreApplication::translate("Legend", "committed")}, look, look.pixels);
}

}  // namespace
}  // namespace draw_board

void drawBoardLogs(ShapeList& shapes, const MatrixFrame& matrix, const BoardLayout& board) {
    drawMatrixEntries(shapes, matrix);
    draw_board::drawIndexes(shapes, matrix, board.logs);
    draw_board::drawNames(shapes, matrix, board.logs);
}

void drawComparedEntry(ShapeList& shapes, const MatrixFrame& matrix, const observe::ComparedEntry& entry) {
    const auto row = std::ranges::find(matrix.view.rows, entry.node, &MatrixRow::id);
    const MatrixColumn* const column = matrix.column(std::max(entry.index, matrix.view.foldedIndex));
    if (row == matrix.view.rows.end() || column == nullptr) return;
    const qreal gap = 2.5 * matrix.layout.unit;
    const QRectF cell = matrix.cell(static_cast<std::size_t>(row - matrix.view.rows.begin()), *column);
    shapes.roundFrame(cell.adjusted(-gap, -gap, gap, gap), 3 * gap, gap,
                      entry.failed ? matrix.palette->danger : matrix.palette->accent);
}

void drawBoard(ShapeList& shapes, const StageFrame& frame) {
    const BoardLayout& board = *frame.board;
    shapes.line({board.ringWidth, board.logs.top() + board.smallText / 2.0}, {board.ringWidth, board.clients.bottom()},
                1, frame.palette->line);
    drawBoardLogs(shapes, *frame.matrix, board);
    draw_board::drawNotes(shapes, frame);
    const QRectF& card = frame.selectionCard;
    if (card.isNull() || card.top() >= board.clients.top()) draw_board::drawMeterRow(shapes, frame);
    if (!card.isNull()) return;
    shapes.beginPart();
    drawClientRows(shapes, frame.clients, clientRowsOf(board, frame.clients.size()), *frame.palette);
}

}  // namespace raftarium::gui
