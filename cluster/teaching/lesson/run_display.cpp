// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of Run that the student sees: texts, the view, hints, and questions with their answers.
#include "cluster/observe/checks/light_history.h"
#include "cluster/teaching/lesson/guessing.h"
#include "cluster/teaching/lesson/placeholders.h"
#include "cluster/teaching/lesson/run.h"

#include <algorithm>
#include <utility>

namespace raftarium::lesson {
namespace {

constexpr observe::TimeNs kHintIntervalNs = 25 * base::kSecond;
constexpr int kMaxVotes = 9999;

observe::CheckFacts checkResults(const observe::Checker& checker) {
    using Result = observe::CheckFacts::Result;
    observe::CheckFacts facts;
    for (const observe::Light& light : observe::lightsOf(checker))
        facts.results.push_back(light.state == observe::LightState::broken ? Result::failed
                                : light.state == observe::LightState::kept ? Result::passed
                                                                           : Result::unknown);
    return facts;
}

}  // namespace

LocalizedText Run::filled(const LocalizedText& text) const {
    if (m_lesson.experiment) return text;
    return text.transformed([this](const std::string& one) { return fillIn(one, m_state, m_names); });
}

void Run::setText(const LocalizedText& text, bool announcing) {
    m_text = filled(text);
    m_announcing = announcing;
}

void Run::startView() {
    const Step& step = current();
    m_view = step.view;
    m_viewChoice.view = step.viewChoice.view;
    m_viewChoice.layers = step.viewChoice.layers;
    m_viewChoice.accent = step.viewChoice.accent;
    m_viewChoice.pendingRequest = fillIn(step.viewChoice.pendingRequest, m_state, m_names);
    updateSelection();
}

// The selected node, keys and entry can change when the step's commands run.
void Run::updateSelection() {
    const Step& step = current();
    m_view.select = fillIn(step.view.select, m_state, m_names);
    if (!m_view.select.empty()) m_viewChoice.node = m_view.select;
    m_viewChoice.keys.clear();
    for (const std::string& key : step.viewChoice.keys) m_viewChoice.keys.push_back(fillIn(key, m_state, m_names));
    if (!step.entry) return;
    const Value index = step.entry->of(m_state, m_names);
    m_view.entry = std::holds_alternative<std::int64_t>(index) ? std::get<std::int64_t>(index) : 0;
}

// A step that says what it is about has no use for the results of earlier steps.
void Run::dismissClients() {
    if (current().targets.empty() || m_lesson.experiment) return;
    for (const observe::ClientStatus& client : m_state.clients) {
        const observe::EntryFate fate = client.findings.fate;
        const bool isOpen = client.phase == observe::ClientPhase::waiting ||
                            (client.isUnanswered() && client.verb == observe::ClientVerb::write);
        const bool isDone = !isOpen || fate == observe::EntryFate::committed || fate == observe::EntryFate::overwritten;
        const auto isThisClient = [&](const observe::Target& target) {
            return target.kind == observe::TargetKind::client && target.name == client.name;
        };
        const bool isWatching =
            client.verb == observe::ClientVerb::watch && client.phase != observe::ClientPhase::rejected;
        if (isDone && !isWatching && std::ranges::none_of(current().targets, isThisClient))
            m_dismissed.push_back(client.name);
    }
}

// Returns false if a command has to read the targets first.
bool Run::prepareTargets() {
    if (!m_targets.empty()) return true;
    std::vector<observe::Target> targets;
    bool hasFacts = false;
    for (const observe::Target& target : current().targets) {
        targets.push_back({target.kind, fillIn(target.node, m_state, m_names), fillIn(target.name, m_state, m_names)});
        if (target.kind == observe::TargetKind::checks && m_checker != nullptr)
            targets.back().facts = checkResults(*m_checker);
        hasFacts |= observe::syntaxOf(target.kind).hasFacts;
    }
    if (hasFacts)
        m_queue.assign(1, Command(ReadTargets{std::move(targets)}));
    else
        m_targets = std::move(targets);
    return !hasFacts;
}

void Run::noteHint() {
    constexpr observe::TimeNs kReadingNs = 5 * base::kSecond;
    const auto applies = [this](const Hint& hint) { return hint.when && hint.when->holds(m_state, m_names); };
    const auto found = std::ranges::find_if(current().hints, applies);
    if (found == current().hints.end()) {
        if (m_now.realNs >= m_briefHintUntilNs) m_briefHint.reset();
    } else if (const auto index = static_cast<std::size_t>(found - current().hints.begin()); m_briefHint != index) {
        m_briefHint = index;
        m_briefHintUntilNs = m_now.realNs + kReadingNs;
    }
}

std::optional<LocalizedText> Run::hint() const {
    if (m_phase != Phase::task) return std::nullopt;
    if (m_briefHint && !m_solving) return filled(current().hints[*m_briefHint].text);
    auto due = (m_now.realNs - m_taskFromNs) / kHintIntervalNs;
    const Hint* latest = nullptr;
    for (const Hint& hint : current().hints)
        if (!hint.when && due-- > 0) latest = &hint;
    return latest == nullptr ? std::nullopt : std::optional(filled(latest->text));
}

const Answer* Run::currentAnswer() const {
    return m_answers.empty() || m_answers.back().step != m_step ? nullptr : &m_answers.back();
}

base::Status Run::checkExpectedChoices() const {
    for (const Answer& given : m_answers) {
        const Step& asked = m_lesson.steps[given.step];
        if (given.actual && given.actual != expectedChoice(asked).value_or(*given.actual))
            return base::Error{base::Errc::aborted, m_lesson.name + ".yaml:" + std::to_string(asked.fileLine) +
                                                        ": the correct choice was \"" +
                                                        given.choices[*given.actual].en +
                                                        "\", which is not the \"expected\" one"};
    }
    return {};
}

void Run::openQuestion() {
    m_values.clear();
    for (const Choice& choice : current().choices) {
        m_choices.push_back(filled(choice.text));
        m_values.push_back(fillIn(choice.value, m_state, m_names));
    }
    setText(current().ask, false);
    m_answers.push_back({m_step, m_text, m_choices, {}, {}, std::nullopt, std::nullopt});
}

void Run::answer(std::size_t choice) {
    if (m_phase != Phase::question || choice >= m_choices.size()) return;
    m_answers.back().chosen = choice;
    m_answers.back().other.clear();
}

void Run::pick(const std::string& value) {
    if (m_phase != Phase::question || current().pick == Pick::none) return;
    const auto choice = static_cast<std::size_t>(std::ranges::find(m_values, value) - m_values.begin());
    m_answers.back().chosen = value.empty() ? std::nullopt : std::optional(choice);
    m_answers.back().other = choice == m_values.size() ? value : std::string();
}

std::string Run::pickedValue() const {
    const Answer* const given = currentAnswer();
    if (given == nullptr || !given->chosen) return {};
    return *given->chosen < m_values.size() ? m_values[*given->chosen] : given->other;
}

void Run::setVotes(std::size_t choice, bool afterDiscussion, int votes) {
    if (m_phase != Phase::question || choice >= m_choices.size()) return;
    std::vector<int>& counts = afterDiscussion ? m_answers.back().after : m_answers.back().before;
    counts.resize(m_choices.size());
    counts[choice] = std::clamp(votes, 0, kMaxVotes);
}

// Finds the correct choice, if the step has a question. Fails the step unless there is exactly one.
bool Run::gradeQuestion() {
    if (currentAnswer() == nullptr) return true;
    std::vector<std::size_t> correct;
    for (std::size_t i = 0; i < current().choices.size(); ++i)
        if (current().choices[i].right.holds(m_state, m_names)) correct.push_back(i);
    if (correct.size() == 1)
        m_answers.back().actual = correct.front();
    else
        fail(noSingleAnswer(correct.size()));
    return correct.size() == 1;
}

}  // namespace raftarium::lesson
