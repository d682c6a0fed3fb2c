// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Game is one attempt at a puzzle, on a cluster of its own. Each call blocks until the cluster is quiet, and the
// position is then read from the cluster's recording, by the code that grades submissions. Use it from one thread at a
// time.
#pragma once

#include "cluster/teaching/exercise/grader.h"
#include "cluster/teaching/exercise/puzzle/legal_moves.h"

#include <memory>
#include <string>
#include <vector>

namespace raftarium::control {
class TurnCluster;
struct TurnEnd;
}  // namespace raftarium::control

namespace raftarium::exercise {

struct PlayedMove {
    Move::Kind kind = Move::Kind::heal;
    LocalizedText label{};
    // The part of the turn that is worth watching. A timeout or an expiry begins with seconds of waiting.
    observe::TimeNs fromNs = 0, untilNs = 0;
    bool scripted = false;  // it came from the puzzle's file, not from the student
};

struct Position {
    std::vector<observe::Event> events;  // of the whole run, in time order
    observe::TimeNs endNs = 0;           // of the last turn
    observe::ClusterState state;
    std::vector<PlayedMove> played;
    std::vector<LabeledMove> legal;  // empty once the game is over
    LocalizedText task, point;
    std::vector<LocalizedText> hints;
    std::vector<GoalResult> goals;
    LocalizedText failure;  // the "never" condition or wrong answer that ended the game

    bool isSolved() const { return !goals.empty() && goals.back().reached; }
    bool isOver() const { return isSolved() || !failure.empty(); }
    bool isScripted() const { return std::ranges::any_of(played, &PlayedMove::scripted); }
};

class Game {
public:
    static constexpr std::size_t kMaxMoves = 100;

    // `exercise` must be a puzzle. If `nodeProgram` is empty, openCluster() looks for it.
    static base::Result<std::unique_ptr<Game>> start(Exercise exercise, const std::string& nodeProgram = {});
    ~Game();

    // Fails with Errc::invalidArgument, and changes nothing, if the move is not legal now.
    base::Status play(const Move& move, bool scripted = false);
    base::Status undoTo(std::size_t moves);                                  // keeps that many moves
    base::Status save(const std::string& path, const std::string& student);  // writes a sealed recording
    const Position& position() const { return m_position; }
    const Moves& moves() const { return m_moves; }  // of position().played

private:
    Game(Exercise exercise, Puzzle puzzle, std::unique_ptr<control::TurnCluster> cluster);

    base::Status prepare();
    std::optional<base::Text> whyRefused(const Move& move) const;
    base::Status applyInput(const Move& move);
    base::Result<control::TurnEnd> takeTurn(const Move& move, PlayedMove& played);
    base::Status awaitCanceledWatches(control::TurnEnd& end);
    base::Status restore();
    base::Status readPosition();
    Board board() const { return {m_position.state, m_held, m_faults, m_moves}; }
    Seal seal() const;

    const Exercise m_exercise;
    const Puzzle m_puzzle;
    const std::unique_ptr<control::TurnCluster> m_cluster;
    Moves m_moves;
    std::vector<control::TurnEnd> m_ends;  // of the preparation, and then of each move
    Position m_position;
    std::vector<observe::Message> m_held;
    std::vector<observe::LinkFaults> m_faults;
    std::int64_t m_leases = 0;  // that the preparation has granted
};

}  // namespace raftarium::exercise
