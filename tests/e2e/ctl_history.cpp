// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Real etcd judges the history that is recovered from its files, and the commands that show it.
#include "cluster/control/client/changes.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/txn.h"
#include "cluster/control/keys/live_history.h"
#include "tests/e2e/peers.h"
#include "tests/e2e/recovery_shell.h"
#include "tests/inspect/effect_check.h"
#include "tests/inspect/history_check.h"

#include <random>

namespace raftarium::e2e {

class TestCtlHistory : public QObject {
    Q_OBJECT

    std::unique_ptr<NodeCluster> m_cluster;
    std::unique_ptr<client::EtcdClient> m_etcd;
    std::unique_ptr<client::TxnClient> m_transactions;
    std::mt19937 m_random;
    QString m_data;

    void start(Engine engine) {
        m_cluster = std::make_unique<NodeCluster>(engine, findPorts(1),
                                                  QStringList{"--heartbeat-interval=50", "--election-timeout=500"});
        m_cluster->startAll();
        const client::ClientOptions options{{m_cluster->endpoint(0).toStdString()}, kWithinMs, kWithinMs};
        m_etcd = client::EtcdClient::create(options);
        m_transactions = client::TxnClient::create(options);
        m_data = m_cluster->dataDir(0);
        QVERIFY(m_cluster->waitHealthy());
    }

    std::int64_t revision() const { return m_etcd->range("x")->header.revision; }
    QString saveBackup(const QString& name) const {
        RAFTARIUM_CHECK(m_cluster->ctl(0, {"snapshot", "save", m_data + name}).exitCode == 0);
        return m_data + name;
    }
    // The branch that is not taken fills the WAL, but not the database.
    void fillSegment() const {
        for (int i = 0; i < 65; ++i)
            QVERIFY(m_transactions->run({{}, {}, {client::TxnPut{"/never", std::string(1'000'000, 'x'), {}}}}).ok());
    }
    void stop() {
        m_etcd.reset();
        m_transactions.reset();
        m_cluster->terminate(0);
    }
    void purge() const { QVERIFY(QFile::remove(m_data + "/member/wal/0000000000000000-0000000000000000.wal")); }
    static Output db(const QStringList& arguments) { return runProgram("raftariumctl", QStringList{"db"} + arguments); }

    // Requests may fail, as a put does if its lease was revoked.
    void writeRandomly(int count, std::vector<std::int64_t>& leases) {
        using Compare = client::TxnCompare;
        for (int i = 0; i < count; ++i) {
            const std::string key = "/k/" + std::to_string(m_random() % 40), value = std::to_string(m_random());
            const std::int64_t lease = leases[leases.size() - 1 - m_random() % 3];
            const auto choice = m_random() % 20;
            if (choice == 0)
                leases.push_back(m_etcd->leaseGrant(3600)->id);
            else if (choice == 1)
                (void)m_etcd->leaseRevoke(lease);
            else if (choice < 5)
                (void)m_etcd->remove(key, choice == 2 ? key + "3" : "");
            else if (choice < 12)
                (void)m_etcd->put(key, value, {.lease = choice < 8 ? lease : 0});
            else if (choice < 15)
                (void)m_transactions->run({{{key, Compare::Target::version, Compare::Result::equal, 1, {}}},
                                           {client::TxnDelete{key, {}, false}, client::TxnPut{key + "b", value, {}}},
                                           {client::TxnPut{key, value, {}}}});
            else if (const auto seen =
                         m_etcd->range(key, {.rangeEnd = {}, .revision = revision() - (choice == 15 ? 30 : 0)}))
                (void)m_transactions->run({{{key,
                                             Compare::Target::modified,
                                             Compare::Result::equal,
                                             seen->kvs.empty() ? 0 : seen->kvs[0].modRevision,
                                             {}}},
                                           {client::TxnPut{key, value, {}}},
                                           {}});
        }
    }

