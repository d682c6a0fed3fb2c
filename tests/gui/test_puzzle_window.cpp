// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests solve puzzles in the real window, with the mouse.
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/grade.h"
#include "gui/teaching/exercises/student/exercise_runner.h"
#include "tests/gui/mouse_user.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace puzzle_window_test {

using test::MouseUser;

gui::ExerciseRunner& runnerOf(const MouseUser& user) {
    return *user.window()->property("exercises").value<gui::ExerciseRunner*>();
}

gui::PuzzlePlayer& puzzleOf(const MouseUser& user) { return *runnerOf(user).puzzle(); }

// Waits for this many moves, and skips the rest of the turn, as a click on the stage does.
bool reaches(const MouseUser& user, int moves) {
    gui::PuzzlePlayer& puzzle = puzzleOf(user);
    if (!QTest::qWaitFor([&] { return puzzle.ready() && puzzle.played().size() == moves; }, gui::kWithinMs))
        return false;
    user.session().player()->follow();
    user.window()->grabWindow();
    return true;
}

// In the app, a change of language reaches the runner through Application, which MouseUser bypasses.
QString layoutFaults(MouseUser& user, const QString& name) {
    const QObject connection;
    QObject::connect(&user.session(), &gui::Session::phaseChanged, &connection, [&] { runnerOf(user).retranslate(); });
    return user.layoutFaults(name);
}

bool makeMove(MouseUser& user, const QString& node, const QString& entry) {
    const auto before = static_cast<int>(puzzleOf(user).played().size());
    user.clickAt(user.nodeAt(node));
    const auto isOpen = [&] {
        const auto* menu = user.window()->findChild<QObject*>("moveMenu");
        return menu != nullptr && menu->property("opened").toBool();
    };
    return QTest::qWaitFor(isOpen, gui::kWithinMs) && user.click(entry) && reaches(user, before + 1);
}

class TestPuzzleWindow : public QObject {
    Q_OBJECT

private slots:
    void theWelcomeScreenLeadsToTheFirstPuzzle() {
        MouseUser user;
        QVERIFY(user.start() && user.click("Solve a puzzle") && reaches(user, 0));
        gui::PuzzlePlayer& puzzle = puzzleOf(user);
        QVERIFY(user.control("Pick a leader") && user.control("Click a node to make a move."));
        for (const char* hidden :
             {"barWrite", "barRead", "barKillLeader", "faultsButton", "workspaceSwitch", "puzzleUndo", "courseNext"})
            QVERIFY2(!user.control(hidden), hidden);

        QVERIFY(makeMove(user, "n2", "Time out n2"));
        QCOMPARE(user.caption(), "n2 becomes leader of term 3 as soon as it has 2 of 3 votes");
        QVERIFY(!puzzle.solved() && user.control("1 move · best known: 1"));
        QVERIFY(user.click("puzzleUndo") && reaches(user, 0));
        QCOMPARE(user.session().view().term, std::uint64_t{2});
        QVERIFY(user.click("puzzleHint"));
        QCOMPARE(puzzle.hints().size(), 1);

        // The result waits until the stage has shown the turn.
        user.clickAt(user.nodeAt("n3"));
        QVERIFY(user.click("Time out n3"));
        QTRY_VERIFY_WITH_TIMEOUT(puzzle.solved(), gui::kWithinMs);
        QCOMPARE(user.session().view().nameOf(user.session().view().leader), std::string("n3"));
        QVERIFY(user.control("✓ Solved in 1 move"));
        QCOMPARE(layoutFaults(user, "puzzle-solved"), "");
        QCOMPARE(runnerOf(user).completed(), QStringList{"pick-a-leader"});
        QCOMPARE(puzzle.firstUnsolved(), "no-majority");

        const QTemporaryDir folder;
        runnerOf(user).setStudent("Ada");
        puzzle.submission()->save(folder.filePath("ada.raftrace"), false);
        QTRY_VERIFY_WITH_TIMEOUT(puzzle.submission()->saved(), gui::kWithinMs);
        const exercise::Grade grade = exercise::gradeRecording({folder.filePath("ada.raftrace").toStdString(), {}}, {});
        QVERIFY(grade.passed() && grade.seal.student == "Ada" && grade.seal.turns.size() == 1);

        QVERIFY(user.click("courseNext") && reaches(user, 0) && user.control("No majority"));
        QVERIFY(puzzle.hints().isEmpty());
        QVERIFY(user.click("lessonLeave"));
        QTRY_COMPARE_WITH_TIMEOUT(user.session().phase(), gui::Session::Live, gui::kWithinMs);
        QTRY_COMPARE_WITH_TIMEOUT(control::listClusters()->size(), std::size_t{1}, gui::kWithinMs);
        QVERIFY(!puzzle.active() && user.control("actionBar"));
    }

    void movesWithoutGapsArePlayedInOrder() {
        MouseUser user;
        QVERIFY(user.start({"--exercise", "pick-a-leader"}) && reaches(user, 0));
        gui::PuzzlePlayer& puzzle = puzzleOf(user);
        puzzle.play("timeout n2");
        puzzle.undo();
        puzzle.play("timeout n3");
        QTRY_VERIFY_WITH_TIMEOUT(puzzle.solved(), gui::kWithinMs);
        QCOMPARE(puzzle.played(), QStringList{"Time out n3"});
    }

