// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/bench/puzzle_cost.h"

#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/puzzle/game.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <utility>

namespace raftarium::bench {

base::Status measurePuzzles(const std::string& nodeProgram) {
    auto last = std::chrono::steady_clock::now();
    const auto lap = [&last] {
        const auto before = std::exchange(last, std::chrono::steady_clock::now());
        return std::chrono::duration<double>(last - before).count();
    };
    std::printf("puzzles, in seconds (goals: open under 2, undo under 1)\n  %-28s %5s %13s %13s\n", "", "open",
                "slowest move", "slowest undo");
    for (const exercise::Exercise& one : exercise::builtInExercises()) {
        if (!one.puzzle) continue;
        lap();
        const auto game = exercise::Game::start(one, nodeProgram);
        if (!game) return game.error();
        const double open = lap();
        double slowestMove = 0, slowestUndo = 0;
        const exercise::Moves solution = one.puzzle->bestSolution();
        for (const exercise::Move& move : solution) {
            if (auto played = (*game)->play(move); !played) return played;
            slowestMove = std::max(slowestMove, lap());
        }
        for (std::size_t kept = solution.size(); kept-- > 0;) {
            if (auto undone = (*game)->undoTo(kept); !undone) return undone;
            slowestUndo = std::max(slowestUndo, lap());
        }
        std::printf("  %-28s %5.2f %13.2f %13.2f\n", one.name.c_str(), open, slowestMove, slowestUndo);
    }
    return {};
}

}  // namespace raftarium::bench