    static void compareUsage(const inspect::StoreHistory& history, const fixture::HistoryCheck& check,
                             std::int64_t compacted) {
        inspect::Usage counted;
        for (const auto& [key, events] : check.events)
            for (std::size_t i = 0; i < events.size(); ++i) {
                const bool last = i + 1 == events.size(), put = events[i].version > 0;
                if (events[i].modRevision > compacted)
                    ++counted.writes;
                else if (!put || (!last && events[i + 1].modRevision <= compacted))
                    continue;
                (last && put ? counted.latestBytes : counted.oldBytes) += key.size() + events[i].value.size();
                ++(last && put ? counted.keys : counted.oldVersions);
            }
        const auto fields = [](const inspect::Usage& usage) {
            return QList<quint64>{usage.keys, usage.latestBytes, usage.oldVersions, usage.oldBytes, usage.writes};
        };
        QCOMPARE(fields(history.usage(history.find("", true))), fields(counted));
    }

private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(!etcd35().isEmpty() && etcdIsInstalled(), "needs etcd 3.4 and 3.5"); }

    void certainVersionsEqualTheWatch_data() {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 0; seed < (isLongRun() ? 30U : 1U); ++seed) QTest::addRow("%u", seed) << seed;
    }

    void certainVersionsEqualTheWatch() {
        QFETCH(unsigned, seed);
        m_random.seed(seed);
        start(seed % 2 == 0 ? Engine::etcd35 : Engine::etcd);
        std::vector<std::int64_t> leases(3, m_etcd->leaseGrant(3600)->id);
        writeRandomly(60, leases);
        const QString early = saveBackup(".early");
        writeRandomly(40, leases);
        fillSegment();
        QVERIFY(m_etcd->put("/k/0", "late").ok());  // etcd 3.4 saves its consistent index only with a write
        const QString late = saveBackup(".late");
        writeRandomly(400, leases);
        const std::string all(1, '\0');
        const auto watched = client::readChanges(*m_etcd, {.key = all,
                                                           .rangeEnd = all,
                                                           .to = revision(),
                                                           .values = true,
                                                           .timeout = std::chrono::milliseconds(kWithinMs)});
        QVERIFY(watched && watched->confirmed);
        fixture::HistoryCheck check;
        for (const client::KeyValue& kv : watched->changes)
            check.events[kv.key].push_back({{}, kv.value, kv.createRevision, kv.modRevision, kv.version, kv.lease});
        const std::int64_t compacted = revision() - 30;
        QVERIFY(m_etcd->compact(compacted, true).ok());
        compareUsage(*keys::readLiveHistory(*m_etcd, {}, {}).value(), check, compacted);
        stop();
        fixture::EffectCheck whole(check.events), purged(check.events);
        whole.verify(m_data.toStdString());
        QCOMPARE(std::pair(whole.complete, whole.incomplete), std::pair(whole.revisions(), std::size_t{0}));
        purge();
        purged.verify(m_data.toStdString());
        qInfo("effects: %zu of the whole WAL; %zu exact and %zu inexact of the purged one", whole.complete,
              purged.complete, purged.incomplete);
        QVERIFY(purged.complete >= 30);

        const std::shared_ptr<const inspect::OfflineStore> store =
            inspect::OfflineStore::load(m_data.toStdString()).value();
        for (const QString& backup : {QString(), early, late}) {
            const auto history = inspect::readHistory(store, {.backup = backup.toStdString()}).value();
            check.exact = check.inexact = 0;
            check.verify(history);
            compareUsage(*history, check, compacted);
            qInfo("%zu exact, %zu inexact", check.exact, check.inexact);
            QVERIFY(check.exact > 0);
        }
        QCOMPARE(check.inexact, std::size_t{0});
    }

    void commandsRecoverCompactedKeys() {
        start(Engine::etcd35);
        QVERIFY(m_etcd->put("/app/old", "ancient").ok());  // revision 2
        fillSegment();
        const QString base = saveBackup(".base");
        const std::int64_t lease = m_etcd->leaseGrant(3600)->id;
        QVERIFY(m_etcd->put("/anchor", "1") && m_etcd->put("/app/a", R"({"n":1})") &&
                m_etcd->put("/app/b", R"({"n":2})", {.lease = lease}));
        QVERIFY(m_etcd->remove("/app/old") && m_etcd->leaseRevoke(lease) && m_etcd->remove("/app/", "/app0"));
        QVERIFY(m_etcd->put("/other", "1") && m_etcd->compact(9, true));
        for (const char* command :
             {"user add root:pw", "user grant-role root root", "auth enable", "--user root:pw put /other 2"})
            QCOMPARE(m_cluster->ctl(0, QString(command).split(' ')).exitCode, 0);
        stop();
        purge();

        const Output plain = db({"history", m_data, "/app/a"});
        QVERIFY(plain.out.isEmpty() && plain.err.contains("--from-wal"));
        QCOMPARE(
            db({"get", m_data, "/app/", "--prefix", "--rev=5", "--from-wal", "--decode", "--print-value-only"}).out,
            "\"n\": 1\n---\n\"n\": 2\n");
        QStringList listed;
        for (const QJsonValue change :
             RecoveryShell::ctlJson({"db", "changes", m_data, "--from=5"}).value("changes").toArray())
            listed << change["key_text"].toString() + " " + change["after"]["cause"].toString() +
                          change["after"]["user"].toString() + (change["before"].isObject() ? " +" : " -");
        QCOMPARE(listed, QStringList({"/app/a range +", "/app/b lease +", "/app/old request -", "/other root -"}));
        QVERIFY(db({"changes", m_data, "--from=1"}).err.contains("use --from 2"));
        QVERIFY(db({"changes", base, m_data, "--diff"}).out.contains("- ancient"));
        QCOMPARE(
            db({"changes", m_data, "--from=5", "--deleted", "--base", base, "--export", m_data + ".json"}).exitCode, 0);
        QCOMPARE(contentOf(m_data + ".json").count('\n'), 3);
        QCOMPARE(RecoveryShell::ctlJson({"db", "usage", m_data}).value("total")["keys"].toInt(), 2);
        const auto filtered = [&](const char* filter) {
            return runProgram("raftariumctl", {"wal", "dump", m_data, "--summary", "--filter", filter}).out;
        };
        QVERIFY(filtered("key:/app/b").contains("LeaseRevoke") && !filtered("key:/app/a").contains("LeaseRevoke"));
        QVERIFY(filtered("rev:7").contains("LeaseRevoke") && filtered("rev:7").count('\n') == 2);
        QCOMPARE(filtered(qPrintable("lease:0x" + QString::number(lease, 16))).count('\n'), 4);
        QCOMPARE(filtered("user:root type:put").count('\n'), 2);

        QVERIFY(db({"export", m_data, m_data + ".5", "--rev=5"}).err.contains("--base"));
        QCOMPARE(db({"export", m_data, m_data + ".9", "--rev=9"}).exitCode, 0);
        QCOMPARE(db({"get", m_data + ".9", "/other"}).out, "/other\n1\n");
        QVERIFY(db({"export", m_data, m_data + ".5", "--rev=5", "--base", base})
                    .err.contains("cannot confirm that the backup"));
        QCOMPARE(db({"export", m_data, m_data + ".5", "--rev=5", "--base", base, "--force"}).exitCode, 0);
        m_cluster->loseData(0);
        const QString tool = QFileInfo(etcd35()).path() + "/etcdutl";
        QCOMPARE(runProgram(QFile::exists(tool) ? tool : "etcdctl",
                            {"snapshot", "restore", m_data + ".5", "--data-dir", m_data, "--name=n1",
                             "--initial-cluster=n1=" + m_cluster->peerUrl(0),
                             "--initial-advertise-peer-urls=" + m_cluster->peerUrl(0)})
                     .exitCode,
                 0);
        m_cluster->start(0);
        QVERIFY(m_cluster->waitHealthy());
        QCOMPARE(m_cluster->ctl(0, {"get", "/", "--prefix", "--print-value-only"}).out,
                 "1\n{\"n\":1}\n{\"n\":2}\nancient\n");
    }
};

RAFTARIUM_TEST_CLASS(TestCtlHistory)

}  // namespace raftarium::e2e

#include "ctl_history.moc"

#include <random>
