// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/course/course.h"

#include <algorithm>
#include <array>

namespace raftarium::course {

std::string Item::id() const {
    constexpr std::array kPrefixes{"lesson/", "schedule/", "exercise/", "puzzle/"};
    return kPrefixes.at(static_cast<std::size_t>(kind)) + name;
}

const Item* Course::find(const std::string& id) const {
    const auto found = std::ranges::find(items, id, &Item::id);
    return found == items.end() ? nullptr : &*found;
}

Course assembleCourse(const Course& outline, const std::vector<Item>& items) {
    Course course{outline.chapters, {}};
    for (const Chapter& chapter : outline.chapters)
        for (const std::string& id : chapter.ids) {
            const auto own = std::ranges::find(items, id, &Item::id);
            const Item* const listed = outline.find(id);
            if (own == items.end() || listed == nullptr) continue;
            Item& item = course.items.emplace_back(*own);
            item.summary = listed->summary;
            item.keywords = listed->keywords;
            item.thumbnail = listed->thumbnail;
            item.isCore = listed->isCore;
            if (item.minutes == 0) item.minutes = listed->minutes;
        }
    return course;
}

std::vector<std::string> findMismatches(const Course& outline, const std::vector<Item>& items) {
    std::vector<std::string> problems;
    for (const Item& item : items)
        if (outline.find(item.id()) == nullptr) problems.push_back(item.id() + " is not listed in the course file");
    for (const Item& listed : outline.items)
        if (std::ranges::count(items, listed.id(), &Item::id) == 0)
            problems.push_back(listed.id() + " is listed in the course file but does not exist");
    return problems;
}

}  // namespace raftarium::course
