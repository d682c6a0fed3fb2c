// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file runs a puzzle's game and shows its turns. puzzle_texts.cpp has what the panels display.
#include "gui/teaching/exercises/puzzle/puzzle_player.h"

#include "gui/session/models/session.h"
#include "gui/session/models/text/say.h"
#include "gui/teaching/exercises/exercise_rows.h"
#include "gui/teaching/exercises/student/submission_file.h"

#include <QCoreApplication>

#include <algorithm>
#include <atomic>
#include <mutex>

namespace raftarium::gui {
namespace puzzle_player {
namespace {

constexpr qreal kTurnSpeed = 0.5;
constexpr observe::TimeNs kLongTurnNs = 4 * base::kSecond;  // a longer turn is shown at full speed
constexpr int kSolutionPauseMs = 1800;                      // for reading the caption between two moves

}  // namespace
}  // namespace puzzle_player

// A submission is saved on another thread than the one that plays.
struct PuzzlePlayer::Table {
    QString key;  // under which the profile has the moves
    std::atomic<bool> closed = false;
    std::mutex mutex;
    std::unique_ptr<exercise::Game> game;  // null before it has started, and after it is closed
};

PuzzlePlayer::PuzzlePlayer(StudentProfile& profile)
    : m_profile(profile), m_submission([this] { return submissionContent(); }) {
    m_worker.setMaxThreadCount(1);
    m_scriptTimer.setSingleShot(true);
    m_scriptTimer.setInterval(puzzle_player::kSolutionPauseMs);
    connect(&m_scriptTimer, &QTimer::timeout, this, &PuzzlePlayer::continueSolution);
    connect(&m_moves, &MoveSource::chosen, this, &PuzzlePlayer::play);
    connect(&m_moves, &MoveSource::presentRequested, this, &PuzzlePlayer::showPresent);
}

void PuzzlePlayer::showIn(Session& session) {
    m_session = &session;
    connect(session.player(), &Player::moved, this, &PuzzlePlayer::followPlayhead);
    connect(session.player(), &Player::changed, this, &PuzzlePlayer::notePlayhead);
    connect(session.player(), &Player::moved, this, &PuzzlePlayer::notePlayhead);
}

PuzzlePlayer::~PuzzlePlayer() = default;

void PuzzlePlayer::open(exercise::Exercise exercise) {
    endGame();
    m_exercise = std::move(exercise);
    m_puzzle = m_exercise.puzzle.value_or(exercise::Puzzle());
    m_table = std::make_shared<Table>();
    // A puzzle whose setup has been edited starts over.
    m_table->key =
        name() + u'-' + QString::fromLatin1(QByteArray::fromStdString(m_exercise.fingerprint).left(8).toHex());
    m_session->invariants()->setExpected(ruleDisabled());
    // The last move of the previous game may still be unsaved, so this waits for the worker.
    m_worker.start([this, table = m_table] {
        QMetaObject::invokeMethod(this, [this, table] {
            if (table == m_table) startGame();
        });
    });
    emit changed();
}

void PuzzlePlayer::startGame() {
    const auto start = [exercise = m_exercise, lines = m_profile.moves(m_table->key)](Table& table) -> base::Status {
        auto game = exercise::Game::start(exercise);
        if (!game) return game.error();
        table.game = std::move(*game);
        for (const QString& line : lines) {
            const auto move = exercise::Move::parse(line.toStdString(), exercise.nodesInMoves());
            if (table.closed || !move || !table.game->play(*move)) break;
        }
        return {};
    };
    run(start, false);
}

void PuzzlePlayer::awaitCleanup() {
    m_worker.waitForDone();
    QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);  // saves the last move
}

void PuzzlePlayer::close() {
    if (!m_table) return;
    endGame();
    emit changed();
}

void PuzzlePlayer::endGame() {
    if (!m_table) return;
    m_table->closed = true;
    m_worker.start([table = std::exchange(m_table, nullptr)] {
        const std::lock_guard lock(table->mutex);
        table->game.reset();
    });
    stopSolution();
    m_position = {};
    m_shownGoals = m_hintsShown = 0;
    m_isTurnShown = true;
    m_jobs = 0;
    m_submission.reset({});
    offerMoves();
}

void PuzzlePlayer::retranslate() {
    offerMoves();
    emit changed();
}

// --- The game ------------------------------------------------------------------------------------------------------

void PuzzlePlayer::run(Job job, bool savesMoves) {
    ++m_jobs;
    m_worker.start([this, table = m_table, job = std::move(job), savesMoves] {
        const std::lock_guard lock(table->mutex);
        const base::Status status = job(*table);
        // Watching the solution does not replace the student's own moves.
        std::optional<QStringList> lines;
        if (status && savesMoves && !table->game->position().isScripted()) {
            lines.emplace();
            for (const exercise::Move& move : table->game->moves()) lines->append(QString::fromStdString(move.line()));
        }
        QMetaObject::invokeMethod(this, [this, table, status, lines,
                                         position = table->game ? table->game->position() : exercise::Position()] {
            if (lines) m_profile.setMoves(table->key, *lines);
            if (table == m_table) finishJob(status, position);
        });
    });
}

