// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/compare/draw_comparison.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/node_knowledge.h"
#include "gui/session/models/text/role_text.h"
#include "gui/views/compare/run_comparison.h"
#include "gui/views/ring/draw_client_rows.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {
namespace draw_comparison {
namespace {

constexpr qreal kReferenceWidth = 1240, kReferenceHeight = 400;  // of the picture at scale 1
constexpr qreal kMinRowHeight = 1.25, kMaxRowHeight = 2.9;       // times the text size
constexpr qreal kStatusWidth = 4.6, kMinWidthWithStatus = 20;    // times the small text size

using Boards = std::array<BoardLayout, 2>;
using Matrices = std::array<MatrixFrame, 2>;

qreal titleHeight(const BoardLayout& board) { return 1.7 * board.text; }

// The logs keep a readable height, so clients are left out first.
Boards layOutBoards(const ViewInput& input, const RunComparison& comparison) {
    BoardLayout board;
    board.scale = std::min(input.size.width() / kReferenceWidth, input.size.height() / kReferenceHeight);
    board.text = std::max(input.textPixels, static_cast<int>(std::lround(20 * board.scale)));
    board.smallText = std::max(input.textPixels, static_cast<int>(std::lround(16 * board.scale)));
    const qreal gutter = 2.0 * board.text, width = std::floor((input.size.width() - gutter) / 2);
    board.notesWidthInEm = width >= kMinWidthWithStatus * board.smallText ? kStatusWidth : 0;
    board.reservedClientRows = 1;
    const auto nodes = static_cast<qreal>(comparison.nodes.size());
    const auto clients = static_cast<qreal>(comparison.clients.size());
    const qreal top = titleHeight(board), room = input.size.height() - top - 2 * board.headingHeight();
    const qreal clientHeight = std::clamp(room / (nodes + clients), 1.5 * board.smallText, 2.6 * board.text);
    const qreal rowHeight = (room - clients * clientHeight) / nodes;
    board.logRowHeight = std::floor(
        std::clamp(rowHeight, std::min(kMinRowHeight * input.textPixels, room / nodes), kMaxRowHeight * board.text));
    board.logs = {0, top, width, board.headingHeight() + nodes * board.logRowHeight};
    board.clients = {0, board.logs.bottom(), width, input.size.height() - board.logs.bottom()};
    Boards boards{board, board};
    boards[1].logs.translate(width + gutter, 0);
    boards[1].clients.translate(width + gutter, 0);
    return boards;
}

MatrixFrame matrixOf(const ViewInput& input, const BoardLayout& board, const RunComparison& comparison,
                     std::size_t side) {
    std::vector<ViewNode> nodes;
    nodes.reserve(comparison.nodes.size());
    for (const NodeComparison& node : comparison.nodes) nodes.push_back({node.ids[side], node.name});
    MatrixFrame matrix = boardMatrix(input, nodes, board, true);
    // Absent nodes have no ID to be sorted by.
    std::ranges::sort(matrix.view.rows, {},
                      [&nodes](const MatrixRow& row) { return std::ranges::find(nodes, row.name, &ViewNode::name); });
    matrix.selected = {};
    return matrix;
}

// Gives both matrices the same columns, each wide enough for the entries of both runs.
ViewScroll alignColumns(Matrices& matrices, std::uint64_t firstDifference, std::optional<std::uint64_t> firstIndex) {
    MatrixFrame both;
    both.layout = matrices[0].layout;
    MatrixView& view = both.view;
    for (const MatrixFrame& matrix : matrices) {
        view.nodes.insert(view.nodes.end(), matrix.view.nodes.begin(), matrix.view.nodes.end());
        view.names.insert(view.names.end(), matrix.view.names.begin(), matrix.view.names.end());
        view.lastIndex = std::max(view.lastIndex, matrix.view.lastIndex);
    }
    if (view.lastIndex == 0) return {};
    view.foldedIndex = std::min(matrices[0].view.foldedIndex, matrices[1].view.foldedIndex);
    if (firstDifference != 0 && firstDifference <= view.foldedIndex) view.foldedIndex = 0;
    view.firstIndex = std::max<std::uint64_t>(view.foldedIndex, 1);

    const std::uint64_t maxFirst = firstBoardIndex(both, view.lastIndex);
    // One entry before the first difference shows where the runs still agreed, if there is room for it.
    const std::uint64_t wanted =
        firstDifference == 0 ? maxFirst : std::max(firstDifference - 1, firstBoardIndex(both, firstDifference));
    const std::uint64_t first = std::clamp(firstIndex.value_or(wanted), view.firstIndex, maxFirst);
    const std::vector<MatrixColumn> columns = boardColumns(both, first);
    for (MatrixFrame& matrix : matrices) {
        matrix.view.foldedIndex = view.foldedIndex;
        matrix.columns = columns;
        for (MatrixColumn& column : matrix.columns) column.left += matrix.layout.columns.left() - columns.front().left;
    }
    return {static_cast<double>(view.firstIndex), static_cast<double>(maxFirst), static_cast<double>(first),
            static_cast<double>(columns.size())};
}

void drawTitle(ShapeList& shapes, const ComparedRun& run, const BoardLayout& board, const Palette& palette) {
    QRectF box(board.logs.left(), 0, board.logs.width(), titleHeight(board));
    const Lettering title{
        .color = palette.text, .pixels = board.text, .weight = QFont::DemiBold, .across = Qt::AlignLeft};
    const Lettering moment{.color = palette.dim, .pixels = board.smallText, .across = Qt::AlignRight};
    // The title matters more than the moment, and gets smaller before it is elided.
    Lettering fitting = title;
    const qreal beside = box.width() - textWidth(run.moment, moment) - board.smallText / 2.0;
    if (textWidth(run.title, title) > beside) fitting.pixels = board.smallText;
    if (textWidth(run.title, fitting) <= beside) {
        shapes.text(box, run.moment, moment);
        box.setWidth(beside);
    }
    shapes.text(box, elidedLabel(run.title.toStdString(), fitting, box.width()), fitting);
}

void drawMark(ShapeList& shapes, const QRectF& rect, RunMatch match, const MatrixFrame& matrix) {
    const Palette& palette = *matrix.palette;
    const qreal unit = matrix.layout.unit;
    if (match == RunMatch::different)
        drawBox(shapes, rect, {withAlpha(palette.warning, 0.2F), palette.warning, std::max(2.0, 2.5 * unit), 6 * unit});
    if (match == RunMatch::unknown) drawBox(shapes, rect, {Qt::transparent, palette.dim, 1.5, 6 * unit, true});
}

RunMatch matchAt(const NodeComparison& node, std::uint64_t index) {
    const auto containsIndex = [index](const IndexRange& range) { return range.contains(index); };
    if (std::ranges::any_of(node.different, containsIndex)) return RunMatch::different;
    return std::ranges::any_of(node.unknown, containsIndex) ? RunMatch::unknown : RunMatch::same;
}

// Cells above each other share a frame.
void drawCellMarks(ShapeList& shapes, const MatrixFrame& matrix, const std::vector<NodeComparison>& nodes) {
    const MatrixLayout& layout = matrix.layout;
    for (const MatrixColumn& column : matrix.columns) {
        for (std::size_t row = 0; row < nodes.size();) {
            const RunMatch match = matchAt(nodes[row], column.index);
            QRectF rect(column.left - layout.gap / 2, matrix.rowTops[row], column.width + layout.gap, 0);
            for (; row < nodes.size() && matchAt(nodes[row], column.index) == match; ++row)
                rect.setHeight(rect.height() + layout.rowHeight);
            drawMark(shapes, rect.adjusted(0, -1, 0, 1), match, matrix);
        }
    }
}

// The matrix draws only a line for a compacted entry.
void drawCompactedLabels(ShapeList& shapes, const MatrixFrame& matrix) {
    const QString text = QCoreApplication::translate("raftarium::gui::MatrixItem", "trimmed");
    const Lettering look{
        .color = matrix.palette->dim, .pixels = static_cast<int>(matrix.layout.metrics.body), .isData = false};
    const qreal width = textWidth(text, look) + matrix.layout.gap;
    for (std::size_t row = 0; row < matrix.view.rows.size(); ++row) {
        const observe::NodeState* const node = matrix.view.rows[row].node;
        if (!hasFacet(node, observe::Facet::log)) continue;
        QRectF cells;
        for (const MatrixColumn& column : matrix.columns)
            if (column.index < node->log.firstIndex) cells |= matrix.cell(row, column);
        if (cells.width() < width) continue;
        const QRectF box = centeredRect(cells.center(), width, std::min<qreal>(cells.height(), 1.3 * look.pixels));
        drawTag(shapes, box, text, look, {.fill = matrix.palette->stage, .radius = matrix.layout.gap / 2});
    }
}

QString statusText(MemberStatus status) {
    switch (status) {
        case MemberStatus::down:
            return QCoreApplication::translate("Compare", "Down");
        case MemberStatus::frozen:
            return QCoreApplication::translate("Compare", "Frozen");
        case MemberStatus::learner:
            return roleTitle(observe::Role::learner);
        case MemberStatus::leader:
            return roleTitle(observe::Role::leader);
        case MemberStatus::unknown:
            return QStringLiteral("?");
        case MemberStatus::absent:
        case MemberStatus::voter:
            break;
    }
    return {};
}

void drawStatuses(ShapeList& shapes, const MatrixFrame& matrix, const BoardLayout& board,
                  const std::vector<NodeComparison>& nodes, std::size_t side) {
    const MatrixLayout& layout = matrix.layout;
    const qreal left = (matrix.columns.empty() ? layout.columns.right() : matrix.columns.back().right()) + layout.gap;
    for (std::size_t row = 0; row < nodes.size(); ++row) {
        const bool differs = nodes[row].status() == RunMatch::different;
        const Lettering look{.color = differs ? matrix.palette->warning : matrix.palette->dim,
                             .pixels = static_cast<int>(layout.metrics.body),
                             .weight = differs ? QFont::Bold : QFont::Normal,
                             .across = Qt::AlignLeft,
                             .isData = false};
        const MemberStatus status = nodes[row].statuses[side];
        const observe::NodeState* const node = matrix.view.rows[row].node;
        QRectF box(left, matrix.rowTops[row], board.logs.right() - left, layout.rowHeight);
        QString text = statusText(status);
        // A row without cells has room for a longer text. The matrix itself explains an unreachable node.
        if (!hasFacet(node, observe::Facet::log) && !isUnreachable(node)) {
            box.setLeft(layout.columns.left());
            text = status == MemberStatus::absent ? QCoreApplication::translate("Compare", "not a member in this run")
                                                  : QCoreApplication::translate("LogMatrix", "log unknown");
        }
        drawFirstFittingText(shapes, box, {text}, look, look.pixels);
    }
}

void drawMatchSymbol(ShapeList& shapes, const Boards& boards, qreal middle, RunMatch match, const Palette& palette) {
    const bool differs = match == RunMatch::different;
    const qreal left = boards[0].logs.right(), height = boards[0].text;
    shapes.text({left, middle - height / 2, boards[1].logs.left() - left, height},
                differs                   ? QStringLiteral("≠")
                : match == RunMatch::same ? QStringLiteral("=")
                                          : QStringLiteral("?"),
                {.color = differs ? palette.warning : palette.dim,
                 .pixels = differs ? boards[0].text : boards[0].smallText,
                 .weight = differs ? QFont::Bold : QFont::Normal});
}

ShownClient absentClient(const QString& name) {
    ShownClient client;
    client.name = name;
    client.outcome.text = QCoreApplication::translate("Compare", "no request in this run");
    return client;
}

void drawComparedClients(ShapeList& shapes, const Boards& boards, std::vector<ClientComparison> clients,
                         const Palette& palette) {
    if (boards[0].clients.height() < boards[0].headingHeight()) return;
    const std::array<ClientRows, 2> rows{clientRowsOf(boards[0], clients.size()),
                                         clientRowsOf(boards[1], clients.size())};
    if (rows[0].rows.size() < clients.size())
        std::stable_sort(clients.begin(), clients.end(),
                         [](const ClientComparison& a, const ClientComparison& b) { return a.match > b.match; });
    for (std::size_t side = 0; side < 2; ++side) {
        std::vector<ShownClient> shown;
        shown.reserve(clients.size());
        for (const ClientComparison& client : clients)
            shown.push_back(client.clients[side].value_or(absentClient(client.name)));
        for (std::size_t row = 0; row < rows[side].rows.size(); ++row)
            if (clients[row].match == RunMatch::different)
                shapes.roundRect(rows[side].rows[row], 0.35 * boards[side].smallText, withAlpha(palette.warning, 0.1F));
        drawClientRows(shapes, shown, rows[side], palette);
    }
    for (std::size_t row = 0; row < rows[0].rows.size(); ++row)
        drawMatchSymbol(shapes, boards, rows[0].rows[row].center().y(), clients[row].match, palette);
}

RunState runStateOf(const ViewInput& input) { return {input.state, input.nodes, shownClients(input, nullptr)}; }

}  // namespace
}  // namespace draw_comparison

