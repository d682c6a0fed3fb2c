// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/postmortem/logs/log_layout.h"

#include "gui/kit/theme/lettering.h"
#include "gui/kit/theme/theme.h"
#include "gui/workspaces/postmortem/report/report_rows.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {
namespace {

// Returns whether any member's log looks different at `index` and at the next index.
bool logsChangeAfter(const inspect::PostMortemReport& report, std::uint64_t index) {
    return std::ranges::any_of(report.members, [&](const inspect::MemberReport& member) {
        return !member.excluded && (member.termAt(index) != member.termAt(index + 1) || member.commit == index ||
                                    member.consistentIndex == index);
    });
}

qreal foldWidth(const inspect::IndexRange& fold) { return logTextWidth(foldText(fold)) + 12 * Theme::instance()->u(); }

qreal roomPerEntry(const std::vector<inspect::IndexRange>& columns, qreal room) {
    qreal entries = 0;
    for (const inspect::IndexRange& column : columns) {
        if (column.size() > 1)
            room -= foldWidth(column);
        else
            ++entries;
    }
    return room / std::max<qreal>(entries, 1);
}

}  // namespace

QString foldText(const inspect::IndexRange& fold) {
    return QCoreApplication::translate("LogChart", "%1 more").arg(countText(fold.size()));
}

qreal logTextWidth(const QString& text, bool fixed) {
    const Lettering look{
        .color = {}, .pixels = Theme::instance()->smallSize(), .weight = QFont::DemiBold, .fixed = fixed};
    return std::ceil(QFontMetricsF(fontOf(look)).horizontalAdvance(text));
}

std::vector<inspect::IndexRange> logColumns(const inspect::PostMortemReport& report, bool tight) {
    constexpr std::uint64_t kFoldMin = 3;  // a fold is as wide as two entries
    std::vector<inspect::IndexRange> columns;
    for (const inspect::IndexRange& stretch : report.stretches) {
        for (std::uint64_t offset = 0; offset < stretch.size(); ++offset) {
            const std::uint64_t index = stretch.first + offset;
            if (tight && !logsChangeAfter(report, index) && !logsChangeAfter(report, index - 1)) continue;
            const inspect::IndexRange gap{columns.empty() ? index : columns.back().last + 1, index - 1};
            if (gap.size() >= kFoldMin) {
                columns.push_back(gap);
            } else {
                for (std::uint64_t each = gap.first; each < index; ++each) columns.push_back({each, each});
            }
            columns.push_back({index, index});
        }
    }
    return columns;
}

LogLayout layOutLogs(const inspect::PostMortemReport& report, qreal width, qreal rowHeight) {
    const Theme& theme = *Theme::instance();
    LogLayout layout;
    layout.width = width;
    layout.rowHeight = rowHeight;
    layout.lineHeight = std::round(1.4 * theme.smallSize());
    std::uint64_t lastTerm = 0;
    for (inspect::MemberPosition position = 0; position < report.members.size(); ++position) {
        const inspect::MemberReport& member = report.members[position];
        if (member.excluded) continue;
        layout.members.push_back(position);
        layout.left = std::max(layout.left, logTextWidth(shortMemberName(report, member.name)));
        lastTerm = std::max(lastTerm, member.lastTerm);
    }
    layout.left = std::min(layout.left, width / 5) + theme.gapLarge();

    const qreal room = width - layout.left - 1;
    const qreal termWidth = logTextWidth(QString::number(lastTerm), true);
    const qreal minWidth = std::max(26 * theme.u(), termWidth + 16 * theme.u());
    const qreal indexWidth =
        logTextWidth(QString::number(report.stretches.empty() ? 0 : report.stretches.back().last), true) +
        5 * theme.u();
    layout.columns = logColumns(report, false);
    if (roomPerEntry(layout.columns, room) < std::max(minWidth, indexWidth)) layout.columns = logColumns(report, true);
    const qreal entryWidth =
        std::clamp(roomPerEntry(layout.columns, room), minWidth, std::max({minWidth, indexWidth, 52 * theme.u()}));
    layout.edges.push_back(0);
    for (const inspect::IndexRange& column : layout.columns)
        layout.edges.push_back(layout.edges.back() + (column.size() > 1 ? foldWidth(column) : entryWidth));
    layout.scrollTo(layout.columns.size());
    if (report.divergesAt != 0) layout.reveal(layout.columnOf(std::max<std::uint64_t>(report.divergesAt, 2) - 1));
    return layout;
}

QRectF LogLayout::cell(std::size_t row, std::size_t column) const {
    const qreal inset = 2 * Theme::instance()->u();
    const qreal from = std::round(x(column) + inset), to = std::round(x(column + 1) - inset);
    return {from, top() + rowHeight * static_cast<qreal>(row) + inset, to - from, std::round(rowHeight * 0.68)};
}

std::size_t LogLayout::columnOf(std::uint64_t index) const {
    const auto found = std::ranges::find_if(
        columns, [&](const inspect::IndexRange& column) { return column.first <= index && index <= column.last; });
    return static_cast<std::size_t>(found - columns.begin());
}

void LogLayout::scrollTo(std::size_t column) {
    if (columns.empty()) return;
    first = std::min(column, columns.size() - 1);
    while (first > 0 && left + edges.back() - edges[first - 1] <= width) --first;
    end = first + 1;
    while (end < columns.size() && x(end + 1) <= width) ++end;
}

void LogLayout::reveal(std::size_t column) {
    if (column >= columns.size()) return;
    if (column < first) scrollTo(column);
    for (std::size_t next = first + 1; column >= end; ++next) scrollTo(next);
}

}  // namespace raftarium::gui
