// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/grader.h"

#include "cluster/common/base/catalog.h"
#include "cluster/common/base/clock.h"
#include "cluster/observe/action_names.h"
#include "cluster/teaching/lesson/placeholders.h"

#include <algorithm>

namespace raftarium::exercise {

Grader::Grader(const Exercise& exercise, const observe::ClusterState& state, observe::TimeNs startNs)
    : m_exercise(exercise),
      m_start(state),
      m_startNs(startNs),
      m_names{{kSnapshots, std::int64_t{0}}, {kRecoveredWatchers, std::int64_t{0}}, {kTimingActions, std::int64_t{0}}},
      m_forbidden(exercise, state) {
    for (const auto& [name, expression] : exercise.remember)
        if (auto value = knownValue(expression, state)) m_names[name] = std::move(*value);
}

// A name whose value was unknown at the start is not remembered, and whatever uses it is unknown too.
std::optional<lesson::Value> Grader::knownValue(const lesson::Expression& expression,
                                                const observe::ClusterState& state) const {
    for (const auto& [name, remembered] : m_exercise.remember) {
        if (m_names.contains(name)) continue;
        const std::vector<std::string> used = expression.names();
        if (std::find(used.begin(), used.end(), name) != used.end()) return std::nullopt;
    }
    return expression.knownValue(state, m_names);
}

bool Grader::holds(const lesson::Expression& condition, const observe::ClusterState& state) const {
    const std::optional<lesson::Value> value = knownValue(condition, state);
    return value && lesson::isTrue(*value);
}

LocalizedText Grader::fillIn(const LocalizedText& words) const {
    return words.transformed([this](const std::string& text) { return lesson::fillIn(text, m_start, m_names); });
}

// The sender's report counts too, because a node that has just started may install its snapshot before its telemetry
// stream is connected.
void Grader::countSnapshots(const observe::Event& event) {
    const auto* const snapshot = std::get_if<observe::SnapshotProgress>(&event.kind);
    if (snapshot == nullptr) return;
    if (snapshot->phase == observe::SnapshotPhase::sent) m_snapshots.emplace(snapshot->peer, snapshot->index);
    if (snapshot->phase == observe::SnapshotPhase::installed) m_snapshots.emplace(event.node, snapshot->index);
    m_names[kSnapshots] = static_cast<std::int64_t>(m_snapshots.size());
}

void Grader::countTimingActions(const observe::Event& event) {
    const auto* const action = std::get_if<observe::ActionTaken>(&event.kind);
    if (action == nullptr || action->outcome != observe::ActionOutcome::done) return;
    auto* const count = std::get_if<std::int64_t>(&m_names[kTimingActions]);  // unless the file remembers this name
    using enum observe::ActionKind;
    for (const observe::ActionKind kind : {campaign, timeOut, holdLink, delayLink, resolveHeld})
        if (count != nullptr && observe::isAction(*action, kind)) ++*count;
}

void Grader::add(const observe::Event& event, const observe::ClusterState& after) {
    // Most events are messages, which change nothing that a condition can test.
    if (std::holds_alternative<observe::MessageSent>(event.kind) ||
        std::holds_alternative<observe::MessageReceived>(event.kind))
        return;
    m_forbidden.add(event, after);
    if (isOver()) return;
    countSnapshots(event);
    countTimingActions(event);
    m_watchers.add(event, after);
    if (m_watchers.count() > 0) m_names[kRecoveredWatchers] = m_watchers.count();
    if (!m_exercise.puzzle) checkConditions(after, event.atNs);
}

void Grader::endTurn(const Turn& turn, const observe::ClusterState& state) {
    ++m_turns;
    if (isOver()) return;
    const auto move = Move::parse(turn.move, m_exercise.nodesInMoves());
    // A student may have added moves to their copy of the puzzle.
    if (!move || !m_exercise.puzzle || !m_exercise.puzzle->allows(*move)) {
        m_failure = base::localize(RAFTARIUM_TEXT("Course", "“{0}” is not a move of this puzzle."), {turn.move});
        m_failureNs = turn.endNs;
        return;
    }
    if (move->kind == Move::Kind::answer) checkAnswer(move->choice, turn.endNs);
    if (!isOver()) checkConditions(state, turn.endNs);
    m_reachedInTurn.resize(m_reachedNs.size(), m_turns);
}

void Grader::checkAnswer(int choice, observe::TimeNs nowNs) {
    const std::vector<Answer>& answers = m_exercise.goals[m_reachedNs.size()].answers;
    if (choice < 1 || choice > std::ssize(answers)) return;
    const LocalizedText& whyWrong = answers[static_cast<std::size_t>(choice - 1)].whyWrong;
    if (whyWrong.empty()) return m_reachedNs.push_back(nowNs);
    m_failure = fillIn(whyWrong);
    m_failureNs = nowNs;
}

void Grader::checkConditions(const observe::ClusterState& state, observe::TimeNs nowNs) {
    for (const FailureCondition& never : m_exercise.never) {
        if (!holds(never.when, state)) continue;
        m_failure = fillIn(never.text);
        m_failureNs = nowNs;
        return;
    }
    while (!isOver() && holds(m_exercise.goals[m_reachedNs.size()].when, state)) m_reachedNs.push_back(nowNs);
}

std::size_t Grader::reached() const {
    const Violation* const violation = m_forbidden.first();
    const auto tooLate = [&](observe::TimeNs atNs) { return violation != nullptr && atNs >= violation->atNs; };
    return static_cast<std::size_t>(std::find_if(m_reachedNs.begin(), m_reachedNs.end(), tooLate) -
                                    m_reachedNs.begin());
}

bool Grader::isFinal(observe::TimeNs completeNs) const {
    if (reached() == m_exercise.goals.size()) return true;
    if (const Violation* const violation = m_forbidden.first()) return completeNs >= violation->finalNs;
    return m_failure.has_value();
}

LocalizedText Grader::violation() const {
    if (reached() == m_exercise.goals.size()) return {};
    const Violation* const action = m_forbidden.first();
    if (action != nullptr && (!m_failure || action->atNs <= m_failureNs)) return action->reason();
    return m_failure.value_or(LocalizedText());
}

LocalizedText Grader::reasonFor(std::size_t goal) const {
    if (goal < reached() && m_exercise.puzzle)
        return base::localize(RAFTARIUM_TEXT("Course", "Reached in move {0}."),
                              {std::to_string(m_reachedInTurn[goal])});
    if (goal < reached()) {
        const std::string seconds = std::to_string((m_reachedNs[goal] - m_startNs) / base::kSecond);
        return base::localize(RAFTARIUM_TEXT("Course", "Reached after {0} s."), {seconds});
    }
    if (LocalizedText reason = violation(); !reason.empty()) return reason;
    if (goal == reached()) return base::localize(RAFTARIUM_TEXT("Course", "This did not happen during the attempt."));
    const std::string missed = std::to_string(reached() + 1);
    return base::localize(RAFTARIUM_TEXT("Course", "Goal {0} must be reached first."), {missed});
}

std::vector<GoalResult> Grader::results(const observe::ClusterState& end) const {
    std::vector<GoalResult> out;
    out.reserve(m_exercise.goals.size());
    for (const Goal& goal : m_exercise.goals)
        out.push_back({fillIn(goal.text), reasonFor(out.size()), goal.points, out.size() < reached(),
                       out.size() == reached() ? goal.when.answers(end, m_names) : std::string(),
                       out.size() < reached() ? m_reachedNs[out.size()] : 0});
    return out;
}

}  // namespace raftarium::exercise
