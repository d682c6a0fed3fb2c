// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read lesson files. They check every command, condition and text, so a lesson that loads has no syntax
// errors, missing translations or texts that are too long. A user's own lesson may be written in one language.
#pragma once

#include "cluster/teaching/lesson/lesson.h"

#include <cstdint>
#include <string>

namespace raftarium::lesson {

enum class Languages : std::uint8_t { both, oneIsEnough };

// The error lists all problems, one on each line: "FILE:12: ...". `name` becomes the name of the lesson.
base::Result<Lesson> parseLesson(const std::string& text, const std::string& file, const std::string& name,
                                 Languages languages = Languages::both);
base::Result<Lesson> readLesson(const std::string& path);

}  // namespace raftarium::lesson
