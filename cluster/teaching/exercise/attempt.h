// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// attempt() runs one attempt at an exercise in a temporary cluster, which it prepares, records and finally deletes.
#pragma once

#include "cluster/teaching/exercise/grade.h"
#include "cluster/teaching/exercise/progress.h"

#include <functional>
#include <string>

namespace raftarium::exercise {

struct AttemptOptions {
    std::string recording;  // the file to write
    std::string student;
    std::string nodeProgram;  // if empty, openCluster() looks for it
    // A solution or mistake to play at etcd's pace. If null, a student works on the cluster from outside.
    const Steps* script = nullptr;
    // If set, the nodes keep running after the grade is final, until a stop is requested.
    bool keepCluster = false;
    // The callbacks are optional.
    std::function<void(const control::ClusterSpec&, const Grader&)> onStarted;
    std::function<void(const LocalizedText& goal)> onReached;
    std::function<void(const Progress&)> onProgress;  // called after every change, unless a script is played
    std::function<bool()> stopRequested;              // polled several times a second
};

// Blocks until the grade is final, a stop is requested, the cluster is stopped or the script has finished. Returns the
// grade of the sealed recording.
base::Result<Grade> attempt(const Exercise& exercise, const AttemptOptions& options);

// Returns "STEM.raftrace", then "STEM-2.raftrace" and so on, because an earlier attempt may be better.
std::string unusedRecordingPath(const std::string& stem);

}  // namespace raftarium::exercise
