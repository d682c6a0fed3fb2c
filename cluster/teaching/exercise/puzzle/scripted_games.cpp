// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/puzzle/scripted_games.h"

#include "cluster/common/base/rng.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <map>

namespace raftarium::exercise {
namespace scripted_games {
namespace {

// GameTree remembers the positions that it has seen. The same moves have the same result, so only new ones are played.
class GameTree {
public:
    struct Node {
        std::vector<LabeledMove> legal;
        bool isSolved = false;
    };

    explicit GameTree(Game& game) : m_game(game) {}

    base::Result<Node> after(const Moves& moves) {
        std::vector<std::string> lines;
        for (const Move& move : moves) lines.push_back(move.line());
        if (const auto known = m_nodes.find(lines); known != m_nodes.end()) return known->second;
        m_played.erase(std::ranges::mismatch(m_played, lines).in1, m_played.end());
        if (auto undone = m_game.undoTo(m_played.size()); !undone) return undone.error();
        for (std::size_t i = m_played.size(); i < moves.size(); ++i) {
            if (auto played = m_game.play(moves[i], true); !played)
                return base::Error{played.error().code, absl::StrJoin(lines, "; ") + ": " + played.error().text};
            m_played.push_back(lines[i]);
        }
        return m_nodes[lines] = {m_game.position().legal, m_game.position().isSolved()};
    }

private:
    Game& m_game;
    std::vector<std::string> m_played;
    std::map<std::vector<std::string>, Node> m_nodes;
};

}  // namespace
}  // namespace scripted_games

base::Result<Grade> playScript(const Exercise& exercise, const Moves& moves, const std::string& recording,
                               const std::string& nodeProgram) {
    const auto game = Game::start(exercise, nodeProgram);
    if (!game) return game.error();
    for (const Move& move : moves)
        if (auto played = (*game)->play(move, true); !played)
            return base::Error{played.error().code, "move " + std::to_string((*game)->position().played.size() + 1) +
                                                        " (" + move.line() + "): " + played.error().text};
    if (auto saved = (*game)->save(recording, {}); !saved) return saved.error();
    return gradeRecording({recording, {}}, {&exercise, {}, true});
}

base::Result<std::vector<Moves>> playAtRandom(const Exercise& exercise, const RandomGames& options) {
    const auto game = Game::start(exercise, options.nodeProgram);
    if (!game) return game.error();
    scripted_games::GameTree tree(**game);
    base::Rng random(options.seed);
    std::vector<Moves> solutions;
    for (int i = 0; i < options.games; ++i) {
        if (options.stopRequested && options.stopRequested())
            return base::Error{base::Errc::aborted, "the random games were interrupted"};
        Moves moves;
        auto node = tree.after(moves);
        while (node && !node->legal.empty() && moves.size() < options.length) {
            moves.push_back(node->legal[random.below(node->legal.size())].move);
            node = tree.after(moves);
        }
        if (!node) return node.error();
        if (node->isSolved) solutions.push_back(std::move(moves));
    }
    return solutions;
}

}  // namespace raftarium::exercise
