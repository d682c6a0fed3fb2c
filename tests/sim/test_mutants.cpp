// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The proof of the checkers: each seeded bug of the core (cluster/server/raft/mutant.h) is seen by a transcript, by a
// directed scenario, or by a simulation within a bounded number of seeds, and the core without a bug by none. The
// quickest check that sees a bug is enough; with RAFTARIUM_MUTANTS=all (./dev sim --mutants) it prints which checks see
// which bug.
#include "cluster/server/raft/mutant.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <functional>
#include <map>
#include <utility>

using raftarium::raft::Mutant;

namespace {

constexpr int kCoreSeeds = 20'000;  // the rarest is seen near 12,000
constexpr int kClusterSeeds = 20;
// A little before the first seed that is known to show a bug which nothing quicker sees. It is tried from there first.
constexpr int kStretch = 30;
const std::map<int, int> kKnownNear{{static_cast<int>(Mutant::commitOldTermByCount), 2'520},
                                    {static_cast<int>(Mutant::commitBeyondMatch), 5'890}};

bool isWhole() { return qEnvironmentVariable("RAFTARIUM_MUTANTS") == "all"; }

// The number of seeds for the core without a bug, which test_raft_simulation and simulate_seeds run as well.
int soundCoreSeeds() {
    if (isWhole()) return kCoreSeeds;
    return qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 1'000 : 200;
}

// The line that tells the check, empty if none saw anything.
QString caughtBy(int mutant, const QString& kind, const QString& argument, int from = 1) {
    QProcess run;
    run.setProcessChannelMode(QProcess::MergedChannels);
    run.start(raftarium::test::buildPath("tests/mutant_run"),
              {QString::number(mutant), kind, argument, QString::number(from)});
    if (!run.waitForFinished(-1) || run.exitStatus() != QProcess::NormalExit) return "the run itself: it crashed";
    if (run.exitCode() == 0) return {};
    const QString output = QString::fromUtf8(run.readAll());
    const auto found = QRegularExpression("^caught by (.*)$", QRegularExpression::MultilineOption).match(output);
    return found.hasMatch() ? found.captured(1).left(150) : "the run itself: " + output.right(150);
}

QStringList transcriptFolders() {
    QStringList folders{raftarium::test::sourcePath("tests/server/raft/testdata")};
    const QString named = qEnvironmentVariable("RAFTARIUM_CONFORMANCE_DIR");
    const QString given = named.isEmpty() ? raftarium::test::sourcePath("../shared/conformance") : named;
    if (QDir(given + "/raft").exists()) folders << given;
    return folders;
}

QString caughtByTranscripts(int mutant) {
    for (const QString& folder : transcriptFolders()) {
        const QString found = caughtBy(mutant, "transcripts", folder);
        if (!found.isEmpty()) return found;
    }
    return {};
}

QString caughtByCores(int mutant) {
    const auto near = kKnownNear.find(mutant);
    const QString seen =
        near == kKnownNear.end() ? QString() : caughtBy(mutant, "core", QString::number(kStretch), near->second);
    return seen.isEmpty() ? caughtBy(mutant, "core", QString::number(kCoreSeeds)) : seen;
}

}  // namespace

class TestMutants : public QObject {
    Q_OBJECT
private slots:
    void theCoreItselfPasses() {
        QCOMPARE(caughtByTranscripts(0), QString());
        QCOMPARE(caughtBy(0, "scenarios", "all"), QString());
        QCOMPARE(caughtBy(0, "core", QString::number(soundCoreSeeds())), QString());
        for (const auto& [mutant, from] : kKnownNear)
            QCOMPARE(caughtBy(0, "core", QString::number(kStretch), from), QString());
        QCOMPARE(caughtBy(0, "cluster", QString::number(kClusterSeeds)), QString());
    }

    void eachIsSeen_data() {
        QTest::addColumn<int>("mutant");
        QFile header(raftarium::test::sourcePath("cluster/server/raft/mutant.h"));
        QVERIFY(header.open(QIODevice::ReadOnly));
        auto names = QRegularExpression("^    (\\w+) = (\\d+),", QRegularExpression::MultilineOption)
                         .globalMatch(QString::fromUtf8(header.readAll()));
        int count = 0;
        while (names.hasNext()) {
            const auto name = names.next();
            const int mutant = name.captured(2).toInt();
            if (mutant == 0) continue;
            QTest::newRow(qPrintable(name.captured(2) + ' ' + name.captured(1))) << mutant;
            ++count;
        }
        QCOMPARE(count, raftarium::raft::kMutantCount);
    }
    void eachIsSeen() {
        QFETCH(int, mutant);
        std::pair<const char*, std::function<QString()>> checks[] = {
            {"transcripts", [&] { return caughtByTranscripts(mutant); }},
            {"scenarios", [&] { return caughtBy(mutant, "scenarios", "all"); }},
            {"clusters", [&] { return caughtBy(mutant, "cluster", QString::number(kClusterSeeds)); }},
            {"cores", [&] { return caughtByCores(mutant); }},
        };
        if (kKnownNear.contains(mutant)) std::swap(checks[2], checks[3]);  // the clusters miss these bugs
        bool seen = false;
        for (const auto& [name, check] : checks) {
            if (seen && !isWhole()) break;
            const QString found = check();
            QVERIFY2(!found.startsWith("the run itself"), qPrintable(found));
            qInfo("%s: %s", name, qPrintable(found.isEmpty() ? "-" : found));
            seen = seen || !found.isEmpty();
        }
        QVERIFY2(seen, "nothing saw it");
    }
};

RAFTARIUM_TEST_CLASS(TestMutants)
#include "test_mutants.moc"
