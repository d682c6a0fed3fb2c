// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/ring_board.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/views/logs/matrix_text.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {
namespace ring_board {
namespace {

constexpr qreal kReferenceWidth = 1300, kReferenceHeight = 490;  // of the stage at scale 1
constexpr qreal kCellShare = 0.86;                               // of a row's height

MatrixLayout matrixLayout(const BoardLayout& board, const std::vector<ViewNode>& nodes, bool showsWrites, int minText) {
    MatrixLayout layout;
    layout.unit = board.scale;
    layout.rows = layout.voters = nodes.size();
    layout.rowHeight = board.logRowHeight;
    layout.cellHeight = std::round(kCellShare * layout.rowHeight);
    layout.cellTop = std::floor((layout.rowHeight - layout.cellHeight) / 2);
    layout.gap = std::round(7 * board.scale);
    layout.header = board.logs.top();
    layout.headerHeight = board.headingHeight();
    layout.rowsTop = layout.header + layout.headerHeight;
    const qreal text = std::clamp(std::floor(0.75 * layout.cellHeight), qreal(minText), qreal(board.text));
    layout.metrics = {.unit = board.scale,
                      .body = std::min<qreal>(board.smallText, text),
                      .small = text,
                      .title = text,
                      .minText = text,
                      .calm = true,
                      .labelWidth = showsWrites ? 1.0 : 0.0};
    qreal names = 2;
    for (const ViewNode& node : nodes) names = std::max(names, textWidthInEm(node.name));
    const qreal left = board.logs.left() + (std::min(names, 5.0) + 0.6) * text;
    layout.columns = {left, layout.header, board.logs.right() - board.notesWidth() - left,
                      layout.bottom() - layout.header};
    return layout;
}

// A column is as wide as its longest label, within limits. The cluster's own entries get room for two words,
// and those of a restart get none, so that they do not push the writes out of sight.
qreal columnWidth(const MatrixFrame& frame, std::uint64_t index) {
    const MatrixMetrics& metrics = frame.layout.metrics;
    if (index == frame.view.foldedIndex) return std::round(4.6 * metrics.body);
    const Lettering look{.color = {}, .pixels = static_cast<int>(metrics.small), .weight = QFont::DemiBold};
    qreal width = (metrics.labelWidth == 0 ? 1.2 : 0.6) * metrics.small, prefix = 0;
    for (const observe::NodeState& node : frame.view.nodes) {
        const observe::LogEntry* const entry = node.log.find(index);
        if (entry == nullptr || metrics.labelWidth == 0 || isStartupOperation(entry->operation->kind)) continue;
        std::string label = entryLabel(frame.view, *entry).toStdString();
        if (const std::size_t space = label.find(' ');
            space != std::string::npos && !changesKeys(entry->operation->kind))
            label = label.substr(0, label.find(' ', space + 1));
        width = std::max(width, textWidth(QString::fromStdString(label), look));
        prefix = std::max(prefix, termPrefixWidth(metrics, entry->term));
    }
    const qreal indexWidth = textWidthInEm(QString::number(index)) * metrics.body;
    return std::ceil(std::max(std::min(width, 7.5 * metrics.small) + prefix + 0.85 * metrics.small, indexWidth));
}

}  // namespace
}  // namespace ring_board

std::vector<MatrixColumn> boardColumns(const MatrixFrame& frame, std::uint64_t first) {
    std::vector<MatrixColumn> columns;
    qreal left = frame.layout.columns.left();
    for (std::uint64_t index = first; index <= frame.view.lastIndex; ++index) {
        const qreal width = ring_board::columnWidth(frame, index);
        if (!columns.empty() && left + width > frame.layout.columns.right() + 0.5) break;
        columns.push_back({index, left, width});
        left += width + frame.layout.gap;
    }
    return columns;
}

std::uint64_t firstBoardIndex(const MatrixFrame& frame, std::uint64_t last) {
    qreal room = frame.layout.columns.width() - ring_board::columnWidth(frame, last);
    std::uint64_t first = last;
    for (; first > frame.view.firstIndex; --first) {
        room -= ring_board::columnWidth(frame, first - 1) + frame.layout.gap;
        if (room < 0) break;
    }
    return first;
}

BoardLayout layOutBoard(const ViewInput& input, qreal bottomReserve) {
    using namespace ring_board;
    BoardLayout board;
    board.scale = std::min(input.size.width() / kReferenceWidth, input.size.height() / kReferenceHeight);
    board.text = std::max(input.textPixels, static_cast<int>(std::lround(20 * board.scale)));
    board.smallText = std::max(input.textPixels, static_cast<int>(std::lround(16 * board.scale)));
    board.ringWidth = std::round(kRingShare * input.size.width());
    const qreal margin = std::round(16 * board.scale), top = margin / 2, left = board.ringWidth + margin;
    const qreal width = input.size.width() - margin - left, bottom = input.size.height() - std::max(bottomReserve, top);
    const auto rows = static_cast<qreal>(std::max<std::size_t>(input.nodes.size(), 1));
    const qreal clients =
        board.headingHeight() + static_cast<qreal>(board.reservedClientRows) *
                                    (rows <= 5 ? 2.2 * board.text : (rows <= 7 ? 2 : 1.5) * board.smallText);
    const qreal aroundRows = board.headingHeight() + board.meterHeight();
    board.logRowHeight = std::floor(std::min((bottom - top - clients - aroundRows) / rows, 2.3 * board.text));
    board.logs = {left, top, width, aroundRows + rows * board.logRowHeight};
    board.clients = {left, board.logs.bottom(), width, bottom - board.logs.bottom()};
    return board;
}

MatrixFrame boardMatrix(const ViewInput& input, const std::vector<ViewNode>& nodes, const BoardLayout& board,
                        bool showsWrites) {
    MatrixFrame frame;
    frame.palette = input.palette;
    frame.layout = ring_board::matrixLayout(board, nodes, showsWrites, input.textPixels);
    MatrixView& view = frame.view = matrixView(*input.state, nodes);
    std::ranges::sort(view.rows, {},
                      [&nodes](const MatrixRow& row) { return std::ranges::find(nodes, row.id, &ViewNode::id); });
    if (view.leader != nullptr) view.commitIndex = view.leader->log.commitIndex;
    if (const std::uint64_t bootstrap = lastBootstrapIndex(view); bootstrap > 1)
        view.firstIndex = view.foldedIndex = bootstrap;
    for (std::size_t row = 0; row < view.rows.size(); ++row) frame.rowTops.push_back(frame.layout.rowTop(row));
    for (const observe::Subject& subject : input.selection)
        if (const auto* entry = std::get_if<observe::EntryRef>(&subject)) frame.selected = *entry;
    if (view.lastIndex == 0) return frame;
    std::uint64_t first = firstBoardIndex(frame, view.lastIndex);
    if (input.captionEntry >= view.firstIndex) first = std::min(first, input.captionEntry);
    frame.columns = boardColumns(frame, first);
    return frame;
}

}  // namespace raftarium::gui
