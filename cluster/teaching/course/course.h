// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Course arranges the built-in lessons, schedules, exercises and puzzles in named chapters. It combines
// their own files with the course file (resources/course/README.md), and is the source for the lesson browser and its
// search.
#pragma once

#include "cluster/common/base/localized_text.h"
#include "cluster/common/base/text.h"
#include "cluster/teaching/course/thumbnail.h"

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
    bool isCore = false;

    int minutes = 0;  // a lesson's own file sets this

    // These fields come from the item's own file.
    int number = 0;              // puzzles only
    std::string playedSchedule;  // a lesson takes the place of the schedule that it plays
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
    base::LocalizedText title, summary;
    std::vector<std::string> ids;  // of its items, in order
};

struct Course {
    std::vector<Chapter> chapters;
    std::vector<Item> items;

    const Item* find(const std::string& id) const;  // null if there is none
};

// Returns the items in the order of `outline` (see course_file.h), with its summaries and thumbnails.
Course assembleCourse(const Course& outline, const std::vector<Item>& items);

// Returns one sentence for each disagreement between the outline and the items, such as an unlisted lesson.
std::vector<std::string> findMismatches(const Course& outline, const std::vector<Item>& items);

}  // namespace raftarium::course
