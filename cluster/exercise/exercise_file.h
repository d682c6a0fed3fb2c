// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Exercises as YAML files, and those that are part of the program (resources/exercises).
#pragma once

#include "cluster/exercise/exercise.h"
#include "cluster/yaml/embedded_file.h"

#include <string>
#include <vector>

namespace raftarium::exercise {

const std::vector<yaml::EmbeddedFile>& embeddedFiles();  // made while building; sorted by name

// Errc::invalidArgument with all that is wrong, one line each: "FILE:12: ...".
base::Result<Exercise> parseExercise(const std::string& text, const std::string& file, const std::string& name);
// One that comes with the program.
base::Result<Exercise> exerciseCalled(const std::string& name);
// That, or a file: what has a slash in it or ends like a YAML file.
base::Result<Exercise> findExercise(const std::string& wanted);

}  // namespace raftarium::exercise
