// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/course/course.h"

#include <algorithm>
#include <array>
#include <utility>

namespace raftarium::course {
namespace {

constexpr const char* kGenericThumbnail = "ring 80 L2 F2 F2";

// Returns items.size() if there is no such item.
std::size_t positionIn(const std::vector<Item>& items, const Item& wanted) {
    const auto found = std::ranges::find_if(
        items, [&wanted](const Item& item) { return item.kind == wanted.kind && item.name == wanted.name; });
    return static_cast<std::size_t>(found - items.begin());
}

// Returns chapters.size() if there is no such chapter. A numbered chapter holds items of any kind.
std::size_t chapterPosition(const std::vector<Chapter>& chapters, ItemKind kind, int part) {
    const auto found = std::ranges::find_if(chapters, [kind, part](const Chapter& chapter) {
        return chapter.part == part && (part != 0 || chapter.kind == kind);
    });
    return static_cast<std::size_t>(found - chapters.begin());
}

void applyOutline(const Course& outline, Item& item) {
    const std::size_t position = positionIn(outline.items, item);
    if (position == outline.items.size()) {
        item.summary = item.about;
        item.thumbnail = *parseThumbnail(kGenericThumbnail);
        return;
    }
    const Item& listed = outline.items[position];
    item.summary = listed.summary;
    item.keywords = listed.keywords;
    item.thumbnail = listed.thumbnail;
    if (item.part == 0) item.part = listed.part;
    if (item.minutes == 0) item.minutes = listed.minutes;
}

}  // namespace

std::string Item::id() const {
    constexpr std::array kPrefixes{"lesson/", "schedule/", "exercise/", "puzzle/"};
    return kPrefixes.at(static_cast<std::size_t>(kind)) + name;
}

Course assembleCourse(const Course& outline, std::vector<Item> items) {
    for (Item& item : items) applyOutline(outline, item);
    const auto chapterOf = [&outline](const Item& item) {
        const std::size_t numbered = chapterPosition(outline.chapters, item.kind, item.part);
        return numbered < outline.chapters.size() ? numbered : chapterPosition(outline.chapters, item.kind, 0);
    };
    const auto order = [&](const Item& item) {
        const std::size_t position = positionIn(outline.items, item);
        return std::pair(chapterOf(item), item.kind == ItemKind::lesson && position > 0 ? 1 : position);
    };
    std::stable_sort(items.begin(), items.end(), [&](const Item& a, const Item& b) { return order(a) < order(b); });

    Course course{outline.chapters, std::move(items)};
    for (std::size_t i = 0; i < course.items.size(); ++i)
        if (const std::size_t chapter = chapterOf(course.items[i]); chapter < course.chapters.size())
            course.chapters[chapter].items.push_back(i);
    std::erase_if(course.chapters, [](const Chapter& chapter) { return chapter.items.empty(); });
    return course;
}

std::vector<std::string> findMismatches(const Course& outline, const std::vector<Item>& items) {
    std::vector<std::string> problems;
    for (Item item : items) {
        applyOutline(outline, item);
        if (positionIn(outline.items, item) == outline.items.size())
            problems.push_back(item.id() + " is not listed in the course file");
        if (chapterPosition(outline.chapters, item.kind, item.part) == outline.chapters.size())
            problems.push_back(item.id() + " is in part " + std::to_string(item.part) + ", which has no chapter");
    }
    for (const Item& listed : outline.items)
        if (positionIn(items, listed) == items.size())
            problems.push_back(listed.id() + " is listed in the course file but does not exist");
    return problems;
}

}  // namespace raftarium::course
