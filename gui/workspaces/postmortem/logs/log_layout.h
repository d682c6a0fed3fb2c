// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LogLayout aligns the logs of a post-mortem: it chooses the entries that get a column, folds the rest, and decides
// which columns fit. Sizes are in pixels.
#pragma once

#include "cluster/inspect/postmortem/report.h"

#include <QRectF>
#include <QString>

#include <vector>

namespace raftarium::gui {

struct LogLayout {
    std::vector<inspect::MemberPosition> members;  // one per row
    std::vector<inspect::IndexRange> columns;      // a column of several entries is a fold
    std::vector<qreal> edges;                      // the left edge of each column, and then the end
    std::size_t first = 0, end = 0;                // the visible columns
    qreal left = 0, width = 0;                     // the names take up the first `left` pixels
    qreal lineHeight = 0, rowHeight = 0;

    qreal top() const { return 2 * lineHeight; }  // below the marks and the indexes
    qreal bottom() const { return top() + rowHeight * static_cast<qreal>(members.size()); }
    qreal x(std::size_t column) const { return left + edges[column] - edges[first]; }
    QRectF cell(std::size_t row, std::size_t column) const;
    std::size_t columnOf(std::uint64_t index) const;  // columns.size() if no column has the entry
    void scrollTo(std::size_t column);                // makes it the first visible column, as far as that is possible
    void reveal(std::size_t column);
};

// Returns the report's stretches with a fold for each gap. If `tight` is set, runs of columns that look alike are
// folded too.
std::vector<inspect::IndexRange> logColumns(const inspect::PostMortemReport& report, bool tight);
LogLayout layOutLogs(const inspect::PostMortemReport& report, qreal width, qreal rowHeight);

QString foldText(const inspect::IndexRange& fold);  // "1,503 more"
qreal logTextWidth(const QString& text, bool fixed = false);

}  // namespace raftarium::gui
