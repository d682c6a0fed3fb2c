// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where the rows and columns of the log matrix stand: names at the left, the leader's view at the right, both fixed;
// between them the columns, of which one is wide, so that the entry's text finds room. Pixels of the item.
#pragma once

#include <QRectF>
#include <QSizeF>

#include <cstdint>
#include <vector>

namespace raftarium::gui {

struct MatrixMetrics {
    qreal unit = 1;               // one scaled pixel
    qreal body = 15, small = 13;  // heights of letters
    qreal top = 0, bottom = 0;    // kept free
    qreal title = 17;             // a cell's term is at most a quarter larger
    qreal minText = 0;            // text in a low row shrinks down to this size
    bool compact = false;         // for phones: cells are small, so that more columns fit
    bool calm = false;            // no dots below applied entries, and committed startup entries are faint
    qreal labelWidth = 0;         // of the writes that the cells show; 0 if they show only terms
};

struct MatrixLayout {
    MatrixMetrics metrics;
    qreal width = 0;  // of the whole view
    qreal unit = 1;
    qreal header = 0;  // top of the header: indexes, and the commit index under them
    qreal headerHeight = 0;
    qreal rowsTop = 0, rowHeight = 0;
    qreal learnersGap = 0;  // above the first learner, if there are voters too
    std::size_t voters = 0, rows = 0;
    qreal cellTop = 0;  // within a row
    qreal cellWidth = 0, cellHeight = 0, gap = 0, wideWidth = 0;
    qreal termWidth = 0;     // of a cell that shows only its term
    qreal discs = 0;         // width of the place of the discs
    qreal names = 0;         // width of the part at the left
    qreal sides = 0;         // width of the part at the right; 0: there is no room for it
    bool rolesShown = true;  // beside the discs
    QRectF columns;          // from the header to the last row
    int count = 0;           // of columns, the wide one included

    qreal rowTop(std::size_t place) const {
        return rowsTop + static_cast<qreal>(place) * rowHeight + (place >= voters && voters > 0 ? learnersGap : 0);
    }
    qreal bottom() const { return rows == 0 ? rowsTop : rowTop(rows - 1) + rowHeight; }
    qreal pitch() const { return cellWidth + gap; }
    int rowAt(qreal y) const;  // -1: none
};
MatrixLayout layOutMatrix(const QSizeF& size, std::size_t voters, std::size_t learners, const MatrixMetrics& metrics);

struct MatrixColumn {
    std::uint64_t index = 0;
    qreal left = 0, width = 0;
    qreal right() const { return left + width; }
    qreal centre() const { return left + width / 2; }
};
// What is in view: `first` is the leftmost index and may lie between two. `wide` takes over from `before` as `share`
// goes from 0 to 1; all columns together stay as wide as they were.
struct MatrixScroll {
    double first = 1;
    std::uint64_t wide = 0, before = 0;
    double share = 1;
};
std::vector<MatrixColumn> columnsOf(const MatrixLayout& layout, const MatrixScroll& scroll, std::uint64_t last);

}  // namespace raftarium::gui
