// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Move is one thing that the student does in a puzzle. Puzzle files, submissions and the terminal all write it as a
// line, such as "kill n2" or "at n1 put x 1"; resources/puzzles/README.md lists them.
#pragma once

#include "cluster/common/base/localized_text.h"
#include "cluster/control/requests/client_request.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::exercise {

struct Move {
    enum class Kind : std::uint8_t {
        kill,
        start,
        timeout,
        isolate,
        trim,
        compact,
        deliver,
        drop,
        partition,
        cut,
        heal,
        add,
        addLearner,
        promote,
        remove,
        expire,
        request,
        answer
    };

    // The nodes are n1 to n`nodes`. The error says which word is wrong.
    static base::Result<Move> parse(std::string_view line, int nodes);
    std::string line() const;  // equal moves have equal lines
    bool addsNode() const { return kind == Kind::add || kind == Kind::addLearner; }
    bool changesMembers() const { return addsNode() || kind == Kind::promote || kind == Kind::remove; }
    bool concernsMessages() const { return kind == Kind::deliver || kind == Kind::drop; }

    Kind kind = Kind::heal;
    std::string node{};                              // for deliver and drop, it is the receiver
    std::string sender{};                            // deliver and drop; for cut, the first of the two names
    std::vector<std::vector<std::string>> groups{};  // partition: all nodes, sorted
    control::ClientRequest request{};                // request; its own node is not set
    std::string requestText{};                       // request: "put x 1 --client Bob"
    int choice = 0;                                  // answer: counted from 1
};

// A MoveRule is an item of a puzzle's "moves": a kind of move, or one request, on some or all nodes.
struct MoveRule {
    // Reads "kill", "kill n2,n3", "put x 1" or "at n2,n3 put x 1".
    static base::Result<MoveRule> parse(std::string_view line, int nodes);
    bool allows(const Move& move) const;

    Move pattern;                      // without a node
    std::vector<std::string> nodes{};  // empty for all
    base::LocalizedText label{};       // replaces a request's own label, if the author wrote one
};

std::vector<std::string> nodeNames(int nodes);

}  // namespace raftarium::exercise
