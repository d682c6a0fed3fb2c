// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions list the moves that a puzzle allows at one moment, and name them for the student.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/teaching/exercise/exercise.h"

#include <optional>
#include <vector>

namespace raftarium::exercise {

struct LabeledMove {
    Move move;
    LocalizedText label;       // "Deliver n1 → n2"
    LocalizedText detail{};    // what such a move delivers or drops; for an answer, its text
    std::size_t messages = 0;  // that it delivers or drops
};

// A Board is what decides which moves are possible.
struct Board {
    const observe::ClusterState& state;
    const std::vector<observe::Message>& held;
    const std::vector<observe::LinkFaults>& faults;
    const Moves& played;
};

// The order is that of the puzzle's rules, and then that of the nodes. Only partitions into two groups are listed.
std::vector<LabeledMove> legalMoves(const Exercise& exercise, const Board& board);
std::vector<LabeledMove> answersTo(const Goal& goal);
// Says why the move cannot be played, whatever the puzzle's rules. Answers are left to answersTo().
std::optional<base::Text> objectionTo(const Move& move, const Board& board);
// Returns the messages that a move delivers or drops.
std::vector<observe::Message> messagesOf(const Move& move, const Board& board);
LocalizedText labelOf(const Move& move, const Puzzle& puzzle);

}  // namespace raftarium::exercise
