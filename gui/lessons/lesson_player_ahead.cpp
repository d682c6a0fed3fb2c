// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the lesson says next, for a teacher's notes.
#include "cluster/lesson/placeholders.h"
#include "gui/lessons/lesson_player.h"

namespace raftarium::gui {

QVariantMap LessonPlayer::ahead() const {
    if (!m_run || m_run->phase() == Phase::ended) return {};
    const auto said = [this](const char* kind, const base::LocalizedText& words) {
        const std::vector<std::string> unknown{"…"};
        const base::LocalizedText text =
            words.transformed([&unknown](const std::string& one) { return lesson::fillWith(one, unknown); });
        return QVariantMap{{QStringLiteral("kind"), QString::fromLatin1(kind)},
                           {QStringLiteral("text"), inLanguage(text)}};
    };
    const std::vector<lesson::Step>& steps = m_run->lesson().steps;
    const lesson::Step& here = steps[m_run->step()];
    if (m_run->phase() != Phase::caption && !here.say.empty()) return said("caption", here.say);
    for (std::size_t at = m_run->step() + 1; at < steps.size(); ++at) {
        const lesson::Step& step = steps[at];
        if (!step.ask.empty()) return said("question", step.ask);
        if (!step.task.empty()) return said("task", step.task);
        if (!step.first.empty()) return said("caption", step.first);
        if (!step.say.empty()) return said("caption", step.say);
    }
    return {};
}

}  // namespace raftarium::gui
