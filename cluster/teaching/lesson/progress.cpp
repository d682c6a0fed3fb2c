// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/progress.h"

#include "cluster/common/base/coding.h"

#include <absl/strings/str_format.h>

#include <algorithm>

namespace raftarium::lesson {
namespace saved_progress {
namespace {

std::string fingerprintOf(const std::string& text) { return absl::StrFormat("%06x", base::crc32c(0, text) >> 8U); }

// Returns the fingerprints of the question with its first choice, with its first two choices, and so on.
std::vector<std::string> fingerprintsAsChoicesWereAdded(const Step& step) {
    std::vector<std::string> choices(step.choices.size());
    for (const Choice& choice : step.choices) choices[choice.id] = choice.text.en;
    std::string text = step.ask.en;
    for (std::string& choice : choices) choice = fingerprintOf(text += "\n" + choice);
    return choices;
}

std::vector<const Step*> questionsOf(const Lesson& lesson) {
    std::vector<const Step*> questions;
    for (const Step& step : lesson.steps)
        if (!step.ask.empty()) questions.push_back(&step);
    return questions;
}

// Copies an answer between the order on screen and the order of the file.
template <typename To, typename From>
To reordered(const From& answer, const std::vector<Choice>& choices, bool toFile) {
    To out;
    if (!answer.before.empty()) out.before.resize(choices.size());
    if (!answer.after.empty()) out.after.resize(choices.size());
    for (std::size_t shown = 0; shown < choices.size(); ++shown) {
        const std::size_t from = toFile ? shown : choices[shown].id, to = toFile ? choices[shown].id : shown;
        if (answer.chosen == from) out.chosen = to;
        if (from < answer.before.size()) out.before[to] = answer.before[from];
        if (from < answer.after.size()) out.after[to] = answer.after[from];
    }
    out.other = answer.other;
    return out;
}

// If the step has changed, the lesson resumes after the latest earlier step that it still has.
int resumedStep(const Lesson& lesson, const std::vector<std::string>& saved) {
    const auto isAt = [](const std::string& fingerprint, const Step& step) {
        return fingerprint == stepFingerprint(step);
    };
    if (saved.size() <= lesson.steps.size() && std::equal(saved.begin(), saved.end(), lesson.steps.begin(), isAt))
        return static_cast<int>(saved.size());
    for (auto one = saved.rbegin(); one != saved.rend(); ++one) {
        const auto found = std::ranges::find(lesson.steps, *one, stepFingerprint);
        if (one->empty() || found == lesson.steps.end()) continue;
        const auto number = found - lesson.steps.begin() + (one == saved.rbegin() ? 1 : 2);
        return static_cast<int>(std::min(number, std::ssize(lesson.steps)));
    }
    return lesson.builtIn ? 1 : 0;  // a rewritten lesson of the course still counts as begun
}

void addProgress(const Lesson& lesson, const Progress& progress, Position& position) {
    if (position.step == 0 && progress.steps) position.step = resumedStep(lesson, *progress.steps);
    const std::vector<const Step*> questions = questionsOf(lesson);
    auto unused = questions.begin();  // a lesson may ask one question twice
    for (const Progress::Mark& mark : progress.marks) {
        const auto isAsked = [&mark](const Step* step) {
            return std::ranges::count(fingerprintsAsChoicesWereAdded(*step), mark.question) > 0;
        };
        auto found = std::find_if(unused, questions.end(), isAsked);
        if (found == questions.end()) found = std::ranges::find_if(questions, isAsked);
        if (found == questions.end()) continue;
        unused = found + 1;
        const auto number = static_cast<std::size_t>(found - questions.begin());
        position.answers.resize(std::max(position.answers.size(), number + 1));
        position.answers[number] = reordered<Answer>(mark, (*found)->choices, false);
    }
}

}  // namespace
}  // namespace saved_progress

std::string stepFingerprint(const Step& step) {
    return step.say.empty() ? std::string() : saved_progress::fingerprintOf(step.say.en);
}

std::string questionFingerprint(const Step& step) {
    return step.choices.empty() ? std::string() : saved_progress::fingerprintsAsChoicesWereAdded(step).back();
}

Progress progressAt(const Lesson& lesson, const Position& position) {
    Progress progress{position.done, position.step, std::vector<std::string>(), {}};
    for (const Step& step : lesson.steps)
        if (std::ssize(*progress.steps) < position.step) progress.steps->push_back(stepFingerprint(step));
    const std::vector<const Step*> questions = saved_progress::questionsOf(lesson);
    for (std::size_t i = 0; i < std::min(questions.size(), position.answers.size()); ++i) {
        progress.marks.push_back(
            saved_progress::reordered<Progress::Mark>(position.answers[i], questions[i]->choices, true));
        progress.marks.back().question = questionFingerprint(*questions[i]);
    }
    return progress;
}

Position positionIn(const Lesson& lesson, const std::vector<Progress>& saved) {
    Position position{.done = !saved.empty() && saved.front().done, .answers = {}};
    for (const Progress& progress : saved) saved_progress::addProgress(lesson, progress, position);
    return position;
}

}  // namespace raftarium::lesson
