// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/wal_model.h"

#include "cluster/observe/entry_fate.h"
#include "gui/session/models/offline_fates.h"
#include "gui/session/models/text/say.h"

#include <QCoreApplication>
#include <QEvent>
#include <QFileInfo>
#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

using inspect::WalMark;
using inspect::WalRecordKind;

WalModel::WalModel(QObject* parent) : SessionModel(parent) {
    useLog({});
    QCoreApplication::instance()->installEventFilter(this);
}

WalModel::~WalModel() {
    if (active()) m_log->addReaders(-1);
}

void WalModel::useLog(const QString& folder) {
    if (m_log) {
        m_log->disconnect(this);
        m_log->summaries().disconnect(this);
        if (active()) m_log->addReaders(-1);
    }
    if (m_outcomes) m_outcomes->disconnect(this);
    m_outcomes = nullptr;
    m_log = WalLog::shared(folder);
    connect(m_log.get(), &WalLog::restarted, this, &WalModel::restart);
    connect(m_log.get(), &WalLog::grown, this, &WalModel::grow);
    connect(m_log.get(), &WalLog::changed, this, [this] {
        if (!active()) return;
        if (m_switchPending) follow();
        publishState();
    });
    connect(&m_log->summaries(), &WalSummaries::loaded, this, &WalModel::detailsChanged);
    if (active()) m_log->addReaders(1);
    restart();
}

void WalModel::updateOutcomes() {
    if (!m_replays || !active() || !session() || m_log->marks().empty()) return;
    if (!m_outcomes) {
        m_outcomes = EntryOutcomes::of(session()->offline(), m_log->folder());
        connect(m_outcomes, &EntryOutcomes::changed, this, &WalModel::detailsChanged);
    }
    m_outcomes->update();
}

void WalModel::followSession() {
    if (session()) {
        connect(session()->selection(), &Selection::changed, this, [this] {
            if (m_choosing) return;
            m_carried = {};
            m_switchPending = false;
        });
        connect(session()->links(), &CrossLinks::changed, this, &WalModel::follow);
        connect(session()->roster(), &Roster::selectionChanged, this, &WalModel::findSource);
        connect(session()->offline(), &OfflineSource::selected, this, &WalModel::findSource);
        connect(OfflineFates::of(session()->offline()), &OfflineFates::changed, this, &WalModel::detailsChanged,
                Qt::UniqueConnection);
        connect(session(), &Session::phaseChanged, this, &WalModel::findSource);
        connect(session(), &Session::frameAdvanced, this, &WalModel::frame);
    }
    findSource();
}

void WalModel::setFolder(const QString& folder) {
    if (folder == m_folder) return;
    m_folder = folder;
    findSource();
}

// A member may have come or gone.
void WalModel::frame() {
    if (!active() || m_seen == session()->viewCount()) return;
    m_seen = session()->viewCount();
    findSource();
    std::uint64_t progress = 0;
    for (const observe::ClusterState* state : {&session()->history().live(), &session()->view()})
        for (const auto& [id, node] : state->nodes)
            progress = 31 * progress + 7 * node.log.commitIndex + node.log.lastIndex + node.term;
    if (std::exchange(m_logProgress, progress) != progress) emit detailsChanged();
}

void WalModel::findSource() {
    QString folder = m_folder, member;
    inspect::MemberNames names;
    if (m_folder.isEmpty() && session() && session()->phase() == Session::Offline) {
        const OfflineSource& offline = *session()->offline();
        folder = offline.walFolder();
        if (folder.isEmpty() && QFileInfo(offline.path()).isDir()) folder = offline.path();
    } else if (m_folder.isEmpty() && session()) {
        member = session()->roster()->selected();
        for (const Roster::Endpoint& each : session()->roster()->endpoints()) {
            if (each.name == member) folder = each.dataDir;
            names[each.id] = each.name.toStdString();  // the segments that had the names may have been purged
        }
    }
    const bool same = member == m_member && folder == m_log->folder();
    if (!same && m_keepsSelection && active() && followsSession()) {
        if (m_carried.index == 0) m_carried = entryOfInterest();
        m_switchPending = m_carried.index != 0 && (live() || session()->offline()->postMortem());
    }
    m_member = member;
    if (!same) {
        m_chosenAt = {};
        useLog(folder);
    }
    if (any()) m_log->addNames(names);
    if (same) return;
    emit sourceChanged();
    grow();
    if (m_switchPending) follow();
    publishState();
}

