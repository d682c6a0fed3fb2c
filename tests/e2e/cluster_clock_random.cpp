// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests mix seeded faults and requests with pauses, steps and speeds on real nodes. RAFTARIUM_LONG plays 200
// seeds.
#include "cluster/common/base/rng.h"
#include "cluster/server/raft/mutant.h"
#include "tests/e2e/clocked_cluster.h"
#include "tests/runner/test_class.h"

namespace cluster_clock_random_test {

using namespace raftarium;
using e2e::ClockedCluster;
using observe::ClientPhase;

control::ClientRequest readAt(const std::string& node) { return {node, control::requests::Get{"x"}}; }

control::Action randomClockAction(base::Rng& rng) {
    constexpr std::array kSpeeds{0.01, 0.1, 0.5, 1.0, 2.0, 4.0};
    switch (rng.below(7)) {
        case 0:
            return control::StopClock{};
        case 1:
            return control::RunClock{};
        case 2:
            return control::SetClockSpeed{kSpeeds[rng.below(kSpeeds.size())]};
        default:
            return control::StepClock{rng.below(3) == 0};
    }
}

control::Action randomFault(base::Rng& rng, const std::string& node, const std::string& other) {
    switch (rng.below(10)) {
        case 0:
            return control::KillNode{node};
        case 1:
            return control::StartAll{};
        case 2:
            return control::Partition{{{node}}};
        case 3:
            return control::CutLink{node, other, false};
        case 4:
            return control::DropOnLink{node, "*", 0.3, true};
        case 5:
            return control::SlowDisk{node, static_cast<std::int64_t>(rng.below(50))};
        case 6:
            return control::HealAll{};
        default:
            return control::TimeOut{node};
    }
}

// Returns an error only for an action on the clock. A fault may be rejected, for example if its node is down.
std::string playRandomMove(ClockedCluster& cluster, base::Rng& rng, int move) {
    const std::vector<std::string> names = cluster.names();
    const std::string node = names[rng.below(names.size())];
    const std::uint64_t kind = rng.below(10);
    if (kind < 5) return cluster.apply(randomClockAction(rng));
    if (kind < 7) {
        (void)cluster.apply(randomFault(rng, node, cluster.others({node}).front()));
    } else if (kind < 9) {
        (void)(rng.below(2) == 0 ? cluster.write(node, std::to_string(move)) : cluster.send(readAt(node)));
    } else if (const auto inFlight = cluster.cluster->held(); inFlight && !inFlight->empty()) {
        const observe::Message& message = (*inFlight)[rng.below(inFlight->size())];
        (void)cluster.apply(
            control::ResolveHeld{{cluster.nameOf(message.from), message.key.counter, message.key.incarnation},
                                 static_cast<control::HeldAction>(rng.below(3))});
    }
    return {};
}

void addSeeds(int usual, int whenLong) {
    QTest::addColumn<int>("seed");
    for (int seed = 1; seed <= (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? whenLong : usual); ++seed)
        QTest::addRow("%d", seed) << seed;
}

class TestClusterClockRandom : public QObject {
    Q_OBJECT

private slots:
    void soundNodesRaiseNoAlarm_data() { addSeeds(4, 200); }
    void soundNodesRaiseNoAlarm() {
        QFETCH(int, seed);
        base::Rng rng(seed);
        ClockedCluster cluster;
        VERIFY_EMPTY(cluster.startObserved({.name = "demo",
                                            .nodes = seed % 2 == 0 ? 3 : 5,
                                            .pace = control::PacePreset::etcd,
                                            .preVote = seed % 3 != 0,
                                            .scripted = seed % 5 == 0}));
        if (seed % 4 < 2) VERIFY_EMPTY(cluster.apply(control::SetPace{{100, 1000, 20}}));
        for (int move = 0; move < 80; ++move) VERIFY_EMPTY(playRandomMove(cluster, rng, move));

        for (const control::Action& action : std::vector<control::Action>{
                 control::HealAll{}, control::StartAll{}, control::SetClockSpeed{4}, control::RunClock{}})
            VERIFY_EMPTY(cluster.apply(action));
        QVERIFY(cluster.putSome("n1", 1));
        QVERIFY(cluster.awaitAllEvents());
        QVERIFY(cluster.await([&] { return cluster.isCalm(); }));
        VERIFY_EMPTY(cluster.firstFault());
    }

    // The nodes have a seeded bug: a leader serves reads without asking a quorum.
    void aStaleReadIsDetected_data() { addSeeds(1, 20); }
    void aStaleReadIsDetected() {
        QFETCH(int, seed);
        base::Rng rng(seed);
        qputenv("RAFTARIUM_MUTANT", QByteArray::number(static_cast<int>(raft::Mutant::readWithoutQuorum)));
        ClockedCluster cluster;
        cluster.program = e2e::ClusterFixture::binary("raftarium-node-mutant");
        VERIFY_EMPTY(cluster.startObserved(
            {.name = "demo", .nodes = 3, .pace = control::PacePreset::etcd, .checkQuorum = false}));
        QVERIFY(cluster.putSome("n1", 1));
        const std::string old = cluster.leader(), next = cluster.others({old}).front();
        VERIFY_EMPTY(cluster.apply(control::Partition{{{old}}}));
        for (int move = 0; move < 5; ++move) VERIFY_EMPTY(cluster.apply(randomClockAction(rng)));
        VERIFY_EMPTY(cluster.apply(control::StopClock{}));
        QVERIFY(cluster.stepUntil([&] { return !cluster.leader().empty() && cluster.leader() != old; }));

        // The write's response and the whole read fall on the same instant.
        const std::string writer = cluster.write(next, "new");
        QVERIFY(cluster.stepUntil([&] { return cluster.phaseOf(writer) == ClientPhase::answered; }));
        const std::string reader = cluster.send(readAt(old));
        QVERIFY(cluster.await([&] { return cluster.phaseOf(reader) == ClientPhase::answered; }));
        QVERIFY(cluster.await([&] { return cluster.checker.violation().has_value(); }));
        QCOMPARE(cluster.checker.violation()->property, observe::Property::linearizability);
    }
};

}  // namespace cluster_clock_random_test

using cluster_clock_random_test::TestClusterClockRandom;
RAFTARIUM_TEST_CLASS(TestClusterClockRandom)
#include "cluster_clock_random.moc"
