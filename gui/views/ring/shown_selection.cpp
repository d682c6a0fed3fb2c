// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/shown_selection.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/entry_fate.h"
#include "cluster/observe/rules/election_chance.h"
#include "gui/session/models/text/say.h"
#include "gui/views/ring/message_text.h"
#include "gui/views/ring/shown_flight.h"
#include "gui/views/ring/shown_objects.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {
namespace shown_selection {
namespace {

using observe::Flight;
using observe::FlightEnd;
using Style = CardLine::Style;

enum DropRank : std::uint8_t { kContents = 1, kFields, kPassedCheck };

bool hasEnded(const Flight& flight, observe::TimeNs nowNs) {
    return flight.end != FlightEnd::flying && flight.endNs <= nowNs;
}

bool hasArrived(const Flight& flight, observe::TimeNs nowNs) {
    return flight.end == FlightEnd::received && hasEnded(flight, nowNs);
}

// A snapshot whose transfer has begun has left its link's queue.
bool isDelayed(const ViewInput& input, const Flight& flight) {
    if (flight.sentNs > input.now || flight.endNs == 0 || hasEnded(flight, input.now)) return false;
    const observe::Message& message = flight.message;
    if (flight.end == FlightEnd::flying || message.kind != observe::MessageKind::snapshot || input.timeline == nullptr)
        return true;
    return std::ranges::none_of(input.timeline->transfers().at(input.now), [&](const observe::Transfer& transfer) {
        return transfer.from == message.from && transfer.to == message.to && transfer.doneBytes != 0;
    });
}

void addChecks(Card& card, const observe::MessageDecision& decision) {
    for (const observe::MessageCheck& check : decision.checks) {
        const bool passed = check.outcome == observe::RuleOutcome::passed;
        card.lines.push_back({.text = say(check.question),
                              .mark = passed ? CardLine::Mark::check : CardLine::Mark::cross,
                              .style = check.outcome == observe::RuleOutcome::refused ? Style::strong : Style::plain,
                              .note = say(check.detail),
                              .dropRank = &check == &decision.checks.back() ? 0 : kPassedCheck});
    }
}

Tone toneOf(observe::MessageVerdict verdict) {
    using enum observe::MessageVerdict;
    if (verdict == accepted) return Tone::good;
    return verdict == reportsCommit || verdict == forwarded || verdict == postponed ? Tone::doubtful : Tone::bad;
}

Card messageCard(const ViewInput& input, Flight flight, const observe::MessageDecision& decision) {
    const observe::Message& message = flight.message;
    const QString from = QString::fromStdString(input.state->nameOf(message.from));
    const QString to = QString::fromStdString(input.state->nameOf(message.to));
    const QString kind = messageTitle(message);
    Card card{.icon = Card::Icon::message,
              .title = QCoreApplication::translate("StageCard", "%1 %2 → %3").arg(kind, from, to),
              .verdict = verdictText(decision.verdict, message.kind, to, hasArrived(flight, input.now))};
    if (!card.verdict.isEmpty()) card.tone = toneOf(decision.verdict);
    if (flight.held) card.title = QCoreApplication::translate("StageCard", "Held · %1").arg(card.title);
    if (const QString entries = carriedEntriesText(*input.state, message); !entries.isEmpty())
        card.lines.push_back({.text = entries, .dropRank = kContents});
    if (const QString requests = forwardedRequestsText(*input.history, flight); !requests.isEmpty())
        card.lines.push_back({.text = requests});
    if (const QString fields = messageFieldsText(message); !fields.isEmpty())
        card.lines.push_back({.text = fields, .style = Style::dim, .dropRank = kFields});
    if (!hasEnded(flight, input.now)) flight.end = FlightEnd::flying;
    if (flight.sentNs > input.now)
        card.lines.push_back({QCoreApplication::translate("StageCard", "It has not been sent yet.")});
    else if (const observe::NodeState* receiver = input.state->node(message.to);
             flight.end == FlightEnd::flying && receiver != nullptr &&
             receiver->process == observe::ProcessState::paused)
        card.lines.push_back(
            {QCoreApplication::translate("StageCard", "%1 is frozen, so it reads this only after it resumes.")
                 .arg(to)});
    else if (card.verdict.isEmpty())
        card.lines.push_back({endText(flight, to)});
    addChecks(card, decision);
    if (decision.paperNote != base::Text())
        card.lines.push_back({.text = say(decision.paperNote), .style = Style::dim, .dropRank = kContents});
    return card;
}

Card entryCard(const ViewInput& input, const observe::EntryRef& ref, const QString& summary) {
    std::vector<observe::NodeId> durable, committed, missing;
    for (const ViewNode& member : input.nodes) {
        const observe::NodeState* const node = input.state->node(member.id);
        if (node != nullptr && !node->has(observe::Facet::log)) continue;
        const observe::LogEntry* const entry = node != nullptr ? node->log.find(ref.index) : nullptr;
        if (entry == nullptr && node != nullptr && ref.index <= node->log.lastIndex) continue;  // too old to be known
        if (entry == nullptr || entry->term != ref.term) {
            missing.push_back(member.id);
            continue;
        }
        if (node->log.durableIndex >= ref.index) durable.push_back(member.id);
        if (node->log.commitIndex >= ref.index) committed.push_back(member.id);
    }
    Card card{.icon = Card::Icon::entry,
              .title = QCoreApplication::translate("StageCard", "Entry %1 of term %2").arg(ref.index).arg(ref.term)};
    if (!summary.isEmpty()) card.lines.push_back({.text = summary, .isCode = true, .dropRank = kContents});
    const auto add = [&](const QString& pattern, const std::vector<observe::NodeId>& ids) {
        if (!ids.empty()) card.lines.push_back({.text = pattern.arg(nodeList(input, ids)), .dropRank = kFields});
    };
    add(QCoreApplication::translate("StageCard", "Missing on: %1"), missing);
    add(QCoreApplication::translate("StageCard", "On disk: %1"), durable);
    add(QCoreApplication::translate("StageCard", "Known to be committed on: %1"), committed);
    const std::optional<observe::EntryFate> fate = observe::fateOf(*input.state, ref.index, ref.term);
    if (!fate) {
        card.lines.push_back({QCoreApplication::translate("StageCard", "The nodes no longer report entries this old")});
        return card;
    }
    card.lines.push_back({.text = say(observe::fateText(*fate)), .style = Style::strong});
    if (*fate != observe::EntryFate::open) {
        card.tone = *fate == observe::EntryFate::committed ? Tone::good : Tone::bad;
        return card;
    }
    const std::vector<observe::NodeId> winners = observe::winnersWithout(*input.state, ref.index, ref.term);
    const auto isJudged = [&](const ViewNode& member) {
        using enum observe::ElectionChance::Result;
        const auto result = observe::electionChanceOf(*input.state, member.id).result;
        return result != unknown && result != ruleDisabled;
    };
    if (winners.empty() && observe::isQuorum(input.state->configuration, durable) &&
        std::ranges::all_of(input.nodes, isJudged))
        card.lines.push_back({.text = QCoreApplication::translate("StageCard", "Every node that could win has it"),
                              .style = Style::strong});
    if (missing.size() == input.nodes.size() || winners.empty()) return card;
    card.tone = Tone::doubtful;
    card.lines.push_back({.text = QCoreApplication::translate("StageCard", "Can still be lost: %1 could win without it")
                                      .arg(nodeList(input, winners)),
                          .style = Style::strong});
    return card;
}

}  // namespace
}  // namespace shown_selection

