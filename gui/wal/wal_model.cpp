// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/wal/wal_model.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

using inspect::WalMark;
using inspect::WalRecordKind;

WalModel::WalModel(QObject* parent) : QAbstractListModel(parent) {
    useLog({});
    QCoreApplication::instance()->installEventFilter(this);
}

WalModel::~WalModel() {
    if (m_active) m_log->addReaders(-1);
}

void WalModel::useLog(const QString& folder) {
    if (m_log) {
        m_log->disconnect(this);
        m_log->summaries().disconnect(this);
        if (m_active) m_log->addReaders(-1);
    }
    if (m_outcomes) m_outcomes->disconnect(this);
    m_outcomes = nullptr;
    m_log = WalLog::shared(folder);
    connect(m_log.get(), &WalLog::restarted, this, &WalModel::restart);
    connect(m_log.get(), &WalLog::grown, this, &WalModel::grow);
    connect(m_log.get(), &WalLog::changed, this, [this] {
        if (m_active) publishState();
    });
    connect(&m_log->summaries(), &WalSummaries::loaded, this, &WalModel::showSummaries);
    if (m_active) m_log->addReaders(1);
    restart();
}

void WalModel::updateOutcomes() {
    if (!m_replays || !m_active || !m_session || m_log->marks().empty()) return;
    if (!m_outcomes) {
        m_outcomes = EntryOutcomes::of(m_session->offline(), m_log->folder());
        connect(m_outcomes, &EntryOutcomes::changed, this, &WalModel::detailsChanged);
    }
    m_outcomes->update();
}

void WalModel::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    if (session) {
        connect(session->links(), &CrossLinks::changed, this, &WalModel::follow);
        connect(session->roster(), &Roster::selectionChanged, this, &WalModel::findSource);
        connect(session->offline(), &OfflineSource::selected, this, &WalModel::findSource);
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
    inspect::MemberNames names;
    if (m_folder.isEmpty() && m_session && m_session->phase() == Session::Offline) {
        const OfflineSource& offline = *m_session->offline();
        folder = offline.walFolder();
        if (folder.isEmpty() && QFileInfo(offline.path()).isDir()) folder = offline.path();
    } else if (m_folder.isEmpty() && m_session) {
        member = m_session->roster()->selected();
        for (const Roster::Endpoint& each : m_session->roster()->endpoints()) {
            if (each.name == member) folder = each.dataDir;
            names[each.id] = each.name.toStdString();  // the segments that had the names may have been purged
        }
    }
    const bool same = member == m_member && folder == m_log->folder();
    m_member = member;
    if (!same) {
        m_chosenAt = {};
        useLog(folder);
    }
    if (any()) m_log->addNames(names);
    if (same) return;
    emit sourceChanged();
    grow();
    publishState();
}

void WalModel::setActive(bool active) {
    if (active == m_active) return;
    m_active = active;
    m_log->addReaders(active ? 1 : -1);
    emit activeChanged();
    if (!active) return;
    findSource();
    grow();
    publishState();
    follow();
}

void WalModel::restart() {
    beginResetModel();
    m_rows.clear();
    m_chosen = -1;
    endResetModel();
    emit chosenChanged();
}

void WalModel::grow() {
    if (!m_active) return;
    updateOutcomes();
    const inspect::WalMarkList& marks = m_log->marks();
    if (m_rows.recordCount() == marks.size()) return;
    const auto appendTo = [&marks](WalRows& rows) {
        constexpr std::size_t kBatch = 4096;
        std::vector<WalMark> batch;
        while (rows.recordCount() < marks.size()) {
            batch.clear();
            for (std::size_t at = rows.recordCount(); at < marks.size() && batch.size() < kBatch; ++at)
                batch.push_back(marks[at]);
            rows.append(batch);
        }
    };
    if (m_rows.recordCount() == 0) {
        // No row has been shown yet, so the folded records never need rows of their own.
        WalRows rows;
        appendTo(rows);
        while (const auto range = rows.nextFold()) {
            rows.addFolded(*range);
            rows.dropOwn(*range);
        }
        beginInsertRows({}, 0, rows.rowCount() - 1);
        m_rows = std::move(rows);
    } else {
        const int row = m_rows.rowCount();
        beginInsertRows({}, row, row + static_cast<int>(marks.size() - m_rows.recordCount()) - 1);
        appendTo(m_rows);
    }
    endInsertRows();
    foldMore();
    if (m_chosen >= 0) return;
    if (m_chosenAt.started) {
        m_chosen = m_log->recordAt(m_chosenAt.sequence, m_chosenAt.offset);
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
    if (!followsSession()) return;
    m_choosing = true;
    if (!there) {
        m_session->selection()->clear();
    } else if (const WalMark chosen = m_log->marks()[static_cast<std::size_t>(wanted)];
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
        const WalMark chosen = m_log->marks()[static_cast<std::size_t>(record)];
        m_chosenAt = {chosen.segment, chosen.offset, 0, true};
    }
    if (record == m_chosen) return;
    m_chosen = record;
    emit chosenChanged();
}

void WalModel::preview(double record) {
    if (record < static_cast<double>(m_rows.recordCount())) mark(static_cast<qint64>(record));
}

void WalModel::chooseEntry() { choose(static_cast<double>(m_log->lastEntry())); }

void WalModel::step(int rows) {
    if (m_rows.rowCount() == 0) return;
    const int from = m_chosen < 0 ? (rows > 0 ? -1 : m_rows.rowCount()) : chosenRow();
    const int to = std::clamp(from + rows, 0, m_rows.rowCount() - 1);
    const WalRows::Range& range = m_rows.at(to).records;
    choose(static_cast<double>(rows < 0 ? range.first + range.count - 1 : range.first));
}

void WalModel::follow() {
    if (!followsSession() || m_choosing || !m_active) return;
    const auto* own = std::get_if<observe::WalRecordRef>(&m_session->selection()->subject());
    if (own && (!live() || own->node == m_session->roster()->idOf(m_member)))
        return mark(m_log->recordAt(own->segment, own->offset));
    const auto entry = m_session->links()->entry();
    if (!entry) return mark(m_keepsSelection ? m_chosen : -1);
    // A WAL can hold the same entry twice, and then the user's choice between them stays.
    const WalMark chosen = m_chosen < 0 ? WalMark() : m_log->marks()[static_cast<std::size_t>(m_chosen)];
    if (chosen.kind != WalRecordKind::entry || chosen.index != entry->index || chosen.term != entry->term)
        mark(m_log->recordOfEntry(entry->index, entry->term));
}

double WalModel::show(double segment, double offset) {
    const qint64 record = m_log->recordAt(static_cast<std::uint64_t>(segment), static_cast<std::uint64_t>(offset));
    if (record >= 0) reveal(static_cast<std::size_t>(record));
    return static_cast<double>(record);
}

int WalModel::rowOf(double record) const {
    const bool there = record >= 0 && record < static_cast<double>(m_rows.recordCount());
    return there ? m_rows.rowOf(static_cast<std::size_t>(record)) : -1;
}

double WalModel::segmentOf(int row) const {
    if (row < 0 || row >= m_rows.rowCount()) return -1;
    return m_log->marks()[m_rows.at(row).records.first].segment;
}

int WalModel::rowBehind(double segment, double offset) const {
    const auto& marks = m_log->marks();
    const std::size_t behind =
        marks.countBefore(static_cast<std::uint64_t>(segment), static_cast<std::uint64_t>(offset));
    return behind >= m_rows.recordCount() ? m_rows.rowCount() : m_rows.rowOf(behind);
}

}  // namespace raftarium::gui
