// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Real etcd judges recovery from a purged WAL: several users send writes that are denied, fail or expire, partly under
// a NOSPACE alarm. Every export must follow the rule in RecoveryCheck, and every command must agree with etcd's
// responses. RAFTARIUM_LONG runs 200 seeds.
#include "cluster/client/changes.h"
#include "cluster/client/etcd_client.h"
#include "cluster/client/txn.h"
#include "cluster/inspect/history/read_history.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/peers.h"
#include "tests/e2e/recovery_shell.h"
#include "tests/inspect/history_check.h"
#include "tests/inspect/recovery_check.h"
#include "tests/runner/test_class.h"

#include <grpcpp/grpcpp.h>

#include <random>

namespace raftarium::e2e {
namespace recovery_rule {

struct Response {
    std::string error;
    std::int64_t revision = 0;
    std::optional<bool> succeeded{};
};

struct User {
    std::unique_ptr<client::EtcdClient> etcd;
    std::unique_ptr<client::TxnClient> transactions;
};

// Alice may write /a/, Bob may write /b/, and the last user does not log in.
class Workload {
public:
    explicit Workload(unsigned seed)
        : m_cluster(Engine::etcd35, findPorts(1),
                    {"--heartbeat-interval=50", "--election-timeout=500", "--bcrypt-cost=4"}),
          m_random(seed) {}

    void run() {
        m_cluster.startAll();
        QVERIFY(m_cluster.waitHealthy());
        for (const char* command :
             {"user add root:pw", "user grant-role root root", "user add alice:pw", "role add a",
              "user grant-role alice a", "role grant-permission a --prefix readwrite /a/", "user add bob:pw",
              "role add b", "user grant-role bob b", "role grant-permission b --prefix readwrite /b/", "auth enable"})
            QCOMPARE(m_cluster.ctl(0, QString(command).split(' ')).exitCode, 0);
        for (const std::string name : {"root", "alice", "bob", ""}) {
            const client::ClientOptions options{{m_cluster.endpoint(0).toStdString()},
                                                kWithinMs,
                                                kWithinMs,
                                                {{}, {}, {}, name, name.empty() ? "" : "pw"}};
            m_users.push_back({client::EtcdClient::create(options), client::TxnClient::create(options)});
        }
        writeRandomly(40);
        asRoot({"snapshot", "save", data() + ".early"});
        writeRandomly(20);
        if (below(3) == 0) changePermissions();
        // The branch that is not taken fills the WAL, but not the database.
        for (int i = 0; i < 65; ++i)
            QVERIFY(m_users[0]
                        .transactions->run({{}, {}, {client::TxnPut{"/never", std::string(1'000'000, 'x'), {}}}})
                        .ok());
        purgedRevision = revision();
        asRoot({"snapshot", "save", data() + ".late"});

        responses.clear();
        writeRandomly(60 + below(60));
        if (below(2) == 0) changePermissions();
        writeRandomly(30);
        raiseNoSpace();
        writeRandomly(15);
        if (below(4) > 0) asRoot({"alarm", "disarm"});
        writeRandomly(below(60));
        finish();
    }

    QString data() const { return m_cluster.dataDir(0); }

    std::vector<Response> responses;  // to the writes that the purged WAL ends with
    fixture::RecoveryCheck::Events events;
    std::int64_t purgedRevision = 0, compactRevision = 0, lastRevision = 0;

private:
    int below(int end) { return static_cast<int>(m_random() % static_cast<unsigned>(end)); }
    client::EtcdClient& root() const { return *m_users[0].etcd; }
    std::int64_t revision() const { return root().range("x")->header.revision; }
    void asRoot(const QStringList& command) {
        QCOMPARE(m_cluster.ctl(0, QStringList{"--user=root:pw"} + command).exitCode, 0);
    }

    void changePermissions() {
        asRoot(below(2) == 0
                   ? QStringList{"role", "grant-permission", "b", "--prefix", "readwrite", "/a/1"}
                   : QStringList{"role", "grant-permission", "a", "readwrite", "/b/" + QString::number(below(20))});
    }

