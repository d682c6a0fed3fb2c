// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check what a game does beyond its puzzle's own scripts: taking moves back, other programs, submissions,
// and the terminal.
#include "cluster/common/base/rng.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/puzzle/scripted_games.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/exercise/puzzle_summary.h"
#include "tests/teaching/exercise/released_recordings.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;

class TestPuzzleGame : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { qputenv("XDG_DATA_HOME", m_directory.path().toUtf8()); }
    void cleanup() {
        m_game.reset();
        QVERIFY(control::listClusters()->empty());
    }

    // A second cluster plays the same moves, but takes a detour before each and takes it back.
    void undoneMovesLeaveNoTrace_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("seed");
        const int seeds = qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 10 : 1;
        // These have waiting writes, reads and transactions, a lease, a watch, held messages, a disabled rule and
        // membership changes.
        for (const char* name : {"old-value", "late-write", "missed-events", "vote-twice", "most-is-not-enough"})
            for (int seed = 1; seed <= seeds; ++seed) QTest::addRow("%s, seed %d", name, seed) << QString(name) << seed;
    }
    void undoneMovesLeaveNoTrace() {
        QFETCH(QString, name);
        QFETCH(int, seed);
        QVERIFY(start(name));
        const auto straight = exercise::Game::start(m_task);
        QVERIFY(straight.ok());
        base::Rng random(static_cast<std::uint64_t>(seed));
        const exercise::Position& position = m_game->position();
        for (const exercise::Move& move : m_task.puzzle.value_or(exercise::Puzzle()).bestSolution()) {
            const std::size_t kept = position.played.size();
            QString detour;
            for (int step = 0; step < 2 && !position.legal.empty(); ++step) {
                const QString line = position.legal[random.below(position.legal.size())].move.line().c_str();
                detour += line + "; ";
                QCOMPARE(play(line), "");
            }
            const base::Status undone = m_game->undoTo(kept);
            QVERIFY2(undone.ok(), qPrintable(detour + (undone ? "" : undone.error().text.c_str())));
            QVERIFY2(summary(*m_game) == summary(**straight),
                     qPrintable(detour + summary(*m_game) + summary(**straight)));
            QCOMPARE(play(move.line().c_str()), "");
            QVERIFY((*straight)->play(move).ok());
            QVERIFY2(summary(*m_game) == summary(**straight),
                     qPrintable(detour + summary(*m_game) + summary(**straight)));
        }
        QVERIFY(position.isSolved());
    }

    void aWaitingTransactionSurvivesUndo() {
        QVERIFY(start("late-write"));
        for (const char* line :
             {"expire", "isolate n3", "timeout n3", "at n3 txn lock=Bob if lock@0 --client Bob", "heal"})
            QCOMPARE(play(line), "");
        const QString healed = summary(*m_game);
        QVERIFY(healed.contains("Bob phase 2"));
        QVERIFY(m_game->undoTo(4).ok());
        QVERIFY(summary(*m_game).contains("Bob phase 1"));
        QCOMPARE(play("heal"), "");
        QCOMPARE(summary(*m_game), healed);
    }

    void aNewMemberIsRecordedFromItsStart() {
        QVERIFY(start("most-is-not-enough"));
        QVERIFY(play("promote n4").endsWith("n4 is not a member."));
        QCOMPARE(play("add-learner"), "");
        const observe::NodeId learner = m_game->position().state.configuration.learners.at(0);
        QVERIFY(std::ranges::any_of(m_game->position().events, [learner](const observe::Event& event) {
            const auto* const appended = std::get_if<observe::LogAppended>(&event.kind);
            return event.node == learner && appended != nullptr && appended->firstIndex == 1;
        }));
        QCOMPARE(play("add-learner"), "");  // the cluster rejects a second one
        QCOMPARE(m_game->position().state.configuration.learners.size(), 1U);
    }

    void onlyLegalMovesArePlayed() {
        QVERIFY(start("pick-a-leader"));
        for (const char* line : {"kill n2", "heal", "partition n2", "at n2 put x 1"})
            QVERIFY2(play(line).endsWith("is not a move of this puzzle."), line);
        QVERIFY(play("timeout n1").endsWith("“timeout n1” is not possible now, because n1 is down."));
        QVERIFY(play("answer 1").endsWith("because no open question has this answer."));
        QVERIFY(m_game->position().played.empty());
        QCOMPARE(play("timeout n3"), "");
        QVERIFY(play("timeout n2").contains("solved already"));
    }

    void aMoveThatTheTeachersFileLacksEarnsNothing() {
        QVERIFY(start("two-crowns"));
        for (const exercise::Move& move : m_task.puzzle.value_or(exercise::Puzzle()).bestSolution())
            QVERIFY(m_game->play(move).ok());
        QVERIFY(grade().passed());
        const QString file = m_directory.filePath("extra-move.raftrace");
        QVERIFY(m_game->save(file.toStdString(), "Ada").ok());
        exercise::Exercise stricter = m_task;
        exercise::Puzzle& puzzle = stricter.puzzle.emplace(m_task.puzzle.value_or(exercise::Puzzle()));
        std::erase_if(puzzle.rules,
                      [](const auto& rule) { return rule.pattern.kind == exercise::Move::Kind::isolate; });
        const exercise::Grade strict = exercise::gradeRecording({file.toStdString(), {}}, {&stricter, {}});
        QCOMPARE(strict.points(), 0);
        QVERIFY(strict.reason().en.ends_with("“isolate n1” is not a move of this puzzle."));
    }

    void anotherProgramCannotSolveIt() {
        QVERIFY(start("no-majority"));
        const auto other = control::joinCluster(control::listClusters()->at(0).spec.name);
        QVERIFY(other.ok());
        for (const char* node : {"n1", "n2", "n3"}) QVERIFY((*other)->apply(control::KillNode{node}).ok());
        QCOMPARE(play("timeout n4"), "");
        QVERIFY(!m_game->position().isSolved());
        for (const auto& [id, node] : m_game->position().state.nodes)
            QCOMPARE(node.process, observe::ProcessState::running);
    }

    void aSubmissionHasOnlyTheMovesThatWereKept() {
        QVERIFY(start("lose-an-acknowledged-write"));
        QCOMPARE(play("heal"), "");
        QVERIFY(m_game->position().failure.en.starts_with("n3 has received x = 1"));
        QVERIFY(m_game->undoTo(0).ok());
        for (const char* line : {"kill n1", "heal", "timeout n3", "answer 2"}) QCOMPARE(play(line), "");
        QCOMPARE(grade().points(), 1);
        QVERIFY(grade().reason().en.ends_with("the voter adopted it."));
        QVERIFY(m_game->undoTo(3).ok());
        QCOMPARE(play("answer 3"), "");
        QCOMPARE(grade().reason().en.c_str(), "The puzzle was solved. Moves: 4.");
        QCOMPARE(grade().goals.front().reason.en.c_str(), "Reached in move 3.");
        QCOMPARE(grade().seal.student.c_str(), "Ada");

        // A shown solution earns nothing, even if the student makes its last move.
        QVERIFY(m_game->undoTo(2).ok());
        QVERIFY(m_game->play(*exercise::Move::parse("timeout n3", 3), true).ok());
        QCOMPARE(play("answer 3"), "");
        QVERIFY(m_game->position().isSolved());
        QCOMPARE(grade().points(), 0);
        QVERIFY(grade().rejection.en.starts_with("The recording shows the puzzle's own solution"));
    }

    void theTerminalTakesMovesAsPeopleTypeThem() {
        const QString file = m_directory.filePath("terminal.raftrace");
        const QString played =
            ctl({"exercise", "run", "depose-from-afar", "--student", "Ada", "-o", file},
                "\xEF\xBB\xBFhint\r\n# a comment\nkil n1\nkill n1\ntimeout n9\n\n  HEAL \nundo\nTimeout N3\r\nheal");
        for (const char* expected :
             {"A leader steps down as soon as", "unknown move \"kil\"", "“kill n1” is not a move",
              "unknown node \"n9\"", "but it needs 2 votes and can get at most 1", "n1 steps down as leader",
              "With PreVote, a node raises"})
            QVERIFY2(played.contains(expected), qPrintable(expected + ('\n' + played)));
        const QString graded = ctl({"exercise", "grade", file, "--student", "Ada"}, {});
        QVERIFY2(graded.contains("1/1") && graded.contains("Reached in move 2."), qPrintable(graded));
    }

    void randomGamesFindAShorterSolution() {
        const QString file = m_directory.filePath("long.yaml");
        QVERIFY(exercise::fixtures::save(
            file.toStdString(),
            "turns: true\ntitle: T\ntask: T\ncluster: {nodes: 1}\nmoves: [kill, put x 1]\n"
            "goals: [{say: Down., when: running == 0}]\nsolutions: [[at n1 put x 1, kill n1]]\n"));
        const QString tried = ctl({"exercise", "try", file, "--random", "10"}, {});
        QVERIFY2(tried.contains("solution-1  as expected") && tried.contains("10 of 10 games") &&
                     tried.contains("\n  kill n1\n") && tried.contains("shorter than the best solution"),
                 qPrintable(tried));
    }

    void theGuidesPuzzleStartsFromItsLogs() {
        for (const char* language : {"en", "zh-CN"}) {
            QFile page(test::sourcePath(QString("resources/guide/%1/your-slide.md").arg(language)));
            QVERIFY(page.open(QIODevice::ReadOnly));
            const QString yaml = QString(page.readAll()).section("```yaml\n", 1).section("```", 0, 0);
            const auto parse = [](const QString& text) {
                return exercise::parseExercise(text.toStdString(), "mine.yaml", "mine");
            };
            m_task = *parse(yaml);
            QCOMPARE(parse(QString(yaml).replace("logs: |", "logs:"))->fingerprint, m_task.fingerprint);
            QVERIFY(parse(QString(yaml).replace("1 3", "1 3 3"))->fingerprint != m_task.fingerprint);
            QVERIFY(
                QString(parse(QString(yaml).replace("1 3", "3 1")).error().text.c_str()).contains("never decrease"));
            m_game = std::move(*exercise::Game::start(m_task));
            QCOMPARE(m_game->position().state.term, 4U);
            QCOMPARE(play("timeout n1"), "");
            QVERIFY(!m_game->position().isSolved() && m_game->undoTo(0).ok());
            QCOMPARE(play("timeout n3"), "");
            QVERIFY(m_game->position().isSolved());
        }
    }

