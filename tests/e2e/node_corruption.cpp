// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how Raftarium and etcd members detect a corrupt store, and what works during a CORRUPT alarm.
#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <grpcpp/grpcpp.h>

using namespace raftarium::e2e;

namespace {

// Returns three members. The one at index `damaged` is stopped and has a different value for "b".
std::unique_ptr<NodeCluster> damagedCluster(const QString& members, int damaged, const QStringList& flags) {
    auto cluster = startMixed(members, flags);
    if (!cluster->waitHealthy()) return nullptr;
    for (const char* key : {"a", "b", "c"}) cluster->ctl(0, {"put", key, "value"});
    if (!waitUntil([&] { return sameStore(cluster->endpoints()); })) return nullptr;
    cluster->terminate(damaged);
    const Output changed = runProgram(QStringLiteral("raftariumctl"), {"db", "damage", cluster->dataDir(damaged), "b"});
    return changed.exitCode == 0 ? std::move(cluster) : nullptr;
}

bool raiseCorrupt(const QString& endpoint) {
    const auto stub = etcdserverpb::Maintenance::NewStub(openChannel(endpoint));
    etcdserverpb::AlarmRequest request;
    request.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
    request.set_alarm(etcdserverpb::CORRUPT);
    grpc::ClientContext context;
    etcdserverpb::AlarmResponse response;
    return stub->Alarm(&context, request, &response).ok();
}

}  // namespace

class TestNodeCorruption : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "etcd and etcdctl are not installed"); }

    void corruptMemberDoesNotStart_data() {
        QTest::addColumn<QString>("members");
        for (const char* members : {"ooo", "ffo"}) QTest::newRow(members) << QString::fromLatin1(members);
    }
    void corruptMemberDoesNotStart() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const auto cluster = damagedCluster(members, 2, {});
        QVERIFY(cluster != nullptr);
        cluster->setEnvironment(QStringLiteral("ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK"), QStringLiteral("true"));
        cluster->start(2);
        QVERIFY2(cluster->waitEnded(2), cluster->log(2));
        QCOMPARE(cluster->exitCode(2), 1);
        QVERIFY2(cluster->log(2).contains("this member's store differs from the store of n"), cluster->log(2));
        // A healthy member starts with the flag.
        cluster->terminate(1);
        cluster->start(1);
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        // The corrupt member starts without it.
        cluster->setEnvironment(QStringLiteral("ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK"), QString());
        cluster->start(2);
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        QVERIFY(!sameStore(cluster->endpoints()));
    }

    // The leader raises the alarm, whichever kind it is. The corrupt member is a Raftarium node.
    void leaderDetectsCorruption_data() {
        QTest::addColumn<QString>("members");
        QTest::addColumn<QStringList>("flags");
        const QStringList all{"--experimental-corrupt-check-time=1s"};
        const QStringList compactions{"--experimental-compact-hash-check-enabled",
                                      "--experimental-compact-hash-check-time=1s"};
        QTest::newRow("ours, all stores") << "ooo" << all;
        QTest::newRow("ours, compactions") << "ooo" << compactions;
        QTest::newRow("ours over etcd, all stores") << "off" << all;
        QTest::newRow("ours over etcd, compactions") << "off" << compactions;
        QTest::newRow("etcd over ours, all stores") << "fof" << all;
        QTest::newRow("etcd over ours, compactions") << "fof" << compactions;
    }
    void leaderDetectsCorruption() {
        QFETCH(QString, members);
        QFETCH(QStringList, flags);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const int damaged = static_cast<int>(members.lastIndexOf('o'));
        const auto cluster = damagedCluster(members, damaged, flags);
        QVERIFY(cluster != nullptr);
        // etcdctl reports every member as unhealthy during the alarm.
        cluster->start(damaged);
        QVERIFY2(moveLeaderTo(*cluster, 0), logsOf(*cluster));
        // As in etcd, the hashes of whole stores cannot be compared right after a compaction.
        if (flags != QStringList{"--experimental-corrupt-check-time=1s"}) cluster->ctl(0, {"compact", "4"});
        QVERIFY2(waitUntil([&] { return cluster->ctl(0, {"alarm", "list"}).out == "alarm:CORRUPT \n"; }),
                 logsOf(*cluster));
        const int other = (damaged + 1) % 3;
        const Output refused = cluster->ctl(other, {"put", "d", "1"});
        QVERIFY2(refused.exitCode != 0 && refused.err.contains("etcdserver: corrupt cluster"), refused.err);
        QVERIFY(cluster->ctl(other, {"get", "a"}).out.contains("value"));
    }

    // Responses during the alarm match those of both etcd versions.
    void requestsDuringTheAlarm_data() {
        QTest::addColumn<QString>("etcd");
        QTest::newRow("3.4") << "e";
        QTest::newRow("3.5") << "f";
    }
    void requestsDuringTheAlarm() {
        QFETCH(QString, etcd);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(etcd), "this version of etcd is not there");
        const auto ours = startMixed("o"), theirs = startMixed(etcd);
        for (NodeCluster* cluster : {ours.get(), theirs.get()}) {
            QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
            QCOMPARE(cluster->ctl(0, {"put", "a", "1"}).exitCode, 0);
            QVERIFY(raiseCorrupt(cluster->endpoint(0)));
        }
        const auto answer = [](const Output& said) {
            const QByteArray error = said.err.mid(said.err.indexOf("\"error\""));
            return QByteArray::number(said.exitCode) + '\n' + said.out + error;
        };
        const auto compare = [&](const QStringList& line, const QByteArray& input = {}) {
            const QByteArray our = answer(ours->ctl(0, line, input)), their = answer(theirs->ctl(0, line, input));
            QVERIFY2(our == their, line.join(' ').toUtf8() + "\nours: " + our + "\netcd: " + their);
        };
        compare({"get", "a"});
        compare({"get", "a", "--consistency=s"});
        compare({"put", "b", "1"});
        compare({"del", "a"});
        compare({"txn"}, "\n\nget a\n\n\n\n");
        compare({"txn"}, "\n\nput a 1\n\n\n\n");
        compare({"compact", "2"});
        compare({"lease", "grant", "60"});
        compare({"lease", "list"});
        compare({"alarm", "list"});
        compare({"user", "add", "u:p"});
        compare({"alarm", "disarm"});
        compare({"put", "b", "1"});
    }
};

RAFTARIUM_TEST_CLASS(TestNodeCorruption)
#include "node_corruption.moc"
