// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file completes the cross-links from a member's files: the exact position of a record, the entry in it, and the
// revision of an entry that was written before the app started.
#include "cluster/inspect/wal/local_files.h"
#include "cluster/inspect/wal/wal_search.h"
#include "cluster/observe/entry_fate.h"
#include "gui/session/models/cross_links.h"
#include "gui/session/models/entry_outcomes.h"
#include "gui/session/models/offline_fates.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/session.h"

namespace raftarium::gui {

// Of the selected member, else of the leader, else of any.
const observe::PutTrail::Stored* CrossLinks::stored() const {
    if (!m_write) return nullptr;
    const observe::PutTrail::Stored* best = nullptr;
    for (const observe::PutTrail::Stored& one : m_write->records) {
        if (one.node == m_roster.selectedId()) return &one;
        if (!best || one.node == m_write->leader) best = &one;
    }
    return best;
}

Session* CrossLinks::session() const { return qobject_cast<Session*>(parent()); }

const OfflineSource* CrossLinks::offline() const {
    return session() && session()->phase() == Session::Offline ? session()->offline() : nullptr;
}

std::string CrossLinks::folderOf(observe::NodeId node) const {
    if (offline()) return offline()->walFolder().toStdString();
    for (const Roster::Endpoint& member : m_roster.endpoints())
        if (member.id == node) return member.dataDir.toStdString();
    return {};
}

observe::NodeId CrossLinks::nodeWithFiles() const {
    if (offline()) return offline()->info().memberId;
    if (const auto* record = std::get_if<observe::WalRecordRef>(&m_selection.subject())) return record->node;
    if (!folderOf(m_roster.selectedId()).empty()) return m_roster.selectedId();
    for (const Roster::Endpoint& member : m_roster.endpoints())
        if (!member.dataDir.isEmpty()) return member.id;
    return 0;
}

EntryOutcomes* CrossLinks::outcomes() const {
    const std::string folder = folderOf(nodeWithFiles());
    return folder.empty() || !session() ? nullptr
                                        : EntryOutcomes::of(session()->offline(), QString::fromStdString(folder));
}

std::optional<observe::EntryFate> CrossLinks::reportedFate(const observe::EntryRef& entry) const {
    if (offline()) return OfflineFates::of(session()->offline())->tail().fateOf(entry.index, entry.term);
    if (m_history == nullptr || entry.term == 0) return std::nullopt;
    return observe::fateOf(m_history->live(), entry.index, entry.term, nodeWithFiles());
}

std::optional<KnownFate> CrossLinks::fate() {
    const auto known = entry();
    if (!known) return std::nullopt;
    const auto reported = reportedFate(*known);
    const auto files =
        m_files && m_files->outcomes ? m_files->outcomes->evidenceOf(known->index, known->term) : std::nullopt;
    if (!reported && !files) return std::nullopt;
    // The outcomes cannot tell an entry that this node replaced from one that it has not received yet.
    const bool isMissingHere = reported && files && files->isReplaced;
    return KnownFate{isMissingHere ? inspect::WalEvidence() : files.value_or(inspect::WalEvidence()), reported};
}

// The events of a write are followed only for a while, so the files must tell what a late commit did.
bool CrossLinks::trailEndsEarly() const {
    return m_write && m_write->at(observe::PutStep::applied) == nullptr &&
           reportedFate({m_write->index, m_write->term}) == observe::EntryFate::committed;
}

void CrossLinks::filesChanged() {
    if (std::holds_alternative<observe::WalRecordRef>(m_selection.subject())) m_selection.clear();
    forget();
    emit changed();
    emit outcomesChanged();
}

void CrossLinks::readFiles() {
    if (m_files) m_files->stop = true;
    m_files = std::make_shared<FileSearch>();
    const auto* chosen = std::get_if<observe::WalRecordRef>(&m_selection.subject());
    if (chosen && !m_recordEntry) return readRecord(*chosen);
    if (!m_write ||
        (m_write->revision == 0 && reportedFate({m_write->index, m_write->term}) == observe::EntryFate::committed))
        requestOutcomes();
    if (const auto known = entry(); known && !m_record && !chosen) readEntry(*known);
}

void CrossLinks::requestOutcomes() {
    if (!entry() && !change()) return;
    if (offline())
        connect(OfflineFates::of(offline()), &OfflineFates::changed, this, &CrossLinks::changed, Qt::UniqueConnection);
    EntryOutcomes* source = m_files->outcomes = outcomes();
    if (!source || readOutcomes()) return;
    connect(source, &EntryOutcomes::changed, this, &CrossLinks::outcomesAdvanced, Qt::UniqueConnection);
    source->update();
}

// Returns true if the entry and its outcome are known.
bool CrossLinks::readOutcomes() {
    FileSearch& files = *m_files;
    if (const auto known = entry(); known && !files.entry) {
        const auto outcome = files.outcomes->outcome(known->index, known->term);
        files.resolved = outcome && !outcome->mayChangeKeys && (!outcome->changedKeys || outcome->knowsRevision());
        if (files.resolved && outcome->changedKeys) files.revision = outcome->revision;
    } else if (const auto revision = change()) {
        files.entry = files.outcomes->entryOfRevision(revision->main);
        // A node that is cut off numbers its uncommitted entries differently from the cluster.
        if (const auto reported = files.entry ? reportedFate(*files.entry) : std::nullopt;
            reported && reported != observe::EntryFate::committed)
            files.entry.reset();
        files.resolved = files.entry.has_value();
    }
    return files.resolved;
}

void CrossLinks::outcomesAdvanced() {
    if (!m_files || m_files->outcomes != sender() || m_files->resolved) return;
    if (readOutcomes() && m_files->entry) readEntry(*m_files->entry);
    emit changed();
}

void CrossLinks::readRecord(const observe::WalRecordRef& record) {
    const std::string folder = folderOf(record.node);
    if (folder.empty()) return;
    m_files->reading = true;
    onPool(
        this,
        [folder, place = inspect::WalPlace{record.segment, record.offset}] {
            return inspect::readWalEntry(inspect::localFiles(), folder, place);
        },
        [this, files = m_files](const std::optional<inspect::WalEntry>& held) {
            if (files->stop) return;
            files->reading = false;
            if (held) {
                m_recordEntry = observe::EntryRef{held->index, held->term};
                m_write.reset();  // the events described only the last entry of that write
                seek();
                if (!m_write) requestOutcomes();
            } else if (!m_write) {
                m_recordIsNoEntry = true;
            }
            emit changed();
        });
}

void CrossLinks::readEntry(const observe::EntryRef& entry) {
    const observe::PutTrail::Stored* written = stored();
    const observe::NodeId node = written ? written->node : nodeWithFiles();
    const std::string folder = folderOf(node);
    if (folder.empty()) return;
    std::optional<inspect::WalPlace> from;
    if (written) from = inspect::WalPlace{written->segment, written->beginOffset};
    m_files->reading = true;
    onPool(
        this,
        [folder, from, wanted = inspect::WalEntry{entry.index, entry.term}, files = m_files] {
            auto place = inspect::findWalEntry(inspect::localFiles(), folder, wanted, from, files->stop);
            // The first sync after a restart also covers entries that were written before it.
            if (!place && from) place = inspect::findWalEntry(inspect::localFiles(), folder, wanted, {}, files->stop);
            const bool needsTerm = place && wanted.term == 0;
            return std::pair(place,
                             needsTerm ? inspect::readWalEntry(inspect::localFiles(), folder, *place) : std::nullopt);
        },
        [this, node, files = m_files](const auto& found) {
            if (files->stop) return;
            const auto& [place, withTerm] = found;
            if (withTerm) m_recordEntry = observe::EntryRef{withTerm->index, withTerm->term};
            files->reading = false;
            if (place) m_record = observe::WalRecordRef{node, place->segment, place->offset};
            emit changed();
        });
}

// The history has no events for the selection, so everything that is known comes from files.
QString CrossLinks::whyNotInFiles(Chip chip) {
    const bool inFiles = chip != Message && chip != WatchEvent;
    if (offline() && !inFiles) return tr("Messages and watch events are not stored on disk.");
    if (offline() && offline()->walFolder().isEmpty()) return tr("These files include no WAL.");
    if (inFiles && m_files && m_files->reading && (chip == Record || !entry())) return tr("Searching the WAL…");
    if (!inFiles || !m_files || !m_files->outcomes) return tr("No events were recorded at that time.");
    const auto known = entry();
    if (!known) return m_files->outcomes->whyNoEntry(static_cast<std::int64_t>(revision()));
    if (chip == Record) return tr("This member’s WAL does not contain the entry.");
    if (revision() != 0) return tr("These files have no database, so Keys cannot show the revision.");
    if (m_files->resolved) return tr("This entry changed no keys.");
    return m_files->outcomes->whyUnknown(known->index, known->term);
}

bool CrossLinks::isCompacted(std::int64_t revision) const {
    if (offline()) return revision < offline()->info().compactRevision;
    const observe::NodeState* leader = m_history ? m_history->live().node(m_history->live().leader) : nullptr;
    return leader && revision < leader->compactRevision;
}

}  // namespace raftarium::gui
