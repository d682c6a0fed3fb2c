// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/puzzle/legal_moves.h"

#include "cluster/common/base/catalog.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <absl/strings/str_join.h>

#include <algorithm>

namespace raftarium::exercise {
namespace legal_moves {
namespace {

using base::localize;
using Kind = Move::Kind;

bool isCut(const Board& board, observe::NodeId from, observe::NodeId to) {
    return std::ranges::any_of(board.faults,
                               [&](const auto& link) { return link.cut && link.from == from && link.to == to; });
}

// Returns true if the move leaves some link in another state than it is in now.
bool changesLinks(const Move& move, const Board& board) {
    for (const auto& [from, sender] : board.state.nodes) {
        for (const auto& [to, receiver] : board.state.nodes) {
            if (sender.left || receiver.left) continue;
            const auto separates = [&a = sender.name, &b = receiver.name](const std::vector<std::string>& group) {
                return std::ranges::count(group, a) != std::ranges::count(group, b);
            };
            const bool cut = isCut(board, from, to);
            const bool wanted = move.kind == Kind::isolate ? cut || separates({move.node})
                                                           : std::ranges::any_of(move.groups, separates);
            if (wanted != cut) return true;
        }
    }
    return false;
}

using Objection = std::optional<base::Text>;

Objection unless(bool isPossible, base::TextTemplate reason, std::vector<base::TextValue> values = {}) {
    return isPossible ? Objection() : base::Text{reason, std::move(values)};
}

// A client sends one request at a time. Each put is sent only once, so that a goal can tell what became of it.
Objection objectionToRequest(const Move& move, const Board& board) {
    for (const observe::ClientStatus& client : board.state.clients)
        if (client.name == move.request.client && client.phase == observe::ClientPhase::waiting)
            return base::Text{RAFTARIUM_TEXT("Course", "{0} is still waiting for a response"), {client.name}};
    const bool isRepeated = std::ranges::count(board.played, move.requestText, &Move::requestText) > 0;
    return unless(!move.request.is<control::requests::Put>() || !isRepeated,
                  RAFTARIUM_TEXT("Course", "this write has been sent already"));
}

Objection objectionToMemberChange(const Move& move, const Board& board) {
    if (move.addsNode())
        return unless(board.state.nodes.size() < control::kNodesMax,
                      RAFTARIUM_TEXT("Course", "a game can use at most {0} nodes"), {control::kNodesMax});
    const observe::Configuration& members = board.state.configuration;
    const bool isLearner =
        std::ranges::count(members.learners, lesson::fact_tables::member(board.state, move.node)->id) > 0;
    if (move.kind == Kind::promote)
        return unless(isLearner, RAFTARIUM_TEXT("Course", "{0} is not a learner"), {move.node});
    return unless(isLearner || members.voters.size() > 1, RAFTARIUM_TEXT("Course", "{0} is the only voter"),
                  {move.node});
}

bool canCompact(const observe::NodeState& node, const Board& board) {
    return node.revision > std::max<std::int64_t>(node.compactRevision, 1) &&
           std::ranges::none_of(board.state.clients, [](const observe::ClientStatus& client) {
               return client.phase == observe::ClientPhase::waiting &&
                      client.operation.kind == observe::OperationKind::compact;
           });
}

std::vector<Move> candidatesOf(const MoveRule& rule, int nodes) {
    const std::vector<std::string> names = nodeNames(nodes);
    std::vector<Move> moves;
    Move move = rule.pattern;
    if (move.kind == Kind::heal || move.kind == Kind::expire || move.addsNode()) return {move};
    if (move.kind == Kind::partition) {
        // Bit i puts node i + 2 into the group that does not have n1.
        for (unsigned others = 1; others < 1U << (names.size() - 1); ++others) {
            move.groups = {{}, {}};
            for (std::size_t i = 0; i < names.size(); ++i) move.groups[(others << 1 >> i) & 1].push_back(names[i]);
            moves.push_back(move);
        }
        return moves;
    }
    const bool hasSender = move.concernsMessages() || move.kind == Kind::cut;
    for (const std::string& name : names) {
        for (const std::string& sender : hasSender ? names : std::vector<std::string>(1)) {
            move.node = name;
            move.sender = sender;
            if (rule.allows(move) && (move.kind != Kind::cut || sender < name)) moves.push_back(move);
        }
    }
    return moves;
}

LocalizedText describeMessages(const std::vector<observe::Message>& messages) {
    if (messages.empty()) return {};
    if (messages.size() > 1)
        return localize(RAFTARIUM_TEXT("Course", "{0} messages"), {std::to_string(messages.size())});
    switch (messages.front().kind) {
        case observe::MessageKind::voteRequest:
            return localize(RAFTARIUM_TEXT("Course", "vote request"));
        case observe::MessageKind::append:
            return localize(RAFTARIUM_TEXT("Course", "append"));
        default:
            return localize(RAFTARIUM_TEXT("Course", "1 message"));
    }
}

LocalizedText requestLabel(const Move& move, const Puzzle& puzzle) {
    for (const MoveRule& rule : puzzle.rules)
        if (rule.allows(move) && !rule.label.empty())
            return localize(RAFTARIUM_TEXT("Course", "{0} at {1}"), {rule.label, move.node});
    const control::ClientRequest& request = move.request;
    if (const auto* const put = request.as<control::requests::Put>())
        return localize(RAFTARIUM_TEXT("Course", "{0} writes {1} = {2} at {3}"),
                        {request.client, put->key, put->value, move.node});
    const auto* const get = request.as<control::requests::Get>();
    if (get == nullptr) return localize(RAFTARIUM_TEXT("Course", "{0} at {1}"), {move.requestText, move.node});
    return localize(get->serializable ? RAFTARIUM_TEXT("Course", "{0} reads {1} at {2} (serializable)")
                                      : RAFTARIUM_TEXT("Course", "{0} reads {1} at {2} (linearizable)"),
                    {request.client, get->key, move.node});
}

}  // namespace
}  // namespace legal_moves

std::vector<observe::Message> messagesOf(const Move& move, const Board& board) {
    std::vector<observe::Message> messages;
    for (const observe::Message& message : board.held)
        if (move.concernsMessages() && board.state.nameOf(message.from) == move.sender &&
            board.state.nameOf(message.to) == move.node)
            messages.push_back(message);
    return messages;
}

std::optional<base::Text> objectionTo(const Move& move, const Board& board) {
    using enum Move::Kind;
    using legal_moves::unless;
    constexpr base::TextTemplate kNoChange = RAFTARIUM_TEXT("Course", "it would change nothing");
    const observe::NodeState* const node = lesson::fact_tables::member(board.state, move.node);
    const observe::NodeState* const sender = lesson::fact_tables::member(board.state, move.sender);
    if ((node == nullptr && !move.node.empty()) || (sender == nullptr && !move.sender.empty()))
        return base::Text{RAFTARIUM_TEXT("Course", "{0} is not a member"), {node == nullptr ? move.node : move.sender}};
    if (move.changesMembers()) return legal_moves::objectionToMemberChange(move, board);
    if (move.kind == cut && sender != nullptr && node != nullptr)
        return unless(sender != node && !legal_moves::isCut(board, sender->id, node->id), kNoChange);
    if (move.kind == isolate || move.kind == partition || move.kind == heal)
        return unless(legal_moves::changesLinks(move, board), kNoChange);
    if (move.kind == answer) return base::Text{RAFTARIUM_TEXT("Course", "no open question has this answer"), {}};
    if (move.kind == expire) {
        const observe::NodeState* const leader = lesson::fact_tables::leaderOf(board.state);
        return unless(leader != nullptr && !leader->leases.empty(), RAFTARIUM_TEXT("Course", "no leader has a lease"));
    }
    const bool isUp = node != nullptr && node->process == observe::ProcessState::running;
    if (move.kind == start) return unless(!isUp, kNoChange);
    if (!isUp) return base::Text{RAFTARIUM_TEXT("Course", "{0} is down"), {move.node}};
    switch (move.kind) {
        case timeout:
            if (node->role == observe::Role::learner)
                return base::Text{RAFTARIUM_TEXT("Course", "{0} is a learner"), {move.node}};
            return unless(node->role != observe::Role::leader, RAFTARIUM_TEXT("Course", "{0} is a leader"),
                          {move.node});
        case trim:
            return unless(node->log.appliedIndex >= node->log.firstIndex, kNoChange);
        case compact:
            return unless(legal_moves::canCompact(*node, board), kNoChange);
        case deliver:
        case drop:
            return unless(!messagesOf(move, board).empty(), RAFTARIUM_TEXT("Course", "no message waits on that link"));
        case request:
            return legal_moves::objectionToRequest(move, board);
        default:
            return std::nullopt;
    }
}

std::vector<LabeledMove> legalMoves(const Exercise& exercise, const Board& board) {
    std::vector<LabeledMove> moves;
    if (!exercise.puzzle) return moves;
    for (const MoveRule& rule : exercise.puzzle->rules) {
        for (const Move& move : legal_moves::candidatesOf(rule, exercise.nodesInMoves())) {
            if (objectionTo(move, board)) continue;
            const std::vector<observe::Message> messages = messagesOf(move, board);
            moves.push_back(
                {move, labelOf(move, *exercise.puzzle), legal_moves::describeMessages(messages), messages.size()});
        }
    }
    return moves;
}

std::vector<LabeledMove> answersTo(const Goal& goal) {
    std::vector<LabeledMove> moves;
    for (const Answer& answer : goal.answers) {
        const Move move{.kind = Move::Kind::answer, .choice = static_cast<int>(moves.size()) + 1};
        moves.push_back({move, labelOf(move, {}), answer.text});
    }
    return moves;
}

LocalizedText labelOf(const Move& move, const Puzzle& puzzle) {
    using base::localize;
    using enum Move::Kind;
    switch (move.kind) {
        case kill:
            return localize(RAFTARIUM_TEXT("Course", "Kill {0}"), {move.node});
        case start:
            return localize(RAFTARIUM_TEXT("Course", "Start {0}"), {move.node});
        case timeout:
            return localize(RAFTARIUM_TEXT("Course", "Time out {0}"), {move.node});
        case isolate:
            return localize(RAFTARIUM_TEXT("Course", "Isolate {0}"), {move.node});
        case trim:
            return localize(RAFTARIUM_TEXT("Course", "Snapshot and trim {0}’s log"), {move.node});
        case compact:
            return localize(RAFTARIUM_TEXT("Course", "Compact the store at {0}"), {move.node});
        case deliver:
            return localize(RAFTARIUM_TEXT("Course", "Deliver {0} → {1}"), {move.sender, move.node});
        case drop:
            return localize(RAFTARIUM_TEXT("Course", "Drop {0} → {1}"), {move.sender, move.node});
        case partition:
            return localize(RAFTARIUM_TEXT("Course", "Partition {0}"),
                            {absl::StrJoin(move.groups, " | ", [](std::string* out, const auto& group) {
                                *out += absl::StrJoin(group, " ");
                            })});
        case cut:
            return localize(RAFTARIUM_TEXT("Course", "Cut {0} ↔ {1}"), {move.sender, move.node});
        case add:
            return localize(RAFTARIUM_TEXT("Course", "Add a voter"));
        case addLearner:
            return localize(RAFTARIUM_TEXT("Course", "Add a learner"));
        case promote:
            return localize(RAFTARIUM_TEXT("Course", "Promote {0}"), {move.node});
        case remove:
            return localize(RAFTARIUM_TEXT("Course", "Remove {0}"), {move.node});
        case heal:
            return localize(RAFTARIUM_TEXT("Course", "Heal all links"));
        case expire:
            return localize(RAFTARIUM_TEXT("Course", "Let the lease run out"));
        case request:
            return legal_moves::requestLabel(move, puzzle);
        case answer:
            break;
    }
    return localize(RAFTARIUM_TEXT("Course", "Answer {0}"), {std::to_string(move.choice)});
}

}  // namespace raftarium::exercise
