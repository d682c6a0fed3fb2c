// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how exercise files are parsed and how errors in them are reported.
#include "cluster/teaching/exercise/exercise_file.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

class TestExerciseFile : public QObject {
    Q_OBJECT
private slots:
    void errorsAreReported_data() {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("problem");
        QTest::newRow("unknown name") << "!= old"
                                      << "!= olt"
                                      << "x.yaml:6: unknown name \"olt\"";
        QTest::newRow("no condition") << ", when: leader != old"
                                      << ""
                                      << "x.yaml:6: \"when\" is missing";
        QTest::newRow("no goals") << "goals"
                                  << "never"
                                  << "needs \"goals\"";
        QTest::newRow("unknown verb") << "[kill]"
                                      << "[murder]"
                                      << "x.yaml:7: cannot forbid \"murder\"";
        QTest::newRow("no steps") << "[{do: [put x 1]}]"
                                  << "put x 1"
                                  << "x.yaml:4: expected a list of steps";
        QTest::newRow("a question") << "{do:"
                                    << "{ask: Why, do:"
                                    << "x.yaml:4: a step of an exercise has an unknown key \"ask\"";
        QTest::newRow("a file elsewhere") << "put x 1"
                                          << "at n1 save ../x.db as bytes"
                                          << "x.yaml:4:";
    }
    void impossibleNamesAreWarnings() {
        for (const char* condition : {"roles('Leader') == 2", "role(n9) == 'leader'", "not 'done' == outcome('bob')",
                                      "process(n1) != 'runing'", "leader == 'N1'", "commit(1) > 0"})
            QVERIFY2(changed("leader != old", condition).value().warnings.starts_with("x.yaml:6: warning: "),
                     condition);
        for (const char* condition : {"role(old) == 'pre-candidate'", "outcome('n9') == ''", "follower(2) != n1"})
            QCOMPARE(changed("leader != old", condition).value().warnings, "");
        for (const exercise::Exercise& builtIn : exercise::builtInExercises()) QCOMPARE(builtIn.warnings, "");
    }
    void aLongConditionIsRejectedBriefly() {
        for (const QString link : {"+1", " or 1", "*(1 and 1)"}) {
            QVERIFY(changed("leader != old", "1" + link.repeated(500)));
            const std::string error = changed("leader != old", "1" + link.repeated(60'000)).error().text;
            QVERIFY(error.ends_with("at most 1000 operators") && error.size() < 500);
        }
    }
    void errorsAreReported() {
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, problem);
        const auto read = changed(from, to);
        QVERIFY(!read);
        QVERIFY2(QString::fromStdString(read.error().text).contains(problem), read.error().text.c_str());
    }

    void theFingerprintCoversClusterAndPreparation() {
        const std::string plain = changed("", "")->fingerprint;
        QCOMPARE(changed("\n", "  # note\r\n")->fingerprint, plain);
        QCOMPARE(changed("\n", "\r")->fingerprint, plain);
        QCOMPARE(changed("say: Another", "points: 5, say: Somebody")->fingerprint, plain);
        QVERIFY(changed("nodes: 3", "nodes: 5")->fingerprint != plain);
        QVERIFY(changed("put x 1", "put x 2")->fingerprint != plain);
    }

private:
    static base::Result<exercise::Exercise> changed(const QString& from, const QString& to) {
        QString text =
            "title: Lead\ntask: Change it\ncluster: {nodes: 3}\nprepare: [{do: [put x 1]}]\n"
            "remember: {old: leader}\ngoals: [{say: Another, when: leader != old}]\nforbidden: [kill]\n";
        return exercise::parseExercise(text.replace(from, to).toStdString(), "x.yaml", "x");
    }
};

RAFTARIUM_TEST_CLASS(TestExerciseFile)
#include "test_exercise_file.moc"
