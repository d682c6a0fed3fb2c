// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that --force-new-cluster lets the last survivor continue alone with its data, as in etcd.
#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium::e2e;

namespace {

struct Outcome {
    QByteArray members;  // without IDs, which depend on the ports
    QByteArray keys;
    bool sameId = false;
    bool sameHash = false;
};

}  // namespace

class TestNodeSurvivor : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "etcd and etcdctl are not installed"); }

    void lastSurvivorContinues_data() {
        QTest::addColumn<QString>("members");
        // The last member is the survivor.
        for (const char* members : {"ooo", "ffo", "fff"}) QTest::newRow(members) << QString::fromLatin1(members);
    }
    void lastSurvivorContinues() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const Outcome outcome = survive(members);
        if (QTest::currentTestFailed()) return;
        QCOMPARE(outcome.members, QByteArray("started n3 false\n"));
        QCOMPARE(outcome.keys, QByteArray("a\n2\nb\n3\nafter\n4\n"));
        QVERIFY(outcome.sameId);
        QVERIFY(outcome.sameHash);
    }

private:
    static Outcome survive(const QString& members) {
        Outcome out;
        const auto cluster = startMixed(members);
        const auto check = [&](bool holds, const char* what) {
            if (!holds) QTest::qFail(what + logsOf(*cluster), __FILE__, __LINE__);
            return holds;
        };
        if (!check(cluster->waitHealthy(), "no cluster")) return out;
        // A member that is serving may not have found its leader yet.
        const auto put = [&](int member, const QString& key, const QString& value) {
            return waitUntil([&] { return cluster->ctl(member, {"put", key, value}).out == "OK\n"; });
        };
        if (!check(put(0, "a", "1") && put(1, "a", "2") && put(2, "b", "3"), "not written")) return out;
        if (!check(waitUntil([&] { return sameStore(cluster->endpoints()); }), "not equal")) return out;
        const QString id = memberIdOf(*cluster, 2);
        const auto hash = hashKv(cluster->endpoint(2));
        cluster->kill(0);
        cluster->kill(1);
        // A killed etcd may forget that its last entry was committed, because it only saves that with its next write.
        if (members[2] == 'f')
            cluster->terminate(2);
        else
            cluster->kill(2);

        cluster->setEnvironment(QStringLiteral("ETCD_FORCE_NEW_CLUSTER"), QStringLiteral("true"));
        cluster->start(2);
        if (!check(cluster->waitHealthy(), "the survivor does not serve")) return out;
        const auto later = hashKv(cluster->endpoint(2));
        out.sameHash = hash && later && hash->hash() == later->hash();
        // Restart without the flag, as users are advised to.
        cluster->terminate(2);
        cluster->setEnvironment(QStringLiteral("ETCD_FORCE_NEW_CLUSTER"), QString());
        cluster->start(2);
        if (!check(cluster->waitHealthy(), "the survivor does not start again")) return out;
        out.sameId = memberIdOf(*cluster, 2) == id;
        cluster->ctl(2, {"put", "after", "4"});
        out.keys = cluster->ctl(2, {"get", "", "--prefix", "--sort-by=CREATE"}).out;
        for (const QByteArray& line : cluster->ctl(2, {"member", "list"}).out.split('\n')) {
            const QList<QByteArray> parts = line.split(',');
            if (parts.size() == 6) out.members += (parts[1] + parts[2] + parts[5] + "\n").mid(1);
        }
        // One of the old members returns and learns that it has been removed.
        if (members[0] == 'o') {
            cluster->start(0);
            check(waitUntil([&] { return cluster->log(0).contains("removed from the cluster"); }),
                  "the old member was not told");
            check(cluster->waitEnded(0), "the old member runs on");
        }
        return out;
    }
};

RAFTARIUM_TEST_CLASS(TestNodeSurvivor)
#include "node_survivor.moc"