    void raiseNoSpace() {
        const auto channel = openChannel(m_cluster.endpoint(0));
        etcdserverpb::AuthenticateRequest login;
        login.set_name("root");
        login.set_password("pw");
        etcdserverpb::AuthenticateResponse token;
        grpc::ClientContext loginContext, context;
        QVERIFY(etcdserverpb::Auth::NewStub(channel)->Authenticate(&loginContext, login, &token).ok());
        context.AddMetadata("token", token.token());
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_alarm(etcdserverpb::NOSPACE);
        alarm.set_memberid(root().range("x")->header.memberId);
        etcdserverpb::AlarmResponse response;
        QVERIFY(etcdserverpb::Maintenance::NewStub(channel)->Alarm(&context, alarm, &response).ok());
    }

    template <typename Result>
    void note(const base::Result<Result>& result) {
        responses.push_back(result ? Response{{}, result->header.revision} : Response{result.error().text});
        if constexpr (std::is_same_v<Result, client::TxnResult>)
            if (result) responses.back().succeeded = result->succeeded;
    }

    void writeRandomly(int count) {
        using Compare = client::TxnCompare;
        for (int i = 0; i < count; ++i) {
            const int who = below(30) == 0 ? 3 : below(3), choice = below(20);
            const User& user = m_users[static_cast<std::size_t>(who)];
            const bool inA = who == 0 ? below(2) == 0 : (who == 1) == (below(8) > 0);
            const std::string key = (inA ? "/a/" : "/b/") + std::to_string(below(20)),
                              value = std::to_string(m_random());
            if (choice < 2) {
                const auto lease = root().leaseGrant(below(2) == 0 ? 1 : 3600);
                if (lease && lease->ttl < 3600) m_expiring.push_back(lease->id);
                note(user.etcd->put(key, value, {.lease = lease ? lease->id : 1}));
            } else if (choice < 5) {
                note(user.etcd->remove(key, choice == 2 ? key + "3" : ""));
            } else if (choice < 14) {
                note(user.etcd->put(key, value));
            } else {
                const auto seen = root().range(key);
                const std::int64_t guard = (seen->kvs.empty() ? 0 : seen->kvs[0].modRevision) - (choice < 16 ? 1 : 0);
                note(user.transactions->run({{{key, Compare::Target::modified, Compare::Result::equal, guard, {}}},
                                             {client::TxnPut{key, value, {}}},
                                             {}}));
            }
        }
    }

    void finish() {
        for (const std::int64_t lease : m_expiring)
            QTRY_VERIFY_WITH_TIMEOUT(root().leaseTimeToLive(lease, false)->grantedTtl == 0, kWithinMs);
        lastRevision = revision();
        const std::string all(1, '\0');
        const auto watched = client::readChanges(root(), {.key = all,
                                                          .rangeEnd = all,
                                                          .to = lastRevision,
                                                          .values = true,
                                                          .timeout = std::chrono::milliseconds(kWithinMs)});
        QVERIFY(watched && watched->confirmed);
        for (const client::KeyValue& kv : watched->changes)
            events[kv.key].push_back({{}, kv.value, kv.createRevision, kv.modRevision, kv.version, kv.lease});
        compactRevision = lastRevision - below(20);
        QVERIFY(root().compact(compactRevision, true).ok());
        m_users.clear();
        m_cluster.terminate(0);
        QVERIFY(QFile::remove(data() + "/member/wal/0000000000000000-0000000000000000.wal"));
    }

