// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/upcoming_text.h"

#include "cluster/control/action/timer_actions.h"
#include "cluster/teaching/lesson/placeholders.h"
#include "gui/teaching/lessons/lesson_text.h"

#include <algorithm>
#include <span>

namespace raftarium::gui {
namespace {

// Forecast follows the coming steps, and tracks which values cannot change before a text is shown.
class Forecast {
public:
    Forecast(const observe::ClusterState& state, lesson::Names names) : m_state(state), m_names(std::move(names)) {}

    void remember(const lesson::Step& step) {
        lesson::Names names = m_names;
        for (const auto& [name, expression] : step.remember) {
            names.erase(name);
            if (const auto value = valueOf(expression)) names[name] = *value;
        }
        m_names = std::move(names);
    }

    void runCommands(const lesson::Step& step) {
        for (const auto* commands : {&step.commands, &step.solution})
            for (const lesson::Command& command : *commands) m_names.erase(command.resultName);
        if (!step.task.empty() || !std::ranges::all_of(step.commands, onlyHoldsTimers)) m_stateKnown = false;
    }

    void wait(const lesson::Step& step) {
        if (m_stateKnown && step.wait && !step.wait->holds(m_state, m_names)) m_stateKnown = false;
    }

    QString preview(const base::LocalizedText& text, std::string_view language) const {
        return lessonText(text.transformed([this](const std::string& one) { return filled(one); }), language);
    }

private:
    static bool onlyHoldsTimers(const lesson::Command& command) {
        const auto* hold = command.action<control::HoldLink>();
        return hold != nullptr && control::targetsTimers(hold->to);
    }

    std::optional<lesson::Value> valueOf(const lesson::Expression& expression) const {
        const auto isKnown = [this](const std::string& name) { return m_names.contains(name); };
        if (!std::ranges::all_of(expression.names(), isKnown) || (!m_stateKnown && expression.usesFacts())) return {};
        const auto value = expression.knownValue(m_state, m_names);
        return value == lesson::Value(std::string()) ? std::nullopt : value;  // such as the leader during an election
    }

    std::string filled(const std::string& text) const {
        std::vector<std::string> words;
        if (const auto placeholders = lesson::placeholdersOf(text))
            for (const lesson::Expression& expression : *placeholders)
                words.push_back(lesson::textOf(valueOf(expression).value_or("…")));
        words.emplace_back("…");
        return lesson::fillWith(text, words);
    }

    const observe::ClusterState& m_state;
    lesson::Names m_names;
    bool m_stateKnown = true;
};

}  // namespace

UpcomingText upcomingTextOf(const lesson::Run& run, const observe::ClusterState& state, std::string_view language) {
    using Phase = lesson::Run::Phase;
    if (run.phase() == Phase::ended) return {};
    Forecast forecast(state, run.names());
    if (run.phase() == Phase::question && run.current().done)
        return {.text = forecast.preview(run.current().task, language), .isTask = true};
    if (run.phase() != Phase::caption) {
        if (run.phase() == Phase::starting) forecast.remember(run.current());
        forecast.runCommands(run.current());
        forecast.wait(run.current());
        if (!run.current().say.empty()) return {forecast.preview(run.current().say, language)};
    }
    for (const lesson::Step& step : std::span(run.lesson().steps).subspan(run.step() + 1)) {
        forecast.remember(step);
        if (!step.ask.empty()) return {.text = forecast.preview(step.ask, language), .isQuestion = true};
        if (!step.task.empty()) return {.text = forecast.preview(step.task, language), .isTask = true};
        if (!step.first.empty()) return {forecast.preview(step.first, language)};
        forecast.runCommands(step);
        forecast.wait(step);
        if (!step.say.empty()) return {forecast.preview(step.say, language)};
    }
    return {};
}

}  // namespace raftarium::gui
