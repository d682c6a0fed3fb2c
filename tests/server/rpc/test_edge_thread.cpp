// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The edge thread: which thread runs what, timers, descriptors.

#include "cluster/server/rpc/edge/edge_thread.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <condition_variable>
#include <future>
#include <mutex>
#include <optional>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>
#include <vector>

using namespace raftarium;

namespace {

// What ran, in order, and where.
class Steps {
public:
    void add(int number) {
        const std::lock_guard lock(m_mutex);
        m_ran.push_back(number);
        m_threads.push_back(std::this_thread::get_id());
        m_changed.notify_all();
    }
    bool waitFor(std::size_t count) {
        std::unique_lock lock(m_mutex);
        return m_changed.wait_for(lock, std::chrono::seconds(30), [&] { return m_ran.size() >= count; });
    }
    std::vector<int> ran() const {
        const std::lock_guard lock(m_mutex);
        return m_ran;
    }
    std::size_t ranOn(std::thread::id thread) const {
        const std::lock_guard lock(m_mutex);
        return static_cast<std::size_t>(std::count(m_threads.begin(), m_threads.end(), thread));
    }

private:
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    std::vector<int> m_ran;
    std::vector<std::thread::id> m_threads;
};

class Step final : public rpc::Task {
public:
    Step(Steps& record, int number) : m_record(record), m_number(number) {}
    void run() override { m_record.add(m_number); }

private:
    Steps& m_record;
    int m_number;
};

// A socket of which the edge thread polls one end.
class Pair final : public rpc::Polled {
public:
    explicit Pair(rpc::EdgeThread& edge) : m_edge(edge) {
        if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, m_ends) != 0) qFatal("socketpair");
        m_edge.runAndWait([this] { m_edge.poll(m_ends[0], *this, EPOLLIN); });
    }
    ~Pair() override {
        m_edge.runAndWait([this] { m_edge.unpoll(m_ends[0]); });
        close(m_ends[0]);
        close(m_ends[1]);
    }
    void ready(std::uint32_t) override {
        char buffer[64];
        const ssize_t count = read(m_ends[0], buffer, sizeof buffer);
        for (ssize_t i = 0; i < count; ++i) record.add(buffer[i]);
    }
    void send(char byte) { QCOMPARE(write(m_ends[1], &byte, 1), ssize_t{1}); }
    Steps record;

private:
    rpc::EdgeThread& m_edge;
    int m_ends[2] = {-1, -1};
};

}  // namespace

class TestEdgeThread : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_edge.emplace("edge");
        m_edge->start();
    }
    void cleanup() {
        m_edge->stop();
        m_edge.reset();
    }

    void postedTasksRunInOrder() {
        Steps record;
        std::vector<Step> tasks;
        for (int i = 0; i < 1000; ++i) tasks.emplace_back(record, i);
        for (Step& task : tasks) m_edge->post(task);
        QVERIFY(record.waitFor(1000));
        const std::vector<int> ran = record.ran();
        QVERIFY(std::is_sorted(ran.begin(), ran.end()));
        QCOMPARE(record.ranOn(std::this_thread::get_id()), std::size_t{0});
    }

    void workIsWaitedFor() {
        bool onThread = false;
        m_edge->runAndWait([&] { onThread = m_edge->onThread(); });
        QVERIFY(onThread);
        QVERIFY(!m_edge->onThread());
    }

    void timersRunInTheOrderOfTheirTimes() {
        Steps record;
        rpc::EdgeTimer late(*m_edge), early(*m_edge), stopped(*m_edge), again(*m_edge);
        m_edge->runAndWait([&] {
            late.start(20 * base::kMillisecond, [&] { record.add(2); });
            early.start(5 * base::kMillisecond, [&] { record.add(1); });
            stopped.start(base::kMillisecond, [&] { record.add(9); });
            stopped.stop();
            again.start(base::kMillisecond, [&] { record.add(9); });
            again.start(30 * base::kMillisecond, [&] { record.add(3); });
        });
        QVERIFY(record.waitFor(3));
        QCOMPARE(record.ran(), (std::vector<int>{1, 2, 3}));
        m_edge->runAndWait([&] { QVERIFY(!late.pending() && !stopped.pending()); });
    }

    void descriptorsAreRead() {
        Pair pair(*m_edge);
        for (char byte = 1; byte < 100; ++byte) {
            pair.send(byte);
            QVERIFY(pair.record.waitFor(static_cast<std::size_t>(byte)));
        }
        QCOMPARE(pair.record.ran().back(), 99);
    }

    // A descriptor's number is used again at once.
    void eventsForAClosedDescriptorAreDropped() {
        for (int i = 0; i < 200; ++i) {
            Pair first(*m_edge);
            first.send(1);
            QVERIFY(first.record.waitFor(1));
        }
    }

    void workAtTheEndOfATurnRunsOnceAndMayAskAgain() {
        Steps record;
        Step second(record, 2);
        class First final : public rpc::Task {
        public:
            First(rpc::EdgeThread& edge, Steps& record, Task& next) : m_edge(edge), m_record(record), m_next(next) {}
            void run() override {
                m_record.add(1);
                m_edge.atTurnEnd(m_next);
            }

        private:
            rpc::EdgeThread& m_edge;
            Steps& m_record;
            Task& m_next;
        } first(*m_edge, record, second);
        m_edge->runAndWait([&] { m_edge->atTurnEnd(first); });
        QVERIFY(record.waitFor(2));
        m_edge->runAndWait([] {});
        QCOMPARE(record.ran(), (std::vector<int>{1, 2}));
    }

    void whatWasPostedBeforeTheEndStillRuns() {
        Steps record;
        std::vector<Step> tasks;
        for (int i = 0; i < 100; ++i) tasks.emplace_back(record, i);
        for (Step& task : tasks) m_edge->post(task);
        m_edge->stop();
        QCOMPARE(record.ran().size(), std::size_t{100});
    }

private:
    std::optional<rpc::EdgeThread> m_edge;
};

RAFTARIUM_TEST_CLASS(TestEdgeThread)
#include "test_edge_thread.moc"
