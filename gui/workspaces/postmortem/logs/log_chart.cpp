// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/postmortem/logs/log_chart.h"

#include "cluster/inspect/postmortem/phrases.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/workspaces/postmortem/logs/draw_aligned_logs.h"

#include <cmath>

namespace raftarium::gui {

LogChart::LogChart(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, &LogChart::layOut);
    connect(this, &QQuickItem::widthChanged, this, &LogChart::layOut);
    connect(this, &LogChart::rowHeightChanged, this, &LogChart::layOut);
    connect(this, &QQuickItem::activeFocusChanged, this, [this](bool focused) {
        if (focused && !empty() && m_layout.columnOf(m_cursorIndex) == m_layout.columns.size())
            showCursor(m_report->members[static_cast<std::size_t>(m_postMortem->selectedMember())].lastIndex);
        redraw();
    });
}

void LogChart::setPostMortem(PostMortem* postMortem) {
    if (m_postMortem) m_postMortem->disconnect(this);
    m_postMortem = postMortem;
    if (postMortem) {
        connect(postMortem, &PostMortem::reportChanged, this, &LogChart::layOut);
        connect(postMortem, &PostMortem::memberSelected, this, [this] { showCursor(m_cursorIndex); });
        connect(postMortem, &PostMortem::entrySelected, this,
                [this] { showCursor(m_postMortem->selectedEntry().index); });
    }
    layOut();
}

void LogChart::layOut() {
    m_report = m_postMortem ? m_postMortem->report() : nullptr;
    m_layout = m_report ? layOutLogs(*m_report, width(), m_rowHeight) : LogLayout();
    setImplicitHeight(empty() ? 0 : std::ceil(m_layout.bottom() + kLegendLines * m_layout.lineHeight));
    emit layoutChanged();
    showCursor(m_cursorIndex);
}

void LogChart::draw(ShapeList& shapes) {
    if (!empty())
        drawAlignedLogs(shapes, *m_report, m_layout, {cursorRow(), m_layout.columnOf(m_cursorIndex), hasActiveFocus()});
}

qreal LogChart::shareOf(std::size_t columns) const {
    return empty() ? 0 : static_cast<qreal>(columns) / static_cast<qreal>(m_layout.columns.size());
}

void LogChart::scrollTo(qreal position) {
    scrollToColumn(std::llround(position * static_cast<qreal>(m_layout.columns.size())));
}

void LogChart::scrollBy(int columns) { scrollToColumn(static_cast<qint64>(m_layout.first) + columns); }

void LogChart::scrollToColumn(qint64 column) {
    m_layout.scrollTo(static_cast<std::size_t>(std::max<qint64>(column, 0)));
    redraw();
    emit scrolled();
}

std::size_t LogChart::cursorRow() const {
    const auto member = static_cast<std::size_t>(m_postMortem ? m_postMortem->selectedMember() : 0);
    return static_cast<std::size_t>(std::ranges::find(m_layout.members, member) - m_layout.members.begin());
}

void LogChart::showCursor(std::uint64_t index) {
    m_cursorIndex = index;
    m_layout.reveal(m_layout.columnOf(index));
    redraw();
    emit scrolled();
    emit cursorMoved();
}

void LogChart::select(std::size_t row, std::size_t column) {
    const std::uint64_t index = m_layout.columns[column].first;
    m_postMortem->selectMember(static_cast<int>(m_layout.members[row]));
    m_postMortem->selectEntry(index);
    showCursor(index);
}

void LogChart::moveCursor(int rows, int columns) {
    if (empty()) return;
    const auto moved = [](std::size_t from, int by, std::size_t count) {
        return static_cast<std::size_t>(
            std::clamp<qint64>(static_cast<qint64>(from) + by, 0, static_cast<qint64>(count) - 1));
    };
    select(moved(cursorRow(), rows, m_layout.members.size()),
           moved(m_layout.columnOf(m_cursorIndex), columns, m_layout.columns.size()));
}

std::pair<std::size_t, std::size_t> LogChart::cellAt(QPointF point) const {
    if (!empty() && point.y() >= m_layout.top() && point.y() < m_layout.bottom() && point.x() >= m_layout.left) {
        const auto row = static_cast<std::size_t>((point.y() - m_layout.top()) / m_layout.rowHeight);
        for (std::size_t column = m_layout.first; column < m_layout.end; ++column)
            if (point.x() < m_layout.x(column + 1)) return {row, column};
    }
    return {m_layout.members.size(), m_layout.columns.size()};
}

bool LogChart::moveCursorTo(QPointF point) {
    const auto [row, column] = cellAt(point);
    if (row >= m_layout.members.size()) return false;
    select(row, column);
    return true;
}

void LogChart::openCursor() {
    if (!empty() && m_postMortem->selectEntry(m_cursorIndex)) m_postMortem->openMember(QStringLiteral("wal"));
}

QString LogChart::textAt(QPointF point) const {
    const auto [row, column] = cellAt(point);
    return describe(row, column);
}

QString LogChart::describe(std::size_t row, std::size_t column) const {
    if (row >= m_layout.members.size() || column >= m_layout.columns.size()) return {};
    const inspect::MemberReport& member = m_report->members[m_layout.members[row]];
    const inspect::IndexRange& entries = m_layout.columns[column];
    const QString name = textOfBytes(member.name), range = QString::fromStdString(inspect::indexRangeText(entries));
    const std::uint64_t index = entries.first, term = member.termAt(index);
    if (entries.size() > 1) return tr("Entries %1 are folded.").arg(range);
    if (term == 0 && index <= member.lastIndex) return tr("On %1, a snapshot replaced entry %2.").arg(name, range);
    if (term == 0 && member.walHealth >= inspect::WalHealth::damaged)
        return tr("Whether %1 had entry %2 is unknown.").arg(name, range);
    if (term == 0) return tr("%1 does not have entry %2.").arg(name, range);
    const QString state = member.divergesAt != 0 && index >= member.divergesAt ? tr("conflicts with the newest log")
                          : index <= member.consistentIndex                    ? tr("in the database")
                          : index <= member.commit ? tr("committed, but not in the database")
                                                   : tr("on disk, no commit recorded");
    return tr("Entry %1 of term %2 on %3: %4").arg(range, QString::number(term), name, state);
}

}  // namespace raftarium::gui