private:
    bool start(const QString& name) {
        m_task = *exercise::builtInExercise(name.toStdString());
        auto game = exercise::Game::start(m_task);
        if (game) m_game = std::move(*game);
        return game.ok();
    }
    // Returns the error, or an empty string.
    QString play(const QString& line) {
        const base::Status played = m_game->play(*exercise::Move::parse(line.toStdString(), m_task.nodesInMoves()));
        return played ? QString() : line + ": " + played.error().text.c_str();
    }
    static QString summary(const exercise::Game& game) {
        return QString::fromStdString('\n' + exercise::fixtures::summaryOf(game.position()));
    }
    exercise::Grade grade() const {
        const std::string file = m_directory.filePath("game.raftrace").toStdString();
        return m_game->save(file, "Ada") ? exercise::gradeRecording({file, {}}, {}) : exercise::Grade();
    }
    QString ctl(const QStringList& arguments, const QByteArray& input) const {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.setWorkingDirectory(m_directory.path());
        process.start(qEnvironmentVariable("RAFTARIUM_BIN") + "/raftariumctl", arguments);
        process.write(input);
        process.closeWriteChannel();
        process.waitForFinished(120'000);
        return QString::fromUtf8(process.readAll());
    }

    QTemporaryDir m_directory;
    exercise::Exercise m_task;
    std::unique_ptr<exercise::Game> m_game;
};

RAFTARIUM_TEST_CLASS(TestPuzzleGame)
#include "test_puzzle_game.moc"