    NodeCluster m_cluster;
    std::mt19937 m_random;
    std::vector<User> m_users;
    std::vector<std::int64_t> m_expiring;
};

std::string bytesOf(const QJsonValue& base64) {
    return QByteArray::fromBase64(base64.toString().toLatin1()).toStdString();
}

fixture::RecoveryCheck::Doubts doubtsIn(const QJsonObject& output) {
    fixture::RecoveryCheck::Doubts doubts;
    for (const QJsonValue key : output["doubtful_keys"].toArray()) {
        inspect::KeyDoubt& doubt = doubts[bytesOf(key["key"])];
        for (const QJsonValue state : key["other_values"].toArray()) {
            if (state["value_unknown"].toBool())
                doubt.mayBeUnknown = true;
            else
                doubt.others.push_back(
                    {state["deleted"].toBool() ? std::nullopt : std::optional(bytesOf(state["value"]))});
        }
    }
    return doubts;
}

// Returns the puts, deletions and transactions in the WAL, by index.
std::map<std::uint64_t, QJsonValue> dumpWrites(const QString& data) {
    std::map<std::uint64_t, QJsonValue> writes;
    const QJsonArray records =
        RecoveryShell::ctlJson({"wal", "dump", data, "--summary", "--filter=-/never"})["records"].toArray();
    for (const QJsonValue record : records)
        if (QStringList{"Put", "DeleteRange", "Txn"}.contains(record["summaryType"].toString()))
            writes[static_cast<std::uint64_t>(record["index"].toInteger())] = record;
    return writes;
}

void verifyEntry(const QJsonValue& entry, const Response& response) {
    const QString outcome = entry["outcome"].toString();
    if (outcome != "unknown") QCOMPARE(outcome, response.error.empty() ? "applied" : "rejected");
    if (outcome == "rejected" && entry["error"] != "rejected")
        QVERIFY2(QString::fromStdString(response.error).contains(entry["error"].toString()), response.error.c_str());
    if (entry["revision"].isDouble()) QCOMPARE(entry["revision"].toInteger(), response.revision);
    QVERIFY(entry["min_revision"].toInteger(0) <= response.revision);
    QVERIFY(entry["max_revision"].toInteger(response.revision) >= response.revision);
    if (entry["succeeded"].isBool()) QCOMPARE(entry["succeeded"].toBool(), response.succeeded.value());
}

}  // namespace recovery_rule

class TestRecoveryRule : public QObject {
    Q_OBJECT

    using Workload = recovery_rule::Workload;

    std::map<QString, fixture::RecoveryCheck> m_checks;
    std::map<QString, std::pair<std::size_t, std::size_t>> m_entries;  // all, and those with a known outcome

    void verifyDump(const Workload& workload, const QString& name) {
        const auto writes = recovery_rule::dumpWrites(workload.data());
        QCOMPARE(writes.size(), workload.responses.size());
        auto response = workload.responses.begin();
        for (const auto& [index, entry] : writes) {
            recovery_rule::verifyEntry(entry, *response++);
            QVERIFY2(!QTest::currentTestFailed(), QJsonDocument(entry.toObject()).toJson());
            ++m_entries[name].first;
            if (entry["outcome"] != "unknown") ++m_entries[name].second;
        }
    }

    static void verifyHistoryAgreesWithDump(const Workload& workload) {
        const auto history =
            inspect::readHistory(inspect::OfflineStore::load(workload.data().toStdString()).value(), {}).value();
        fixture::HistoryCheck{workload.events}.verify(history);
        const auto writes = recovery_rule::dumpWrites(workload.data());
        for (const inspect::HistoryVersion& version : history->versions(history->find("", true))) {
            const auto entry = writes.find(history->entryIndex(version));
            if (entry == writes.end()) continue;
            QVERIFY(entry->second["outcome"] != "rejected");
            if (!version.uncertain) QCOMPARE(entry->second["outcome"].toString(), "applied");
            if (version.exact()) QCOMPARE(entry->second["revision"].toInteger(), version.revision);
        }
    }

    void verifyReadOfThePast(const Workload& workload, const QString& name, const QStringList& flags) {
        const std::int64_t revision = (workload.purgedRevision + workload.compactRevision) / 2;
        const QJsonObject output =
            RecoveryShell::ctlJson(QStringList{"db", "get", workload.data(), "/", "--prefix", "--from-wal", "--rev",
                                               QString::number(revision)} +
                                   flags);
        fixture::RecoveryCheck::Values values;
        for (const QJsonValue kv : output["kvs"].toArray())
            values[recovery_rule::bytesOf(kv["key"])] = recovery_rule::bytesOf(kv["value"]);
        m_checks[name].verify(values, recovery_rule::doubtsIn(output), workload.events, revision,
                              workload.purgedRevision);
    }

