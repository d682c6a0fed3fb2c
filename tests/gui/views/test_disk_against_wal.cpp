// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test runs a real node and compares the Disk view's model with the WAL on disk and with what a restart does.
#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/control/feed/event_order.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/inspect/wal/local_files.h"
#include "cluster/inspect/wal/wal_files.h"
#include "cluster/observe/storage/disk_verdict.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <random>

using namespace raftarium;

class TestDiskAgainstWal : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        m_fixture = std::make_unique<e2e::ClusterFixture>();
        VERIFY_EMPTY(
            m_fixture->start({.name = "disk", .nodes = 1, .pace = control::PacePreset::etcd, .snapshotCount = 25}));
        auto joined = control::joinCluster("disk");
        QVERIFY(joined.ok());
        m_order.emplace();
        control::LiveFeed::Observer observer = m_order->observer();
        m_feed = std::make_unique<control::LiveFeed>(std::move(*joined), std::move(observer));
        m_spec = m_fixture->nodeOf("n1");
        QVERIFY(sees([this] { return node().ready && disk().reported; }));
    }
    void cleanupTestCase() {
        m_feed.reset();
        m_fixture.reset();
    }

    void recordsAgreeWithTheFile() {
        for (int round = 0; round < 8; ++round) {
            for (auto writes = 1 + m_random() % 12; writes > 0; --writes) VERIFY_OK(put(5000));
            QVERIFY2(sees([this] { return difference().empty() && disk().synced == disk().written; }),
                     difference().c_str());
        }
        QVERIFY(disk().snapshot.has_value());
    }

    void verdictsAgreeWithTheRestart() {
        const auto isQuiet = [this] {
            const auto replay = observe::predictedReplay(node());
            return replay && replay->consistentIndex == node().log.lastIndex &&
                   replay->consistentIndex - replay->snapshotIndex <= 25 && difference().empty() &&
                   disk().synced == disk().written;
        };
        QVERIFY(sees(isQuiet));
        // A snapshot would save the backend, so none may become due during the writes below.
        while (node().log.lastIndex - disk().snapshot.value_or(observe::WalRecord{}).index > 15) {
            VERIFY_OK(put(5000));
            QVERIFY(sees(isQuiet));
        }
        const std::uint64_t saved = node().log.lastIndex;
        VERIFY_OK(m_fixture->cluster->apply(control::StallBackend{"n1"}));
        QVERIFY(sees([this] { return node().storage.holds.backendCommit; }));
        for (int i = 0; i < 3; ++i) VERIFY_OK(put(5000));
        QVERIFY(sees([&] { return node().log.appliedIndex == saved + 3 && disk().synced == disk().written; }));
        const observe::WalOffset boundary = disk().synced;
        const std::uint64_t durable = node().log.lastIndex;
        VERIFY_OK(m_fixture->cluster->apply(control::SlowDisk{"n1", observe::kHangingNs / 1'000'000}));
        QVERIFY(sees([this] { return observe::hangs(node().disk); }));
        QVERIFY(!put(1000).ok());
        QVERIFY(sees([&] { return disk().writtenIndex == durable + 1; }));
        QVERIFY(!put(1000).ok());
        QVERIFY(sees([&] { return node().log.lastIndex == durable + 2; }));
        VERIFY_EMPTY(difference());
        QVERIFY(disk().synced == boundary && boundary < disk().written);

        VERIFY_OK(m_fixture->cluster->apply(control::KillNode{"n1"}));
        QVERIFY(sees([this] { return node().process == observe::ProcessState::stopped; }));
        VERIFY_EMPTY(difference());
        const observe::WalReplay predicted = observe::predictedReplay(node()).value_or(observe::WalReplay{});
        QVERIFY(observe::restartVerdict(predicted, saved) == observe::RestartVerdict::skipped);
        QVERIFY(observe::restartVerdict(predicted, durable) == observe::RestartVerdict::replayed);
        QVERIFY(observe::restartVerdict(predicted, durable + 1) == observe::RestartVerdict::kept);
        QVERIFY(observe::restartVerdict(predicted, durable + 2) == observe::RestartVerdict::lost);

        VERIFY_OK(m_fixture->cluster->apply(control::HealDisk{"n1"}));
        VERIFY_OK(m_fixture->cluster->apply(control::StartNode{"n1"}));
        QVERIFY(sees([this] { return disk().restart && node().ready; }));
        QVERIFY(disk().restart.value_or(observe::DiskRestart{}).replay == predicted);
        QVERIFY2(sees([this] { return difference().empty(); }), difference().c_str());
        QVERIFY(sees([&] { return keysNamed(m_writes - 1) == 1; }));
        QCOMPARE(keysNamed(m_writes - 2), 1);
        QCOMPARE(keysNamed(m_writes), 0);
    }

private:
    const observe::NodeState& node() { return m_state.nodes[m_spec.id]; }
    const observe::DiskModel& disk() { return *node().storage.disk; }

    bool sees(const std::function<bool()>& condition) {
        return e2e::waitUntil([&] {
            for (const observe::Event& event : m_order->take(std::chrono::milliseconds(10)))
                observe::reduce(m_state, event);
            return condition();
        });
    }
    base::Status put(std::int64_t timeoutMs) {
        const auto done = m_fixture->clientOf("n1", timeoutMs)
                              ->put("key-" + std::to_string(++m_writes), std::string(m_random() % 200, 'v'));
        return done ? base::Status() : base::Status(done.error());
    }
    int keysNamed(int write) {
        const auto found = m_fixture->clientOf("n1")->range("key-" + std::to_string(write), {});
        return found ? static_cast<int>(found->kvs.size()) : -1;
    }

    // Returns an empty string if the WAL ends with exactly the model's records.
    std::string difference() {
        const auto read = inspect::readWalRecords(inspect::localFiles(), m_spec.dataDir + "/member/wal", {}, 100'000);
        if (!read) return read.error().text;
        const std::vector<observe::DiskRecord>& records = disk().records;
        if (records.empty() || records.size() > read->records.size())
            return "the model has " + std::to_string(records.size()) + " records";
        auto stored = read->records.rbegin();
        for (auto record = records.rbegin(); record != records.rend(); ++record, ++stored) {
            const bool same = record->segment == stored->sequence && record->offset == stored->offset &&
                              record->size == stored->raw.size() && record->index == stored->index &&
                              record->term == stored->term && record->vote == stored->vote &&
                              record->head.view() == stored->raw.substr(0, observe::kWalHeadBytes);
            if (!same) return "the record at offset " + std::to_string(stored->offset) + " differs";
        }
        return {};
    }

    std::unique_ptr<e2e::ClusterFixture> m_fixture;
    std::optional<control::EventOrder> m_order;
    std::unique_ptr<control::LiveFeed> m_feed;
    control::NodeSpec m_spec;
    observe::ClusterState m_state;
    std::mt19937 m_random{42};
    int m_writes = 0;
};

RAFTARIUM_TEST_CLASS(TestDiskAgainstWal)
#include "test_disk_against_wal.moc"
