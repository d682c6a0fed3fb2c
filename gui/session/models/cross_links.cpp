// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/cross_links.h"

#include "cluster/observe/causes/wal_records.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

using observe::Subject;
using observe::TimeNs;

constexpr std::size_t kAllInstants = 6;
constexpr TimeNs kSeekAgainNs = 200'000'000, kUnderWayNs = 4'000'000'000;
constexpr TimeNs kFlightNs = 3'000'000'000;  // a message can be chosen for so long after its end

// --force-new-cluster appends its removals in the last term, so they can reuse the index and term of a lost write.
bool namesRemoval(const Subject& subject, const observe::ClusterState* view) {
    const auto* const entry = std::get_if<observe::EntryRef>(&subject);
    return entry != nullptr && view != nullptr && std::ranges::any_of(view->nodes, [entry](const auto& node) {
               const observe::LogEntry* const held = node.second.log.find(entry->index);
               return held != nullptr && (entry->term == 0 || held->term == entry->term) &&
                      held->operation->kind == telemetry::OperationKind::removeMember;
           });
}

}  // namespace

CrossLinks::CrossLinks(const Player& player, Roster& roster, Selection& selection)
    : m_player(player), m_roster(roster), m_selection(selection) {
    connect(this, &CrossLinks::changed, this, [this] { m_subjects.reset(); });  // before any other receiver
    connect(&selection, &Selection::changed, this, &CrossLinks::selected);
    connect(&roster, &Roster::changed, this, &CrossLinks::outcomesChanged);
    connect(&roster, &Roster::selectionChanged, this, &CrossLinks::outcomesChanged);
    connect(&roster, &Roster::selectionChanged, this, [this] {
        if (!m_found) return;
        m_record.reset();
        m_message.reset();
        readFiles();
        emit changed();
    });
}

CrossLinks::~CrossLinks() {
    if (m_files) m_files->stop = true;
}

void CrossLinks::setHistory(const observe::History* history) {
    m_history = history;
    m_times = {};
    forget();
    emit changed();
}

void CrossLinks::add(const observe::Event& event) { m_times.add(event); }

void CrossLinks::forget() {
    if (m_files) m_files->stop = true;
    m_files.reset();
    m_found = false;
    m_write.reset();
    m_record.reset();
    m_recordEntry.reset();
    m_recordIsNoEntry = false;
    m_message.reset();
}

// The selection is one of the names of the write that was found.
bool CrossLinks::isSameWrite() const {
    if (!m_found || !m_write) return false;
    const Subject& subject = m_selection.subject();
    const auto& write = *m_write;
    const auto isSubject = [&subject](const auto& name) { return Subject(name) == subject; };
    if (isSubject(observe::EntryRef{write.index, write.term})) return true;
    if (const auto* change = std::get_if<observe::RevisionRef>(&subject)) return change->main == write.revision;
    if (std::any_of(write.seen.begin(), write.seen.end(), isSubject)) return true;
    for (const observe::PutTrail::Carrier& one : write.carriers)
        if (isSubject(one.message)) return true;
    if (std::any_of(write.exactRecords.begin(), write.exactRecords.end(), isSubject)) return true;
    if (m_record) return isSubject(*m_record);
    if (!write.exactRecords.empty()) return false;
    for (const observe::PutTrail::Stored& one : write.records)
        if (isSubject(observe::WalRecordRef{one.node, one.segment, one.beginOffset})) return true;
    return false;
}

void CrossLinks::selected() {
    m_selectedNs = m_player.atNs();
    if (isSameWrite())
        m_message.reset();
    else
        forget();
    if (m_givenRecord) m_record = m_givenRecord;
    emit changed();
}

void CrossLinks::selectEntryAt(const observe::EntryRef& entry, const observe::WalRecordRef& record) {
    m_givenRecord = record;
    if (m_selection.subject() == Subject(entry))
        selected();
    else
        m_selection.select(entry);
    m_givenRecord.reset();
}

