// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cut the power of real nodes in the middle of writes. RAFTARIUM_LONG plays 100 rounds.

#include "cluster/observe/storage/disk_model.h"
#include "tests/e2e/clocked_cluster.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace cluster_power_off_test {

using e2e::ClockedCluster;

class TestClusterPowerOff : public QObject {
    Q_OBJECT

private slots:
    void anUnsyncedEntryIsLost_data() {
        QTest::addColumn<bool>("powerFails");
        QTest::newRow("power off") << true;
        QTest::newRow("kill, after which the kernel still writes it") << false;
    }
    void anUnsyncedEntryIsLost() {
        QFETCH(bool, powerFails);
        ClockedCluster cluster;
        VERIFY_EMPTY(cluster.startObserved({.name = "demo", .nodes = 1, .pace = control::PacePreset::etcd}));
        const std::uint64_t index = cluster.observed("n1").log.lastIndex + 1;
        VERIFY_EMPTY(cluster.apply(control::SlowDisk{"n1", 500}));
        VERIFY_EMPTY(cluster.apply(control::StopClock{}));
        (void)cluster.write("n1", "lost");
        QVERIFY(cluster.await([&] { return cluster.observed("n1").storage.disk->writtenIndex == index; }));
        VERIFY_EMPTY(cluster.apply(powerFails ? control::Action(control::PowerOff{}) : control::KillNode{"n1"}));
        for (const control::Action& action :
             std::vector<control::Action>{control::HealDisk{"n1"}, control::StartAll{}, control::RunClock{}})
            VERIFY_EMPTY(cluster.apply(action));
        QVERIFY(cluster.await([&] { return cluster.isCalm() && cluster.state.commitIndex > index; }));
        QCOMPARE(cluster.state.revision, powerFails ? 1 : 2);
    }

    void everyAcknowledgedWriteSurvives_data() {
        QTest::addColumn<int>("nodes");
        for (const int nodes : {1, 3}) QTest::addRow("%d", nodes) << nodes;
    }
    void everyAcknowledgedWriteSurvives() {
        QFETCH(int, nodes);
        ClockedCluster cluster;
        VERIFY_EMPTY(cluster.startObserved({.name = "demo", .nodes = nodes, .pace = control::PacePreset::etcd}));
        VERIFY_EMPTY(cluster.apply(control::SetClockSpeed{4}));
        client::ClientOptions options;
        for (const std::string& name : cluster.names()) options.endpoints.push_back(cluster.nodeOf(name).clientUrl());
        for (int round = 0; round < (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 100 : 3); ++round) {
            for (int node = 0; node < nodes; ++node)
                VERIFY_EMPTY(cluster.apply(control::SlowDisk{cluster.names()[node], (round + node) % 3 * 10}));
            std::atomic<int> acknowledged = 0;
            const std::string key = "round" + std::to_string(round);
            {
                const std::jthread writer([&](const std::stop_token& stop) {
                    client::ClientOptions own = options;
                    own.stop = stop;
                    const auto client = client::EtcdClient::create(own);
                    while (client->put(key, std::to_string(acknowledged + 1)).ok()) ++acknowledged;
                });
                QVERIFY(cluster.await([&] { return acknowledged > 5 + round % 7; }));
                VERIFY_EMPTY(cluster.apply(control::PowerOff{}));
            }
            QVERIFY(cluster.await([&] { return !cluster.observed("n1").known; }));
            VERIFY_EMPTY(cluster.apply(control::StartAll{}));
            QVERIFY(cluster.await([&] { return cluster.isCalm(); }));
            const auto found = client::EtcdClient::create(options)->range(key);
            QVERIFY(found.ok());
            QCOMPARE(found->kvs.size(), 1U);
            QCOMPARE_GE(std::stoi(found->kvs.front().value), acknowledged.load());
        }
        VERIFY_EMPTY(cluster.firstFault());
    }
};

}  // namespace cluster_power_off_test

using cluster_power_off_test::TestClusterPowerOff;
RAFTARIUM_TEST_CLASS(TestClusterPowerOff)
#include "cluster_power_off.moc"