std::optional<observe::Flight> SelectionDescriber::findFlight(const ViewInput& input, const observe::MessageKey& key) {
    constexpr std::size_t kMaxEventsVisited = 200'000;
    const auto flightAt = [&](observe::TimeNs timeNs) -> std::optional<observe::Flight> {
        for (const observe::Flight& flight : input.history->flights(timeNs, timeNs))
            if (flight.message.key == key) return flight;
        return std::nullopt;
    };
    if (std::exchange(m_key, key) != key) {
        m_seenNs = 0;
        using observe::MessageReceived, observe::MessageSent;
        input.history->visitBack(
            input.now, observe::kindSet<MessageSent, MessageReceived>(), kMaxEventsVisited,
            [&](const observe::Event& event) {
                const auto* const sent = std::get_if<MessageSent>(&event.kind);
                if ((sent != nullptr ? sent->message : std::get<MessageReceived>(event.kind).message).key == key)
                    m_seenNs = event.atNs;
                return m_seenNs == 0;
            });
    }
    // A message that was held before the observer attached has no event of its own.
    std::optional<observe::Flight> flight = flightAt(m_seenNs != 0 ? m_seenNs : input.now);
    if (flight && m_seenNs == 0) m_seenNs = input.now;
    return flight;
}

observe::MessageDecision SelectionDescriber::decisionAbout(const ViewInput& input, const observe::Flight& flight) {
    const observe::History& history = *input.history;
    if (shown_selection::hasArrived(flight, input.now)) {
        // The node's report may still be arriving.
        const std::tuple key(flight.message.key, flight.endNs,
                             std::min(history.endNs(), flight.endNs + observe::kMaxRuleLagNs));
        if (std::exchange(m_reportKey, key) != key) m_report = reportedDecision(history, flight.message, flight.endNs);
        return m_report;
    }
    if (flight.sentNs > input.now || shown_selection::hasEnded(flight, input.now)) return {};
    return predictDecision(history, *input.state, flight.message, input.now);
}