void WalModel::followActive() {
    m_log->addReaders(active() ? 1 : -1);
    if (!active()) return;
    findSource();
    grow();
    publishState();
    follow();
}

void WalModel::restart() {
    m_knownRecords = 0;
    m_chosen = -1;
    emit restarted();
    emit chosenChanged();
}

void WalModel::grow() {
    if (!active()) return;
    updateOutcomes();
    if (std::exchange(m_knownRecords, m_log->marks().size()) == m_log->marks().size() || m_chosen >= 0) return;
    if (m_chosenAt.started) {
        m_chosen = m_log->recordAt(m_chosenAt.sequence, m_chosenAt.offset);
        if (m_chosen >= 0) emit chosenChanged();
    } else {
        follow();
    }
}

void WalModel::choose(double record) {
    const auto wanted = static_cast<qint64>(record);
    const bool there = wanted >= 0 && wanted < static_cast<qint64>(m_knownRecords);
    m_carried = {};
    m_switchPending = false;
    mark(there ? wanted : -1);
    if (!followsSession()) return;
    m_choosing = true;
    const WalMark chosen = there ? m_log->marks()[static_cast<std::size_t>(wanted)] : WalMark();
    const observe::WalRecordRef place{session()->roster()->idOf(m_member), chosen.segment, chosen.offset};
    if (!there)
        session()->selection()->clear();
    else if (chosen.kind == WalRecordKind::entry)
        session()->links()->selectEntryAt({chosen.index, chosen.term}, place);
    else
        session()->selection()->select(place);
    m_choosing = false;
}

void WalModel::mark(qint64 record) {
    m_chosenAt = {};
    if (record >= 0) {
        const WalMark chosen = m_log->marks()[static_cast<std::size_t>(record)];
        m_chosenAt = {chosen.segment, chosen.offset, 0, true};
    }
    if (record == m_chosen) return;
    m_chosen = record;
    emit chosenChanged();
}

void WalModel::preview(double record) {
    if (m_carried.index == 0 && record < static_cast<double>(m_knownRecords)) mark(static_cast<qint64>(record));
}

void WalModel::chooseEntry() { choose(static_cast<double>(m_log->lastEntry())); }

// Selects the same entry in another node's WAL, or else whatever that WAL has at the index.
bool WalModel::followSwitch() {
    if (!m_switchPending) return false;
    if (reading() || m_knownRecords < m_log->marks().size()) return true;
    const observe::EntryRef carried = m_carried;
    qint64 record = m_log->recordOfEntry(carried.index, carried.term);
    if (const std::uint64_t term = m_log->overview().termAt(carried.index); record < 0 && term != 0)
        record = m_log->recordOfEntry(carried.index, term);
    m_switchPending = false;
    if (record >= 0) {
        choose(static_cast<double>(record));
    } else {
        const QScopedValueRollback choosing(m_choosing, true);
        session()->selection()->select(carried);
    }
    m_carried = carried;
    emit chosenChanged();
    return true;
}

void WalModel::follow() {
    if (!followsSession() || m_choosing || !active() || followSwitch()) return;
    const auto* own = std::get_if<observe::WalRecordRef>(&session()->selection()->subject());
    if (own && (!live() || own->node == session()->roster()->idOf(m_member)))
        return mark(m_log->recordAt(own->segment, own->offset));
    const auto entry = session()->links()->entry();
    if (!entry) return mark(m_keepsSelection ? m_chosen : -1);
    // A WAL can hold the same entry twice, and then the user's choice between them stays.
    const WalMark chosen = m_chosen < 0 ? WalMark() : m_log->marks()[static_cast<std::size_t>(m_chosen)];
    if (chosen.kind != WalRecordKind::entry || chosen.index != entry->index || chosen.term != entry->term)
        mark(m_log->recordOfEntry(entry->index, entry->term));
}

double WalModel::recordsBefore(double segment, double offset) const {
    return static_cast<double>(
        m_log->marks().countBefore(static_cast<std::uint64_t>(segment), static_cast<std::uint64_t>(offset)));
}

