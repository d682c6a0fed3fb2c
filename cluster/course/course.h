// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Course arranges the built-in lessons, Break Raft schedules, exercises and puzzles in named chapters. It combines
// their own files with the course file (resources/course/README.md), and is the source for the lesson browser and its
// search.
#pragma once

#include "cluster/base/localized_text.h"
#include "cluster/base/text.h"
#include "cluster/course/thumbnail.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::course {

enum class ItemKind : std::uint8_t { lesson, schedule, exercise, puzzle };

struct Item {
    struct PlanPart {
        int minutes = 0;
        base::LocalizedText text;
    };

    ItemKind kind = ItemKind::lesson;
    std::string name;  // unique within its kind

    // These fields come from the course file.
    base::LocalizedText summary;   // one line
    base::LocalizedText keywords;  // separated by commas, the main topic first
    Thumbnail thumbnail;

    // A lesson's own file sets these fields. The course file sets them for the opener, exercises and puzzles.
    int part = 0;  // the number of its chapter, or 0
    int minutes = 0;

    // These fields come from the item's own file.
    std::string label;  // "2.3"; empty if the item has no number
    base::LocalizedText title;
    base::LocalizedText about;     // lessons and puzzles only
    int steps = 0, questions = 0;  // a puzzle's steps are the moves of its best solution
    bool canSwitchToEtcd = false;  // a lesson that normally runs on Raftarium nodes can also run on real etcd
    std::vector<PlanPart> plan;
    base::TextTemplate disabledRule;          // schedules only
    std::vector<base::LocalizedText> goals;   // exercises only
    std::vector<base::LocalizedText> terms;   // the terms that a lesson's steps introduce, and their synonyms
    std::vector<base::LocalizedText> topics;  // the glossary terms that point to this lesson, and their synonyms

    std::string id() const;  // "lesson/election"
};

struct Chapter {
    ItemKind kind = ItemKind::lesson;
    int part = 0;  // 0: the chapter holds every item of its kind that is in no numbered chapter
    base::LocalizedText title, summary;
    std::vector<std::size_t> items;  // indexes into Course::items
};

struct Course {
    std::vector<Chapter> chapters;
    std::vector<Item> items;
};

// Fills the chapters of `outline` (see course_file.h) with `items`, and drops the empty chapters. An item that the
// outline does not list gets a generic thumbnail, and its description serves as its summary. Lessons keep their order,
// except that the outline's first lesson leads. The other items follow them, in the outline's order.
Course assembleCourse(const Course& outline, std::vector<Item> items);

// Returns one sentence for each disagreement between the outline and the items, such as an unlisted lesson.
std::vector<std::string> findMismatches(const Course& outline, const std::vector<Item>& items);

}  // namespace raftarium::course
