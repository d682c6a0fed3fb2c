// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/lesson_catalog.h"

#include "cluster/teaching/course/built_in.h"
#include "cluster/teaching/lesson/progress_migration.h"
#include "gui/teaching/lessons/lesson_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

LessonCatalog::LessonCatalog(std::unique_ptr<QSettings> store, QObject* parent)
    : QObject(parent), m_progress(std::move(store)), m_fewerStops(m_progress.fewerStops()) {}

void LessonCatalog::setLanguage(const std::string& language) {
    if (language == m_language) return;
    m_language = language;
    invalidateRows();
}

QList<LessonRow> LessonCatalog::lessons() const {
    if (m_rows) return *m_rows;
    if (m_course.empty()) {
        if (auto all = course::lessonsInOrder()) m_course = std::move(*all);
        std::erase_if(m_course, [](const lesson::Lesson& one) { return one.looks == "sheet"; });  // the opener
    }
    QList<LessonRow> rows;
    for (const lesson::Lesson& one : m_course) rows.append(describe(one));
    m_rows = rows;
    return rows;
}

LessonRow LessonCatalog::describe(const lesson::Lesson& source) const {
    const lesson::Position place = positionIn(source);
    LessonRow row;
    row.name = QString::fromStdString(source.name);
    row.key = QString::fromStdString(source.experiment ? "schedule/" + source.played : "lesson/" + source.name);

    row.title = lessonText(source.title, m_language);
    row.about = lessonText(source.about, m_language);
    row.minutes = source.minutes;
    row.steps = static_cast<int>(source.steps.size());
    for (int number = 1; const lesson::Step& step : source.steps) {
        if (step.say.empty() && step.first.empty() && step.ask.empty() && step.task.empty())
            row.setupSteps.append(number);
        ++number;
    }
    row.questions = static_cast<int>(source.questions());
    row.done = place.done;
    row.leftAt = std::min(place.step, row.steps);
    for (const lesson::PlanPart& part : source.plan) row.plan.append({part.minutes, lessonText(part.text, m_language)});
    for (const lesson::Misconception& one : source.misconceptions)
        row.misconceptions.append({lessonText(one.wrong, m_language), lessonText(one.right, m_language)});
    return row;
}

lesson::Position LessonCatalog::positionIn(const lesson::Lesson& source) const {
    const auto saved = [this](const std::string& name) { return m_progress.of(name); };
    return lesson::positionIn(source, lesson::migrateProgress(source, saved));
}

void LessonCatalog::saveProgress(const lesson::Lesson& source, const lesson::Position& position) {
    m_progress.keep(source.name, lesson::progressAt(source, position));
    invalidateRows();
}

void LessonCatalog::setFewerStops(bool on) {
    if (on == m_fewerStops) return;
    m_fewerStops = on;
    m_progress.setFewerStops(on);
    emit fewerStopsChanged();
}

void LessonCatalog::declineOffer() {
    if (!offering()) return;
    m_progress.setOffered();
    emit offeringChanged();
}

void LessonCatalog::invalidateRows() {
    m_rows.reset();
    emit lessonsChanged();
}

}  // namespace raftarium::gui
