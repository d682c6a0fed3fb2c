// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions build the course from the lessons, schedules and exercises that are compiled into the programs.
#pragma once

#include "cluster/teaching/course/course.h"

#include <vector>

namespace raftarium::course {

// Returns the items with only the fields from their own files.
std::vector<Item> builtInItems();

const Course& builtInCourse();  // assembled on first use

}  // namespace raftarium::course
