// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/laboratory/step_report.h"

#include "cluster/teaching/laboratory/step_summary.h"

#include <algorithm>
#include <utility>

namespace raftarium::laboratory {

void StepReporter::follow(const observe::Event& event) {
    m_checker.add(event);
    const auto* const sent = std::get_if<observe::MessageSent>(&event.kind);
    const bool isVote = std::holds_alternative<observe::VoteCast>(event.kind) ||
                        (sent != nullptr && sent->message.kind == observe::MessageKind::voteGranted);
    if (!isVote) m_consequences.add(event);
    observe::reduce(m_state, event);
}

void StepReporter::addSetup(const std::vector<observe::Event>& events) {
    for (const observe::Event& event : events) follow(event);
    if (!m_checker.violation() && !m_consequences.violation()) return;
    m_checker.beginAt(m_state);
    m_consequences.beginAt(m_state);
}

std::optional<Objection> StepReporter::objectionIn(const observe::Event& event) const {
    const auto* const fired = std::get_if<observe::RuleFired>(&event.kind);
    if (fired == nullptr || fired->rule != schedule::ruleInfo(m_without).inBook) return std::nullopt;
    if (m_without == schedule::MissingRule::bothMajorities && !observe::onlyOldVotersLack(fired->rule, fired->values))
        return std::nullopt;
    observe::RuleDecision decision = observe::decisionOf(fired->rule, fired->values, m_state);
    // A leader that sees a higher term must step down, so that rule objects when it passes, not when it rejects.
    const observe::NodeState* const node = m_state.node(event.node);
    const bool deposes =
        fired->rule == observe::Rule::higherTermStepsDown && node != nullptr && node->role == observe::Role::leader;
    const bool leavesOut = fired->rule == observe::Rule::learnerNotCounted;
    if (decision.outcome == observe::RuleOutcome::passed && !deposes && !leavesOut) return std::nullopt;
    return Objection{m_state.nameOf(event.node), std::move(decision)};
}

const StepReport& StepReporter::addStep(const std::vector<observe::Event>& events, StepOutcome outcome) {
    StepReport report;
    StepSummary summary;
    for (const observe::Event& event : events) {
        summary.add(event, m_state);
        if (auto objection = objectionIn(event)) report.objection = std::move(objection);
        follow(event);
    }
    for (base::Text& response : outcome.responses) summary.add(std::move(response));
    if (!outcome.waitingNode.empty()) summary.addWaiting(outcome.waitingNode);
    if (report.objection && m_withRule) summary.addObjection(report.objection->member, report.objection->decision.said);
    report.step = m_reports.size();
    report.happened = !outcome.prevented;
    report.said = outcome.prevented.value_or(summary.said());
    report.members = summary.members();
    report.message = outcome.message;
    report.fromNs = outcome.fromNs;
    report.toNs = outcome.toNs;
    report.held = std::move(outcome.held);
    report.broken = m_consequences.violation() ? m_consequences.violation() : m_checker.violation();
    report.acts = summary.acts();
    for (const schedule::MessageChoice& message : report.held)
        report.acts.push_back(message.from + " has a message for " + message.to + ": " +
                              schedule::kindName(message.kind));
    std::ranges::sort(report.acts);
    // The number of heartbeats that a leader sends before its timer fires depends on the phase of its clock.
    report.acts.erase(std::unique(report.acts.begin(), report.acts.end()), report.acts.end());
    return m_reports.emplace_back(std::move(report));
}

std::size_t stepOf(const observe::Fact& fact, const std::vector<StepReport>& steps) {
    for (const StepReport& one : steps)
        if (fact.event.atNs <= one.toNs) return fact.event.atNs > one.fromNs ? one.step + 1 : 0;
    return steps.size();
}

std::optional<Difference> firstDifference(const std::vector<StepReport>& without, const std::vector<StepReport>& with) {
    for (std::size_t step = 0; step < std::min(without.size(), with.size()); ++step)
        if (without[step].acts != with[step].acts || without[step].happened != with[step].happened)
            return Difference{step, with[step].said};
    return std::nullopt;
}

}  // namespace raftarium::laboratory
