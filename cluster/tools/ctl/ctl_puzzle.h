// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// playPuzzle() lets a student play a puzzle in the terminal, with one move on each line of standard input.
#pragma once

#include "cluster/teaching/exercise/exercise.h"

#include <string>

namespace raftarium::tools {

struct PuzzleOptions {
    std::string recording, student, nodeProgram, language;
    bool hints = false;  // shows all hints at the start
};

// Returns when the puzzle is solved, or the student quits. The recording is written again after every move.
base::Status playPuzzle(const exercise::Exercise& exercise, const PuzzleOptions& options);

}  // namespace raftarium::tools
