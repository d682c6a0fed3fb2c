// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the Storage and Leases panels do, as actions on a real cluster: from a full store back to work, and the life of
// a lease.
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

class ClusterStore : public QObject {
    Q_OBJECT

private slots:
    void fromTheAlarmBackToWork() {
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(
            fixture.start({.name = "full", .nodes = 3, .pace = control::PacePreset::etcd, .quotaBytes = 4 << 20}));
        control::Cluster& cluster = *fixture.cluster;
        const std::string large(200'000, 'x');
        base::Status written;
        for (int i = 0; i < 100 && written.ok(); ++i) {
            const auto outcome = cluster.apply(control::Put{"load", large});
            if (!outcome) written = outcome.error();
        }
        QVERIFY2(!written.ok() && written.error().text.find("database space exceeded") != std::string::npos,
                 written.ok() ? "the store was never full" : written.error().text.c_str());
        const auto client = fixture.clientOf("n1");
        QVERIFY(e2e::waitUntil([&] {
            const auto alarms = client->alarms();
            return alarms && !alarms->empty();
        }));

        VERIFY_OK(cluster.apply(control::Compact{}));
        const auto again = cluster.apply(control::Compact{});
        QVERIFY(!again && again.error().text.starts_with("the store is already compacted"));
        // Whoever was asked has removed the old versions then, the others soon after. One value of 200 kB is left.
        QVERIFY(e2e::waitUntil([&] {
            for (const char* node : {"n1", "n2", "n3"})
                if (!cluster.apply(control::Defragment{node}).ok()) return false;
            const auto after = client->status();
            return after && after->dbSize < 1'000'000;
        }));
        // The room alone does not end the alarm.
        QVERIFY(!cluster.apply(control::Put{"load", "1"}).ok());
        VERIFY_OK(cluster.apply(control::DisarmAlarms{}));
        VERIFY_OK(cluster.apply(control::Put{"load", "1"}));
        const auto alarms = client->alarms();
        QVERIFY(alarms && alarms->empty());
    }

    void theLifeOfALease() {
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(1));
        control::Cluster& cluster = *fixture.cluster;
        VERIFY_OK(cluster.apply(control::GrantLease{600}));
        const auto client = fixture.clientOf("n1");
        const auto leases = client->leases();
        VERIFY_OK(leases);
        QCOMPARE(leases->size(), 1U);
        const std::string id = QByteArray::number(static_cast<qlonglong>(leases->front()), 16).toStdString();
        VERIFY_OK(cluster.apply(control::PutWithLease{id, "session/1", "alice"}));
        VERIFY_OK(cluster.apply(control::RenewLease{id}));
        const auto lease = client->leaseTimeToLive(leases->front(), true);
        VERIFY_OK(lease);
        QCOMPARE(lease->grantedTtl, 600);
        QVERIFY(lease->keys == std::vector<std::string>{"session/1"});
        VERIFY_OK(cluster.apply(control::RevokeLease{id}));
        const auto found = client->range("session/1");
        QVERIFY(found && found->kvs.empty());

        for (const auto& [action, says] : std::vector<std::pair<control::Action, std::string>>{
                 {control::RenewLease{id}, "lease not found"},
                 {control::RevokeLease{"zz"}, "is not a lease ID"},
                 {control::PutWithLease{"0", "k", "v"}, "is not a lease ID"},
                 {control::Compact{1'000'000}, "is a future revision"},
                 {control::Defragment{"n9"}, "n9"}}) {
            const auto outcome = cluster.apply(action);
            QVERIFY2(!outcome && outcome.error().text.find(says) != std::string::npos,
                     outcome ? says.c_str() : outcome.error().text.c_str());
        }
    }
};

RAFTARIUM_TEST_CLASS(ClusterStore)
#include "cluster_store.moc"