TimeNs CrossLinks::timeOf(const Subject& subject) const {
    std::optional<TimeNs> at;
    if (const auto* entry = std::get_if<observe::EntryRef>(&subject)) at = m_times.ofEntry(entry->index);
    if (const auto* change = std::get_if<observe::RevisionRef>(&subject)) at = m_times.ofRevision(change->main);
    if (const auto* seen = std::get_if<observe::WatchEventRef>(&subject)) at = m_times.ofRevision(seen->revision.main);
    return at.value_or(m_selectedNs);
}

void CrossLinks::seek() {
    m_soughtNs = m_history->endNs();
    if (m_write) {  // it goes on
        const observe::EntryRef known{m_write->index, m_write->term};
        if (auto again = observe::putTrail(*m_history, known, m_write->instants.front().atNs())) m_write = again;
        return;
    }
    const Subject subject = m_recordEntry ? Subject(*m_recordEntry) : m_selection.subject();
    const TimeNs near = timeOf(subject);
    m_write = observe::putTrail(*m_history, subject, near);
    // An entry that was replaced stood in the log at another time than the one that took its place.
    if (!m_write && near != m_selectedNs) m_write = observe::putTrail(*m_history, subject, m_selectedNs);
    if (m_write && m_write->revision != 0 && m_namesRemoval) m_write.reset();
}

void CrossLinks::findReportedRecord() {
    const auto* chosen = std::get_if<observe::WalRecordRef>(&m_selection.subject());
    const auto found = chosen ? observe::findWalRecord(*m_history, *chosen, m_selectedNs) : std::nullopt;
    if (!found) return;
    m_recordIsNoEntry = found->record.type != telemetry::WalRecordType::entry;
    if (!m_recordIsNoEntry) m_recordEntry = observe::EntryRef{found->record.index, found->record.term};
}

void CrossLinks::find() {
    if (m_found || !m_history || !m_selection.any()) return;
    m_found = true;
    m_namesRemoval = namesRemoval(m_selection.subject(), m_view);
    findReportedRecord();
    seek();
    if (const auto known = entry()) m_reportedFate = reportedFate(*known);
    readFiles();
}

void CrossLinks::frame() {
    if (m_found && (!m_write || m_write->revision != 0) &&
        m_namesRemoval != namesRemoval(m_selection.subject(), m_view)) {
        forget();
        emit changed();
    }
    // An entry can wait much longer for its fate than a write is followed below.
    if (const auto known = m_found && m_history ? entry() : std::nullopt) {
        if (const auto reported = reportedFate(*known); std::exchange(m_reportedFate, reported) != reported) {
            seek();
            readFiles();
            emit changed();
        }
    }
    if (!m_found || !m_history || (m_write && m_write->instants.size() == kAllInstants)) return;
    const TimeNs end = m_history->endNs();
    const TimeNs first = m_write ? m_write->instants.front().atNs() : m_selectedNs;
    if (end - m_soughtNs < kSeekAgainNs || m_soughtNs - first > kUnderWayNs) return;
    const std::size_t before = m_write ? m_write->instants.size() : 0;
    const auto names = [this] { return m_write ? m_write->seen.size() + m_write->exactRecords.size() : 0; };
    const std::size_t namesBefore = names();
    seek();
    if (!m_write || (m_write->instants.size() == before && names() == namesBefore)) return;
    m_message.reset();
    readFiles();
    emit changed();
}

const std::optional<observe::PutTrail>& CrossLinks::write() {
    find();
    return m_write;
}

std::optional<observe::EntryRef> CrossLinks::entry() {
    find();
    if (m_write) return observe::EntryRef{m_write->index, m_write->term};
    // If an entry was selected without its term, the WAL supplies it.
    if (const auto* chosen = std::get_if<observe::EntryRef>(&m_selection.subject()))
        return m_recordEntry.value_or(*chosen);
    return m_recordEntry || !m_files ? m_recordEntry : m_files->entry;
}