void PuzzlePlayer::finishJob(const base::Status& status, exercise::Position position) {
    --m_jobs;
    if (!status && !ready()) return emit failed(say(status.error()));
    if (!status) {
        stopSolution();
        return m_session->actions()->say(say(status.error()), {}, true);
    }
    const bool isFirst = !ready(), isMove = !isFirst && position.played.size() > m_position.played.size();
    std::vector<observe::Event> events = std::move(position.events);
    const observe::TimeNs shownNs = std::exchange(m_position, std::move(position)).endNs;
    // What follows the last turn only says again what the nodes are, after a rewind.
    std::erase_if(events, [&](const observe::Event& event) {
        return event.atNs > m_position.endNs || (isMove && event.atNs <= shownNs);
    });
    if (m_position.isSolved() && !m_position.isScripted()) {
        m_profile.addCompleted(name());
        emit completed();
    }
    if (isMove) return showTurn(m_position.played.back(), std::move(events));
    m_isTurnShown = true;
    m_session->startReplay(title(), std::move(events));
    m_session->player()->follow();
    finishTurn();
    if (!isFirst) return;
    if (played().size() < m_profile.moves(m_table->key).size())
        m_session->actions()->say(tr("Only some of your earlier moves could be repeated. The puzzle may have changed."),
                                  {}, true);
    m_session->roster()->select({});
    emit opened();
}

// A move waits for the previous one. The game rejects it if it is not legal by then.
void PuzzlePlayer::play(const QString& line) {
    if (!ready()) return;
    stopSolution();
    const auto move = exercise::Move::parse(line.toStdString(), m_exercise.nodesInMoves());
    if (!move) return m_session->actions()->say(say(move.error()), {}, true);
    run([move = *move](Table& table) { return table.game->play(move); });
}

// A click may come before the previous one is done, so the game decides which move is the last.
void PuzzlePlayer::undo() {
    if (!ready()) return;
    stopSolution();
    run([](Table& table) {
        return table.game->undoTo(std::max<std::size_t>(table.game->position().played.size(), 1) - 1);
    });
}

void PuzzlePlayer::undoTo(int moves) {
    if (!ready() || moves < 0) return;
    stopSolution();
    run([moves](Table& table) { return table.game->undoTo(static_cast<std::size_t>(moves)); });
}

void PuzzlePlayer::showHint() {
    if (hasMoreHints()) ++m_hintsShown;
    emit changed();
}

void PuzzlePlayer::showSolution() {
    if (!ready()) return;
    stopSolution();
    run([](Table& table) { return table.game->undoTo(0); }, false);
    m_script = m_puzzle.bestSolution();
}

void PuzzlePlayer::continueSolution() {
    if (m_script.empty() || m_jobs > 0) return;
    run([move = m_script.front()](Table& table) { return table.game->play(move, true); });
    m_script.erase(m_script.begin());
}

void PuzzlePlayer::stopSolution() {
    m_script.clear();
    m_scriptTimer.stop();
}

// --- Showing a turn ------------------------------------------------------------------------------------------------

void PuzzlePlayer::showTurn(const exercise::PlayedMove& move, std::vector<observe::Event> events) {
    Player& player = *m_session->player();
    m_session->selection()->clear();
    player.pause();
    m_session->extendReplay(std::move(events));
    player.seek(move.fromNs);
    player.setSpeed(move.untilNs - move.fromNs > puzzle_player::kLongTurnNs ? 1 : puzzle_player::kTurnSpeed);
    m_isTurnShown = false;
    if (player.atNs() < player.edgeNs()) player.togglePlay();
    offerMoves();
    emit changed();
    followPlayhead();
}

void PuzzlePlayer::showPresent() {
    const Player& player = *m_session->player();
    if (ready() && (!m_isTurnShown || player.mode() != Player::Playing)) m_session->player()->follow();
}

void PuzzlePlayer::followPlayhead() {
    Player& player = *m_session->player();
    if (m_isTurnShown || (player.atNs() <= m_position.played.back().untilNs && player.atNs() < player.edgeNs())) return;
    m_isTurnShown = true;
    player.setSpeed(1);  // only heartbeats are left
    finishTurn();
}

// The arrow keys leave the playhead at an earlier caption.
void PuzzlePlayer::notePlayhead() {
    const Player& player = *m_session->player();
    const bool isPast = ready() && player.mode() == Player::Paused && player.atNs() < player.edgeNs();
    if (std::exchange(m_showsPast, isPast) != isPast) offerMoves();
}

void PuzzlePlayer::finishTurn() {
    m_shownGoals = static_cast<std::size_t>(std::ranges::count(m_position.goals, true, &exercise::GoalResult::reached));
    if (!m_script.empty()) m_scriptTimer.start();
    offerMoves();
    emit changed();
}

// --- Submissions ---------------------------------------------------------------------------------------------------

FileSaver::Content PuzzlePlayer::submissionContent() const {
    return [table = m_table, student = m_profile.name().toStdString()](const QString&) -> base::Result<std::string> {
        if (!table) return base::Error{base::Errc::aborted, "the puzzle was closed"};
        const std::lock_guard lock(table->mutex);
        if (!table->game) return base::Error{base::Errc::aborted, "the puzzle was closed"};
        return submissionBytes([&](const std::string& path) { return table->game->save(path, student); });
    };
}

void PuzzlePlayer::nameSubmission() {
    m_submission.reset(submissionFileName(name(), singleLine(m_profile.name().toStdString())));
}

}  // namespace raftarium::gui
