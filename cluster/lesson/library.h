// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The lessons that come with the programs: resources/lessons, compiled in.
#pragma once

#include "cluster/base/result.h"
#include "cluster/yaml/embedded_file.h"

#include <string>
#include <vector>

namespace raftarium::lesson {

struct Lesson;

const std::vector<yaml::EmbeddedFile>& lessonFiles();  // made while building

// In the order of the course. The first error of a file ends it: they are checked by the tests.
base::Result<std::vector<Lesson>> allLessons();
// By name, by its number in the course, or from a file (a path with a '/' or ending with .yaml). Errc::notFound lists
// the names.
base::Result<Lesson> findLesson(const std::string& wanted);

}  // namespace raftarium::lesson
