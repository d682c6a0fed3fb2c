// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions build the course from the lessons, schedules and exercises that are compiled into the programs.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/teaching/course/course.h"
#include "cluster/teaching/lesson/lesson.h"

#include <vector>

namespace raftarium::course {

// Returns the items with only the fields from their own files.
std::vector<Item> builtInItems();

const Course& builtInCourse();  // assembled on first use

// Returns the built-in lessons in the order of the course file, or the error of the first invalid file.
base::Result<std::vector<lesson::Lesson>> lessonsInOrder();

}  // namespace raftarium::course