    // This export has only the keys that changed, and the last value of a key that did not exist yet.
    void verifyChanges(const Workload& workload) {
        const std::int64_t revision = (workload.purgedRevision + workload.compactRevision) / 2;
        const QString file = workload.data() + ".json";
        const QJsonObject output =
            RecoveryShell::ctlJson({"db", "changes", workload.data(), "--from", QString::number(revision), "--export",
                                    file, "--include-uncertain"});
        fixture::RecoveryCheck::Values values;
        fixture::RecoveryCheck::Events events;
        for (const QByteArray& line : contentOf(file).trimmed().split('\n')) {
            const QJsonDocument exported = QJsonDocument::fromJson(line);
            const std::string key = exported["key"].toString().toStdString();
            const auto history = workload.events.find(key);
            if (history == workload.events.end()) {
                QVERIFY2(recovery_rule::doubtsIn(output).contains(key), key.c_str());
                continue;
            }
            const auto next =
                std::ranges::upper_bound(history->second, revision, {}, &inspect::KeyVersion::modRevision);
            if (next == history->second.begin() || next[-1].version == 0) continue;
            values[key] = exported["value"].toString().toStdString();
            events.insert(*history);
        }
        m_checks["db changes --export"].verify(values, recovery_rule::doubtsIn(output), events, revision,
                                               workload.purgedRevision);
    }

    // Runs the export that the post-mortem advises, and returns the number of keys that are right.
    std::size_t verifySalvage(const Workload& workload, const QString& name, const QStringList& flags) {
        const QJsonValue option =
            RecoveryShell::ctlJson(QStringList{"postmortem", workload.data()} + flags).value("options")[0];
        QStringList words = QProcess::splitCommand(option["steps"][0]["commands"][0].toString()).mid(1);
        const QString file = workload.data() + "." + name + ".db";
        words.replace(2, workload.data());
        words.replace(3, file);
        if (const qsizetype base = words.indexOf("--base"); base >= 0) words.replace(base + 1, flags.last());
        const auto doubts = recovery_rule::doubtsIn(RecoveryShell::ctlJson(words));
        const auto values = fixture::RecoveryCheck::valuesOf(*inspect::OfflineStore::load(file.toStdString()).value());
        fixture::RecoveryCheck& check = m_checks[name];
        const std::size_t before = check.right();
        check.verify(values, doubts, workload.events, workload.lastRevision, workload.purgedRevision);
        return check.right() - before;
    }

private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(!etcd35().isEmpty() && etcdIsInstalled(), "needs etcd 3.4 and 3.5"); }

    void everyKeyIsRightOrDoubtful_data() {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 0; seed < (isLongRun() ? 200U : 1U); ++seed) QTest::addRow("%u", seed) << seed;
    }
    void everyKeyIsRightOrDoubtful() {
        QFETCH(unsigned, seed);
        Workload workload(seed);
        workload.run();
        if (QTest::currentTestFailed()) return;
        const QStringList early{"--base", workload.data() + ".early"}, late{"--base", workload.data() + ".late"};
        verifyDump(workload, "with the database");
        verifyHistoryAgreesWithDump(workload);
        verifyReadOfThePast(workload, "db get --from-wal", {});
        verifyReadOfThePast(workload, "db get --from-wal, older backup", early);
        verifyChanges(workload);

        QVERIFY(QFile::resize(workload.data() + "/member/snap/db", 0));
        verifyDump(workload, "without the database");
        const std::size_t alone = verifySalvage(workload, "WAL alone", {});
        QVERIFY(verifySalvage(workload, "older backup", early) >= alone);
        verifySalvage(workload, "continued backup", late);
        QCOMPARE(m_checks["continued backup"].right(), m_checks["continued backup"].keys);
    }

    void cleanupTestCase() {
        std::size_t keys = 0, exact = 0;
        for (const auto& [name, check] : m_checks) {
            check.print(qPrintable(name));
            keys += check.keys;
            exact += check.exact;
        }
        for (const auto& [name, counts] : m_entries)
            qInfo("wal dump %s: %zu entries, %zu known", qPrintable(name), counts.first, counts.second);
        QVERIFY(4 * exact >= keys);  // so that "everything is doubtful" cannot pass
    }
};

RAFTARIUM_TEST_CLASS(TestRecoveryRule)

}  // namespace raftarium::e2e

#include "recovery_rule.moc"
