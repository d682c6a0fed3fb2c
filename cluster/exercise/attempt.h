// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One attempt at an exercise: a cluster of its own, prepared and recorded, which is gone afterwards.
#pragma once

#include "cluster/exercise/grade.h"

#include <functional>
#include <string>

namespace raftarium::exercise {

struct AttemptOptions {
    std::string recording;  // the file to write
    std::string student;
    std::string nodeProgram;  // "": as openCluster() finds it
    // One of the exercise's own ways, played at etcd's pace in place of a student. Null: somebody acts from outside.
    const Steps* script = nullptr;
    // Each may be empty.
    std::function<void(const control::ClusterSpec&, const Grader&)> onBegun;
    std::function<void(const Words& goal)> onReached;
    std::function<bool()> givesUp;  // asked several times a second
};

// Blocks until the grade is decided, the student gives up, the cluster is stopped or the script has ended. The grade is
// that of the sealed recording.
base::Result<Grade> attempt(const Exercise& exercise, const AttemptOptions& options);

}  // namespace raftarium::exercise
