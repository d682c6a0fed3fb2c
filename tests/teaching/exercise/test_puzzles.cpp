// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test plays the solutions and mistakes of every built-in puzzle on real processes. RAFTARIUM_LONG=1 plays each 20
// times, and adds 100 random games.
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/puzzle/scripted_games.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/exercise/puzzle_summary.h"

#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;

class TestPuzzles : public QObject {
    Q_OBJECT
private slots:
    void initTestCase_data() {
        QTest::addColumn<QString>("name");
        for (const yaml::EmbeddedFile& file : exercise::puzzleFiles())
            QTest::newRow(file.name) << QString::fromUtf8(file.name);
    }
    void initTestCase() { qputenv("XDG_DATA_HOME", m_directory.path().toUtf8()); }
    void init() {
        QFETCH_GLOBAL(QString, name);
        const auto task = exercise::builtInExercise(name.toStdString());
        QVERIFY2(task.ok(), task ? "" : task.error().text.c_str());
        m_task = *task;
        m_puzzle = task->puzzle.value_or(exercise::Puzzle());
        QVERIFY(!m_puzzle.solutions.empty() && !m_puzzle.mistakes.empty());
    }
    void cleanup() { QVERIFY(control::listClusters()->empty()); }

    // One cluster plays all scripts, so each but the first also begins with Start over.
    void solutionsPassAndMistakesFail() {
        std::vector<std::string> firstResults;
        for (int time = 0; time < (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 20 : 1); ++time) {
            const auto game = exercise::Game::start(m_task);
            QVERIFY2(game.ok(), game ? "" : game.error().text.c_str());
            std::vector<std::string> results;
            for (const bool solves : {true, false}) {
                for (const exercise::Moves& moves : solves ? m_puzzle.solutions : m_puzzle.mistakes) {
                    const std::string problem = playAndGrade(**game, moves, solves);
                    QVERIFY2(problem.empty(), problem.c_str());
                    results.push_back(exercise::fixtures::summaryOf((*game)->position()));
                }
            }
            if (time == 0) firstResults = results;
            for (std::size_t i = 0; i < results.size(); ++i) QCOMPARE(results[i].c_str(), firstResults[i].c_str());
        }
    }

    void randomGamesRarelySolveIt() {
        if (!qEnvironmentVariableIsSet("RAFTARIUM_LONG")) QSKIP("set RAFTARIUM_LONG to play 100 random games");
        const std::size_t best = m_puzzle.bestSolution().size();
        const auto solutions = exercise::playAtRandom(m_task, {.games = 100, .length = best});
        QVERIFY2(solutions.ok(), solutions ? "" : solutions.error().text.c_str());
        qInfo("%zu of 100 random games solved it", solutions->size());
        // The first three only introduce the controls.
        QVERIFY(m_puzzle.number <= 3 || solutions->size() <= 5);
        for (const exercise::Moves& moves : *solutions) QCOMPARE(moves.size(), best);
    }

private:
    // Returns what went wrong, or an empty string.
    std::string playAndGrade(exercise::Game& game, const exercise::Moves& moves, bool solves) const {
        if (auto undone = game.undoTo(0); !undone) return undone.error().text;
        for (const exercise::Move& move : moves)
            if (auto played = game.play(move); !played) return move.line() + ": " + played.error().text;
        const std::string file = m_directory.filePath("game.raftrace").toStdString();
        if (auto saved = game.save(file, "Ada"); !saved) return saved.error().text;
        const exercise::Grade grade = exercise::gradeRecording({file, {}}, {});
        const bool isRight =
            grade.rejection.empty() && grade.passed() == solves && game.position().isSolved() == solves;
        return isRight ? std::string() : moves.back().line() + ": " + grade.reason().en;
    }

    QTemporaryDir m_directory;
    exercise::Exercise m_task;
    exercise::Puzzle m_puzzle;
};

RAFTARIUM_TEST_CLASS(TestPuzzles)
#include "test_puzzles.moc"
