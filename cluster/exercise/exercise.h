// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An Exercise holds the contents of an exercise file (resources/exercises/README.md): a cluster for a student, and
// goals that are conditions on the observed state. Any solution that reaches the goals is correct.
#pragma once

#include "cluster/lesson/lesson.h"

#include <string>
#include <utility>
#include <vector>

namespace raftarium::exercise {

using base::LocalizedText;
using Steps = std::vector<lesson::Step>;

// Conditions in an exercise can use this name in addition to a lesson's facts. It is the number of snapshots that
// nodes have received from a leader.
inline constexpr const char* kSnapshots = "snapshots";
// This is the number of watchers that became victims and then caught up; see watcher_recovery.h.
inline constexpr const char* kRecoveredWatchers = "recovered_watchers";

struct Goal {
    LocalizedText text;
    lesson::Expression when;
    int points = 1;
};

// Once this condition holds, no further goal counts.
struct FailureCondition {
    LocalizedText text;  // a sentence that says what happened
    lesson::Expression when;
};

struct Exercise {
    std::string name;  // the file name without its extension
    // A digest of the cluster and its preparation. Recordings store it, so the way it is computed must never change.
    std::string fingerprint;
    // A digest of the goals' conditions. It distinguishes exercises that have the same fingerprint.
    std::string goalsDigest;
    LocalizedText title, task;
    std::vector<LocalizedText> hints;
    control::CreateOptions cluster;
    Steps preparation;                                                 // runs before the student starts
    std::vector<std::pair<std::string, lesson::Expression>> remember;  // evaluated when the student starts
    std::vector<Goal> goals;                                           // must be reached in this order
    std::vector<FailureCondition> never;
    std::vector<std::string> forbidden;      // verbs of `raftariumctl cluster`; see forbidden_actions.h
    std::vector<Steps> solutions, mistakes;  // scripts that must pass, and scripts that must fail
};

}  // namespace raftarium::exercise
