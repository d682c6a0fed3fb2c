// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Grader follows the events of an exercise's cluster, live or from a recording, and determines which goals were
// reached. It performs no I/O.
#pragma once

#include "cluster/teaching/exercise/exercise.h"
#include "cluster/teaching/exercise/forbidden_actions.h"
#include "cluster/teaching/exercise/seal.h"
#include "cluster/teaching/exercise/watcher_recovery.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace raftarium::exercise {

struct GoalResult {
    LocalizedText goal, reason;  // one sentence each
    int points = 0;              // what the goal is worth
    bool reached = false;
    // The final values in the condition of the first missed goal. This is for authors; never show it to students.
    std::string diagnostics;
    observe::TimeNs reachedNs = 0;  // the time of the event that met the goal, or 0
};

class Grader {
public:
    // `state` is the cluster at `startNs`, when the student starts. The exercise must outlive the grader.
    Grader(const Exercise& exercise, const observe::ClusterState& state, observe::TimeNs startNs);

    // Takes events in time order, each with the state that follows it.
    void add(const observe::Event& event, const observe::ClusterState& after);
    // A puzzle's conditions are checked only here, when the cluster is quiet, because passing states prove nothing.
    void endTurn(const Turn& turn, const observe::ClusterState& state);

    // Returns the number of goals that were reached before any forbidden action.
    std::size_t reached() const;
    // Returns whether the result is final, given that all events up to `completeNs` have been added.
    bool isFinal(observe::TimeNs completeNs) const;
    // Returns the `never` condition or forbidden action that keeps further goals from counting, or an empty text.
    LocalizedText violation() const;
    // Fills in the placeholders of a text from the state at the start.
    LocalizedText fillIn(const LocalizedText& words) const;
    std::vector<GoalResult> results(const observe::ClusterState& end) const;

private:
    std::optional<lesson::Value> knownValue(const lesson::Expression& expression,
                                            const observe::ClusterState& state) const;
    bool holds(const lesson::Expression& condition, const observe::ClusterState& state) const;
    bool isOver() const { return m_failure || m_reachedNs.size() == m_exercise.goals.size(); }
    void checkConditions(const observe::ClusterState& state, observe::TimeNs nowNs);
    void checkAnswer(int choice, observe::TimeNs nowNs);
    void countSnapshots(const observe::Event& event);
    void countTimingActions(const observe::Event& event);
    LocalizedText reasonFor(std::size_t goal) const;

    const Exercise& m_exercise;
    const observe::ClusterState m_start;
    const observe::TimeNs m_startNs;
    lesson::Names m_names;
    ForbiddenActions m_forbidden;
    WatcherRecovery m_watchers;
    std::set<std::pair<observe::NodeId, std::uint64_t>> m_snapshots;  // receiver and index
    std::vector<observe::TimeNs> m_reachedNs;
    std::vector<std::size_t> m_reachedInTurn;  // counted from 1
    std::size_t m_turns = 0;
    std::optional<LocalizedText> m_failure;  // the text of the `never` condition that held
    observe::TimeNs m_failureNs = 0;
};

}  // namespace raftarium::exercise
