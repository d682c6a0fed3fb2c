// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/wal/wal_model.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

using inspect::WalMark;
using inspect::WalRecordKind;

WalModel::WalModel(QObject* parent) : QAbstractListModel(parent), m_soon(new QTimer(this)) {
    m_soon->setSingleShot(true);
    m_soon->setInterval(0);
    connect(m_soon, &QTimer::timeout, this, &WalModel::readPage);
    connect(&m_log, &WalLog::restarted, this, &WalModel::restart);
    connect(&m_log, &WalLog::grown, this, &WalModel::grow);
    connect(&m_log, &WalLog::changed, this, &WalModel::stateChanged);
    m_log.setActive(true);
}

void WalModel::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    if (session) {
        connect(session->links(), &CrossLinks::changed, this, &WalModel::follow);
        connect(session->roster(), &Roster::selectionChanged, this, &WalModel::findSource);
        connect(session, &Session::phaseChanged, this, &WalModel::findSource);
        connect(session, &Session::frameAdvanced, this, &WalModel::frame);
    }
    emit sessionChanged();
    findSource();
}

void WalModel::setFolder(const QString& folder) {
    if (folder == m_folder) return;
    m_folder = folder;
    findSource();
}

// A member may have come or gone.
void WalModel::frame() {
    if (!m_active || m_seen == m_session->viewCount()) return;
    m_seen = m_session->viewCount();
    findSource();
}

void WalModel::findSource() {
    QString folder = m_folder, member;
    if (m_folder.isEmpty() && m_session) {
        member = m_session->roster()->selected();
        for (const Roster::Endpoint& each : m_session->roster()->endpoints())
            if (each.name == member) folder = each.dataDir;
    }
    if (member == m_member && folder == m_log.folder()) return;
    m_member = member;
    m_chosenAt = {};
    m_log.setFolder(folder);
    emit sourceChanged();
}

void WalModel::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    if (active) findSource();
    m_log.setActive(active);
    emit activeChanged();
    if (active) follow();
}

void WalModel::restart() {
    beginResetModel();
    m_rows.clear();
    m_pages.clear();
    m_wanted.clear();
    m_chosen = -1;
    endResetModel();
    emit chosenChanged();
}

void WalModel::grow(std::size_t before) {
    const auto& marks = m_log.marks();
    const int row = m_rows.rowCount();
    if (before == 0) {
        // Nobody has seen a row yet: what is folded need not come and go before everybody's eyes.
        WalRows rows;
        rows.append(marks);
        while (const auto range = rows.nextFold()) {
            rows.addFolded(*range);
            rows.dropOwn(*range);
        }
        beginInsertRows({}, 0, rows.rowCount() - 1);
        m_rows = std::move(rows);
    } else {
        beginInsertRows({}, row, row + static_cast<int>(marks.size() - before) - 1);
        m_rows.append(std::span(marks).subspan(before));
    }
    endInsertRows();
    m_pages.erase(before / kPage);  // it was not full
    foldMore();
    if (m_chosen >= 0) return;
    if (m_chosenAt.started) {
        m_chosen = m_log.recordAt(m_chosenAt.sequence, m_chosenAt.offset);
        if (m_chosen >= 0) emit chosenChanged();
    } else {
        follow();
    }
}

void WalModel::foldMore() {
    while (const auto range = m_rows.nextFold()) {
        const int first = m_rows.rowOf(range->first);
        // The chosen record stays in sight.
        const auto chosen = static_cast<std::size_t>(m_chosen);
        if (m_chosen >= 0 && chosen >= range->first && chosen < range->first + range->count) continue;
        const bool joins = m_rows.joinsRowBefore(*range);
        if (!joins) beginInsertRows({}, first, first);
        m_rows.addFolded(*range);
        if (!joins) endInsertRows();
        const int own = joins ? first : first + 1;
        if (joins) emit dataChanged(index(first - 1), index(first - 1));
        beginRemoveRows({}, own, own + static_cast<int>(range->count) - 1);
        m_rows.dropOwn(*range);
        endRemoveRows();
    }
}

