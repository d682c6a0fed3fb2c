// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/puzzle/game.h"

#include "cluster/control/turns/turn_cluster.h"
#include "cluster/observe/trace/trace_file.h"
#include "cluster/teaching/exercise/recording_grader.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <algorithm>

namespace raftarium::exercise {
namespace game {
namespace {

constexpr int kMaxStartupTurns = 10;
constexpr observe::TimeNs kBeforeExpiryNs = base::kSecond;

// Returns a time within which the leader's next lease expires.
observe::TimeNs shortestTtlNs(const observe::ClusterState& state) {
    std::int64_t seconds = 0;
    if (const observe::NodeState* const leader = lesson::fact_tables::leaderOf(state))
        for (const auto& [id, lease] : leader->leases)
            seconds = seconds == 0 ? lease.ttlSeconds : std::min(seconds, lease.ttlSeconds);
    constexpr std::int64_t kGraceSeconds = 10;  // a new leader extends each lease by an election timeout
    return (seconds + kGraceSeconds) * base::kSecond;
}

}  // namespace
}  // namespace game

Game::Game(Exercise exercise, Puzzle puzzle, std::unique_ptr<control::TurnCluster> cluster)
    : m_exercise(std::move(exercise)), m_puzzle(std::move(puzzle)), m_cluster(std::move(cluster)) {}

Game::~Game() = default;

base::Result<std::unique_ptr<Game>> Game::start(Exercise exercise, const std::string& nodeProgram) {
    if (!exercise.puzzle) return base::Error{base::Errc::invalidArgument, exercise.name + " is not a puzzle"};
    auto cluster = control::TurnCluster::start(exercise.cluster, nodeProgram);
    if (!cluster) return cluster.error();
    Puzzle puzzle = *exercise.puzzle;
    std::unique_ptr<Game> game(new Game(std::move(exercise), std::move(puzzle), std::move(*cluster)));
    if (auto prepared = game->prepare(); !prepared) return prepared.error();
    return base::Result<std::unique_ptr<Game>>(std::move(game));
}

base::Status Game::prepare() {
    const auto endAt = [this](base::Result<control::TurnEnd> end) -> base::Status {
        if (!end) return end.error();
        m_ends = {std::move(*end)};
        return readPosition();
    };
    const bool hasGivenLogs = !m_exercise.cluster.logs.empty();
    if (!hasGivenLogs)
        if (auto elected = m_cluster->apply(control::Campaign{"n1"}); !elected) return elected;
    // The nodes publish their attributes and agree on a version, which must not happen during the game.
    const lesson::Expression started = *lesson::Expression::parse("calm and running == members");
    for (int turns = 0; turns == 0 || !(hasGivenLogs || started.holds(m_position.state, {})); ++turns) {
        if (turns == game::kMaxStartupTurns)
            return base::Error{base::Errc::timeout, "the puzzle's cluster did not start"};
        if (auto ended = endAt(m_cluster->finishTurn()); !ended) return ended;
    }
    if (m_puzzle.holdsMessages) {
        if (auto held = m_cluster->holdMessages(); !held) return held;
        if (auto ended = endAt(m_cluster->finishTurn()); !ended) return ended;
    }
    for (const Move& move : m_puzzle.preparation) {
        if (const auto objection = objectionTo(move, board()))
            return base::Error{base::Errc::invalidArgument, "cannot prepare the puzzle: \"" + move.line() +
                                                                "\" is not possible, because " + objection->english()};
        PlayedMove unused;
        if (auto ended = endAt(takeTurn(move, unused)); !ended) return ended;
    }
    return {};
}

// --- Moves ---------------------------------------------------------------------------------------------------------

std::optional<base::Text> Game::whyRefused(const Move& move) const {
    if (m_position.isSolved()) return base::Text{RAFTARIUM_TEXT("Course", "The puzzle is solved already."), {}};
    if (m_position.isOver())
        return base::Text{RAFTARIUM_TEXT("Course", "The game is over. Undo a move, or start over."), {}};
    if (m_moves.size() == kMaxMoves)
        return base::Text{RAFTARIUM_TEXT("Course", "A game can have at most {0} moves. Undo some, or start over."),
                          {kMaxMoves}};
    if (!m_puzzle.allows(move))
        return base::Text{RAFTARIUM_TEXT("Course", "“{0}” is not a move of this puzzle."), {move.line()}};
    // A partition into more than two groups is possible, but is not listed.
    const auto isSame = [&move](const LabeledMove& legal) { return legal.move.line() == move.line(); };
    auto objection = std::ranges::any_of(m_position.legal, isSame) ? std::nullopt : objectionTo(move, board());
    if (!objection) return std::nullopt;
    return base::Text{RAFTARIUM_TEXT("Course", "“{0}” is not possible now, because {1}."),
                      {move.line(), std::move(*objection)}};
}

base::Status Game::applyInput(const Move& move) {
    using Kind = Move::Kind;
    control::ClientRequest sent = move.request;
    sent.node = move.node;
    switch (move.kind) {
        case Kind::kill:
            return m_cluster->apply(control::KillNode{move.node});
        case Kind::start:
            return m_cluster->apply(control::StartNode{move.node});
        case Kind::timeout:
            return m_cluster->apply(control::TimeOut{.node = move.node, .waits = true});
        case Kind::isolate:
            return m_cluster->apply(control::CutLink{move.node, "*"});
        case Kind::trim:
            return m_cluster->apply(control::TrimLog{move.node});
        case Kind::partition:
            return m_cluster->apply(control::Partition{move.groups});
        case Kind::heal:  // HealAll would release the held messages too
            return m_puzzle.holdsMessages ? m_cluster->apply(control::CutLink{"*", "*", true, false})
                                          : m_cluster->apply(control::HealAll{});
        case Kind::deliver:
            return m_cluster->resolveHeld(messagesOf(move, board()), control::HeldAction::deliver);
        case Kind::drop:
            return m_cluster->resolveHeld(messagesOf(move, board()), control::HeldAction::drop);
        case Kind::compact:
            sent.body = control::requests::Compact{lesson::fact_tables::member(m_position.state, move.node)->revision};
            sent.client = "Admin";
            return m_cluster->send(sent);
        case Kind::request:
            if (auto* const grant = sent.as<control::requests::Grant>()) grant->lease = ++m_leases;
            return m_cluster->send(sent);
        case Kind::cut:
            return m_cluster->apply(control::CutLink{move.sender, move.node});
        case Kind::add:
        case Kind::addLearner:
            m_cluster->changeMembers(control::AddNode{move.kind == Kind::addLearner});
            break;
        case Kind::promote:
            m_cluster->changeMembers(control::PromoteNode{move.node});
            break;
        case Kind::remove:
            m_cluster->changeMembers(control::RemoveNode{move.node});
            break;
        case Kind::expire:
        case Kind::answer:
            break;
    }
    return {};
}

base::Result<control::TurnEnd> Game::takeTurn(const Move& move, PlayedMove& played) {
    played.fromNs = played.untilNs = m_ends.back().stampNs;
    if (move.kind == Move::Kind::answer) return m_ends.back();
    if (auto applied = applyInput(move); !applied) return applied.error();
    if (move.kind == Move::Kind::timeout) played.fromNs = m_cluster->now();
    const bool expires = move.kind == Move::Kind::expire;
    auto end = m_cluster->finishTurn(expires ? game::shortestTtlNs(m_position.state) : 0);
    if (!end) return end;
    if (auto canceled = awaitCanceledWatches(*end); !canceled) return canceled.error();
    if (expires) played.fromNs = std::max(played.fromNs, end->firstEventNs - game::kBeforeExpiryNs);
    played.untilNs = end->lastEventNs;
    return end;
}

base::Status Game::awaitCanceledWatches(control::TurnEnd& end) {
    for (const control::TurnClient& client : std::vector(end.clients)) {
        if (client.status.verb != observe::ClientVerb::watch || !client.status.error.empty()) continue;
        if (auto read = readPosition(); !read) return read;
        const observe::NodeState* const node = m_position.state.node(client.status.node);
        if (node == nullptr || node->process != observe::ProcessState::running || !node->watchers.empty()) continue;
        if (auto ended = m_cluster->awaitEndOfWatch(client.status.name, end); !ended) return ended;
    }
    return {};
}

base::Status Game::play(const Move& move, bool scripted) {
    if (auto reason = whyRefused(move)) return base::sayError(base::Errc::invalidArgument, std::move(*reason));
    if (auto restored = restore(); !restored) return restored;
    PlayedMove played{.kind = move.kind, .label = labelOf(move, m_puzzle), .scripted = scripted};
    auto end = takeTurn(move, played);
    if (!end) return end.error();
    m_moves.push_back(move);
    m_ends.push_back(std::move(*end));
    m_position.played.push_back(std::move(played));
    return readPosition();
}

// Only moves count, so this takes back what another program has done to the cluster, and any move that failed halfway.
base::Status Game::restore() {
    if (!m_cluster->isDisturbed()) return {};
    if (auto rewound = m_cluster->rewind(m_ends.back()); !rewound) return rewound;
    return readPosition();
}

base::Status Game::undoTo(std::size_t moves) {
    if (moves >= m_moves.size()) return {};
    if (auto rewound = m_cluster->rewind(m_ends[moves]); !rewound) return rewound;
    m_moves.resize(moves);
    m_ends.resize(moves + 1);
    m_position.played.resize(moves);
    return readPosition();
}

// --- The position --------------------------------------------------------------------------------------------------

Seal Game::seal() const {
    Seal seal{m_exercise.name,        m_exercise.fingerprint,  {},
              m_ends.front().stampNs, m_position.isScripted(), m_exercise.goalsDigest};
    for (std::size_t i = 0; i < m_moves.size(); ++i) seal.turns.push_back({m_moves[i].line(), m_ends[i + 1].stampNs});
    return seal;
}

base::Status Game::readPosition() {
    const auto path = m_cluster->recording();
    if (!path) return path.error();
    auto trace = observe::readTrace(*path);
    if (!trace) return trace.error();
    auto held = m_cluster->held();
    if (!held) return held.error();
    m_held = std::move(*held);
    m_faults = m_cluster->status().faults;

    const Seal soFar = seal();
    RecordingGrader replay(m_exercise, soFar);
    for (const observe::Event& event : trace->events) replay.add(event);
    const Grader& grader = replay.finish();
    Position& now = m_position;
    now.events = std::move(trace->events);
    now.endNs = m_ends.back().stampNs;
    now.state = replay.state();
    now.task = grader.fillIn(m_exercise.task);
    now.point = grader.fillIn(m_puzzle.point);
    now.hints.clear();
    for (const LocalizedText& hint : m_exercise.hints) now.hints.push_back(grader.fillIn(hint));
    now.goals = grader.results(now.state);
    now.failure = grader.violation();
    now.legal.clear();
    if (now.isOver()) return {};
    now.legal = legalMoves(m_exercise, board());
    std::ranges::move(answersTo(m_exercise.goals[grader.reached()]), std::back_inserter(now.legal));
    return {};
}

base::Status Game::save(const std::string& path, const std::string& student) {
    if (auto restored = restore(); !restored) return restored;
    const auto recording = m_cluster->recording();
    if (!recording) return recording.error();
    Seal sealed = seal();
    sealed.student = student;
    return saveSealedCopy(*recording, sealed, path);
}

}  // namespace raftarium::exercise
