// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A cluster of real etcd becomes one of ours, member by member, and one of etcd again, while clients write to it.

#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <grpcpp/grpcpp.h>

#include <set>
#include <string>
#include <vector>

using namespace raftarium::e2e;

class TestNodeReplacement : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "etcd and etcdctl are not installed"); }

    void everyMemberIsReplaced_data() {
        QTest::addColumn<QString>("etcd");
        QTest::newRow("etcd 3.4") << "e";
        QTest::newRow("etcd 3.5") << "f";
    }
    void everyMemberIsReplaced() {
        QFETCH(QString, etcd);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(etcd), "this version of etcd is not there");
        const auto cluster = startMixed(etcd.repeated(3), {"--snapshot-count=30"});
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        // Ours would raise the cluster's version, and etcd 3.4 could not come back.
        if (etcd == QLatin1String("e"))
            cluster->setEnvironment(QStringLiteral("ETCD_API_LEVEL"), QStringLiteral("3.4"));
        std::vector<int> members = {0, 1, 2};
        std::set<std::string> acknowledged;
        for (const QChar next : {QChar('o'), etcd[0]}) {
            for (std::size_t i = 0; i < members.size(); ++i) {
                const int asked = members[(i + 1) % members.size()];
                // The writes are paced, because most of a replacement is etcd's wait of five seconds.
                Writer writer(cluster->endpoint(asked), "k" + std::to_string(cluster->size()) + "-", 2,
                              std::chrono::milliseconds(80));
                QVERIFY2(waitUntil([&] { return writer.count() > 40; }), logsOf(*cluster));
                // After this, no member has the whole log, so every new member needs a snapshot.
                if (cluster->size() == 3) {
                    for (const int member : members)
                        QVERIFY2(waitUntil([&] { return hasCompactedLog(*cluster, member); }), logsOf(*cluster));
                }
                replace(*cluster, members[i], asked, next);
                if (QTest::currentTestFailed()) return;
                const std::size_t then = writer.count();
                QVERIFY2(waitUntil([&] { return writer.count() > then + 40; }), logsOf(*cluster));
                writer.stop();
                acknowledged.merge(writer.acknowledged());
                std::vector<QString> endpoints;
                for (const int member : members) endpoints.push_back(cluster->endpoint(member));
                QVERIFY2(waitUntil([&] { return sameStore(endpoints); }), logsOf(*cluster));
                QVERIFY2(waitUntil([&] { return hasInstalledSnapshot(*cluster, members[i]); }), logsOf(*cluster));
            }
        }
        const auto kept = keysWithPrefix(openChannel(cluster->endpoint(members[0])), "k");
        QVERIFY(kept.has_value());
        for (const std::string& key : acknowledged) QVERIFY2(kept->contains(key), key.c_str());
    }

private:
    // Takes a member out and puts a new one in its place, as etcd's guide says, by requests to `asked`.
    static void replace(NodeCluster& cluster, int& member, int asked, QChar engine) {
        const QString id = memberIdOf(cluster, member);
        // Refused while a member has not been connected for 5 s.
        QVERIFY2(waitUntil([&] {
                     return cluster.ctl(asked, {"member", "remove", id}).exitCode == 0;
                 }),
                 logsOf(cluster));
        QVERIFY2(cluster.waitEnded(member), logsOf(cluster));
        member = cluster.join(findPorts(1).front());
        cluster.setEngine(member, engineOf(engine));
        const QStringList add = {"member", "add", cluster.name(member), "--peer-urls=" + cluster.peerUrl(member)};
        QVERIFY2(waitUntil([&] { return cluster.ctl(asked, add).exitCode == 0; }), logsOf(cluster));
        cluster.start(member);
        QVERIFY2(cluster.waitHealthy(), logsOf(cluster));
    }
};

RAFTARIUM_TEST_CLASS(TestNodeReplacement)
#include "node_replacement.moc"
