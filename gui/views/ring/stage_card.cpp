// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/stage_card.h"

#include "cluster/telemetry/operation_text.h"
#include "gui/views/ring/log_window.h"
#include "gui/views/ring/shown_flight.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::Flight;

constexpr std::uint32_t kEntriesTold = 2;

QString text(const char* source) { return QCoreApplication::translate("StageCard", source); }

// The one selected; else, where no entry is, the first of those held: what changes something before the others.
const Flight* flightToTell(const StageFrame& frame, const telemetry::MessageKey* key, bool otherwiseHeld) {
    const Flight* first = nullptr;
    for (const Flight& one : frame.flights) {
        if (key) {
            if (one.message.key == *key) return &one;
        } else if (otherwiseHeld && frame.held.contains(one.message.key)) {
            if (changesSomething(one.message)) return &one;
            if (!first) first = &one;
        }
    }
    return first;
}

// What an append carries, from its sender's log.
QStringList entryLines(const StageFrame& frame, const observe::Message& message) {
    QStringList lines;
    const observe::NodeState* sender = frame.state->node(message.from);
    for (std::uint32_t i = 0; i < std::min(message.entryCount, kEntriesTold); ++i) {
        const std::uint64_t index = message.firstEntry + i;
        const observe::LogEntry* entry = sender ? sender->log.find(index) : nullptr;
        lines.append(QStringLiteral("%1 · %2").arg(
            QString::number(index),
            entry ? QString::fromStdString(summaryOf(*entry->operation)) : QStringLiteral("…")));
    }
    if (message.entryCount > kEntriesTold)
        lines.last() =
            text(QT_TRANSLATE_NOOP("StageCard", "… up to %1")).arg(message.firstEntry + message.entryCount - 1);
    return lines;
}

QStringList insideLines(const observe::Message& message) {
    QStringList lines{text(QT_TRANSLATE_NOOP("StageCard", "Term %1, %2 bytes")).arg(message.term).arg(message.bytes)};
    using Kind = observe::MessageKind;
    if (message.kind == Kind::append) {
        lines << text(QT_TRANSLATE_NOOP("StageCard", "Previous entry: index %1 (term %2)"))
                     .arg(message.index)
                     .arg(message.logTerm)
              << text(QT_TRANSLATE_NOOP("StageCard", "Committed up to index %1")).arg(message.commit);
    } else if (message.kind == Kind::voteRequest || message.kind == Kind::preVoteRequest) {
        lines << text(QT_TRANSLATE_NOOP("StageCard", "Log ends at index %1 (term %2)"))
                     .arg(message.index)
                     .arg(message.logTerm);
    } else if (message.kind == Kind::appendAck) {
        lines << text(QT_TRANSLATE_NOOP("StageCard", "Log matches up to index %1")).arg(message.index);
    } else if (message.kind == Kind::appendReject) {
        lines << text(QT_TRANSLATE_NOOP("StageCard", "Rejected index %1; retry from %2"))
                     .arg(message.index)
                     .arg(message.rejectHint);
    } else if (message.commit > 0) {
        lines << text(QT_TRANSLATE_NOOP("StageCard", "Committed up to index %1")).arg(message.commit);
    }
    return lines;
}

}  // namespace

QVariantMap StageCard::ofMessage(const StageFrame& frame, const Flight& flight, const Session& session) const {
    const observe::Message& message = flight.message;
    const QString from = session.roster()->nameOf(message.from), to = session.roster()->nameOf(message.to);
    const bool held = frame.held.contains(message.key);
    const QString what = text(QT_TRANSLATE_NOOP("StageCard", "%1 %2 → %3")).arg(messageTitle(message.kind), from, to);
    QStringList lines = entryLines(frame, message);
    const auto entries = lines.size();
    if (lines.isEmpty()) lines = insideLines(message).mid(1, 1);
    Flight now = flight;  // as far as the playhead knows
    if (flight.end != observe::FlightEnd::flying && flight.endNs > frame.now) now.end = observe::FlightEnd::flying;
    now.held = held;
    if (!held) lines.append(endText(now, to));
    // A message is within reach while its link delays it. A snapshot whose transfer has begun is past that point.
    const bool isDelayed = flight.end == observe::FlightEnd::flying
                               ? flight.endNs != 0
                               : flight.endNs > frame.now && frame.transferOf(message) == nullptr;
    const bool isStopped = isDelayed && flight.sentNs <= frame.now &&
                           (session.time()->showsPausedCluster() || session.rewind()->continuesFromHere());
    return {{QStringLiteral("heading"), held ? text(QT_TRANSLATE_NOOP("StageCard", "Held · %1")).arg(what) : what},
            {QStringLiteral("lines"), lines},
            {QStringLiteral("entries"), entries},
            {QStringLiteral("inside"), insideLines(message)},
            {QStringLiteral("held"), held},
            {QStringLiteral("resolvable"), held || isStopped},
            {QStringLiteral("more"), held ? static_cast<int>(frame.held.size()) - 1 : 0}};
}

