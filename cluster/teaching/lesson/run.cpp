// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of Run that moves from one phase to the next.
#include "cluster/teaching/lesson/run.h"

#include "cluster/control/given/log_notation.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <algorithm>
#include <utility>

namespace raftarium::lesson {
namespace {

// On a sheet, the caption itself announces the step's commands.
bool isSheet(const Lesson& lesson) { return lesson.looks == "sheet"; }

// The observed state lags behind the cluster, and the first step may describe the given logs without waiting.
bool showsGivenLogs(const observe::ClusterState& state, const Lesson& lesson) {
    const auto parsed = control::parseGivenLogs(lesson.cluster.logs);
    for (std::size_t row = 0; parsed && row < parsed->logs.nodes.size(); ++row) {
        const observe::NodeState* const node = fact_tables::member(state, control::givenNodeName(row));
        const auto process =
            parsed->logs.nodes[row].isDown ? observe::ProcessState::stopped : observe::ProcessState::running;
        if (node == nullptr || node->incarnation == 0 || node->process != process) return false;
    }
    return true;
}

observe::TimeNs readingTimeNs(const Lesson& lesson, const LocalizedText& announcement) {
    const auto letters =
        static_cast<observe::TimeNs>(isSheet(lesson) || lesson.experiment ? 0 : announcement.en.size());
    return (1'200 + 20 * letters) * base::kMillisecond;
}

}  // namespace

Run::Run(Lesson lesson) : m_lesson(std::move(lesson)) {}

void Run::enter(Phase phase) {
    m_phase = phase;
    m_timeoutFromNs.reset();
}

void Run::update(const observe::ClusterState& state, RunTime now, const observe::ClusterState* beside) {
    m_state = state;
    if (beside != nullptr) m_besideState = *beside;
    const bool wasReading = m_now.realNs < m_readUntilNs;
    m_now = now;
    if (std::exchange(m_needsNewState, false)) m_freshFromNs = now.realNs;
    if (m_phase == Phase::starting) startStep();
    if (!m_timeoutFromNs || wasReading) m_timeoutFromNs = timeoutClockNs();
    if (m_phase == Phase::task) noteHint();
    if (m_phase == Phase::caption)
        checkCaption();
    else if (m_phase == Phase::waiting || m_phase == Phase::task)
        checkWait();
}

bool Run::timedOut() const {
    return m_timeoutFromNs && timeoutClockNs() - *m_timeoutFromNs > current().withinMs * base::kMillisecond;
}

// What is known about etcd is inferred, so its state must also show the latest write.
bool Run::isFresh() const {
    const auto hasWrite = [this](const observe::ClusterState& state) { return state.revision >= m_writtenRevision; };
    if (isAwaitingEvents()) return false;
    return timedOut() || (m_besideState ? hasWrite(*m_besideState) : !m_lesson.usesEtcd() || hasWrite(m_state));
}

bool Run::holds(const Expression& condition) const {
    return condition.holds(m_state, m_names) && (!m_besideState || condition.holds(*m_besideState, m_names));
}

std::string Run::describeValues(const Expression& condition) const {
    const std::string values = condition.answers(m_state, m_names);
    return m_besideState ? values + "; on etcd, " + condition.answers(*m_besideState, m_names) : values;
}

void Run::startStep() {
    if (m_lesson.steps.empty()) return enter(Phase::ended);
    if (m_step == 0 && !showsGivenLogs(m_state, m_lesson) && !timedOut()) return;
    if (!remember()) return;
    startView();
    m_choices.clear();
    if (!current().ask.empty()) {
        openQuestion();
        enter(Phase::question);
    } else if (!current().task.empty()) {
        openTask();
    } else {
        startCommands();
    }
}

void Run::openTask() {
    setText(current().task, false);
    m_action = filled(current().action);
    // Only the ring has a menu on each node. The step's own view returns when the task is done.
    if (current().done && current().view.tab.empty() && current().view.workspace.empty()) {
        m_viewChoice = {std::string(observe::kViewNames.front()), m_viewChoice.node, {}, {}, {}, {}};
        m_view.picture = m_viewChoice.view;
        m_view.entry = 0;
    }
    dismissClients();
    m_taskFromNs = m_now.realNs;
    m_briefHint.reset();
    enter(Phase::task);
}

void Run::finishTask() {
    if (!current().done) return showCaption();
    m_solving = false;
    awaitEvents();
    startView();
    startCommands();
}

// Saves all of the step's names, or none if one has no value yet, such as the leader during an election.
bool Run::remember() {
    Names found;
    for (const auto& [name, expression] : current().remember) {
        Value value = expression.of(m_state, m_names);
        if (value == Value(std::string())) {
            if (timedOut())
                fail(missingValue(expression, "cannot remember \"" + expression.text() + "\": it has no value"));
            return false;
        }
        found[name] = std::move(value);
    }
    for (auto& [name, value] : found) m_names[name] = std::move(value);
    return true;
}

void Run::reveal() {
    if (const Answer* answer = currentAnswer(); answer != nullptr && answer->chosen) revealAnyway();
}

void Run::revealAnyway() {
    if (m_phase != Phase::question) return;
    if (current().done)
        openTask();
    else
        startCommands();
}

void Run::startCommands() {
    const Step& step = current();
    if (const LocalizedText& announcement = isSheet(m_lesson) ? step.say : step.first; !announcement.empty()) {
        setText(announcement, true);
        m_readUntilNs = m_fastForward ? 0 : m_now.realNs + readingTimeNs(m_lesson, m_text);
        // A step without commands announces something that is already happening.
        if (m_stopsAtAnnouncements && !m_fastForward && !isSheet(m_lesson) && !m_lesson.experiment &&
            !step.commands.empty())
            m_readUntilNs = kUntilSkipped;
    }
    if (!step.commands.empty() && !step.done) dismissClients();
    m_queue.assign(step.commands.begin(), step.commands.end());
    enter(hasCommands() ? Phase::executing : Phase::waiting);
}

void Run::skipReadingTime() {
    if (m_now.realNs < std::exchange(m_readUntilNs, 0)) m_timeoutFromNs.reset();
}

void Run::showSolution() {
    if (m_phase != Phase::task || m_solving) return;
    m_queue.assign(current().solution.begin(), current().solution.end());
    m_solving = true;
    m_timeoutFromNs.reset();
}

void Run::checkWait() {
    if (m_now.realNs < m_readUntilNs || m_running || !m_dismissed.empty() || !isFresh()) return;
    const Step& step = current();
    const std::optional<Expression>& wanted = m_phase == Phase::task ? step.goal() : step.wait;
    if (!wanted || holds(*wanted)) return m_phase == Phase::task ? finishTask() : showCaption();
    if (!timedOut()) return;
    const std::string condition = "\"" + wanted->text() + "\"";
    const std::string within = " within " + std::to_string(step.withinMs) + " ms";
    if (m_phase == Phase::waiting) {
        failWithOtherwise(
            conditionNotMet(condition + " did not become true" + within + ": " + describeValues(*wanted)));
    } else if (solutionFinished()) {
        m_solving = false;  // after retry(), the student can continue or ask for the solution again
        failWithOtherwise(solutionDidNotWork("the solution did not satisfy " + condition + within));
    }
}

void Run::showCaption() {
    if (!prepareTargets() || !gradeQuestion()) return;
    m_viewChoice.targets = std::exchange(m_targets, {});
    m_queue.clear();  // a task can be complete before the end of its solution
    m_solving = false;
    updateSelection();
    enter(Phase::caption);
    if (current().say.empty()) return next();
    if (!isSheet(m_lesson)) setText(m_outcome.empty() ? current().say : std::exchange(m_outcome, {}), false);
    if (currentAnswer() != nullptr) m_answers.back().explanation = m_text;
    m_announcing = false;
}

// A caption must stay true for as long as it is shown. This is the author's problem, so the step does not fail.
void Run::checkCaption() {
    if (!m_problem.empty() || m_lesson.experiment) return;
    const Step& step = current();
    if (step.wait && !holds(*step.wait))
        setProblem("\"" + step.wait->text() + "\" is no longer true: " + describeValues(*step.wait));
    else if (const LocalizedText now = filled(step.say); now != m_text)
        setProblem("the caption said \"" + m_text.en + "\", but would now say \"" + now.en + "\"");
}

void Run::next() {
    if (m_phase != Phase::caption) return;
    m_problem.clear();
    m_viewChoice.targets.clear();
    m_writtenRevision = 0;
    if (m_step + 1 == m_lesson.steps.size()) return enter(Phase::ended);
    ++m_step;
    enter(Phase::starting);
}

void Run::setProblem(const std::string& detail) {
    m_problem = m_lesson.name + ", step " + std::to_string(m_step + 1) + " (line " +
                std::to_string(current().fileLine) + "): " + detail;
}

void Run::fail(const Failure& failure) {
    m_failureMessage = failure.message;
    setProblem(failure.detail);
    m_failedPhase = m_phase;
    enter(Phase::failed);
}

// The author can replace the message for a condition that does not become true.
void Run::failWithOtherwise(Failure failure) {
    if (!current().otherwise.empty()) failure.message = filled(current().otherwise);
    fail(failure);
}

void Run::retry() {
    if (m_phase != Phase::failed) return;
    m_problem.clear();
    enter(m_failedPhase);
}

}  // namespace raftarium::lesson
