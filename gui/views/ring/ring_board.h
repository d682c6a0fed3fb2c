// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// On a wide stage, the board appears beside the ring. It shows each node's log, aligned by index, and below the logs
// the response that each client received. Its layout depends only on the stage's size and the number of nodes.

#pragma once

#include "cluster/observe/rules/message_decision.h"
#include "gui/kit/canvas/stage_view.h"
#include "gui/views/logs/matrix_frame.h"

#include <QRectF>

namespace raftarium::gui {

// In free play, a stage has the board from this width on, which leaves room for an open panel beside it.
inline constexpr qreal kMinBoardWidth = 800;
inline constexpr qreal kRingShare = 0.52;  // of the stage's width

struct BoardLayout {
    QRectF logs;     // the indexes, the rows and the quorum meter
    QRectF clients;  // the heading and the rows
    qreal ringWidth = 0;
    qreal scale = 1;                // 1 in a window of 1366×768
    int text = 20, smallText = 16;  // pixels
    qreal logRowHeight = 0;
    std::size_t reservedClientRows = 4;  // these always have room
    qreal notesWidthInEm = 8.4;          // to the right of the columns

    qreal headingHeight() const { return 1.5 * smallText; }
    qreal meterHeight() const { return 1.6 * smallText; }
    qreal notesWidth() const { return notesWidthInEm * smallText; }
    QRectF notesHeading() const { return {logs.right() - notesWidth(), logs.top(), notesWidth(), headingHeight()}; }
};

BoardLayout layOutBoard(const ViewInput& input, qreal bottomReserve);

// Returns the logs of `nodes`, in that order. It has as many of the newest entries as fit, and always the caption's.
MatrixFrame boardMatrix(const ViewInput& input, const std::vector<ViewNode>& nodes, const BoardLayout& board,
                        bool showsWrites);
// Returns as many columns as fit, from the index `first` on.
std::vector<MatrixColumn> boardColumns(const MatrixFrame& frame, std::uint64_t first);
// Returns the first index of the most columns that fit if `last` is the last one.
std::uint64_t firstBoardIndex(const MatrixFrame& frame, std::uint64_t last);

// Draws the cells, their indexes and the nodes' names.
void drawBoardLogs(ShapeList& shapes, const MatrixFrame& matrix, const BoardLayout& board);
// Marks a cell that the receiver of the selected message compares, if its column is visible.
void drawComparedEntry(ShapeList& shapes, const MatrixFrame& matrix, const observe::ComparedEntry& entry);

}  // namespace raftarium::gui
