// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/logs/matrix_layout.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

// In scaled pixels, but for shares.
constexpr qreal kRowMost = 116, kRowLeast = 24, kCellMost = 60;
constexpr qreal kCellShare = 0.64;  // of a row's height; under the cell stand its marks
constexpr qreal kCellRatio = 1.36;  // width to height
constexpr qreal kWideRatio = 3.9;   // the wide cell's width to a cell's height
constexpr qreal kCompactCellMax = 42, kCompactCellRatio = 0.9;
constexpr int kOthersLeast = 3;                      // columns beside the wide one
constexpr qreal kNarrowLeast = 26;                   // a narrow cell still holds two digits
constexpr qreal kRolesFrom = 460, kSidesFrom = 760;  // narrower, there is no room for them

}  // namespace

int MatrixLayout::rowAt(qreal y) const {
    for (std::size_t place = 0; place < rows; ++place)
        if (y >= rowTop(place) && y < rowTop(place) + rowHeight) return static_cast<int>(place);
    return -1;
}

MatrixLayout layOutMatrix(const QSizeF& size, std::size_t voters, std::size_t learners, const MatrixMetrics& metrics) {
    MatrixLayout out;
    out.metrics = metrics;
    out.width = size.width();
    const qreal u = out.unit = metrics.unit;
    const qreal margin = 16 * u;
    out.voters = voters;
    out.rows = voters + learners;
    out.header = metrics.top;
    out.headerHeight = metrics.body * 1.35 * 2;
    out.rowsTop = out.header + out.headerHeight + 4 * u;
    out.learnersGap = voters > 0 && learners > 0 ? 16 * u : 0;
    const qreal room = size.height() - metrics.bottom - out.rowsTop - out.learnersGap;
    const auto rows = static_cast<qreal>(std::max<std::size_t>(out.rows, 1));
    out.rowHeight = std::floor(std::clamp(room / rows, kRowLeast * u, kRowMost * u));
    out.cellHeight =
        std::round(std::min(out.rowHeight * kCellShare, (metrics.compact ? kCompactCellMax : kCellMost) * u));
    // What is left of the row's height is for the marks under the cell.
    out.cellTop = std::round((out.rowHeight - out.cellHeight) * 0.25);
    out.cellWidth = std::round(out.cellHeight * (metrics.compact ? kCompactCellRatio : kCellRatio));
    out.gap = std::max(3.0, std::round(out.cellHeight * 0.13));

    out.discs = std::min(out.rowHeight * 0.8, 60 * u);
    out.rolesShown = size.width() >= kRolesFrom * u;
    out.names = margin + out.discs + (out.rolesShown ? 4 * u + metrics.body * 7.2 : 0);
    out.sides = size.width() >= kSidesFrom * u ? metrics.body * 8.4 + margin : 0;
    const qreal width = std::max(0.0, size.width() - out.names - std::max(out.sides, 8 * u) - margin);
    out.wideWidth = std::min(std::max(metrics.compact ? 0 : out.cellHeight * kWideRatio, metrics.body * 8.5), width);
    // Where there is little room, the text gives way to the entries before it, and then the cells become narrow.
    const qreal others = kOthersLeast * out.pitch();
    if (width - out.wideWidth < others) {
        const qreal text = std::min(metrics.body * 8.5, width);
        out.wideWidth = std::max(text, width - others);
        out.cellWidth = std::round(std::clamp((width - text) / kOthersLeast - out.gap,
                                              std::min(kNarrowLeast * u, out.cellWidth), out.cellWidth));
    }
    out.termWidth = out.cellWidth;
    const qreal maxWidth = std::min(out.wideWidth, (width - out.wideWidth) / kOthersLeast - out.gap);
    out.cellWidth = std::max(out.cellWidth, std::floor(std::min(metrics.labelWidth, maxWidth)));
    out.count = 1 + std::max(0, static_cast<int>((width - out.wideWidth) / out.pitch()));
    out.wideWidth = width - (out.count - 1) * out.pitch();
    out.columns = QRectF(out.names, out.header, width, out.bottom() - out.header);
    return out;
}

std::vector<MatrixColumn> columnsOf(const MatrixLayout& layout, const MatrixScroll& scroll, std::uint64_t last) {
    std::vector<MatrixColumn> out;
    const double floor = std::floor(std::max(1.0, scroll.first));
    qreal left = layout.columns.left() - (scroll.first - floor) * layout.pitch();
    const qreal extra = layout.wideWidth - layout.cellWidth;
    for (auto index = static_cast<std::uint64_t>(floor); index <= last && left < layout.columns.right(); ++index) {
        const double share = index == scroll.wide     ? (scroll.before == 0 ? 1 : scroll.share)
                             : index == scroll.before ? 1 - scroll.share
                                                      : 0;
        out.push_back({index, left, layout.cellWidth + extra * share});
        left = out.back().right() + layout.gap;
    }
    return out;
}

}  // namespace raftarium::gui