std::optional<observe::WalRecordRef> CrossLinks::record() {
    find();
    if (const auto* chosen = std::get_if<observe::WalRecordRef>(&m_selection.subject())) return *chosen;
    if (m_record) return m_record;
    const observe::PutTrail::Stored* written = stored();
    const observe::NodeId node = written ? written->node : m_roster.selectedId();
    if (m_write)
        for (const observe::WalRecordRef& exact : m_write->exactRecords)
            if (exact.node == node) return exact;
    if (!written) return std::nullopt;
    return observe::WalRecordRef{written->node, written->segment, written->beginOffset};
}

std::optional<observe::RevisionRef> CrossLinks::change() {
    find();
    const Subject& subject = m_selection.subject();
    if (const auto* chosen = std::get_if<observe::RevisionRef>(&subject)) return *chosen;
    if (const auto* seen = std::get_if<observe::WatchEventRef>(&subject)) return seen->revision;
    if (m_write && m_write->revision != 0) return observe::RevisionRef{m_write->revision, 0};
    if (!m_files || m_files->revision == 0) return std::nullopt;
    // A running cluster may give that revision to another entry.
    const auto known = fate();
    const inspect::RecordFate kind = known ? known->kind() : inspect::RecordFate::open;
    if (offline() ? kind == inspect::RecordFate::lost : kind != inspect::RecordFate::committed) return std::nullopt;
    return observe::RevisionRef{m_files->revision, 0};
}

const std::vector<Subject>& CrossLinks::subjects() {
    if (!m_subjects) m_subjects = collectSubjects();
    return *m_subjects;
}

std::vector<Subject> CrossLinks::collectSubjects() {
    constexpr std::int64_t kMaxSubRevisions = 128;
    if (!m_selection.any()) return {};
    const Subject& selected = m_selection.subject();
    std::vector<Subject> all{selected};
    const auto add = [&](const Subject& subject) {
        if (subject != selected) all.push_back(subject);
    };
    if (const auto known = entry()) add(*known);
    const std::optional<observe::RevisionRef> first = change();
    if (first) add(*first);
    if (m_record && !(m_write && std::ranges::count(m_write->exactRecords, *m_record) > 0)) add(*m_record);
    if (!m_write) return all;
    for (const observe::WalRecordRef& exact : m_write->exactRecords) add(exact);
    if (!first) return all;
    for (observe::WatchEventRef seen : m_write->seen) {
        seen.revision = *first;
        add(seen);
    }
    // An entry stands for all changes of its transaction, but a selected change stands only for itself.
    if (!std::holds_alternative<observe::RevisionRef>(selected) &&
        !std::holds_alternative<observe::WatchEventRef>(selected))
        for (std::int64_t sub = 1; sub <= std::min(m_write->lastSub, kMaxSubRevisions); ++sub)
            add(observe::RevisionRef{first->main, sub});
    return all;
}

std::optional<observe::Flight> CrossLinks::message() {
    find();
    if (!m_message && m_history) m_message = findMessage();
    return m_message.value_or(std::nullopt);
}

std::optional<observe::Flight> CrossLinks::findMessage() const {
    const auto* chosen = std::get_if<telemetry::MessageKey>(&m_selection.subject());
    const observe::PutTrail::Carrier* carrier = nullptr;
    if (m_write)
        for (const observe::PutTrail::Carrier& one : m_write->carriers)
            if (chosen ? one.message == *chosen : !carrier || one.to == m_roster.selectedId()) carrier = &one;
    if (!chosen && !carrier) return std::nullopt;
    const telemetry::MessageKey key = chosen ? *chosen : carrier->message;
    const TimeNs at = carrier ? carrier->sentNs : m_selectedNs;
    for (const observe::Flight& flight : m_history->flights(carrier ? at : at - kFlightNs, at))
        if (flight.message.key == key) return flight;
    return std::nullopt;
}

}  // namespace raftarium::gui
