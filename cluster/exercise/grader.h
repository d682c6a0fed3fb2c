// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Follows what happens in an exercise's cluster, live or from a recording, and says which goals were reached. Pure.
#pragma once

#include "cluster/exercise/exercise.h"

#include <optional>
#include <set>
#include <vector>

namespace raftarium::exercise {

struct GoalMark {
    Words goal, reason;  // a sentence each
    int points = 0;      // that it is worth
    bool reached = false;
};

class Grader {
public:
    // `state`: the cluster when the student begins, at `beganNs`. The exercise must outlive this.
    Grader(const Exercise& exercise, const observe::ClusterState& state, observe::TimeNs beganNs);

    // Events in the order of time, each with the state after it.
    void add(const observe::Event& event, const observe::ClusterState& after);

    std::size_t reached() const { return m_reachedNs.size(); }
    bool decided() const { return m_forfeit || reached() == m_exercise.goals.size(); }
    // A text of the exercise, filled in with the cluster at the beginning.
    Words filled(const Words& words) const;
    // `now` tells why the next goal is not reached.
    std::vector<GoalMark> marks(const observe::ClusterState& now) const;

private:
    void judge(const observe::ActionTaken& taken);
    Words reasonOf(std::size_t goal, const observe::ClusterState& now) const;

    const Exercise& m_exercise;
    const observe::ClusterState m_first;
    const observe::TimeNs m_beganNs;
    lesson::Names m_names;
    std::set<std::pair<observe::NodeId, std::uint64_t>> m_snapshots;  // who got one, and up to which index
    std::vector<observe::TimeNs> m_reachedNs;
    std::optional<Words> m_forfeit;  // why no further goal counts
};

}  // namespace raftarium::exercise
