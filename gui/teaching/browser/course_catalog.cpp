// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/browser/course_catalog.h"

#include "cluster/teaching/course/built_in.h"
#include "cluster/teaching/course/search.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "gui/session/models/text/say.h"

#include <algorithm>

namespace raftarium::gui {
namespace {

static_assert(CourseCatalog::Schedule == static_cast<int>(course::ItemKind::schedule) &&
              CourseCatalog::Exercise == static_cast<int>(course::ItemKind::exercise) &&
              CourseCatalog::Puzzle == static_cast<int>(course::ItemKind::puzzle));

std::vector<course::Match> searchCourse(const QString& query) {
    static const course::SearchIndex index(course::builtInCourse());
    return index.search(query.toStdString());
}

QString courseKeyAt(std::size_t index) { return QString::fromStdString(course::builtInCourse().items[index].id()); }

QString courseText(const base::LocalizedText& text, const QString& language) {
    return QString::fromStdString(text.in(language.toStdString()));
}

}  // namespace

QVariantList CourseCatalog::chapters() const {
    QVariantList rows;
    for (const course::Chapter& chapter : course::builtInCourse().chapters) {
        CourseChapter row;
        row.number = static_cast<int>(rows.size()) + 1;
        row.title = courseText(chapter.title, m_language);
        row.summary = courseText(chapter.summary, m_language);
        for (const std::string& id : chapter.ids) row.keys.append(QString::fromStdString(id));
        rows.append(QVariant::fromValue(row));
    }
    return rows;
}

QVariantMap CourseCatalog::items() const {
    QVariantMap rows;
    for (const course::Item& item : course::builtInCourse().items)
        rows.insert(QString::fromStdString(item.id()), QVariant::fromValue(toRow(item)));
    return rows;
}

QStringList CourseCatalog::keys() const {
    QStringList keys;
    for (std::size_t index = 0; index < course::builtInCourse().items.size(); ++index) keys.append(courseKeyAt(index));
    return keys;
}

QString CourseCatalog::listedKey(const QString& key) const {
    for (const course::Item& item : course::builtInCourse().items)
        if (key.toStdString() == item.id() || key.toStdString() == "schedule/" + item.playedSchedule)
            return QString::fromStdString(item.id());
    return {};
}

QStringList CourseCatalog::keysAfter(const QString& key) const {
    const std::vector<course::Item>& items = course::builtInCourse().items;
    const auto own = std::ranges::find(items, listedKey(key).toStdString(), &course::Item::id);
    if (own == items.end() || own + 1 == items.end()) return {};
    QStringList after{QString::fromStdString(own[1].id())};
    const auto core = std::ranges::find_if(own + 1, items.end(), &course::Item::isCore);
    if (core != items.end() && core != own + 1) after.insert(own->isCore ? 0 : 1, QString::fromStdString(core->id()));
    return after;
}

QStringList CourseCatalog::search(const QString& query) const {
    QStringList keys;
    for (const course::Match& match : searchCourse(query)) keys.append(courseKeyAt(match.item));
    return keys;
}

int CourseCatalog::countExactMatches(const QString& query) const {
    const std::vector<course::Match> matches = searchCourse(query);
    return static_cast<int>(std::ranges::find(matches, false, &course::Match::exact) - matches.begin());
}

QString CourseCatalog::checkLessonFile(const QString& path) const {
    const auto parsed = lesson::readLesson(path.toStdString());
    return parsed ? QString() : say(parsed.error());
}

CourseItem CourseCatalog::toRow(const course::Item& item) const {
    const auto localized = [this](const base::LocalizedText& text) { return courseText(text, m_language); };
    CourseItem row;
    row.key = QString::fromStdString(item.id());
    row.kind = static_cast<int>(item.kind);
    row.name = QString::fromStdString(item.name);
    row.isCore = item.isCore;
    row.tag = row.kind == Schedule   ? tr("Experiment")
              : row.kind == Exercise ? tr("Exercise")
              : row.kind == Puzzle   ? tr("Puzzle")
              : item.isCore          ? tr("★ Core lesson")
                                     : tr("Lesson");
    row.title = localized(item.title);
    row.summary = localized(item.summary);
    row.about = localized(item.about.empty() ? item.summary : item.about);
    if (item.minutes > 0)
        row.duration = tr("%1 min").arg(item.minutes);
    else if (row.kind == Puzzle)
        row.duration = tr("%n move(s)", nullptr, item.steps);
    else if (item.steps > 0)
        row.duration = tr("%n step(s)", nullptr, item.steps);
    row.questions = item.questions;
    row.canSwitchToEtcd = item.canSwitchToEtcd;
    if (row.kind == Schedule) row.disabledRule = say(base::Text{item.disabledRule, {}});
    for (const base::LocalizedText& goal : item.goals) row.goals.append(localized(goal));
    for (const course::Item::PlanPart& part : item.plan)
        row.plan.append(
            QVariantMap{{QStringLiteral("minutes"), part.minutes}, {QStringLiteral("text"), localized(part.text)}});
    return row;
}

}  // namespace raftarium::gui
