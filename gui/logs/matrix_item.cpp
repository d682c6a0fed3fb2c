// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/logs/matrix_item.h"

#include "gui/glyphs/node_disc.h"
#include "gui/logs/matrix_text.h"
#include "gui/models/view_input.h"
#include "gui/theme/theme.h"
#include "gui/view/log_position.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr qreal kApproach = 9;     // a second
constexpr qreal kMoveTimeS = 0.3;  // how long frames are asked for at a time
constexpr qreal kFrameS = 1.0 / 60;

// One step of an exponential approach; true while it is still on the way.
bool approach(double& value, double wanted, qreal share, double near) {
    value += (wanted - value) * share;
    if (std::abs(wanted - value) > near) return true;
    value = wanted;
    return false;
}

}  // namespace

MatrixItem::MatrixItem(QQuickItem* parent) : SessionItem(parent) {
    const auto refresh = [this] {
        m_stale = true;
        frame();
    };
    connect(Theme::instance(), &Theme::changed, this, refresh);
    // Not at once: the legend's height follows from what is shown here.
    connect(this, &MatrixItem::reserveChanged, this, refresh, Qt::QueuedConnection);
}

void MatrixItem::followSession() {
    if (session()) {
        const auto refresh = [this] {
            m_stale = true;
            frame();
        };
        connect(session(), &Session::frameAdvanced, this, &MatrixItem::frame);
        connect(session(), &Session::phaseChanged, this, refresh);  // another cluster: what is shown is gone
        connect(session()->roster(), &Roster::selectionChanged, this, refresh);
        connect(session()->selection(), &Selection::changed, this, refresh);
    }
    frame();
}

void MatrixItem::geometryChange(const QRectF& now, const QRectF& before) {
    m_stale = true;
    frame();
    ShapeItem::geometryChange(now, before);
}

double MatrixItem::lastFirst() const { return static_cast<double>(m_frame.maxFirstIndex()); }

IndexRange MatrixItem::wantedRange() const {
    return m_frame.visibleFrom(static_cast<std::uint64_t>(std::ceil(m_wanted)));
}

void MatrixItem::frame() {
    if (!session() || width() <= 0 || height() <= 0) return;
    const bool jumped = m_jumps != session()->player()->jumpCount();
    if (m_seen == session()->viewCount() && !jumped && !m_moving && !m_stale) return;
    m_seen = session()->viewCount();
    m_jumps = session()->player()->jumpCount();
    m_stale = false;
    // Between frames that come for other reasons nothing was on its way.
    const qreal seconds = m_moving ? static_cast<qreal>(m_sinceFrame.elapsed()) / 1000 : kFrameS;
    m_sinceFrame.start();
    arrange(seconds, jumped || m_places.empty());
}

void MatrixItem::arrange(qreal seconds, bool jumped) {
    const Theme& theme = *Theme::instance();
    const MatrixView before = std::exchange(m_frame.view, {});
    ViewInput input = viewInputOf(*session(), size());
    input.selectedNode = session()->roster()->markedId();
    m_frame.read(input, {.unit = theme.u(),
                         .body = qreal(theme.bodySize()),
                         .small = qreal(theme.smallSize()),
                         .top = m_top,
                         .bottom = m_bottom,
                         .title = qreal(theme.titleSize()),
                         .minText = qreal(theme.smallSize())});

    const bool still = jumped || theme.reducedMotion();
    const qreal share = still ? 1 : 1 - std::exp(-kApproach * seconds);
    m_moving = false;
    placeRows(share);
    placeColumns(share);
    if (still)
        m_frame.cuts.clear();
    else if (!m_frame.columns.empty() && m_frame.cuts.advance(before, m_frame.view, m_frame.columns.front().index,
                                                              m_frame.columns.back().index, seconds))
        m_moving = true;
    if (m_moving) session()->keepMoving(kMoveTimeS);
    std::vector<AccessibleRow> rows;
    for (std::size_t row = 0; row < m_frame.view.rows.size(); ++row)
        rows.push_back({m_frame.rowRect(row), rowDescription(m_frame.view, m_frame.view.rows[row])});
    m_members.set(std::move(rows));
    if (QStringList signs = signsInView(); signs != m_signs) {
        m_signs = std::move(signs);
        emit signsChanged();
    }
    emit changed();
    redraw();
}

void MatrixItem::placeRows(qreal share) {
    std::map<observe::NodeId, qreal> places;
    for (std::size_t row = 0; row < m_frame.view.rows.size(); ++row) {
        const qreal wanted = m_frame.rowTops[row];
        const auto before = m_places.find(m_frame.view.rows[row].id);
        double top = before == m_places.end() ? wanted : before->second;
        if (approach(top, wanted, share, 0.5)) m_moving = true;
        places[m_frame.view.rows[row].id] = top;
        m_frame.rowTops[row] = top;
    }
    m_places = std::move(places);
}

void MatrixItem::placeColumns(qreal share) {
    const auto first = static_cast<double>(m_frame.view.firstIndex);
    m_wanted = m_following ? lastFirst() : std::clamp(m_wanted, first, lastFirst());
    // Further than the eye can follow, it jumps.
    if (std::abs(m_scroll.first - m_wanted) > m_frame.layout.count) m_scroll.first = m_wanted;
    if (approach(m_scroll.first, m_wanted, share, 0.01)) m_moving = true;
    m_scroll.first = std::max(m_scroll.first, 1.0);

    const std::uint64_t wide = m_frame.wideIndex(wantedRange(), m_hovered);
    if (wide != m_scroll.wide) {
        m_scroll.before = m_scroll.wide;
        m_scroll.wide = wide;
        m_scroll.share = 0;
    }
    if (approach(m_scroll.share, 1, share, 0.01)) m_moving = true;
    m_frame.atHand = wide;
    m_frame.columns = columnsOf(m_frame.layout, m_scroll, m_frame.view.lastIndex);
}

