// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An Exercise holds the contents of an exercise file (resources/exercises/README.md): a cluster for a student, and
// goals that are conditions on the observed state. Any solution that reaches the goals is correct.
#pragma once

#include "cluster/teaching/exercise/puzzle/move.h"
#include "cluster/teaching/lesson/lesson.h"

#include <algorithm>
#include <optional>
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
// This is the number of actions with which the student has decided when a timer expires or a message arrives.
inline constexpr const char* kTimingActions = "timing_actions";

struct Answer {
    LocalizedText text;
    LocalizedText whyWrong;  // empty for the right answer
};

struct Goal {
    LocalizedText text;
    lesson::Expression when;
    int points = 1;
    // These are only for puzzles.
    bool hidden = false;            // until it is reached, because its text would give the solution away
    std::vector<Answer> answers{};  // if there are any, the student reaches the goal by choosing the right one

    // Returns whether the student sees this goal before reaching it. A question appears when it is the next goal.
    bool isShown(bool isNext) const { return answers.empty() ? !hidden : isNext; }
};

// Once this condition holds, no further goal counts.
struct FailureCondition {
    LocalizedText text;  // a sentence that says what happened
    lesson::Expression when;
};

using Moves = std::vector<Move>;

// This is what "turns: true" adds to an exercise (resources/puzzles/README.md).
struct Puzzle {
    int number = 0;  // among the built-in puzzles, or 0
    bool holdsMessages = false;
    bool addsNodes = false;
    std::vector<MoveRule> rules;
    Moves preparation;  // follows the election of n1
    std::vector<Moves> solutions, mistakes;
    LocalizedText point;  // what the student has shown by solving it
    std::string lesson;   // the name of the built-in lesson that explains it; may be empty

    bool allows(const Move& move) const {
        const auto allowsIt = [&move](const MoveRule& rule) { return rule.allows(move); };
        return move.kind == Move::Kind::answer || std::ranges::any_of(rules, allowsIt);
    }
    // Returns the shortest solution, which is empty if the file has none.
    Moves bestSolution() const { return solutions.empty() ? Moves() : std::ranges::min(solutions, {}, &Moves::size); }
};

struct Exercise {
    std::string name;      // the file name without its extension
    std::string warnings;  // see YamlReader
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
    std::optional<Puzzle> puzzle;            // it replaces the preparation, the forbidden verbs and the scripts

    // Returns how many nodes a move can name, counted from n1.
    int nodesInMoves() const {
        return puzzle && puzzle->addsNodes ? static_cast<int>(control::kNodesMax) : cluster.nodes;
    }
};

}  // namespace raftarium::exercise
