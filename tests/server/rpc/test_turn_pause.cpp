// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// When the edge thread pauses between two turns, and for how long.

#include "cluster/server/rpc/edge/turn_pause.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

using namespace raftarium;
using rpc::TurnPause;

class TestTurnPause : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_now = base::kSecond;
        m_waited = 0;
        m_pause.emplace([this] { return m_waited; });
    }

    void fewTurnsArePausedAfterNone() {
        for (int i = 0; i < 20; ++i) {
            run(TurnPause::kLook + TurnPause::kKeep, {.gap = 500 * base::kMicrosecond});
            QCOMPARE(m_longest, 0);
        }
    }

    void manyClientsAreServedTogether() {
        run(TurnPause::kLook, {});
        QCOMPARE(m_pause->length(), TurnPause::kShortest + 10 * TurnPause::kEachConnection);
        for (int i = 0; i < 20; ++i) {
            run(TurnPause::kLook, {});
            QVERIFY(m_longest > 0);
        }
    }

    // Each turn it reads the same: one client waits for each answer.
    void clientsThatOnlyWaitLongerAreLeftInPeace() {
        const Load load{.connections = 2, .waitsForAnswers = true};
        base::Nanoseconds paused = 0;
        run(TurnPause::kLook, load);
        QVERIFY(m_pause->length() > 0);
        for (const base::Nanoseconds end = m_now + 20 * base::kSecond; m_now < end;) {
            run(base::kMillisecond, load);
            if (m_pause->length() > 0) paused += base::kMillisecond;
        }
        QVERIFY2(paused < base::kSecond, qPrintable(QString::number(paused)));
        // They are many now.
        run(2 * TurnPause::kGivenUpMax, {});
        QVERIFY(m_longest > 0);
    }

    void thePauseGrowsWithTheConnections_data() {
        QTest::addColumn<int>("connections");
        QTest::addColumn<int>("share");
        QTest::addColumn<base::Nanoseconds>("pause");
        const auto pause = [](int connections) {
            return TurnPause::kShortest + connections * TurnPause::kEachConnection;
        };
        QTest::newRow("a client alone") << 1 << 50 << base::Nanoseconds{0};
        QTest::newRow("two") << 2 << 25 << pause(2);
        QTest::newRow("ten") << 10 << 25 << pause(10);
        QTest::newRow("ten, and processors very short") << 10 << 50 << 2 * pause(10);
        QTest::newRow("a thousand") << 1000 << 25 << TurnPause::kLongest;
    }
    void thePauseGrowsWithTheConnections() {
        QFETCH(int, connections);
        QFETCH(int, share);
        run(TurnPause::kLook, {.gap = 500 * base::kMicrosecond, .share = share, .connections = connections});
        QTEST(m_pause->length(), "pause");
    }

    void whileItLooksThereIsNoPause() {
        const Load load{.share = 50};
        run(TurnPause::kLook, load);
        QVERIFY(m_pause->length() > 0);
        run(TurnPause::kKeep - base::kMillisecond, {});
        QVERIFY(m_pause->length() > 0);  // that it waits less now comes of the pauses
        run(2 * base::kMillisecond, {});
        QCOMPARE(m_pause->length(), 0);
    }

    void whenTheLoadIsOverThePausesAre() {
        run(TurnPause::kLook, {.share = 50});
        m_now += base::kSecond;  // nobody came
        m_pause->turn(m_now);
        QCOMPARE(m_pause->length(), 0);
        run(TurnPause::kLook, {.gap = base::kMillisecond, .connections = 1});
        QCOMPARE(m_pause->length(), 0);
    }

    void theSystemSaysHowLongAThreadWaited() {
        rpc::ProcessorWait wait;
        const base::Nanoseconds before = wait.total();
        QVERIFY(before >= 0);
        QVERIFY(wait.total() >= before);
    }

private:
    struct Load {
        base::Nanoseconds gap = 20 * base::kMicrosecond;  // between two turns without pauses
        int share = 0;  // per cent of the time for which the thread waits for a processor
        int connections = 10;
        bool waitsForAnswers = false;  // else as much comes in a pause as without one
    };
    void run(base::Nanoseconds length, const Load& load) {
        std::vector<std::uint32_t> seen(static_cast<std::size_t>(load.connections));
        m_longest = 0;
        for (const base::Nanoseconds end = m_now + length; m_now < end;) {
            m_pause->turn(m_now);
            for (std::uint32_t& one : seen) m_pause->arrived(one);
            const base::Nanoseconds took = load.gap + m_pause->length();
            m_pause->read(load.waitsForAnswers ? 100 : static_cast<std::size_t>(took / 100));
            m_now += took;
            m_waited += took * load.share / 100;
            m_longest = std::max(m_longest, m_pause->length());
        }
        m_pause->turn(m_now);
    }

    base::Nanoseconds m_longest = 0;  // pause of the last run
    base::Nanoseconds m_now = 0, m_waited = 0;
    std::optional<TurnPause> m_pause;
};

RAFTARIUM_TEST_CLASS(TestTurnPause)
#include "test_turn_pause.moc"
