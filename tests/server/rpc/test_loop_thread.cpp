// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The two threads that can run the raft loop: the node's own, and the edge's. Both keep the promises of LoopThread.

#include "cluster/server/node/loop/inbox.h"
#include "cluster/server/node/loop/own_thread.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <atomic>
#include <future>
#include <limits>
#include <memory>
#include <thread>

using namespace raftarium;

namespace {

// A loop that only counts: what the inbox brought, its steps, and whether it slept when it should not have.
class CountingLoop final : public node::LoopSteps {
public:
    explicit CountingLoop(node::LoopThread& thread) : m_thread(thread) {}

    base::Nanoseconds step() override {
        node::InboxBatch batch;
        if (m_inbox.take(batch)) taken += static_cast<int>(batch.calls.size());
        if (runner.exchange(std::this_thread::get_id()) != std::this_thread::get_id() && steps > 0) ++strangers;
        ++steps;
        return nextDue.exchange(kLate);
    }
    bool hasWork() const override { return !m_inbox.empty(); }
    bool maySleep() override { return m_inbox.maySleep(); }
    void ended() override { hasEnded = true; }

    bool bring() {
        return m_inbox.call([](node::RaftLoop&) {});
    }

    static constexpr base::Nanoseconds kLate = std::numeric_limits<base::Nanoseconds>::max();
    std::atomic<int> steps{0}, taken{0}, strangers{0};
    std::atomic<bool> hasEnded{false};
    std::atomic<base::Nanoseconds> nextDue{kLate};
    std::atomic<std::thread::id> runner{};

private:
    node::LoopThread& m_thread;
    node::Inbox m_inbox{[this] { m_thread.wake(); }};
};

}  // namespace

class TestLoopThread : public QObject {
    Q_OBJECT
private slots:
    void theFirstStepNeedsNoReason_data() { threads(); }
    void theFirstStepNeedsNoReason() {
        begin();
        QTRY_COMPARE(m_loop->steps.load(), 1);
        end();
        QVERIFY(m_loop->hasEnded);
    }

    void whatIsBroughtWakesTheLoop_data() { threads(); }
    void whatIsBroughtWakesTheLoop() {
        begin();
        for (int i = 1; i <= 2000; ++i) {
            QVERIFY(m_loop->bring());
            // Sometimes it sleeps by then, sometimes it is about to.
            if (i % 3 == 0) QVERIFY(isTaken(i));
        }
        QVERIFY(isTaken(2000));
        end();
        QCOMPARE(m_loop->strangers.load(), 0);
    }

    void aStepRunsWhenItIsDue_data() { threads(); }
    void aStepRunsWhenItIsDue() {
        m_due = base::SystemClock().monotonicNow() + 20 * base::kMillisecond;
        begin();
        QTRY_COMPARE(m_loop->steps.load(), 2);
        QVERIFY(base::SystemClock().monotonicNow() >= m_due);
        end();
    }

    // A handler of the edge hands a request over: the step is in the same turn, and handlers that go on come after it.
    void theEdgeStepsInTheTurnOfARequest() {
        rpc::EdgeThread edge("edge");
        edge.start();
        CountingLoop loop(edge);
        edge.begin(loop);
        QTRY_COMPARE(loop.steps.load(), 1);
        edge.runAndWait([] {});  // that turn is over
        std::promise<int> answered;
        edge.post([&] {
            loop.bring();
            edge.post([&] { answered.set_value(loop.taken); });
        });
        QCOMPARE(answered.get_future().get(), 1);
        edge.runAndWait([&] { QCOMPARE(loop.runner.load(), std::this_thread::get_id()); });
        edge.end();
        edge.stop();
    }

    // Calls are still answered by the edge while a node stops.
    void theEdgeGoesOnWithoutTheLoop() {
        rpc::EdgeThread edge("edge");
        edge.start();
        CountingLoop loop(edge);
        edge.begin(loop);
        edge.end();
        QVERIFY(loop.hasEnded);
        const int steps = loop.steps;
        bool ran = false;
        edge.runAndWait([&] { ran = true; });
        QVERIFY(ran);
        QCOMPARE(loop.steps.load(), steps);
        edge.stop();
    }

private:
    static void threads() {
        QTest::addColumn<bool>("edge");
        QTest::newRow("of the node") << false;
        QTest::newRow("of the edge") << true;
    }
    void begin() {
        QFETCH(bool, edge);
        if (edge) {
            m_edge = std::make_unique<rpc::EdgeThread>("edge");
            m_edge->start();
        } else {
            m_own = std::make_unique<node::OwnThread>();
        }
        node::LoopThread& thread = edge ? static_cast<node::LoopThread&>(*m_edge) : *m_own;
        m_loop = std::make_unique<CountingLoop>(thread);
        if (m_due != 0) m_loop->nextDue = m_due;
        thread.begin(*m_loop);
    }
    bool isTaken(int count) const {
        const base::SystemClock clock;
        const base::Nanoseconds giveUp = clock.monotonicNow() + 60 * base::kSecond;
        while (m_loop->taken < count && clock.monotonicNow() < giveUp) std::this_thread::yield();
        return m_loop->taken == count;
    }
    void end() {
        if (m_own) m_own->end();
        if (m_edge) {
            m_edge->end();
            m_edge->stop();
        }
        m_own.reset();
        m_edge.reset();
        m_due = 0;
    }

    std::unique_ptr<node::OwnThread> m_own;
    std::unique_ptr<rpc::EdgeThread> m_edge;
    std::unique_ptr<CountingLoop> m_loop;
    base::Nanoseconds m_due = 0;
};

RAFTARIUM_TEST_CLASS(TestLoopThread)
#include "test_loop_thread.moc"
