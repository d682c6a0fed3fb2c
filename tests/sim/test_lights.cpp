// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The lights of the app, which know telemetry alone, over simulated clusters under faults: sound members keep all
// properties, and a seeded bug (cluster/server/raft/mutant.h) turns the light red that stands for what it breaks.
// tests/e2e/cluster_lights does the same on real processes.
#include "cluster/server/raft/mutant.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QTest>

using raftarium::raft::Mutant;

class TestLights : public QObject {
    Q_OBJECT
private slots:
    void soundMembersKeepAll() {
        QCOMPARE(seenBy(Mutant::none, 1, qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 100 : 10), QString());
    }

    void eachBugTurnsItsLightRed_data() {
        QTest::addColumn<int>("mutant");
        QTest::addColumn<int>("from");
        QTest::addColumn<QString>("light");
        // `from`: the first seed to try, a little before one that is known to do.
        const auto row = [](const char* name, Mutant mutant, int from, const char* light) {
            QTest::newRow(name) << static_cast<int>(mutant) << from << QString(light);
        };
        row("votes twice", Mutant::voteTwice, 1, "election safety");
        row("counts copies of an old term", Mutant::commitOldTermByCount, 1, "leader completeness");
        row("votes for an older log", Mutant::skipVoteLogCheck, 1, "leader completeness");
        row("cuts without a conflict", Mutant::truncateWithoutConflict, 1, "leader completeness");
        row("counts learners", Mutant::countLearners, 198, "leader completeness");
        row("applies before the commit", Mutant::applyBeforeCommit, 1, "state machine safety");
        row("reads without a quorum", Mutant::readWithoutQuorum, 10, "linearizability");
        row("forgets its vote", Mutant::forgetVote, 650, "election safety");
        row("leads on in a higher term", Mutant::keepLeadingOnHigherTerm, 1, "election safety");
        row("reads before its term's first commit", Mutant::staleReadIndex, 19, "linearizability");
        row("takes any entry before an append", Mutant::skipPrevTermCheck, 12, "log matching");
    }
    void eachBugTurnsItsLightRed() {
        QFETCH(int, mutant);
        QFETCH(int, from);
        QFETCH(QString, light);
        const QString seen = seenBy(static_cast<Mutant>(mutant), from, 300);
        qInfo("%s", qPrintable(seen));
        QVERIFY2(seen.startsWith("caught by " + light + ','), qPrintable(seen));
    }

private:
    // The line that names the light; empty if all stayed as they should.
    static QString seenBy(Mutant mutant, int from, int seeds) {
        QProcess run;
        run.start(raftarium::test::buildPath("tests/mutant_run"),
                  {QString::number(static_cast<int>(mutant)), "lights", QString::number(seeds), QString::number(from)});
        if (!run.waitForFinished(-1) || run.exitStatus() != QProcess::NormalExit) return "it crashed";
        return run.exitCode() == 0 ? QString() : QString::fromUtf8(run.readAllStandardOutput()).trimmed();
    }
};

RAFTARIUM_TEST_CLASS(TestLights)
#include "test_lights.moc"
