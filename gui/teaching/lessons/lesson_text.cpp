// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/lesson_text.h"

#include "cluster/lesson/placeholders.h"

#include <algorithm>

namespace raftarium::gui {

QString lessonText(const base::LocalizedText& text, std::string_view language) {
    return QString::fromStdString(text.in(language)).replace(QLatin1String(" = "), QStringLiteral("\u00A0=\u00A0"));
}

int captionColumns(const QString& text) {
    const auto isWide = [](QChar c) { return c.unicode() >= 0x2E80; };
    return static_cast<int>(text.size() + std::count_if(text.begin(), text.end(), isWide));
}

observe::TimeNs captionReadingNs(const QString& caption) {
    constexpr observe::TimeNs kLeadInNs = 1'500'000'000, kPerColumnNs = 50'000'000;  // about 200 words a minute
    return kLeadInNs + kPerColumnNs * captionColumns(caption);
}

UpcomingText upcomingTextOf(const lesson::Run& run, std::string_view language) {
    if (run.phase() == lesson::Run::Phase::ended) return {};
    const auto preview = [language](const base::LocalizedText& text) {
        const std::vector<std::string> unknown{"…"};
        return lessonText(text.transformed([&](const std::string& one) { return lesson::fillWith(one, unknown); }),
                          language);
    };
    if (run.phase() != lesson::Run::Phase::caption && !run.current().say.empty()) return {preview(run.current().say)};
    const std::vector<lesson::Step>& steps = run.lesson().steps;
    for (std::size_t i = run.step() + 1; i < steps.size(); ++i) {
        const lesson::Step& step = steps[i];
        if (!step.ask.empty()) return {.text = preview(step.ask), .isQuestion = true};
        if (!step.task.empty()) return {.text = preview(step.task), .isTask = true};
        if (!step.first.empty()) return {preview(step.first)};
        if (!step.say.empty()) return {preview(step.say)};
    }
    return {};
}

}  // namespace raftarium::gui