ViewOutput drawComparison(ShapeList& shapes, const ComparisonInput& input) {
    using namespace draw_comparison;
    const ViewInput &current = input.runs[0].input, &branch = input.runs[1].input;
    const RunComparison comparison = compareRuns(runStateOf(current), runStateOf(branch), input.sharedIndex);
    ViewOutput output;
    if (comparison.nodes.empty()) return output;
    output.description = comparisonSummary(comparison);
    const Palette& palette = *current.palette;
    const Boards boards = layOutBoards(current, comparison);
    if (boards[0].logRowHeight < 1 || boards[0].logs.width() < 1) return output;

    Matrices matrices{matrixOf(current, boards[0], comparison, 0), matrixOf(branch, boards[1], comparison, 1)};
    output.scroll = alignColumns(matrices, comparison.firstDifference, input.firstIndex);
    for (std::size_t side = 0; side < 2; ++side) {
        drawTitle(shapes, input.runs[side], boards[side], palette);
        drawCellMarks(shapes, matrices[side], comparison.nodes);
        drawBoardLogs(shapes, matrices[side], boards[side]);
        drawCompactedLabels(shapes, matrices[side]);
        drawStatuses(shapes, matrices[side], boards[side], comparison.nodes, side);
    }
    for (std::size_t row = 0; row < comparison.nodes.size(); ++row)
        drawMatchSymbol(shapes, boards, matrices[0].rowRect(row).center().y(), comparison.nodes[row].match(), palette);
    drawComparedClients(shapes, boards, comparison.clients, palette);
    return output;
}

}  // namespace raftarium::gui
