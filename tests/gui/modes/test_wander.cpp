// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test walks through the window's commands and modes at random. RAFTARIUM_MOVES sets the number of moves, and
// RAFTARIUM_SEED the first seed. Each seed starts a new app.
#include "tests/gui/modes/wanderer.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/exercise/released_recordings.h"

#include <csignal>
#include <malloc.h>
#include <unistd.h>

namespace raftarium::test {

class TestWander : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        mallopt(M_PERTURB, 0xA5);                         // so that a use of freed memory crashes
        std::signal(SIGALRM, [](int) { std::abort(); });  // Qt Test then prints the stacks
    }

    void nothingBreaks_data() {
        constexpr int kMovesPerSeed = 250;
        QTest::addColumn<int>("seed");
        QTest::addColumn<int>("moves");
        int seed = std::max(1, qEnvironmentVariableIntValue("RAFTARIUM_SEED"));
        for (int left = totalMoves(); left > 0; left -= kMovesPerSeed, ++seed)
            QTest::addRow("RAFTARIUM_SEED=%d", seed) << seed << std::min(left, kMovesPerSeed);
    }
    void nothingBreaks() {
        QFETCH(int, seed);
        QFETCH(int, moves);
        qInfo("The moves follow.");
        ModeUser user;
        QVERIFY(user.begin(QString::fromStdString(exercise::fixtures::pathOf("split-vote"))));
        if (seed % 2 == 0) user.session().settings()->setLanguage("zh_CN");
        WanderChecks checks(user);
        {
            Wanderer wanderer(user, checks, static_cast<unsigned>(seed));
            for (int done = 0; done < moves && checks.findings().isEmpty(); ++done) {
                alarm(2 * gui::kWithinMs / 1000);  // ends the test if the window hangs
                wanderer.move();
            }
            for (const auto& [name, count] : wanderer.coverage()) m_coverage[name] += count;
        }
        user.content().disconnect(&checks);
        user.quit();
        checks.checkProcesses({});
        alarm(0);
        QVERIFY2(checks.findings().isEmpty(), qPrintable(checks.findings().join('\n')));
    }

    void cleanupTestCase() {
        QStringList missed;
        for (const auto& [name, count] : m_coverage)
            if (count == 0) missed << name;
        qInfo().noquote() << "Not tried, of" << m_coverage.size() << "commands and transitions:" << missed.join(' ');
        if (totalMoves() >= 10'000) QCOMPARE(missed, QStringList{"quit"});
    }

private:
    static int totalMoves() {
        const int moves = qEnvironmentVariableIntValue("RAFTARIUM_MOVES");
        return moves > 0 ? moves : qEnvironmentVariableIsEmpty("RAFTARIUM_LONG") ? 120 : 1000;
    }

    Coverage m_coverage;
};

}  // namespace raftarium::test

using raftarium::test::TestWander;
RAFTARIUM_TEST_CLASS(TestWander)
#include "test_wander.moc"
