// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read the keys of an exercise file that only a puzzle has, or that a puzzle writes as moves.
#pragma once

#include "cluster/teaching/exercise/exercise.h"
#include "cluster/teaching/lesson/step_reader.h"

namespace raftarium::exercise {

// `exercise` must have its cluster and goals already.
Puzzle readPuzzle(yaml::YamlReader& yaml, lesson::StepReader& texts, const YAML::Node& root, const Exercise& exercise);
std::vector<Answer> readAnswers(yaml::YamlReader& yaml, lesson::StepReader& texts, const YAML::Node& goal);
// Records a problem for each key of a puzzle in an ordinary exercise.
void rejectPuzzleKeys(yaml::YamlReader& yaml, const YAML::Node& root);

}  // namespace raftarium::exercise
