// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This migration reads the progress that the first edition of the course saved. It has only step numbers and choice
// indexes, and may be stored under the name of a lesson that has since been merged into another.
#pragma once

#include "cluster/teaching/lesson/progress.h"

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::lesson {

struct EarlierLesson {
    std::string_view name;
    std::string_view successor;  // the name of today's lesson
    // One word for each step: the fingerprint (progress.h) of the step that took its place, or "-". If the step was a
    // question, then "?" and the fingerprint of that question follow.
    std::string_view steps;
};

std::span<const EarlierLesson> firstEdition();

// Returns the lesson's own progress with fingerprints, followed by that of the lessons that were merged into it.
// Progress that already has fingerprints is returned alone. `saved` returns the progress that is stored under a name.
std::vector<Progress> migrateProgress(const Lesson& lesson, const std::function<Progress(const std::string&)>& saved);

}  // namespace raftarium::lesson
