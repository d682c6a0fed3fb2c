// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test kills real clusters under load, runs every recovery option as `raftariumctl postmortem` prints it, and
// compares the result with the prediction. RAFTARIUM_POSTMORTEM_SEEDS sets the number of etcd clusters.
#include "tests/e2e/crash_load.h"
#include "tests/e2e/peers.h"
#include "tests/e2e/recovery_shell.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <csignal>

using namespace raftarium;
using namespace raftarium::e2e;

class TestCtlPostMortem : public QObject {
    Q_OBJECT
    enum class Crash { laggingMember, conflictingTail, loneSurvivor, leaderFirst, allAtOnce, learner, count };

    static std::unique_ptr<client::EtcdClient> clientOf(const QString& endpoint) {
        return client::EtcdClient::create({{endpoint.toStdString()}, 300, 1000});
    }
    static int leaderOf(const NodeCluster& cluster) {
        int leader = -1;
        waitUntil([&] {
            for (int i = 0; i < cluster.size() && leader < 0; ++i) {
                const auto status = clientOf(cluster.endpoint(i))->status();
                if (status && status->leader == status->header.memberId) leader = i;
            }
            return leader >= 0;
        });
        return std::max(leader, 0);
    }
    static void killAll(NodeCluster& cluster) {
        for (int i = 0; i < cluster.size(); ++i) {
            if (cluster.running(i)) cluster.signal(i, SIGKILL);
        }
        for (int i = 0; i < cluster.size(); ++i) cluster.kill(i);
    }

    // Leaves the leader with entries that no follower has, and lets the followers continue without it.
    static void isolateLeader(NodeCluster& cluster, int leader) {
        for (int i = 0; i < cluster.size(); ++i) {
            if (i != leader) cluster.kill(i);
        }
        static_cast<void>(clientOf(cluster.endpoint(leader))->put("lost", "1"));
        cluster.kill(leader);
        for (int i = 0; i < cluster.size(); ++i) {
            if (i != leader) cluster.start(i);
        }
    }

    static void crash(NodeCluster& cluster, unsigned seed, std::int64_t& acknowledged) {
        std::mt19937 random(seed);
        const auto how = static_cast<Crash>(seed % static_cast<unsigned>(Crash::count));
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        CrashLoad load(cluster, seed);
        QVERIFY(load.waitForWrites(static_cast<std::int64_t>(20 + random() % 100)));
        const int leader = leaderOf(cluster), voters = cluster.size();
        if (how == Crash::laggingMember) cluster.kill((leader + 1) % voters);
        if (how == Crash::leaderFirst) cluster.kill(leader);
        if (how == Crash::conflictingTail) isolateLeader(cluster, leader);
        if (how == Crash::learner) {
            const int learner = cluster.join(findPorts(1).front());
            QVERIFY(clientOf(cluster.endpoint(leader))->memberAdd({cluster.peerUrl(learner).toStdString()}, true));
            cluster.start(learner);
            QVERIFY(waitUntil([&] { return clientOf(cluster.endpoint(learner))->status().ok(); }));
        }
        QVERIFY(load.waitForWrites(static_cast<std::int64_t>(20 + random() % 100)));
        killAll(cluster);
        acknowledged = load.stop();
        for (int i = 1; how == Crash::loneSurvivor && i < voters; ++i)
            cluster.loseData((static_cast<int>(seed / 6) + i) % voters);
    }

    static void recover(const NodeCluster& cluster, const QJsonObject& report, const QJsonValue& option) {
        RecoveryShell shell(QFileInfo(etcd35()).path(), report["working_directory"].toString());
        for (const QJsonValue step : option["steps"].toArray()) shell.runStep(step);
        if (QTest::currentTestFailed()) return;
        const int source = option["members"][0].toString().mid(1).toInt() - 1;
        base::Result<client::RangeResult> keys = base::Error();
        QVERIFY(waitUntil([&] {
            keys = clientOf(cluster.endpoint(source))->range("k", {.rangeEnd = "l"});
            return keys.ok() || shell.aServerExited();
        }));
        QVERIFY2(keys.ok(), "the server exited");
        QCOMPARE(keys->header.revision, option["revision"].toInteger());
        // `db get` must find the same keys in the original directory, unless a later entry compacts that revision.
        const QJsonObject latest = RecoveryShell::ctlJson({"db", "get", cluster.dataDir(source), "k", "--prefix"});
        if (latest["header"]["compact_revision"].toInteger() > keys->header.revision) return;
        const QJsonArray offline = RecoveryShell::ctlJson({"db", "get", cluster.dataDir(source), "k", "--prefix",
                                                           "--rev", QString::number(keys->header.revision)})["kvs"]
                                       .toArray();
        QCOMPARE(static_cast<std::size_t>(offline.size()), keys->kvs.size());
        for (qsizetype i = 0; i < offline.size(); ++i) {
            const client::KeyValue& live = keys->kvs[static_cast<std::size_t>(i)];
            QCOMPARE(offline[i]["mod_revision"].toInteger(), live.modRevision);
            QCOMPARE(QByteArray::fromBase64(offline[i]["value"].toString().toLatin1()).toStdString(), live.value);
        }
    }

