// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How the names of the selection are shown, and how one is chosen.
#include "gui/session/models/app_watch_id.h"
#include "gui/session/models/cross_links.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/offline_source.h"
#include "gui/session/models/text/time_text.h"

#include <QVariantMap>

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::Subject;

QString hexOffset(std::uint64_t offset) { return QStringLiteral("0x%1").arg(offset, 0, 16); }

}  // namespace

std::vector<Subject> CrossLinks::subjectsOf(Chip chip) {
    std::vector<Subject> found;
    const Subject& chosen = m_selection.subject();
    switch (chip) {
        case Message:
            if (const auto& carried = write())
                for (const observe::PutTrail::Carrier& one : carried->carriers) found.emplace_back(one.message);
            if (std::holds_alternative<telemetry::MessageKey>(chosen) &&
                std::find(found.begin(), found.end(), chosen) == found.end())
                found.insert(found.begin(), chosen);  // an answer, or one that carries no entry
            break;
        case Entry:
            if (const auto known = entry()) found.emplace_back(*known);
            break;
        case Record:
            if (const auto known = record()) found.emplace_back(*known);
            break;
        case Revision:
            if (const auto known = change(); known && (!offline() || offline()->hasStore())) found.emplace_back(*known);
            break;
        case WatchEvent:
            if (const auto& told = write())
                for (const observe::WatchEventRef& one : told->seen)
                    if (!isInternalWatch(one.watcher)) found.emplace_back(one);
            if (found.empty() && std::holds_alternative<observe::WatchEventRef>(chosen)) found.push_back(chosen);
            break;
    }
    return found;
}

QVariantList CrossLinks::chips() {
    QVariantList all;
    if (!m_selection.any()) return all;
    for (int chip = 0; chip < kChips; ++chip) all.append(shown(static_cast<Chip>(chip)));
    return all;
}

QVariantMap CrossLinks::shown(Chip chip) {
    const std::vector<Subject> subjects = subjectsOf(chip);
    const auto chosen = std::find(subjects.begin(), subjects.end(), m_selection.subject());
    const bool known = !subjects.empty();
    const Subject subject = chosen != subjects.end() ? *chosen : known ? subjects.front() : Subject{};
    const QString names[kChips] = {tr("Message"), tr("Log entry"), tr("WAL record"), tr("Revision"), tr("Watch event")};
    const auto* revision = std::get_if<observe::RevisionRef>(&subject);
    return {{QStringLiteral("name"), names[chip]},
            {QStringLiteral("value"), known ? valueOf(chip, subject, static_cast<int>(subjects.size())) : QString()},
            {QStringLiteral("compacted"), revision && isCompacted(revision->main)},
            {QStringLiteral("text"), textOf(chip, subject, static_cast<int>(subjects.size()))},
            {QStringLiteral("hint"), known ? placeOf(chip, subject) : whyNone(chip)},
            {QStringLiteral("known"), known},
            {QStringLiteral("chosen"), chosen != subjects.end()}};
}

QString CrossLinks::valueOf(Chip chip, const Subject& subject, int count) {
    switch (chip) {
        case Message:
            return m_write && !m_write->carriers.empty() ? tr("from %1").arg(m_roster.nameOf(m_write->leader))
                                                         : QString();
        case Entry:
            return QString::number(std::get<observe::EntryRef>(subject).index);
        case Record:
            return hexOffset(std::get<observe::WalRecordRef>(subject).offset);
        case Revision:
            return QString::number(std::get<observe::RevisionRef>(subject).main);
        case WatchEvent:
            return tr("%n watchers", "", count);
    }
    return {};
}

QString CrossLinks::textOf(Chip chip, const Subject& subject, int count) {
    const bool known = count > 0;
    switch (chip) {
        case Message:
            if (known && m_write)
                for (const observe::PutTrail::Carrier& one : m_write->carriers) {
                    if (Subject(one.message) != subject) continue;
                    return one.firstIndex == one.lastIndex ? tr("append %1").arg(one.lastIndex)
                                                           : tr("append %1–%2").arg(one.firstIndex).arg(one.lastIndex);
                }
            return tr("message");
        case Entry:
            return known ? tr("index %1").arg(std::get<observe::EntryRef>(subject).index) : tr("log entry");
        case Record: {
            if (!known) return tr("WAL record");
            const auto& place = std::get<observe::WalRecordRef>(subject);
            const bool exact = m_record == place || m_recordEntry || m_recordIsNoEntry ||
                               (m_write && std::ranges::count(m_write->exactRecords, place) > 0);
            return (exact ? tr("record at %1") : tr("record near %1")).arg(hexOffset(place.offset));
        }
        case Revision:
            return known ? tr("revision %1").arg(std::get<observe::RevisionRef>(subject).main) : tr("revision");
        case WatchEvent:
            return known ? tr("%n watchers notified", "", count) : tr("watch event");
    }
    return {};
}

