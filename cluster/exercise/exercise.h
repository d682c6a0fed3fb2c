// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An exercise as its file says it (resources/exercises/README.md): a cluster for a student, and goals that are
// conditions on what is observed there. Any way that reaches them is right.
#pragma once

#include "cluster/lesson/lesson.h"

#include <string>
#include <utility>
#include <vector>

namespace raftarium::exercise {

using lesson::Words;
using Steps = std::vector<lesson::Step>;

// What conditions of an exercise can ask besides a lesson's facts: how many snapshots members have got from a leader.
inline constexpr const char* kSnapshots = "snapshots";

struct Goal {
    Words text;
    lesson::Expression when;
    int points = 1;
};

// Once it holds, no further goal counts.
struct Limit {
    Words text;  // what happened, as a sentence
    lesson::Expression when;
};

struct Exercise {
    std::string name;  // of its file, without the ending
    // Of the cluster and its preparation. Texts, goals and points can be corrected after students have handed in.
    std::string fingerprint;
    Words title, task;
    std::vector<Words> hints;
    control::CreateOptions cluster;
    Steps preparation;                                                 // done before the student begins
    std::vector<std::pair<std::string, lesson::Expression>> remember;  // asked when the student begins
    std::vector<Goal> goals;                                           // to be reached in this order
    std::vector<Limit> never;
    std::vector<std::string> forbidden;      // verbs of `raftariumctl cluster`; they count like a Limit
    std::vector<Steps> solutions, mistakes;  // ways that must pass, and ways that must not
};

}  // namespace raftarium::exercise