QVariantMap StageCard::ofEntry(const StageFrame& frame, const observe::EntryRef& ref, const Session& session) const {
    QString what;
    QStringList disk, committed, without;
    for (const Roster::Node& member : session.roster()->nodes()) {
        const observe::NodeState* node = frame.state->node(member.id);
        if (node && !node->has(observe::Facet::log)) continue;
        const observe::LogEntry* entry = node ? node->log.find(ref.index) : nullptr;
        // Of an old one nobody may know any more what it is.
        if (!entry && node && ref.index <= node->log.lastIndex) continue;
        if (!entry || entry->term != ref.term) {
            without.append(member.name);
            continue;
        }
        what = QString::fromStdString(summaryOf(*entry->operation));
        if (node->log.durableIndex >= ref.index) disk.append(member.name);
        if (node->log.commitIndex >= ref.index) committed.append(member.name);
    }
    const bool known = !what.isEmpty();
    QStringList lines{known ? what : text(QT_TRANSLATE_NOOP("StageCard", "Written before recording started"))};
    const auto add = [&lines](const char* pattern, const QStringList& names) {
        if (!names.isEmpty()) lines.append(text(pattern).arg(names.join(QLatin1Char(' '))));
    };
    add(QT_TRANSLATE_NOOP("StageCard", "On disk: %1"), disk);
    add(QT_TRANSLATE_NOOP("StageCard", "Known to be committed on: %1"), committed);
    add(QT_TRANSLATE_NOOP("StageCard", "Missing on: %1"), without);
    return {{QStringLiteral("heading"),
             text(QT_TRANSLATE_NOOP("StageCard", "Entry %1 of term %2")).arg(ref.index).arg(ref.term)},
            {QStringLiteral("lines"), lines},
            {QStringLiteral("entries"), known ? 1 : 0},
            {QStringLiteral("inside"), QStringList()},
            {QStringLiteral("held"), false},
            {QStringLiteral("more"), 0}};
}

void StageCard::anchorAt(const StageFrame& frame, const observe::EntryRef* entry) {
    if (!entry) {
        const auto shown = shownFlight(frame, *m_flight);
        m_anchor = shown ? shown->at : frame.layout->middle;
    } else if (frame.selected >= 0 && frame.layout->columns > 0) {
        const LogWindow window = logWindow(*frame.state, frame.layout->columns);
        const auto column = static_cast<int>(std::max(entry->index, window.first) - window.first);
        m_anchor = frame.layout->cellRect(static_cast<std::size_t>(frame.selected), column).center();
    }
}

// The card moves only if it has outgrown its place or if something has appeared under it.
void StageCard::updatePlace(const StageFrame& frame, const QVariantMap& card, const std::vector<QRectF>& notes,
                            bool mayCover) {
    if (m_place && m_measured == card && cardObstacles(frame, notes) == m_obstacles) return;
    m_measured = card;
    m_obstacles = cardObstacles(frame, notes);
    const CardSizes sizes = measureCard(card, card.value(QStringLiteral("resolvable")).toBool() && frame.canAct);
    const auto isUnderCard = [this](const QRectF& rect) { return rect.intersects(*m_place); };
    if (m_place && !m_place->isEmpty() && sizes == m_sizes &&
        std::none_of(m_obstacles.begin(), m_obstacles.end(), isUnderCard))
        return;
    m_sizes = sizes;
    m_place = placeCard(frame, sizes, m_anchor, m_obstacles, mayCover);
}

bool StageCard::refresh(const StageFrame& frame, Session& session, const std::vector<QRectF>& taken) {
    observe::Subject subject = session.selection()->subject();
    const auto* entry = std::get_if<observe::EntryRef>(&subject);
    const auto* key = std::get_if<telemetry::MessageKey>(&subject);
    const Flight* flight = flightToTell(frame, key, !entry);
    if (flight) {
        subject = flight->message.key;
        m_flight = *flight;
    } else if (key && (!m_flight || m_flight->message.key != *key)) {
        subject = {};
    } else if (!key && !entry) {
        subject = {};
    }
    const bool isArranged = frame.looks.arranged && flight && frame.held.contains(flight->message.key);
    if (frame.looks.sheet || frame.looks.scripted || isArranged || (entry && frame.hasEntryCard)) subject = {};
    QVariantMap now;
    if (subject.index() != 0) {
        now = entry ? ofEntry(frame, *entry, session) : ofMessage(frame, *m_flight, session);
        const bool resolvable = now.value(QStringLiteral("resolvable")).toBool();
        if (subject != m_subject || !m_place) {
            anchorAt(frame, entry);
            m_place.reset();
        }
        // In a lesson, only a message that the student has clicked is worth covering something.
        updatePlace(frame, now, taken, !frame.looks.lesson || key != nullptr);
        if (const auto shown = entry ? std::nullopt : shownFlight(frame, *m_flight)) m_anchor = shown->at;
        now[QStringLiteral("x")] = m_place->x();
        now[QStringLiteral("y")] = m_place->y();
        now[QStringLiteral("width")] = m_place->width();
        now[QStringLiteral("flat")] = m_place->size() == m_sizes.flat;
        if (resolvable) now[QStringLiteral("anchor")] = m_anchor;
        if (m_place->isEmpty()) now.clear();
    }
    if (subject.index() == 0) m_place.reset();
    m_subject = subject;
    if (now == m_shown) return false;
    m_shown = std::move(now);
    return true;
}

void StageCard::resolve(const QString& how, Session& session) const {
    if (!m_flight) return;
    const telemetry::MessageKey& key = m_flight->message.key;
    const QString sender = session.roster()->nameOf(m_flight->message.from);
    control::ResolveHeld action{{sender.toStdString(), key.counter, key.incarnation}, control::HeldAction::deliver};
    if (how == QLatin1String("drop")) action.action = control::HeldAction::drop;
    if (how == QLatin1String("duplicate")) action.action = control::HeldAction::duplicate;
    const bool wasHeld = m_shown.value(QStringLiteral("held")).toBool();
    session.actions()->act(std::move(action));
    if (!wasHeld) session.selection()->clear();  // the card would cover the messages that are still in flight
}

}  // namespace raftarium::gui
