// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Real etcd judges the post-mortem of damaged clusters: it starts every member, and runs every recovery option.
// RAFTARIUM_LONG runs 50 seeds on each release. RAFTARIUM_FIRST_SEED chooses other seeds.
#include "tests/e2e/damaged_cluster.h"
#include "tests/e2e/peers.h"
#include "tests/e2e/recovery_shell.h"

#include <QStandardPaths>

#include <set>

namespace raftarium::e2e {

class TestDamagedRecovery : public QObject {
    Q_OBJECT

    QString m_programs;
    QMap<QString, int> m_counts;
    std::vector<DamagedCluster::Keys> m_recovered;  // by each option of the current cluster

    // A member that campaigns has read its files and applied its committed membership changes. If it has none, it never
    // campaigns, and instead runs until its first proposal times out.
    void checkVerdicts(const QJsonObject& report) {
        const QTemporaryDir copies;
        RecoveryShell shell(m_programs, copies.path());
        std::vector<QJsonValue> diagnoses;
        std::vector<const char*> signsOfLife;
        for (const QJsonValue member : report["members"].toArray()) {
            const QString verdict = member["diagnosis"]["verdict"].toString(),
                          folder = QString::number(diagnoses.size());
            ++m_counts[verdict + (member["wal"] == "missing" ? " (no WAL)" : "")];
            if (verdict == "unknown") continue;
            QCOMPARE(runProgram("cp", {"-a", member["directory"].toString(), copies.filePath(folder)}).exitCode, 0);
            const Ports ports = findPorts(1).front();
            shell.startServer(
                QStringLiteral("etcd --name %1 --data-dir %2 --listen-peer-urls %3 --initial-advertise-peer-urls %3 "
                               "--initial-cluster %1=%3 --listen-client-urls %4 --advertise-client-urls %4")
                    .arg(member["name"].toString(), folder, "http://127.0.0.1:" + QString::number(ports.peer),
                         "http://127.0.0.1:" + QString::number(ports.client)));
            diagnoses.push_back(member["diagnosis"]);
            signsOfLife.push_back(member["commit"].toInteger() > 0 ? "is starting a new election"
                                                                   : "etcdserver: request timed out");
        }
        for (std::size_t i = 0; i < diagnoses.size(); ++i) {
            QVERIFY(waitUntil([&] { return shell.exited(i) || shell.output(i).contains(signsOfLife[i]); }));
            const QByteArray predicted = QJsonDocument(diagnoses[i].toObject()).toJson(QJsonDocument::Compact);
            QVERIFY2(shell.exited(i) == (diagnoses[i]["verdict"] == "will_not_start"), predicted.constData());
            if (shell.exited(i))
                QVERIFY2(shell.output(i).contains(diagnoses[i]["expected_error"].toString().toUtf8()),
                         predicted.constData());
        }
    }

    // A partial option promises only the keys that did not change in a gap.
    static std::set<std::string> keysInGaps(const DamagedCluster& cluster, const QJsonValue& option) {
        std::set<std::string> keys;
        for (const QJsonValue gap : option["missing_revisions"].toArray()) {
            for (auto after = cluster.history.lower_bound(std::max<qint64>(2, gap["after"].toInteger()));
                 after != cluster.history.upper_bound(gap["before"].toInteger(INT_MAX)); ++after) {
                DamagedCluster::Keys changed;
                std::ranges::set_symmetric_difference(std::prev(after)->second, after->second,
                                                      std::inserter(changed, changed.end()));
                for (const auto& [key, value] : changed)
                    keys.insert({key, key + "b"});  // a transaction on a key can write the second
            }
        }
        return keys;
    }

    void checkOption(const DamagedCluster& cluster, const QJsonObject& report, const QJsonValue& option) {
        ++m_counts["option " + option["kind"].toString()];
        const int source = option["members"][0].toString().mid(1).toInt() - 1;
        RecoveryShell shell(m_programs, report["working_directory"].toString());
        if (!report["recommended"].isString()) {  // a sound member knows all URLs
            shell.setVariable("PEER_URL", cluster.members.peerUrl(source));
            shell.setVariable("CLIENT_URL", "http://" + cluster.members.endpoint(source));
        }
        for (const QJsonValue step : option["steps"].toArray()) shell.runStep(step);
        if (QTest::currentTestFailed()) return;
        std::unique_ptr<client::EtcdClient> etcd;
        base::Result<client::RangeResult> read = base::Error();
        QVERIFY(waitUntil([&] {
            etcd = client::EtcdClient::create(cluster.optionsOf(source));
            return (read = etcd->range("/", {.rangeEnd = "0"})).ok() || shell.aServerExited();
        }));
        QVERIFY2(read.ok(), "the server exited");
        QCOMPARE(read->header.revision, option["revision"].toInteger());

        const bool partial = option["kind"] == "partial";
        const std::int64_t revision = read->header.revision - option["revision_bump"].toInteger();
        if (option["loses"] == "nothing") QCOMPARE(revision, cluster.history.rbegin()->first);
        DamagedCluster::Keys& found = m_recovered.emplace_back();
        for (const client::KeyValue& kv : read->kvs) found[kv.key] = kv.value;
        std::set<std::string> exempt = keysInGaps(cluster, option);
        if (option["doubtful"].toBool() || partial || !cluster.canaryIsInWal) exempt.insert("/canary");
        const auto promised = [&](DamagedCluster::Keys keys) {
            std::erase_if(keys, [&](const auto& kv) { return exempt.contains(kv.first); });
            return keys;
        };
        // A repair renumbers the revisions.
        const auto matches = [&](const auto& then) {
            return (then.first == revision || partial || option["doubtful"].toBool()) &&
                   promised(then.second) == promised(found);
        };
        QVERIFY2(std::ranges::any_of(cluster.history, matches), qPrintable(option["title"].toString()));

        if (partial || revision <= 1 || QJsonDocument(option["notes"].toArray()).toJson().contains("will skip")) return;
        const auto users = client::UsersClient::create(cluster.optionsOf(source));
        QVERIFY(waitUntil([&] {
            return etcd->put("/new", "v", {.lease = DamagedCluster::kLease}).ok() && users->rolesOf("ada").ok() &&
                   users->role("reader").ok();
        }));
    }