// An overwritten entry is in no log, so the event that appended it has to tell what it was.
QString SelectionDescriber::summaryOfEntry(const ViewInput& input, const observe::EntryRef& ref) {
    constexpr std::size_t kMaxEventsVisited = 20'000;
    const auto take = [&](const observe::LogEntry* entry) {
        const bool isIt = entry != nullptr && entry->index == ref.index && entry->term == ref.term;
        if (isIt) m_entrySummary = QString::fromStdString(summaryOf(*entry->operation));
        return isIt;
    };
    const bool isNew = std::exchange(m_entry, ref) != ref;
    for (const auto& [id, node] : input.state->nodes)
        if (take(node.log.find(ref.index)) || take(&node.overwritten)) return m_entrySummary;
    if (!isNew) return m_entrySummary;
    m_entrySummary = QString();
    input.history->visitBack(input.now, observe::kindSet<observe::LogAppended>(), kMaxEventsVisited,
                             [&](const observe::Event& event) {
                                 return std::ranges::none_of(std::get<observe::LogAppended>(event.kind).entries,
                                                             [&](const auto& entry) { return take(&entry); });
                             });
    return m_entrySummary;
}

std::optional<ShownSelection> SelectionDescriber::describe(const ViewInput& input) {
    using namespace shown_selection;
    if (input.selection.empty()) return std::nullopt;
    if (const auto* entry = std::get_if<observe::EntryRef>(&input.selection.front()))
        return ShownSelection{entryCard(input, *entry, summaryOfEntry(input, *entry))};
    const auto* const key = std::get_if<observe::MessageKey>(&input.selection.front());
    std::optional<Flight> flight = key != nullptr ? findFlight(input, *key) : std::nullopt;
    if (!flight) return std::nullopt;
    flight->held = isHeldAt(*flight, input.now);
    const observe::MessageDecision decision = decisionAbout(input, *flight);
    return ShownSelection{messageCard(input, *flight, decision), flight, isDelayed(input, *flight), decision.compared};
}

}  // namespace raftarium::gui