std::optional<inspect::EntryOutcome> WalModel::outcomeOf(const WalMark& mark) const {
    if (!m_outcomes || mark.kind != WalRecordKind::entry || !mark.crcOk || !mayTakeEffect(fateOf(mark).kind()))
        return std::nullopt;
    return m_outcomes->outcome(mark.index, mark.term);
}

KnownFate WalModel::fateOf(const WalMark& mark) const {
    KnownFate fate{m_log->overview().evidenceOf(mark), std::nullopt};
    if (mark.kind != WalRecordKind::entry || !mark.crcOk || fate.files.isCommitted) return fate;
    if (m_outcomes && !fate.files.isReplaced)
        fate.files.isCommitted =
            inspect::fateWith(inspect::RecordFate::open, m_outcomes->outcome(mark.index, mark.term)) ==
            inspect::RecordFate::committed;
    if (live())
        fate.reported =
            observe::fateOf(session()->history().live(), mark.index, mark.term, session()->roster()->idOf(m_member));
    else if (session() && m_folder.isEmpty())
        fate.reported = OfflineFates::of(session()->offline())->tail().fateOf(mark.index, mark.term);
    return fate;
}

std::optional<WalMark> WalModel::chosenEntry() const {
    if (m_chosen < 0 || m_chosen >= static_cast<qint64>(m_log->marks().size())) return std::nullopt;
    const WalMark mark = m_log->marks()[static_cast<std::size_t>(m_chosen)];
    return mark.kind == WalRecordKind::entry && mark.crcOk ? std::optional(mark) : std::nullopt;
}

observe::EntryRef WalModel::entryOfInterest() const {
    if (const auto mark = chosenEntry()) return {mark->index, mark->term};
    if (m_chosen >= 0) return {};
    if (m_carried.index != 0 || !followsSession()) return m_carried;
    return session()->links()->entry().value_or(observe::EntryRef());
}

QString WalModel::missingEntryText(std::uint64_t index) const {
    const inspect::WalOverview& overview = m_log->overview();
    if (reading()) return tr("Entry %1 is not in the part of the WAL that has been read.").arg(index);
    if (overview.firstIndex() == 0) return tr("This log has no entries.");
    return tr("This log has no entry %1. It contains entries %2 to %3.")
        .arg(QString::number(index), QString::number(overview.firstIndex()), QString::number(overview.lastIndex()));
}

bool WalModel::eventFilter(QObject* object, QEvent* event) {
    if (event->type() != QEvent::LanguageChange || object != QCoreApplication::instance()) return false;
    if (active()) publishState();
    emit detailsChanged();
    return false;
}

void WalModel::publishState() {
    std::vector<WalSegmentRow> rows;
    for (const auto& segment : m_log->segments()) {
        const std::uint64_t used = segment.reserved ? 0 : m_log->bytesRead(segment.sequence);
        rows.push_back({QString::fromStdString(segment.name), static_cast<double>(segment.sequence),
                        static_cast<double>(segment.firstIndex), static_cast<double>(used),
                        static_cast<double>(segment.bytes), segment.reserved});
    }
    m_segments.show(std::move(rows));
    emit stateChanged();
}

WalSegmentRow WalModel::segmentOrNewest(double sequence) const {
    WalSegmentRow found;
    for (const WalSegmentRow& row : m_segments.rows()) {
        if (row.reserved) continue;
        found = row;
        if (row.sequence == sequence) break;
    }
    return found;
}

QList<WalProblemRow> WalModel::problems() const {
    constexpr qsizetype kProblemsListed = 100;
    QList<WalProblemRow> rows;
    while (rows.size() < std::min<qsizetype>(kProblemsListed, std::ssize(m_log->problems())))
        rows << problemAt(static_cast<int>(rows.size()));
    return rows;
}

WalProblemRow WalModel::problemAt(int position) const {
    if (position < 0 || position >= std::ssize(m_log->problems())) return {};
    const inspect::WalProblem& problem = m_log->problems()[static_cast<std::size_t>(position)];
    const QString pattern =
        problem.unfinished
            ? tr("%1 at offset %2: %3. This incomplete write will be truncated the next time the node starts.")
            : tr("%1 at offset %2: %3");
    return {
        pattern.arg(QString::fromStdString(problem.segment), walOffsetWithPrefix(problem.offset), say(problem.text)),
        static_cast<double>(m_log->recordAt(problem.sequence, problem.offset)), problem.unfinished};
}

}  // namespace raftarium::gui
