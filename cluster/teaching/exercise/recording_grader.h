// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordingGrader grades the events of a recording. It builds the cluster's state from the preparation on, and passes
// the student's part and the ends of a puzzle's turns to a Grader.
#pragma once

#include "cluster/teaching/exercise/grader.h"

#include <limits>
#include <optional>

namespace raftarium::exercise {

class RecordingGrader {
public:
    // Both arguments must outlive this object.
    RecordingGrader(const Exercise& exercise, const Seal& seal) : m_exercise(exercise), m_seal(seal) {}

    // Takes the events in time order.
    void add(const observe::Event& event) {
        if (event.atNs > m_seal.startNs) graderBefore(event.atNs);
        observe::reduce(m_state, event);
        if (m_grader) m_grader->add(event, m_state);
    }
    const Grader& finish() { return graderBefore(std::numeric_limits<observe::TimeNs>::max()); }
    const observe::ClusterState& state() const { return m_state; }

private:
    // Ends the turns that were over before this time.
    Grader& graderBefore(observe::TimeNs timeNs) {
        Grader& grader = m_grader ? *m_grader : m_grader.emplace(m_exercise, m_state, m_seal.startNs);
        for (; m_exercise.puzzle && m_turns < m_seal.turns.size() && m_seal.turns[m_turns].endNs < timeNs; ++m_turns)
            grader.endTurn(m_seal.turns[m_turns], m_state);
        return grader;
    }

    const Exercise& m_exercise;
    const Seal& m_seal;
    observe::ClusterState m_state;
    std::optional<Grader> m_grader;
    std::size_t m_turns = 0;
};

}  // namespace raftarium::exercise