    void judge(const DamagedCluster& cluster, const QJsonObject& report) {
        QVERIFY(!report["members"].toArray().isEmpty());
        checkVerdicts(report);
        m_recovered.clear();
        for (const QJsonValue option : report["options"].toArray())
            if (!QTest::currentTestFailed()) checkOption(cluster, report, option);
        const QJsonValue first = report["options"][0];
        const bool recoversAll = !m_recovered.empty() && m_recovered.front() == cluster.history.rbegin()->second;
        ++m_counts[recoversAll ? "clusters recovered whole" : "clusters with losses"];
        if (!recoversAll)
            qInfo("%s: loses %s", qPrintable(cluster.description), qPrintable(first["loses"].toString("everything")));
        QVERIFY(recoversAll || !cluster.hasAllWrites);
    }

private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(!etcd35().isEmpty() && etcdIsInstalled(), "needs etcd 3.4 and 3.5"); }
    void cleanupTestCase() const { qInfo() << m_counts; }

    void adviceWorks_data() {
        QTest::addColumn<bool>("old");
        QTest::addColumn<int>("seed");
        const int first = qEnvironmentVariableIntValue("RAFTARIUM_FIRST_SEED");
        const int count = !isLongRun() ? 4 : qEnvironmentVariableIsSet("RAFTARIUM_ETCD_OVERRIDE") ? 50 : 100;
        for (int i = 0; i < count; ++i) QTest::addRow("%d", first + i) << (i >= 50) << first + i;
    }

    void adviceWorks() {
        QFETCH(bool, old);
        QFETCH(int, seed);
        m_programs = QFileInfo(old ? QStandardPaths::findExecutable("etcd") : etcd35()).path();
        DamagedCluster cluster(old ? Engine::etcd : Engine::etcd35, static_cast<unsigned>(seed));
        cluster.runAndKill();
        if (QTest::currentTestFailed()) return;
        cluster.damage();
        QStringList arguments{"postmortem", QFileInfo(cluster.members.dataDir(0)).path()};
        if (!cluster.backupPath.isEmpty()) arguments << "--base" << cluster.backupPath;
        const QJsonObject report = RecoveryShell::ctlJson(arguments);
        judge(cluster, report);
        if (QTest::currentTestFailed())
            std::cerr << "--- " << cluster.description.toStdString() << '\n'
                      << QJsonDocument(report).toJson(QJsonDocument::Compact).toStdString() << '\n';
    }

    void memberStartsWithoutACommittedMembership() {
        m_programs = QFileInfo(etcd35()).path();
        NodeCluster cluster(Engine::etcd35, findPorts(3), {"--heartbeat-interval=50", "--election-timeout=500"});
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        for (int i = 0; i < cluster.size(); ++i) cluster.kill(i);
        QVERIFY(QFile::resize(cluster.dataDir(1) + "/member/wal/0000000000000000-0000000000000000.wal", 300));
        const QJsonObject report = RecoveryShell::ctlJson({"postmortem", QFileInfo(cluster.dataDir(0)).path()});
        QCOMPARE(report["members"].toArray().size(), 3);
        for (const QJsonValue member : report["members"].toArray())
            QCOMPARE(member["diagnosis"]["verdict"].toString(), "will_start");
        checkVerdicts(report);
    }

    void membersThatStartedAgainAreNoMajority() {
        NodeCluster cluster(Engine::etcd35, findPorts(3), {"--heartbeat-interval=50", "--election-timeout=500"});
        for (const int running : {3, 2}) {
            for (int i = 0; i < running; ++i) cluster.start(i);
            QVERIFY(cluster.waitHealthy());
            const auto etcd = client::EtcdClient::create({{cluster.endpoint(running - 1).toStdString()}});
            for (int i = 0; i < 60 / running; ++i) QVERIFY(waitUntil([&] { return etcd->put("k", "v").ok(); }));
            for (int i = 0; i < running; ++i) cluster.kill(i);
            for (int i = 0; running == 3 && i < 2; ++i) cluster.loseData(i);
        }
        const QJsonObject report = RecoveryShell::ctlJson({"postmortem", QFileInfo(cluster.dataDir(0)).path()});
        QVERIFY(report["recommended"].isNull() && report["warnings"][0]["kind"] == "split_history");
        QCOMPARE(report["options"].toArray().size(), 2);
        for (const QJsonValue option : report["options"].toArray()) QVERIFY(option["lost_writes"].toInt() >= 19);
    }
};

RAFTARIUM_TEST_CLASS(TestDamagedRecovery)

}  // namespace raftarium::e2e

#include "damaged_recovery.moc"