void WalModel::unfold(int row) {
    if (row < 0 || row >= m_rows.rowCount() || !m_rows.at(row).folded) return;
    beginInsertRows({}, row + 1, row + static_cast<int>(m_rows.at(row).records.count));
    m_rows.addOwn(row);
    endInsertRows();
    beginRemoveRows({}, row, row);
    m_rows.dropFolded(row);
    endRemoveRows();
}

void WalModel::reveal(std::size_t record) { unfold(m_rows.rowOf(record)); }

void WalModel::choose(double record) {
    const auto wanted = static_cast<qint64>(record);
    const bool there = wanted >= 0 && wanted < static_cast<qint64>(m_rows.recordCount());
    mark(there ? wanted : -1);
    if (!m_session || m_member.isEmpty()) return;
    m_choosing = true;
    if (!there) {
        m_session->selection()->clear();
    } else if (const WalMark& chosen = m_log.marks()[static_cast<std::size_t>(wanted)];
               chosen.kind == WalRecordKind::entry) {
        m_session->selection()->select(observe::EntryRef{chosen.index, chosen.term});
    } else {
        m_session->selection()->select(
            observe::WalRecordRef{m_session->roster()->idOf(m_member), chosen.segment, chosen.offset});
    }
    m_choosing = false;
}

void WalModel::mark(qint64 record) {
    m_chosenAt = {};
    if (record >= 0) {
        reveal(static_cast<std::size_t>(record));
        const WalMark& chosen = m_log.marks()[static_cast<std::size_t>(record)];
        m_chosenAt = {chosen.segment, chosen.offset, 0, true};
    }
    if (record == m_chosen) return;
    m_chosen = record;
    emit chosenChanged();
}

void WalModel::chooseEntry() {
    const auto& marks = m_log.marks();
    const auto entry = std::find_if(marks.rbegin(), marks.rend(),
                                    [](const WalMark& mark) { return mark.kind == WalRecordKind::entry; });
    choose(static_cast<double>(marks.rend() - entry) - 1);
}

void WalModel::step(int rows) {
    if (m_rows.rowCount() == 0) return;
    const int from = m_chosen < 0 ? (rows > 0 ? -1 : m_rows.rowCount()) : chosenRow();
    const int to = std::clamp(from + rows, 0, m_rows.rowCount() - 1);
    const WalRows::Range& range = m_rows.at(to).records;
    choose(static_cast<double>(rows < 0 ? range.first + range.count - 1 : range.first));
}

void WalModel::follow() {
    if (!m_session || m_member.isEmpty() || m_choosing || !m_active) return;
    const auto* own = std::get_if<observe::WalRecordRef>(&m_session->selection()->subject());
    qint64 record = -1;
    if (own && own->node == m_session->roster()->idOf(m_member))
        record = m_log.recordAt(own->segment, own->offset);
    else if (const auto entry = m_session->links()->entry())
        record = m_log.recordOfEntry(entry->index, entry->term);
    mark(record);
}

double WalModel::show(double segment, double offset) {
    const qint64 record = m_log.recordAt(static_cast<std::uint64_t>(segment), static_cast<std::uint64_t>(offset));
    if (record >= 0) reveal(static_cast<std::size_t>(record));
    return static_cast<double>(record);
}

int WalModel::rowOf(double record) const {
    const bool there = record >= 0 && record < static_cast<double>(m_rows.recordCount());
    return there ? m_rows.rowOf(static_cast<std::size_t>(record)) : -1;
}

double WalModel::segmentOf(int row) const {
    if (row < 0 || row >= m_rows.rowCount()) return -1;
    return m_log.marks()[m_rows.at(row).records.first].segment;
}

int WalModel::rowBehind(double segment, double offset) const {
    const auto& marks = m_log.marks();
    const std::pair place(static_cast<std::uint64_t>(segment), static_cast<std::uint64_t>(offset));
    const auto behind = std::lower_bound(marks.begin(), marks.end(), place, [](const WalMark& mark, const auto& at) {
        return std::pair<std::uint64_t, std::uint64_t>(mark.segment, mark.offset) < at;
    });
    if (behind == marks.end() || m_rows.recordCount() != marks.size()) return m_rows.rowCount();
    return m_rows.rowOf(static_cast<std::size_t>(behind - marks.begin()));
}

}  // namespace raftarium::gui
