// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the shared clock within one process, which plays the supervisor, a node and an observer.
#include "cluster/common/clock/clock_audit.h"
#include "cluster/common/clock/clock_owner.h"
#include "cluster/common/clock/event_horizon.h"
#include "cluster/common/clock/node_slot.h"
#include "cluster/common/clock/timeout.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <future>
#include <set>
#include <unistd.h>

namespace shared_clock_test {

using namespace raftarium;
using base::kMillisecond;
using base::kSecond;
using base::Nanoseconds;

class TestSharedClock : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_directory.emplace();
        m_owner.emplace(clock::ClockOwner::create(path()).value());
        m_owner->takeOver();
        m_reader = clock::ClusterClock::open(path()).value();
    }

    void startsFarFromRealTime() {
        QVERIFY(std::abs(m_reader->monotonicNow() - m_reader->realNow()) > 86'400 * kSecond);
    }

    void advancesAtItsSpeed() {
        const clock::ClockState slow{.clusterNs = 1000, .realNs = 50, .speed = 0.25};
        QCOMPARE(slow.timeAt(450), 1100);
        m_owner->set(true, 4);
        const clock::ClockState state = m_reader->state();
        const Nanoseconds dueNs = state.clusterNs + 8 * kSecond;
        QVERIFY(state.timeAt(m_reader->realTimeAt(dueNs)) >= dueNs);
        QCOMPARE((m_reader->realTimeAt(dueNs) - state.realNs) / kMillisecond, 2000);
    }

    void neverGoesBack() {
        std::atomic<bool> wentBack = false;
        std::jthread reader([&](const std::stop_token& stop) {
            for (Nanoseconds lastNs = 0; !stop.stop_requested();)
                if (const Nanoseconds nowNs = m_reader->monotonicNow(); std::exchange(lastNs, nowNs) > nowNs)
                    wentBack = true;
        });
        for (int change = 0; change < 100'000; ++change) m_owner->set(change % 3 != 0, change % 2 == 0 ? 4 : 0.01);
        reader = {};
        QVERIFY(!wentBack);
    }

    void theAuditsRejectJumpsAndRepeatedStamps() {
        const clock::ClockState running{.clusterNs = 1000, .realNs = 50};
        const auto pausedAt = [](Nanoseconds timeNs) { return clock::ClockState{timeNs, 60, 1, false}; };
        QVERIFY(clock::auditClockChange(running, pausedAt(1010), 60).ok());
        QVERIFY(!clock::auditClockChange(running, pausedAt(1000), 60).ok());
        QVERIFY(clock::auditClockChange(pausedAt(1010), running, 60).ok());
        QVERIFY(!clock::auditClockChange(pausedAt(1010), running, 70).ok());
        QVERIFY(clock::auditHop(5, 5).ok() && !clock::auditHop(5, 4).ok());
        QVERIFY(clock::auditLastStamp(5, 4, true).ok() && !clock::auditLastStamp(5, 4, false).ok());
    }

    void stampsAreUniqueDuringAPause() {
        m_owner->set(false, 1);
        const Nanoseconds pausedNs = m_reader->monotonicNow();
        const auto takeStamps = [](const clock::ClockPtr& from) {
            std::vector<Nanoseconds> stamps(10'000);
            for (Nanoseconds& stamp : stamps) stamp = from->stamp();
            return stamps;
        };
        auto others = std::async(std::launch::async, takeStamps, m_owner->clock());
        const std::vector<Nanoseconds> own = takeStamps(m_reader);
        std::set<Nanoseconds> all(own.begin(), own.end());
        for (const Nanoseconds stamp : others.get()) all.insert(stamp);
        QCOMPARE(all.size(), 20'000U);
        QCOMPARE(m_reader->latest(), *all.rbegin());
        QCOMPARE(m_reader->monotonicNow(), pausedNs);
        QCOMPARE(m_reader->realTimeAt(pausedNs + 1), clock::kNever);
    }

    void aNewSupervisorContinuesTheTime() {
        m_owner->set(false, 0.1);
        m_owner->hopTo(m_reader->monotonicNow() + 3600 * kSecond);
        const Nanoseconds lastNs = m_reader->stamp();
        clock::ClockOwner::create(path())->takeOver();
        QCOMPARE(m_reader->state().rate(), 1.0);
        QVERIFY(m_reader->state().clusterNs >= lastNs);
    }

    void aDamagedFileIsRejectedAndThenReplaced() {
        const QString damaged = m_directory->filePath("damaged");
        QFile file(damaged);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("not a clock");
        file.close();
        const auto opened = clock::ClusterClock::open(damaged.toStdString());
        QVERIFY(!opened.ok());
        QVERIFY(QString::fromStdString(opened.error().text).contains("is not a clock file"));
        QVERIFY(clock::ClockOwner::create(damaged.toStdString()).ok());
        QVERIFY(clock::ClusterClock::open(damaged.toStdString()).ok());
    }

    void aTimeoutWaitsForTheClock() {
        m_owner->set(false, 1);
        const Nanoseconds startNs = m_reader->monotonicNow();
        const clock::Timeout early(*m_reader, 1, [] {}), late(*m_reader, 2, [] {});
        m_owner->hopTo(startNs + 1);
        QTRY_VERIFY(early.expired());
        QVERIFY(!late.expired());
        m_owner->set(true, 1);
        QTRY_VERIFY(late.expired());
    }

    void theHorizonReachesTheLastStampOfAPause() {
        clock::EventHorizon horizon(m_reader);
        m_owner->set(false, 1);
        const Nanoseconds stamp = m_reader->stamp();
        QVERIFY(horizon.stampBefore(2 * kSecond) < stamp);
        QTRY_COMPARE(horizon.stampBefore(10 * kMillisecond), stamp);
    }

    void settlingWaitsForAMessageInASocket() {
        m_owner->set(false, 1);
        const Nanoseconds nowNs = m_reader->monotonicNow();
        clock::NodeSlot node;
        QVERIFY(node.claim(*m_reader, 7).ok());
        node.beginTurn();
        node.endTurn({.dueNs = nowNs + kSecond});
        node.messageSentTo(7);

        int scans = 0;
        const std::vector<int> pids{::getpid()};
        const auto settled = m_owner->settle([&]() -> const std::vector<int>& {
            if (++scans == 3) {
                node.messageQueued();
                node.beginTurn();
                node.endTurn({.dueNs = nowNs + kMillisecond, .visibleEvents = 1});
            }
            return pids;
        });
        QVERIFY(settled.has_value());
        QCOMPARE(settled->nextDueNs, nowNs + kMillisecond);
        QCOMPARE(settled->visibleEvents, 1U);
    }

private:
    std::string path() const { return m_directory->filePath("clock").toStdString(); }

    std::optional<QTemporaryDir> m_directory;
    std::optional<clock::ClockOwner> m_owner;
    clock::ClockPtr m_reader;
};

}  // namespace shared_clock_test

using shared_clock_test::TestSharedClock;
RAFTARIUM_TEST_CLASS(TestSharedClock)
#include "test_shared_clock.moc"
