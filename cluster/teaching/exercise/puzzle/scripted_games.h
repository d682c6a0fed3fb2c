// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions play a puzzle without a student, so that its author can test it.
#pragma once

#include "cluster/teaching/exercise/grade.h"
#include "cluster/teaching/exercise/puzzle/game.h"

#include <cstdint>
#include <functional>

namespace raftarium::exercise {

// Plays the moves on a new cluster, writes the recording, and returns its grade. Fails if a move is not legal.
base::Result<Grade> playScript(const Exercise& exercise, const Moves& moves, const std::string& recording,
                               const std::string& nodeProgram = {});

struct RandomGames {
    int games = 0;
    std::size_t length = 0;  // a game ends after this many moves
    std::uint64_t seed = 1;
    std::string nodeProgram{};
    std::function<bool()> stopRequested{};
};

// Each move is drawn evenly from the legal ones. Returns the moves of every game that solved the puzzle.
base::Result<std::vector<Moves>> playAtRandom(const Exercise& exercise, const RandomGames& options);

}  // namespace raftarium::exercise