    void aShownSolutionDoesNotCount() {
        MouseUser user;
        QVERIFY(user.start({"--exercise", "depose-from-afar"}) && reaches(user, 0));
        QVERIFY(user.click("puzzleSolution") && reaches(user, 1) && reaches(user, 2));
        QVERIFY(user.control("That is one solution") && !user.control("puzzleSave"));
        QVERIFY(runnerOf(user).completed().isEmpty());
        QVERIFY(user.click("puzzleLesson"));
        QTRY_VERIFY_WITH_TIMEOUT(user.window()->property("lessons").value<QObject*>()->property("active").toBool(),
                                 gui::kWithinMs);
        QVERIFY(!puzzleOf(user).active());
    }

    void aDrawnPartitionAndAWrongAnswerAreMoves() {
        MouseUser user;
        QVERIFY(user.start({"--exercise", "on-two-disks"}) && reaches(user, 0));
        user.cutOff("n3");
        QVERIFY(reaches(user, 1));
        QCOMPARE(puzzleOf(user).played(), QStringList{"Partition n1 n2 n4 n5 | n3"});

        runnerOf(user).open("lose-an-acknowledged-write");
        QVERIFY(reaches(user, 0) && makeMove(user, "n1", "Kill n1"));
        QVERIFY(user.click("Heal all links") && reaches(user, 2) && makeMove(user, "n3", "Time out n3"));
        QCOMPARE(layoutFaults(user, "puzzle-question"), "");
        QVERIFY(user.click("A node votes only once in each term") && reaches(user, 4) && user.control("Not this way"));
        QVERIFY(user.click("Time out n3") && reaches(user, 3));  // in the list of moves
        QVERIFY(user.click("A node rejects a candidate whose log is behind its own") && reaches(user, 4));
        QVERIFY(puzzleOf(user).solved());
    }

    void figure8TakesAtMost25Clicks() {
        MouseUser user;
        QVERIFY(user.start({"--exercise", "on-three-disks"}) && reaches(user, 0));
        // The first delivery uses the message's own card.
        const gui::StageFrame& frame = user.stage().scene().frame();
        const auto toN3 = std::ranges::find_if(frame.flights, [&](const observe::Flight& flight) {
            return frame.stacked.contains(flight.message.key) && frame.state->nameOf(flight.message.to) == "n3";
        });
        QVERIFY(toN3 != frame.flights.end());
        user.clickAt(user.stage().mapToScene(gui::stackOf(frame, toN3->message.key)->rect.center()).toPoint());
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Deliver"), gui::kWithinMs);
        QCOMPARE(layoutFaults(user, "puzzle-card"), "");
        QVERIFY(user.click("Deliver") && reaches(user, 1));

        const exercise::Moves solution =
            exercise::builtInExercise("on-three-disks")->puzzle.value_or(exercise::Puzzle()).bestSolution();
        for (const exercise::Move& move : std::span(solution).subspan(1)) {
            QString entry;
            for (const QVariant& offered : puzzleOf(user).moves()->all()) {
                const QVariantMap fields = offered.toMap();
                const QString detail = fields["detail"].toString();
                if (fields["line"] == move.line().c_str())
                    entry = fields["label"].toString() + (detail.isEmpty() ? "" : " (" + detail + ')');
            }
            QVERIFY2(!entry.isEmpty() && makeMove(user, move.node.c_str(), entry), move.line().c_str());
        }
        QVERIFY(puzzleOf(user).solved());
        QVERIFY2(user.gestures() <= 25, QByteArray::number(user.gestures()));
        QCOMPARE(layoutFaults(user, "puzzle-figure-8"), "");
    }

    // RAFTARIUM_LONG=1 checks the solved state of each puzzle too.
    void everyPuzzleFitsTheWindow() {
        MouseUser user;
        QVERIFY(user.start({"--exercise", "pick-a-leader"}));
        gui::PuzzlePlayer& puzzle = puzzleOf(user);
        for (const exercise::Exercise& one : exercise::builtInExercises()) {
            if (!one.puzzle) continue;
            const QString name = QString::fromStdString(one.name);
            runnerOf(user).open(name);
            QVERIFY(reaches(user, 0));
            while (puzzle.hasMoreHints()) puzzle.showHint();
            QCOMPARE(layoutFaults(user, name), "");
            if (!qEnvironmentVariableIsSet("RAFTARIUM_LONG")) continue;
            int moves = 0;
            for (const exercise::Move& move : one.puzzle->bestSolution()) {
                puzzle.play(move.line().c_str());
                QVERIFY(reaches(user, ++moves));
            }
            QCOMPARE(layoutFaults(user, name + "-solved"), "");
        }
    }
};

}  // namespace puzzle_window_test

using puzzle_window_test::TestPuzzleWindow;
RAFTARIUM_TEST_CLASS(TestPuzzleWindow)
#include "test_puzzle_window.moc"
