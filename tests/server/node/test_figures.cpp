// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a member counts of its own work (node/figures.h).
#include "tests/runner/test_class.h"
#include "tests/server/node/histogram_count.h"
#include "tests/server/node/loopback.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::node;
using testing::Cluster;

class TestFigures : public QObject {
    Q_OBJECT
private slots:
    void workOfASingleMember() {
        Cluster cluster(1);
        QVERIFY(cluster.startAll());
        QCOMPARE(cluster.waitForLeader(), 0);
        QVERIFY(cluster.put(0, "a", "b").ok());
        QVERIFY(!cluster.put(0, "a", "b", 77).ok());  // there is no such lease
        Node& node = cluster.node(0);
        Figures& figures = node.figures();
        QCOMPARE(figures.leaderChanges.value(), std::uint64_t{1});
        QCOMPARE(figures.proposalsFailed.value(), std::uint64_t{0});
        const auto& puts = figures.applies[2];
        QCOMPARE(countOf(puts.succeeded), std::uint64_t{1});
        QCOMPARE(countOf(puts.failed), std::uint64_t{1});
        QVERIFY(countOf(figures.walSync) >= 3);
        QVERIFY(figures.walBytes.value() > 0);
        QVERIFY(node.commitBackend().ok());
        QVERIFY(countOf(figures.backendCommit) >= 1);
        QVERIFY(node.defragment().ok());
        QCOMPARE(countOf(figures.defragment), std::uint64_t{1});
        QCOMPARE(figures.defragmenting.value(), std::int64_t{0});
        // What waits is known after the step in which it came, and when it is done.
        QVERIFY(Cluster::waitFor([&] { return figures.proposalsPending.value() == 0; }));

        etcdserverpb::CompactionRequest compact;
        compact.set_revision(2);
        compact.set_physical(true);
        QVERIFY(cluster.propose(0, wire::RequestField::compaction, compact).ok());
        QCOMPARE(countOf(figures.compactionSchedule), std::uint64_t{1});
        QVERIFY(countOf(figures.compactionPause) >= 1);
        QCOMPARE(countOf(figures.compactionTotal), std::uint64_t{1});
        QVERIFY(figures.lastCompactionUnixSeconds.value() > 0);
    }
    void viewsAreCountedWhileTheyAreOpen() {
        Cluster cluster(1);
        QVERIFY(cluster.startAll());
        QCOMPARE(cluster.waitForLeader(), 0);
        const std::atomic<std::int64_t>& open = *cluster.node(0).figures().openViews;
        // The writer has one view, and the loop may briefly have another.
        QVERIFY(Cluster::waitFor([&] { return open.load() <= 1; }));
        struct Sink final : mvcc::KeyValueSink {
            void add(const mvcc::KeyValueView&) override { seen = open->load(); }
            const std::atomic<std::int64_t>* open = nullptr;
            std::int64_t seen = 0;
        } sink;
        sink.open = &open;
        QVERIFY(cluster.put(0, "a", "b").ok());
        cluster.node(0).read([&](const mvcc::Store& store) {
            mvcc::RangeOp op;
            op.range.key = "a";
            QVERIFY(store.range(op, sink).ok());
        });
        QVERIFY(sink.seen >= 1);
    }
    void leadersMeasureTheWayToOthers() {
        Cluster cluster(3);
        QVERIFY(cluster.startAll());
        QVERIFY(cluster.waitForLeader() >= 0);
        // On a busy machine the leader may change meanwhile.
        QVERIFY(Cluster::waitFor([&] {
            const int leader = cluster.leader();
            if (leader < 0) return false;
            const auto at = static_cast<std::size_t>(leader);
            PeersFigures& peers = cluster.node(at).figures().peers;
            return countOf(peers.of(cluster.id((at + 1) % 3)).roundTrip) >= 2;
        }));
    }
    void requestsWithoutAQuorumFail() {
        Cluster cluster(3);
        QVERIFY(cluster.startAll());
        const auto leader = static_cast<std::size_t>(cluster.waitForLeader());
        for (std::size_t i = 0; i < 3; ++i) {
            if (i != leader) cluster.stop(i);
        }
        QVERIFY(!cluster.linearizable(leader).ok());
        QVERIFY(!cluster.put(leader, "a", "b").ok());
        const Figures& figures = cluster.node(leader).figures();
        QVERIFY(figures.readIndexesFailed.value() >= 1);
        QVERIFY(figures.proposalsFailed.value() >= 1);
    }
};
RAFTARIUM_TEST_CLASS(TestFigures)
#include "test_figures.moc"
