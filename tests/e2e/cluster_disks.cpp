// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A slow and a failing disk under one node of three: a majority commits without it, and a node whose disk refuses a
// sync ends and says why.
#include "cluster/control/feed/event_order.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/observe/cluster_state.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

using namespace raftarium;

class ClusterDisks : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_fixture = std::make_unique<e2e::ClusterFixture>();
        VERIFY_EMPTY(m_fixture->start(3));
        auto joined = control::joinCluster("demo");
        VERIFY_OK(joined);
        m_order.emplace();
        control::LiveFeed::Observer observer = m_order->observer();
        m_feed = std::make_unique<control::LiveFeed>(std::move(*joined), std::move(observer));
        m_leader = m_fixture->awaitLeader(m_fixture->names());
        QVERIFY(!m_leader.empty());
        m_follower = m_fixture->others({m_leader}).front();
        QVERIFY(m_fixture->putSome(m_leader, 2));
    }
    void cleanup() {
        if (QTest::currentTestFailed()) m_fixture->showLogs();
        m_feed.reset();
        m_fixture.reset();
        m_state = {};
    }

    void aMajorityCommitsWithoutTheSlowOne() {
        // Longer than the test takes: whatever is answered was answered without this disk.
        VERIFY_OK(m_fixture->cluster->apply(control::SlowDisk{m_follower, 60'000}));
        QVERIFY(seen([&] { return nodeOf(m_follower).disk.syncDelayNs == 60'000'000'000; }));
        QCOMPARE(diskOf(m_follower).syncDelayNs, 60'000'000'000);
        QVERIFY(m_fixture->putSome(m_leader, 5));
        QVERIFY(seen([&] {
            const observe::LogView& log = nodeOf(m_follower).log;
            return log.commitIndex > 0 && log.lastIndex > log.durableIndex && m_state.commitIndex > log.durableIndex;
        }));
        VERIFY_OK(m_fixture->cluster->apply(control::HealDisk{m_follower}));  // the sync under way ends at once
        VERIFY_EMPTY(m_fixture->verify());
        QVERIFY(seen([&] { return nodeOf(m_follower).disk.none(); }));
    }

    void aLeaderCommitsBeforeItsOwnSync() {
        VERIFY_OK(m_fixture->cluster->apply(control::SlowDisk{m_leader, 1000}));
        bool before = false;
        QVERIFY(m_fixture->put(m_leader, 30'000));
        QVERIFY(seen([&] { return before; },
                     [&] {
                         const observe::LogView& log = nodeOf(m_leader).log;
                         before = before || log.commitIndex > log.durableIndex;
                     }));
        QVERIFY(seen([&] { return nodeOf(m_leader).lastSync.durationNs >= 1'000'000'000; }));
        // It stays slow after a restart.
        VERIFY_OK(m_fixture->cluster->apply(control::RestartNode{m_leader}));
        QVERIFY(seen([&] { return nodeOf(m_leader).known && nodeOf(m_leader).disk.syncDelayNs == 1'000'000'000; }));
        VERIFY_OK(m_fixture->cluster->apply(control::HealDisk{m_leader}));
        VERIFY_EMPTY(m_fixture->verify());
    }

    void aNodeWhoseDiskFailsEndsWithTheReason() {
        VERIFY_OK(m_fixture->cluster->apply(control::FailDisk{m_follower}));
        QVERIFY(m_fixture->putSome(m_leader, 1));
        std::string text;
        QVERIFY(e2e::waitUntil([&] {
            for (const auto& node : m_fixture->cluster->status().nodes) {
                if (node.spec.name == m_follower && node.process == observe::ProcessState::stopped) text = node.text;
            }
            return !text.empty();
        }));
        for (const char* part : {"exited with code 1", "cannot sync ", ".wal: Input/output error"})
            QVERIFY2(text.find(part) != std::string::npos, text.c_str());
        QVERIFY(m_fixture->putSome(m_leader, 3));
        VERIFY_OK(m_fixture->cluster->apply(control::StartNode{m_follower}));  // with a healthy disk
        VERIFY_EMPTY(m_fixture->verify());
        QVERIFY(diskOf(m_follower).none());
    }

private:
    // What the nodes report, until it is so; `each` is called after every event.
    bool seen(const std::function<bool()>& condition, const std::function<void()>& each = {}) {
        return e2e::waitUntil([&] {
            for (const observe::Event& event : m_order->take(std::chrono::milliseconds(10))) {
                observe::reduce(m_state, event);
                if (each) each();
            }
            return condition();
        });
    }
    const observe::NodeState& nodeOf(const std::string& name) { return m_state.nodes[m_fixture->nodeOf(name).id]; }
    observe::DiskFaults diskOf(const std::string& name) {
        for (const auto& node : m_fixture->cluster->status().nodes)
            if (node.spec.name == name) return node.disk;
        return {};
    }

    std::unique_ptr<e2e::ClusterFixture> m_fixture;
    std::optional<control::EventOrder> m_order;
    std::unique_ptr<control::LiveFeed> m_feed;
    observe::ClusterState m_state;
    std::string m_leader, m_follower;
};

RAFTARIUM_TEST_CLASS(ClusterDisks)
#include "cluster_disks.moc"
