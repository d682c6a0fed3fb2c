// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// playMistakes() checks that a lesson's tasks reject the wrong attempts listed under "mistakes". Each attempt gets its
// own cluster, on which the lesson is played up to the task. The task's condition must then be false after every event,
// until the cluster has settled. Attempts spend most of their time waiting, so several run at once.
#pragma once

#include "cluster/teaching/lesson/headless_run.h"
#include "cluster/teaching/lesson/lesson.h"

#include <cstddef>
#include <string>
#include <vector>

namespace raftarium::lesson {

struct MistakeResult {
    std::size_t step = 0;
    std::string commands;  // as written, separated by semicolons
    base::Status status;   // an error if the task accepted the attempt, or if the attempt could not be played
};

// Returns one result for each mistake, in the order of the file. Only the program, pace and speed of `options` apply.
std::vector<MistakeResult> playMistakes(const Lesson& lesson, const HeadlessOptions& options);

}  // namespace raftarium::lesson
