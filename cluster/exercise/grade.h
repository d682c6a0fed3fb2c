// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The marks for recordings that students hand in.
#pragma once

#include "cluster/exercise/grader.h"
#include "cluster/exercise/seal.h"

#include <string>
#include <vector>

namespace raftarium::exercise {

struct Grade {
    std::string file, exercise;
    Seal seal;      // empty if it cannot be trusted
    Words refusal;  // why the recording does not count at all; empty: it counts
    std::vector<GoalMark> goals;

    int points() const;
    int pointsMax() const;
    bool passed() const;
    Words reason() const;  // of the whole, in a sentence or two
};

struct GradeOptions {
    const Exercise* exercise = nullptr;  // that was set; null: the program's own that the recording names
    std::string student;                 // whose it has to be; empty: anybody's
    bool scripted = false;               // ways of the exercise's own file count, too
};

// Whatever is wrong with the file is a refusal: a student gets to read it.
Grade gradeRecording(const std::string& file, const GradeOptions& options);

}  // namespace raftarium::exercise
