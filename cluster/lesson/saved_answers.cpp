// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/saved_answers.h"

namespace raftarium::lesson {
namespace {

Answer reorderedAnswer(const Answer& answer, const std::vector<Choice>& choices, bool toFile) {
    Answer out;
    if (!answer.before.empty()) out.before.resize(choices.size());
    if (!answer.after.empty()) out.after.resize(choices.size());
    for (std::size_t shown = 0; shown < choices.size(); ++shown) {
        const std::size_t from = toFile ? shown : choices[shown].id, to = toFile ? choices[shown].id : shown;
        if (answer.chosen == from) out.chosen = to;
        if (from < answer.before.size()) out.before[to] = answer.before[from];
        if (from < answer.after.size()) out.after[to] = answer.after[from];
    }
    return out;
}

std::vector<Answer> reorderedAnswers(const Lesson& lesson, std::vector<Answer> answers, bool toFile) {
    auto answer = answers.begin();
    for (const Step& step : lesson.steps) {
        if (step.ask.empty() || answer == answers.end()) continue;
        *answer = reorderedAnswer(*answer, step.choices, toFile);
        ++answer;
    }
    return answers;
}

}  // namespace

std::vector<Answer> inFileOrder(const Lesson& lesson, std::vector<Answer> answers) {
    return reorderedAnswers(lesson, std::move(answers), true);
}

std::vector<Answer> inShownOrder(const Lesson& lesson, std::vector<Answer> answers) {
    return reorderedAnswers(lesson, std::move(answers), false);
}

}  // namespace raftarium::lesson
