// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/stage_card.h"

#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/rules/election_chance.h"
#include "cluster/telemetry/operation_text.h"
#include "gui/session/models/text/say.h"
#include "gui/views/ring/log_window.h"
#include "gui/views/ring/message_text.h"
#include "gui/views/ring/shown_flight.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::Flight;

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

bool hasArrived(const Flight& flight, observe::TimeNs nowNs) {
    return flight.end == observe::FlightEnd::received && flight.endNs <= nowNs;
}

bool isDockedIn(const StageFrame& frame, const Flight& flight) {
    return frame.board != nullptr && frame.selectedMessage == flight.message.key;
}

QVariantList checkRows(const observe::MessageDecision& decision) {
    QVariantList rows;
    for (const observe::MessageCheck& check : decision.checks)
        rows.append(QVariantMap{
            {QStringLiteral("question"), say(check.question)},
            {QStringLiteral("detail"), say(check.detail)},
            {QStringLiteral("outcome"), check.outcome == observe::RuleOutcome::passed    ? QStringLiteral("passed")
                                        : check.outcome == observe::RuleOutcome::refused ? QStringLiteral("refused")
                                                                                         : QStringLiteral("waits")}});
    return rows;
}

}  // namespace

QVariantMap StageCard::ofMessage(const StageFrame& frame, const Flight& flight, const Session& session) const {
    const observe::Message& message = flight.message;
    const QString from = session.roster()->nameOf(message.from), to = session.roster()->nameOf(message.to);
    const bool held = frame.held.contains(message.key);
    const QString title = message.preVote ? say(observe::nameOf(message)) : messageTitle(message.kind);
    const QString what = text(QT_TRANSLATE_NOOP("StageCard", "%1 %2 → %3")).arg(title, from, to);
    const bool isDocked = isDockedIn(frame, flight);
    const QStringList fields = messageFieldTexts(message);
    QStringList lines{carriedEntriesText(*frame.state, message)};
    lines.append(isDocked ? fields.join(QStringLiteral(" · ")) : lines.front().isEmpty() ? fields.value(1) : QString());
    lines.removeAll(QString());
    Flight now = flight;  // as far as the playhead knows
    if (flight.end != observe::FlightEnd::flying && flight.endNs > frame.now) now.end = observe::FlightEnd::flying;
    now.held = held;
    const QString verdict = verdictText(m_decision.verdict, message.kind, to, hasArrived(flight, frame.now));
    if (!held && verdict.isEmpty()) lines.append(endText(now, to));
    // A card in free space has room only for the check that decides.
    if (!isDocked && !m_decision.checks.empty() && !verdict.isEmpty())
        lines << say(m_decision.checks.back().question) << say(m_decision.checks.back().detail);
    if (!isDocked && !verdict.isEmpty()) lines.append(verdict);
    // A message is within reach while its link delays it. A snapshot whose transfer has begun is past that point.
    const bool isDelayed = flight.end == observe::FlightEnd::flying
                               ? flight.endNs != 0
                               : flight.endNs > frame.now && frame.transferOf(message) == nullptr;
    const bool isStopped = isDelayed && flight.sentNs <= frame.now &&
                           (session.time()->showsPausedCluster() || session.rewind()->continuesFromHere());
    QVariantMap card{
        {QStringLiteral("heading"), held ? text(QT_TRANSLATE_NOOP("StageCard", "Held · %1")).arg(what) : what},
        {QStringLiteral("lines"), lines},
        {QStringLiteral("inside"), fields},
        {QStringLiteral("held"), held},
        {QStringLiteral("resolvable"), held || isStopped},
        {QStringLiteral("more"), held ? static_cast<int>(frame.held.size()) - 1 : 0}};
    if (!verdict.isEmpty()) card[QStringLiteral("summary")] = verdict;
    if (isDocked)
        card.insert({{QStringLiteral("checks"), checkRows(m_decision)},
                     {QStringLiteral("verdict"), verdict},
                     {QStringLiteral("accepted"), m_decision.verdict == observe::MessageVerdict::accepted}});
    return card;
}

void StageCard::updateDecision(const StageFrame& frame, const observe::History& history) {
    const Flight& flight = *m_flight;
    const bool isSelected = frame.selectedMessage == flight.message.key;
    if (isSelected && hasArrived(flight, frame.now)) {
        // The node's report may still be arriving.
        const std::tuple key(flight.message.key, flight.endNs,
                             std::min(history.endNs(), flight.endNs + observe::kMaxRuleLagNs));
        if (std::exchange(m_reportKey, key) != key)
            m_decision = reportedDecision(history, flight.message, flight.endNs);
        return;
    }
    m_reportKey.reset();
    const bool isInFlight = std::ranges::count(frame.flights, flight) > 0 && flight.sentNs <= frame.now &&
                            (flight.end == observe::FlightEnd::flying || flight.endNs > frame.now);
    m_decision = isSelected && isInFlight ? predictDecision(history, *frame.state, flight.message, frame.now)
                                          : observe::MessageDecision();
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
    QStringList winners;
    for (const observe::NodeId id : observe::winnersWithout(*frame.state, ref.index, ref.term))
        winners.append(session.roster()->nameOf(id));
    winners.sort();
    if (known) add(QT_TRANSLATE_NOOP("StageCard", "Can still be lost: %1 could win without it"), winners);
    return {{QStringLiteral("heading"),
             text(QT_TRANSLATE_NOOP("StageCard", "Entry %1 of term %2")).arg(ref.index).arg(ref.term)},
            {QStringLiteral("lines"), lines},
            {QStringLiteral("summary"), known && !winners.isEmpty() ? lines.back() : QString()},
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
    if (subject.index() != 0 && !entry) {
        updateDecision(frame, session.history());
    } else {
        m_decision = {};
        m_reportKey.reset();
    }
    if (subject.index() != 0 && (entry ? frame.board != nullptr : isDockedIn(frame, *m_flight))) {
        now = entry ? ofEntry(frame, *entry, session) : ofMessage(frame, *m_flight, session);
        m_place = dockCard(frame, now);
        m_sizes = {};
        m_measured.clear();
    } else if (subject.index() != 0) {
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
    const bool wasHeld = m_shown.value(QStringLiteral("held")).toBool(), wasDocked = isDocked();
    session.actions()->act(std::move(action));
    // A card in free space would cover the messages that are still in flight.
    if (!wasHeld && !wasDocked) session.selection()->clear();
}

}  // namespace raftarium::gui
