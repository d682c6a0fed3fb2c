// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MatrixFrame holds everything that one frame of the Logs view is drawn from.
#pragma once

#include "gui/kit/canvas/stage_view.h"
#include "gui/views/logs/matrix_cuts.h"
#include "gui/views/logs/matrix_layout.h"
#include "gui/views/logs/matrix_view.h"

namespace raftarium::gui {

struct MatrixFrame {
    MatrixView view;
    MatrixLayout layout;
    std::vector<MatrixColumn> columns;
    std::vector<qreal> rowTops;      // rows that change places glide
    std::uint64_t atHand = 0;        // the index whose column is wide
    observe::EntryRef selected;      // index 0: none
    std::uint64_t pointedIndex = 0;  // the oldest that the caption points at; 0: none
    int selectedRow = -1;
    std::map<observe::NodeId, observe::LogEntry> replaced;  // see replacedEntry()
    MatrixCuts cuts;
    const Palette* palette = nullptr;

    // Sets the rows, the layout and the selection. The caller then sets `columns` and `atHand`.
    void read(const ViewInput& input, MatrixMetrics metrics);

    // The leftmost index when the view is scrolled to the newest entry.
    std::uint64_t maxFirstIndex() const;
    IndexRange visibleFrom(std::uint64_t first) const;
    // The hovered index, or else the selected one, the one that the caption points at, or the newest one in `visible`.
    std::uint64_t wideIndex(const IndexRange& visible, std::uint64_t hovered = 0) const;

    const MatrixColumn* column(std::uint64_t index) const;
    QRectF cell(std::size_t row, const MatrixColumn& column) const;
    QRectF rowRect(std::size_t row) const { return {0, rowTops[row], layout.width, layout.rowHeight}; }
    qreal rowMiddle(std::size_t row) const;  // the y of the row's disc and labels
    // Right edge of a column, also of one just before or behind those in view. False: further away.
    bool edgeAfter(std::uint64_t index, qreal& x) const;
    // Returns the write that was overwritten in the wide column of this row, if a caption is shown, or else null.
    const observe::LogEntry* replacedEntry(const MatrixRow& row) const;
    bool isFaint(std::uint64_t index, const EntryLook& look) const {
        return layout.metrics.calm && index == view.foldedIndex && isFilled(look.state);
    }
};

// Draws the shapes and the labels.
void drawMatrix(ShapeList& shapes, const MatrixFrame& frame);
void drawMatrixLabels(ShapeList& shapes, const MatrixFrame& frame);
// These draw only what lies within the columns: the cells and the commit line. The ring shows that much beside it.
void drawMatrixEntries(ShapeList& shapes, const MatrixFrame& frame);
void drawMatrixEntryLabels(ShapeList& shapes, const MatrixFrame& frame);

}  // namespace raftarium::gui
