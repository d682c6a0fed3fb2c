// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Users and roles: the same answers as real etcd's, and the same users on all members of a cluster in which some are
// ours and some are etcd's.
#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QRegularExpression>
#include <QTest>

using namespace raftarium::e2e;

namespace {

QStringList as(const char* user, const char* command) {
    return QStringList{QStringLiteral("--user=") + QLatin1String(user)} + QString::fromLatin1(command).split(' ');
}

// Users root (with everything) and ada, who may read and write keys from a to c, and read those with r/.
void addUsers(const NodeCluster& cluster, int member) {
    for (const char* line : {"user add root:top", "role add root", "user grant-role root root", "user add ada:love",
                             "role add some", "role grant-permission some readwrite a c",
                             "role grant-permission some --prefix read r/", "user grant-role ada some"}) {
        const Output said = cluster.ctl(member, QString::fromLatin1(line).split(' '));
        QVERIFY2(said.exitCode == 0, said.err + line);
    }
}

// etcdctl's own log lines have times and addresses.
QByteArray withoutLog(const QByteArray& output) {
    QByteArrayList kept;
    for (const QByteArray& line : output.split('\n'))
        if (!line.startsWith('{')) kept << line;
    return kept.join('\n');
}

}  // namespace

class TestNodeUsers : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "etcd and etcdctl are not installed"); }

    // The same commands, one after the other, to a member of ours and to one of etcd.
    void sameAnswersAsEtcd() {
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere("f"), "etcd 3.5 is not there");
        const char* const kCommands[] = {
            "user list",
            "role list",
            "auth enable",
            "user add ada:love",
            "user add ada:love",
            "user add cert --no-password",
            "user get ada",
            "user get nobody",
            "user list -w json",
            "role add some",
            "role add some",
            "role grant-permission some readwrite a c",
            "role grant-permission some read k",
            "role grant-permission some --prefix write w/",
            "role grant-permission some --from-key read x",
            "role grant-permission some read z a",
            "role grant-permission none read a",
            "role get some",
            "role get none",
            "role revoke-permission some k",
            "role revoke-permission some k",
            "role revoke-permission some a c",
            "role grant-permission some readwrite a c",
            "role get some -w json",
            "user grant-role ada some",
            "user grant-role ada some",
            "user grant-role ada none",
            "user grant-role nobody some",
            "user get ada --detail",
            "user revoke-role ada none",
            "user add root:top",
            "auth enable",
            "put a 1",
            "get a",
            "user list",
            "auth status",
            "--user=root:top auth status",
            "--user=root:top put x 1",
            "--user=ada:love put a 1 -w json",
            "--user=ada:love put a 2 --prev-kv",
            "--user=ada:love put x 1",
            "--user=ada:love get a",
            "--user=ada:love get a c",
            "--user=ada:love get a d",
            "--user=ada:love get w/1",
            "--user=ada:love put w/1 1",
            "--user=ada:love put w/1 1 --prev-kv",
            "--user=ada:love get x --from-key",
            "--user=ada:love del a c",
            "--user=ada:love del a z",
            "--user=ada:love get a --consistency=s",
            "--user=ada:wrong get a",
            "--user=nobody:love get a",
            "--user=cert:love get a",
            "--user=ada:love user get ada",
            "--user=ada:love user get root",
            "--user=ada:love role get some",
            "--user=ada:love role get root",
            "--user=ada:love user list",
            "--user=ada:love role add more",
            "--user=ada:love auth disable",
            "--user=root:top user delete root",
            "--user=root:top role delete root",
            "--user=root:top user revoke-role root root",
            "--user=root:top role delete some",
            "--user=ada:love get a",
            "--user=root:top user delete ada",
            "--user=ada:love get a",
            "--user=root:top auth disable",
            "get a",
            "user list",
            "role list -w json",
        };
        QList<Output> said[2];
        const QString engines = QStringLiteral("of");
        for (int i = 0; i < 2; ++i) {
            NodeCluster cluster(engineOf(engines[i]), findPorts(1), {"--bcrypt-cost=4"});
            cluster.startAll();
            QVERIFY2(cluster.waitHealthy(), logsOf(cluster));
            for (const char* command : kCommands) {
                QStringList words = QString::fromLatin1(command).split(' ');
                words.prepend("--endpoints=" + cluster.endpoint(0));
                said[i] << runProgram(etcdctl35(), words);
            }
        }
        const auto masked = [](QByteArray output) {
            QString text = QString::fromUtf8(withoutLog(output));
            text.replace(QRegularExpression(QStringLiteral("\"(cluster_id|member_id|raft_term)\":\\d+")),
                         QStringLiteral("\"\\1\":N"));
            return text;
        };
        for (qsizetype i = 0; i < said[0].size(); ++i) {
            const char* command = kCommands[i];
            QVERIFY2(said[0][i].exitCode == said[1][i].exitCode,
                     command + QByteArray(": ") + said[0][i].err + said[1][i].err);
            QVERIFY2(masked(said[0][i].out) == masked(said[1][i].out),
                     command + QByteArray(":\nours ") + said[0][i].out + "\netcd " + said[1][i].out);
            QVERIFY2(masked(said[0][i].err) == masked(said[1][i].err),
                     command + QByteArray(":\nours ") + said[0][i].err + "\netcd " + said[1][i].err);
        }
    }

    // Whoever leads logs the changes in its version's form; all members apply them and refuse the same callers.
    void allMembersKnowTheSameUsers_data() {
        QTest::addColumn<QString>("members");
        QTest::addColumn<int>("leader");
        QTest::newRow("etcd 3.4 leads") << "eeo" << 0;
        QTest::newRow("etcd 3.5 leads") << "ffo" << 0;
        QTest::newRow("ours leads 3.4") << "eeo" << 2;
        QTest::newRow("ours leads 3.5") << "ffo" << 2;
        QTest::newRow("ours alone") << "ooo" << 1;
    }
    void allMembersKnowTheSameUsers() {
        QFETCH(QString, members);
        QFETCH(int, leader);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const auto cluster = startMixed(members, {"--bcrypt-cost=4"});
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        QVERIFY2(moveLeaderTo(*cluster, leader), logsOf(*cluster));
        // Asked of a follower, so that it forwards them.
        addUsers(*cluster, (leader + 1) % 3);
        const Output enabled = cluster->ctl(leader, {"auth", "enable"});
        QVERIFY2(enabled.exitCode == 0, enabled.err);
        for (int i = 0; i < 3; ++i) {
            const Output mine = cluster->ctl(i, as("ada:love", "put a 1"));
            QVERIFY2(mine.exitCode == 0, mine.err + logsOf(*cluster));
            const Output others = cluster->ctl(i, as("ada:love", "put x 1"));
            QVERIFY2(others.err.contains("permission denied"), others.out + others.err);
            const Output nobody = cluster->ctl(i, {"get", "a"});
            QVERIFY2(nobody.err.contains("user name is empty"), nobody.out + nobody.err);
            QCOMPARE(cluster->ctl(i, as("ada:love", "get a --print-value-only")).out, QByteArray("1\n"));
        }
        // A lease that ends is revoked by whoever leads, although nobody is logged in there.
        const QByteArray lease = cluster->ctl(0, as("root:top", "lease grant 3")).out.split(' ').value(1);
        QVERIFY(!lease.isEmpty());
        const QByteArray put = "put gone 1 --lease=" + lease;
        QCOMPARE(cluster->ctl(0, as("root:top", put.constData())).exitCode, 0);
        QVERIFY2(waitUntil([&] { return cluster->ctl(0, as("root:top", "get gone")).out.isEmpty(); }),
                 logsOf(*cluster));
        // A member that was away learns of what changed meanwhile, and has all after a restart.
        cluster->kill(2);
        QVERIFY(waitUntil(
            [&] { return cluster->ctl(0, as("root:top", "role grant-permission some write x")).exitCode == 0; }));
        cluster->start(2);
        QVERIFY2(waitUntil([&] { return cluster->ctl(2, as("ada:love", "put x 1")).exitCode == 0; }), logsOf(*cluster));
        QVERIFY2(waitUntil([&] { return cluster->ctl(0, as("root:top", "auth disable")).exitCode == 0; }),
                 logsOf(*cluster));
        QVERIFY2(waitUntil([&] { return sameStore(cluster->endpoints()); }), logsOf(*cluster));
    }

    // With the store a member gets the users, and that they are checked.
    void usersComeWithTheStore_data() {
        QTest::addColumn<QString>("sends");
        QTest::addColumn<QString>("joins");
        QTest::newRow("etcd 3.4 to ours") << "e"
                                          << "o";
        QTest::newRow("etcd 3.5 to ours") << "f"
                                          << "o";
        QTest::newRow("ours to etcd 3.5") << "o"
                                          << "f";
    }
    void usersComeWithTheStore() {
        QFETCH(QString, sends);
        QFETCH(QString, joins);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(sends + joins), "this version of etcd is not there");
        const auto cluster = startSnapshotSender(sends[0], {"--bcrypt-cost=4"});
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        addUsers(*cluster, 0);
        QVERIFY2(writeUntilLogIsCompacted(*cluster), logsOf(*cluster));
        const int joined = cluster->join(findPorts(1).front());
        cluster->setEngine(joined, engineOf(joins[0]));
        const Output added = cluster->ctl(
            0, {"member", "add", cluster->name(joined), "--learner", "--peer-urls=" + cluster->peerUrl(joined)});
        QVERIFY2(added.exitCode == 0, added.err);
        QCOMPARE(cluster->ctl(0, {"auth", "enable"}).exitCode, 0);
        cluster->start(joined);
        // etcdctl fills a short id up with blanks.
        const QString id = QString::fromLatin1(added.out.simplified().split(' ').value(1));
        QVERIFY2(waitUntil(
                     [&] { return cluster->ctl(0, as("root:top", "member promote") + QStringList{id}).exitCode == 0; }),
                 logsOf(*cluster));
        QVERIFY2(waitUntil([&] { return cluster->ctl(joined, as("ada:love", "put a 1")).exitCode == 0; }),
                 logsOf(*cluster));
        QVERIFY2(waitUntil([&] { return hasInstalledSnapshot(*cluster, joined); }), logsOf(*cluster));
        const Output others = cluster->ctl(joined, as("ada:love", "get s1"));
        QVERIFY2(others.err.contains("permission denied"), others.out + others.err);
        QVERIFY(cluster->ctl(joined, {"get", "s1"}).err.contains("user name is empty"));
    }
};

RAFTARIUM_TEST_CLASS(TestNodeUsers)
#include "node_users.moc"