    static QJsonObject examine(const NodeCluster& cluster) {
        return RecoveryShell::ctlJson({"postmortem", QFileInfo(cluster.dataDir(0)).path()});
    }

    static void checkEveryOption(const NodeCluster& cluster, const QJsonObject& report, std::int64_t acknowledged) {
        QVERIFY(report["recommended"].isString() && report["options"].toArray().size() >= 2);
        for (const QJsonValue option : report["options"].toArray()) {
            qInfo("%s: revision %lld, loses %s", qPrintable(option["kind"].toString()), option["revision"].toInteger(),
                  qPrintable(option["loses"].toString()));
            if (option["loses"] == "nothing") QVERIFY(option["revision"].toInteger() >= acknowledged);
            recover(cluster, report, option);
            if (QTest::currentTestFailed()) return;
        }
    }

    static QStringList flagsFor(unsigned seed) {
        return {"--heartbeat-interval=50", "--election-timeout=500", "--strict-reconfig-check=false",
                seed % 4 == 1 ? "--snapshot-count=40" : "--snapshot-count=100000"};
    }

private Q_SLOTS:
    void predictsEtcd_data() {
        QTest::addColumn<unsigned>("seed");
        const int count = qEnvironmentVariableIntValue("RAFTARIUM_POSTMORTEM_SEEDS");
        for (int seed = 0; seed < (count > 0 ? count : 3); ++seed)
            QTest::addRow("seed%d", seed) << static_cast<unsigned>(seed);
    }
    void predictsEtcd() {
        RAFTARIUM_SKIP_WITHOUT(!etcd35().isEmpty(), "needs etcd 3.5 (RAFTARIUM_ETCD35)");
        QFETCH(unsigned, seed);
        NodeCluster cluster(Engine::etcd35, findPorts(seed % 10 == 9 ? 5 : 3), flagsFor(seed));
        std::int64_t acknowledged = 0;
        crash(cluster, seed, acknowledged);
        if (!QTest::currentTestFailed()) checkEveryOption(cluster, examine(cluster), acknowledged);
    }

    void predictsRaftariumAndStartsACopy() {
        NodeCluster cluster(Engine::raftarium, findPorts(3), flagsFor(1));
        std::int64_t acknowledged = 0;
        crash(cluster, 0, acknowledged);
        if (QTest::currentTestFailed()) return;
        const QJsonObject report = examine(cluster);
        const QString parent = report["working_directory"].toString();
        RecoveryShell(qEnvironmentVariable("RAFTARIUM_BIN"), parent).runStep(report["backup"]);
        QVERIFY(!QFile::permissions(parent + ".tar.gz").testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
        QVERIFY(QFile::remove(parent + ".tar.gz"));

        const QTemporaryDir home("/tmp/rft-XXXXXX");
        const QByteArray previousHome = qgetenv("XDG_DATA_HOME");
        qputenv("XDG_DATA_HOME", home.path().toUtf8());
        const Output started = runProgram("raftariumctl", {"postmortem", parent, "--start", "copy", "--nodes", "1"});
        const QJsonObject members =
            RecoveryShell::ctlJson({"--cluster", "copy", "--command-timeout", "60s", "member", "list"});
        const QJsonObject read = RecoveryShell::ctlJson({"--cluster", "copy", "--command-timeout", "60s", "get", "k"});
        runProgram("raftariumctl", {"--cluster", "copy", "cluster", "stop"});
        qputenv("XDG_DATA_HOME", previousHome);
        QVERIFY2(started.exitCode == 0, started.err.constData());
        QCOMPARE(read["header"]["revision"].toInteger(), report["options"][0]["revision"].toInteger());
        QCOMPARE(members["members"].toArray().size(), 1);
        for (int i = 0; i < cluster.size(); ++i) QVERIFY(members["members"][0]["peerURLs"][0] != cluster.peerUrl(i));
        checkEveryOption(cluster, report, acknowledged);
    }
};

RAFTARIUM_TEST_CLASS(TestCtlPostMortem)
#include "ctl_postmortem.moc"
