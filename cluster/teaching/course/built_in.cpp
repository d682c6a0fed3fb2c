// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/course/built_in.h"

#include "cluster/teaching/course/course_file.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/lesson/etcd_support.h"
#include "cluster/teaching/lesson/experiment.h"
#include "cluster/teaching/lesson/glossary.h"
#include "cluster/teaching/lesson/library.h"
#include "cluster/teaching/lesson/placeholders.h"
#include "cluster/teaching/schedule/library.h"

#include <algorithm>

namespace raftarium::course {
namespace {

void addWithSynonyms(const lesson::Term& term, std::vector<base::LocalizedText>& texts) {
    texts.push_back(term.name);
    for (const std::string& synonym : term.also) texts.emplace_back(synonym, std::string());
}

Item lessonItem(const lesson::Lesson& source) {
    Item item;
    item.name = source.name;
    item.playedSchedule = source.played;
    item.minutes = source.minutes;
    item.title = source.title;
    item.about = source.about;
    item.steps = static_cast<int>(source.steps.size());
    item.questions = static_cast<int>(source.questions());
    item.canSwitchToEtcd = !source.usesEtcd() && !lesson::whyNotOnEtcd(source);
    for (const auto& part : source.plan) item.plan.push_back({part.minutes, part.text});
    for (const auto& step : source.steps) {
        if (step.term.empty()) continue;
        item.terms.push_back(step.term);
        for (const lesson::Term* term : lesson::termsCalled(lesson::allTerms(), step.term.en))
            addWithSynonyms(*term, item.terms);
    }
    for (const lesson::Term& term : lesson::allTerms())
        if (term.lesson == source.name) addWithSynonyms(term, item.topics);
    return item;
}

// A schedule's descriptions are left out because they reveal its ending.
Item scheduleItem(const schedule::Schedule& source) {
    Item item;
    item.kind = ItemKind::schedule;
    item.name = source.name;
    item.title = source.title;
    item.steps = static_cast<int>(lesson::experimentOf(source).steps.size());
    item.disabledRule = schedule::ruleInfo(source.without).title;
    return item;
}

Item exerciseItem(const exercise::Exercise& source) {
    Item item;
    item.kind = source.puzzle ? ItemKind::puzzle : ItemKind::exercise;
    item.name = source.name;
    item.title = source.title;
    // Placeholders have no value until the exercise's cluster is running.
    const auto withEllipses = [](const std::string& text) { return lesson::fillWith(text, {"…"}); };
    if (source.puzzle) {
        item.number = source.puzzle->number;
        item.about = source.task.transformed(withEllipses);
        item.steps = static_cast<int>(source.puzzle->bestSolution().size());
        return item;
    }
    for (const exercise::Goal& goal : source.goals) item.goals.push_back(goal.text.transformed(withEllipses));
    return item;
}

}  // namespace

std::vector<Item> builtInItems() {
    std::vector<Item> items;
    if (const auto lessons = lesson::allLessons())
        for (const lesson::Lesson& source : *lessons) items.push_back(lessonItem(source));
    for (const schedule::Schedule& source : schedule::schedules())
        if (std::ranges::count(items, source.name, &Item::playedSchedule) == 0) items.push_back(scheduleItem(source));
    for (const exercise::Exercise& source : exercise::builtInExercises()) items.push_back(exerciseItem(source));
    return items;
}

const Course& builtInCourse() {
    static const Course course = [] {
        const auto& outline = builtInOutline();  // test_course fails if the file is invalid
        return assembleCourse(outline ? *outline : Course(), builtInItems());
    }();
    return course;
}

base::Result<std::vector<lesson::Lesson>> lessonsInOrder() {
    const auto& outline = builtInOutline();
    if (!outline) return outline.error();
    auto lessons = lesson::allLessons();
    if (!lessons) return lessons;
    std::vector<std::string> ids;
    for (const Chapter& chapter : outline->chapters) ids.append_range(chapter.ids);
    std::ranges::stable_sort(*lessons, {},
                             [&](const lesson::Lesson& one) { return std::ranges::find(ids, "lesson/" + one.name); });
    return lessons;
}

}  // namespace raftarium::course
