// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how puzzle files and moves are parsed, and that the built-in puzzles are complete.
#include "cluster/teaching/exercise/exercise_file.h"
#include "tests/runner/test_class.h"

#include <QRegularExpression>
#include <QTest>

using namespace raftarium;

class TestPuzzleFile : public QObject {
    Q_OBJECT
private slots:
    void movesHaveOneSpelling_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("line");
        QTest::newRow("case and spaces") << "  Kill   N2\r"
                                         << "kill n2";
        QTest::newRow("the rest of a partition") << "partition n4,n2"
                                                 << "partition n1,n3,n5 n2,n4";
        QTest::newRow("three groups") << "partition n5 n1,n2,"
                                      << "partition n1,n2 n3,n4 n5";
        QTest::newRow("a cut") << "cut n3 n1"
                               << "cut n1 n3";
        QTest::newRow("a link") << "deliver n1 n2"
                                << "deliver n1 n2";
        QTest::newRow("a quoted value") << "at n1 put x \"a b\""
                                        << "at n1 put x 'a b'";
        QTest::newRow("an answer") << "answer 03"
                                   << "answer 3";
    }
    void movesHaveOneSpelling() {
        QFETCH(QString, typed);
        QFETCH(QString, line);
        for (const QString& text : {typed, line}) {
            const auto move = exercise::Move::parse(text.toStdString(), 5);
            QVERIFY2(move.ok(), move ? "" : move.error().text.c_str());
            QCOMPARE(QString::fromStdString(move->line()), line);
        }
    }

    void errorsAreReported_data() {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char* from, const char* to, const char* problem) {
            QTest::newRow(problem) << from << to << problem;
        };
        row("turns: true", "turns: false", "x.yaml:6: only a puzzle can have \"moves\"");
        row("moves: [kill, 'timeout n2,n3', put x 1]", "moves: []", "a puzzle needs \"moves\"");
        row("[kill,", "[murder,", "x.yaml:6: unknown move \"murder\"");
        row("[kill,", "[kill n1 n2,", "\"n2\" is unexpected");
        row("[kill,", "[{say: Die},", "needs \"do\" and \"say\"");
        row("[kill,", "[{do: kill, say: Die},", "only a client's request can have a label");
        row("[kill,", "[add, partition,", "cannot have partition");
        row("[kill,", "[promote n4,", "unknown node \"n4\"");
        row("put x 1]", "put x]", "usage: at NODE put KEY VALUE");
        row("[isolate n1]", "[isolate n4]", "x.yaml:5: unknown node \"n4\"; the nodes are n1, n2, n3");
        row("[isolate n1]", "[{do: [kill n1]}]", "x.yaml:5: in a puzzle, write a list of moves");
        row("[isolate n1]", "['partition n1,n2,n3']", "at least two groups");
        row("[isolate n1]", "['partition n1,n2 n2']", "n2 is listed twice");
        row("[isolate n1]", "[at n1 fill d 1 1]", "unknown request \"fill\"");
        row("[[timeout n2]]", "[[timeout n1]]", "x.yaml:8: \"timeout n1\" is not among this puzzle's \"moves\"");
        row("[[timeout n2]]", "[timeout n2]", "x.yaml:8: in a puzzle, write a list of moves");
        row("lesson: election", "lesson: elections", "unknown lesson \"elections\"");
        row("lesson: election", "forbidden: [kill]", "a puzzle cannot have \"forbidden\"");
        row("nodes: 3", "nodes: 3, pace: etcd", "always runs at the classroom pace");
        row("when: leader == n2", "answers: [{say: A}, {say: B}]", "needs one right answer");
    }
    void errorsAreReported() {
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, problem);
        QVERIFY(parse(m_text).ok() && m_text.contains(from));
        const auto parsed = parse(QString(m_text).replace(from, to));
        QVERIFY(!parsed.ok());
        QVERIFY2(QString::fromStdString(parsed.error().text).contains(problem), parsed.error().text.c_str());
    }

    void onlyThePreparedStateIdentifiesIt() {
        const std::string fingerprint = parse(m_text)->fingerprint;
        QCOMPARE(parse(QString(m_text).replace("[isolate n1]", "['Isolate  N1']"))->fingerprint, fingerprint);
        QCOMPARE(parse(QString(m_text).replace("solutions: [[timeout n2]]", ""))->fingerprint, fingerprint);
        QVERIFY(parse(QString(m_text).replace("[isolate n1]", "[kill n1]"))->fingerprint != fingerprint);
        QVERIFY(parse(QString(m_text).replace("[kill,", "[kill, deliver,"))->fingerprint != fingerprint);
    }

    void theBuiltInPuzzlesAreComplete() {
        int number = 0, withoutRule = 0, withQuestion = 0;
        for (const exercise::Exercise& one : exercise::builtInExercises()) {
            if (!one.puzzle) continue;
            const exercise::Puzzle& puzzle = *one.puzzle;
            QCOMPARE(puzzle.number, ++number);
            QVERIFY2(!one.hints.empty() && !puzzle.lesson.empty(), one.name.c_str());
            QVERIFY2(one.task.in(base::kChinese) != one.task.en, one.name.c_str());
            QCOMPARE(QString::fromStdString(puzzle.point.en).count(QRegularExpression("\\.( |$)")), 2);
            withoutRule += one.cluster.missingRule.empty() ? 0 : 1;
            withQuestion += one.goals.back().answers.empty() ? 0 : 1;
        }
        QCOMPARE(number, 17);
        QCOMPARE(std::ssize(exercise::puzzleFiles()), 17);
        QCOMPARE(withoutRule, 2);
        QCOMPARE(withQuestion, 1);
    }

private:
    static base::Result<exercise::Exercise> parse(const QString& text) {
        return exercise::parseExercise(text.toStdString(), "x.yaml", "x");
    }

    const QString m_text =
        "turns: true\ntitle: T\ntask: T\ncluster: {nodes: 3}\nprepare: [isolate n1]\n"
        "moves: [kill, 'timeout n2,n3', put x 1]\ngoals: [{say: G, when: leader == n2}]\nsolutions: [[timeout n2]]\n"
        "lesson: election\n";
};

RAFTARIUM_TEST_CLASS(TestPuzzleFile)
#include "test_puzzle_file.moc"