void MatrixItem::draw(ShapeList& shapes) {
    if (m_frame.palette) drawMatrix(shapes, m_frame);
}

void MatrixItem::hover(qreal x, qreal y) {
    std::uint64_t hovered = 0;
    const QRectF& area = m_frame.layout.columns;
    if (x >= area.left() && x <= area.right() && y >= area.top() && y <= area.bottom())
        for (const MatrixColumn& column : m_frame.columns)
            if (x >= column.left && x < column.right() + m_frame.layout.gap) hovered = column.index;
    if (hovered == m_hovered) return;
    m_hovered = hovered;
    m_stale = true;
    frame();
}

void MatrixItem::press(qreal x, qreal y) {
    if (!session()) return;
    const int row = m_frame.layout.rowAt(y);
    if (row < 0 || row >= static_cast<int>(m_frame.view.rows.size())) return;
    const MatrixRow& pressed = m_frame.view.rows[static_cast<std::size_t>(row)];
    const QString name = pressed.name;
    const observe::LogEntry* found = nullptr;
    for (const MatrixColumn& column : m_frame.columns)
        if (pressed.node && x >= column.left && x < column.right()) found = pressed.node->log.find(column.index);
    const observe::EntryRef entry = found ? observe::EntryRef{found->index, found->term} : observe::EntryRef();
    session()->roster()->select(name);
    if (entry.index != 0) session()->selection()->select(entry);
}

void MatrixItem::scrollBy(qreal columns) {
    m_wanted = std::clamp(m_wanted + columns, static_cast<double>(m_frame.view.firstIndex), lastFirst());
    m_following = m_wanted >= lastFirst();
    m_stale = true;
    frame();
}

void MatrixItem::scrollTo(qreal share) {
    const auto first = static_cast<double>(m_frame.view.firstIndex);
    const double all = static_cast<double>(m_frame.view.lastIndex) - first + 1;
    scrollBy(std::round(first + share * all - m_frame.layout.count / 2.0) - m_wanted);
}

void MatrixItem::followNewest() {
    m_following = true;
    m_stale = true;
    frame();
}

void MatrixItem::moveBy(int columns) {
    if (!session() || m_frame.view.rows.empty()) return;
    const MatrixRow& row =
        m_frame.view.rows[m_frame.selectedRow < 0 ? 0 : static_cast<std::size_t>(m_frame.selectedRow)];
    if (!row.node) return;
    const auto from = static_cast<std::int64_t>(m_frame.selected.index != 0 ? m_frame.selected.index : m_frame.atHand);
    const observe::LogEntry* entry =
        row.node->log.find(static_cast<std::uint64_t>(std::max<std::int64_t>(1, from + columns)));
    if (!entry) return;
    session()->selection()->select(observe::EntryRef{entry->index, entry->term});
    const auto index = static_cast<double>(entry->index);
    if (index < m_wanted) scrollBy(index - m_wanted);
    if (index > m_wanted + m_frame.layout.count - 1) scrollBy(index - m_wanted - m_frame.layout.count + 1);
}

bool MatrixItem::scrollable() const { return lastFirst() > static_cast<double>(m_frame.view.firstIndex); }

QString MatrixItem::rangeText() const { return indexRangeText(m_frame.view, wantedRange()); }

qreal MatrixItem::shareFrom() const {
    const auto first = static_cast<double>(m_frame.view.firstIndex);
    const double all = std::max(1.0, static_cast<double>(m_frame.view.lastIndex) - first + 1);
    return std::clamp((m_scroll.first - first) / all, 0.0, 1.0);
}

qreal MatrixItem::shareTo() const {
    const auto first = static_cast<double>(m_frame.view.firstIndex);
    const double all = std::max(1.0, static_cast<double>(m_frame.view.lastIndex) - first + 1);
    return std::clamp((m_scroll.first + m_frame.layout.count - first) / all, 0.0, 1.0);
}

double MatrixItem::term() const {
    const auto& view = m_frame.view;
    if (view.rows.empty() || !view.rows.front().node) return 1;
    return static_cast<double>(view.rows.front().namedLeader ? view.term : view.rows.front().node->term);
}

QStringList MatrixItem::signsInView() const {
    QStringList out;
    if (!m_frame.view.polled)
        out = {QStringLiteral("inLog"), QStringLiteral("onDisk"), QStringLiteral("committed"),
               QStringLiteral("applied")};
    bool elsewhere = false, missing = false, conflict = false, compacted = false, progress = false;
    for (const MatrixRow& row : m_frame.view.rows) {
        progress |= row.progress != nullptr;
        conflict |= row.conflictFrom != 0;
        if (hasOnlyLogPosition(row.node)) out << QStringLiteral("position");
        if (isUnreachable(row.node)) out << QStringLiteral("unreachable");
        if (!hasFacet(row.node, observe::Facet::log)) continue;
        for (const MatrixColumn& column : m_frame.columns) {
            elsewhere |= entryLook(*row.node, column.index).state == EntryState::committedElsewhere;
            missing |= column.index > row.node->log.lastIndex && m_frame.view.isWanted(column.index);
            compacted |= column.index < row.node->log.firstIndex;
        }
    }
    if (elsewhere) out << QStringLiteral("committedElsewhere");
    if (missing) out << QStringLiteral("missing");
    if (compacted) out << QStringLiteral("compacted");
    if (conflict) out << QStringLiteral("conflict");
    if (progress) out << QStringLiteral("match") << QStringLiteral("next");
    out.removeDuplicates();
    return out;
}

}  // namespace raftarium::gui