QString CrossLinks::placeOf(Chip chip, const Subject& subject) {
    switch (chip) {
        case Message:
            if (m_write)
                for (const observe::PutTrail::Carrier& one : m_write->carriers)
                    if (Subject(one.message) == subject)
                        return tr("Sent from %1 to %2 at %3")
                            .arg(m_roster.nameOf(m_write->leader), m_roster.nameOf(one.to),
                                 timeText(one.sentNs - m_player.beginNs(), 3));
            return tr("The selected message");
        case Entry: {
            const auto& place = std::get<observe::EntryRef>(subject);
            if (place.term == 0) return tr("Entry %1").arg(place.index);
            if (!m_write || m_write->text.empty()) return tr("Entry %1 of term %2").arg(place.index).arg(place.term);
            return tr("Entry %1 of term %2: %3")
                .arg(place.index)
                .arg(place.term)
                .arg(QString::fromStdString(m_write->text));
        }
        case Record: {
            const auto& place = std::get<observe::WalRecordRef>(subject);
            const QString offset = QStringLiteral("0x%1").arg(place.offset, 4, 16, QLatin1Char('0'));
            if (offline()) return tr("Segment %1, byte %2").arg(place.segment).arg(offset);
            return tr("In %1’s WAL: segment %2, byte %3")
                .arg(m_roster.nameOf(place.node))
                .arg(place.segment)
                .arg(offset);
        }
        case Revision:
            if (const auto known = entry()) return tr("The revision created by entry %1").arg(known->index);
            return tr("The selected revision");
        case WatchEvent: {
            const auto& place = std::get<observe::WatchEventRef>(subject);
            return tr("%1 sent revision %2 to watch %3 on stream %4")
                .arg(m_roster.nameOf(place.node))
                .arg(place.revision.main)
                .arg(place.watcher)
                .arg(place.stream);
        }
    }
    return {};
}

QString CrossLinks::whyNone(Chip chip) {
    if (m_recordIsNoEntry) return tr("This record does not hold a log entry.");
    if (const auto known = chip == Revision || chip == WatchEvent ? fate() : std::nullopt;
        known && known->kind() != inspect::RecordFate::committed &&
        (known->reported || (chip == Revision && known->files.isReplaced)))
        return fateSentence(*known);
    if (!m_write || (trailEndsEarly() && (chip == Revision || chip == WatchEvent))) {
        const bool message = std::holds_alternative<telemetry::MessageKey>(m_selection.subject());
        return message ? tr("This message is not part of a write.") : whyNotInFiles(chip);
    }
    const bool applied = m_write->at(observe::PutStep::applied) != nullptr;
    const auto isHidden = [this](observe::Facet facet) {
        return m_history && std::ranges::any_of(m_roster.nodes(), [&](const Roster::Node& node) {
                   return !providesFacet(m_roster, m_history->live(), node.id, facet);
               });
    };
    const bool onDisk = m_write->at(observe::PutStep::committed) != nullptr;
    if (chip == Record && onDisk && isHidden(observe::Facet::internals))
        return tr("This entry’s position in the WAL was not reported. You can search for it in the WAL tab.");
    if (chip == Revision && applied && isHidden(observe::Facet::store))
        return tr("No key change was seen for this entry.");
    if (chip == WatchEvent && isHidden(observe::Facet::internals))
        return tr("etcd does not report which watchers it notifies.");
    switch (chip) {
        case Message:
            return m_roster.nodes().size() == 1 ? tr("No message was needed because the cluster has only one member.")
                                                : tr("No message carrying this entry was recorded.");
        case Record:
            return tr("No node has this entry on disk yet.");
        case Revision:
            return applied ? tr("This entry changed no keys.") : tr("No node has reported applying this entry.");
        case WatchEvent:
            return applied && m_write->revision == 0 ? tr("This entry changed no keys, so there is no watch event.")
                                                     : tr("No watcher has been notified.");
        case Entry:
            break;
    }
    return {};
}

void CrossLinks::choose(int chip) {
    if (select(chip)) openTab(chip);
}

void CrossLinks::openTab(int chip) {
    static constexpr const char* kTabs[kChips] = {"", "log", "wal", "keys", "watches"};
    if (chip > Message && chip < kChips) m_selection.openTab(QString::fromLatin1(kTabs[chip]));
}

void CrossLinks::openView(int chip) {
    if (const auto known = chip == Record ? record() : std::nullopt) {
        m_roster.select(m_roster.nameOf(known->node));
        m_selection.openWorkspace(QStringLiteral("wal"));
    } else if (const auto revision = chip == Revision ? change() : std::nullopt) {
        m_selection.requestKey({{}, revision->main});
        m_selection.openWorkspace(QStringLiteral("keys"));
    } else {
        choose(chip);
    }
}

bool CrossLinks::select(int chip) {
    if (chip < 0 || chip >= kChips) return false;
    const std::vector<Subject> subjects = subjectsOf(static_cast<Chip>(chip));
    if (subjects.empty()) return false;
    const auto chosen = std::find(subjects.begin(), subjects.end(), m_selection.subject());
    const bool isLast = chosen == subjects.end() || chosen + 1 == subjects.end();
    const Subject subject = isLast ? subjects.front() : *(chosen + 1);
    m_selection.select(subject);
    if (const auto* revision = std::get_if<observe::RevisionRef>(&subject))
        m_selection.requestKey({{}, revision->main});
    // Logs and watches are shown of the selected member.
    if (const auto* record = std::get_if<observe::WalRecordRef>(&subject); record && !offline())
        m_roster.select(m_roster.nameOf(record->node));
    if (const auto* seen = std::get_if<observe::WatchEventRef>(&subject)) m_roster.select(m_roster.nameOf(seen->node));
    return true;
}

}  // namespace raftarium::gui
