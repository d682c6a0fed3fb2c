// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Real etcd judges recovery from a purged WAL that RandomRequests has filled, with users, alarms and expiring leases.
// Every export must follow the rule in RecoveryCheck, and every command must agree with etcd's responses.
// RAFTARIUM_LONG runs 200 seeds.
#include "cluster/inspect/history/read_history.h"
#include "tests/e2e/asked_server.h"
#include "tests/e2e/peers.h"
#include "tests/e2e/recovery_shell.h"
#include "tests/inspect/history_check.h"
#include "tests/inspect/recovery_check.h"
#include "tests/runner/test_class.h"

namespace raftarium::e2e {
namespace recovery_rule {

// etcd logs every write that it accepts, but answers a transaction that only reads without the log.
bool isWrite(const Request& request) {
    if (const auto* txn = std::get_if<etcdserverpb::TxnRequest>(&request)) {
        const auto reads = [](const etcdserverpb::RequestOp& op) { return op.has_request_range(); };
        return !std::all_of(txn->success().begin(), txn->success().end(), reads) ||
               !std::all_of(txn->failure().begin(), txn->failure().end(), reads);
    }
    return std::holds_alternative<etcdserverpb::PutRequest>(request) ||
           std::holds_alternative<etcdserverpb::DeleteRangeRequest>(request);
}

class Workload {
public:
    explicit Workload(unsigned seed)
        : m_cluster(Engine::etcd35, findPorts(1),
                    {"--heartbeat-interval=50", "--election-timeout=500", "--bcrypt-cost=4", "--unsafe-no-fsync",
                     "--log-level=error"}),
          m_random(seed, {.extraKeys = 12, .leasesExpire = true}) {}

    void run() {
        m_cluster.startAll();
        QVERIFY(m_cluster.waitHealthy());
        m_etcd = std::make_unique<AskedServer>(m_cluster.endpoint(0));
        etcdserverpb::WatchCreateRequest all;
        all.set_key(std::string(1, '\0'));
        all.set_range_end(all.key());
        QVERIFY(m_etcd->watch(all).ok);

        sendRandomly(120);
        saveSnapshot(".early");
        sendRandomly(40);
        // No file shows an alarm that is older than the WAL and never disarmed, as resources/guide/reference/history.md
        // says.
        disarmAlarms();
        // The branch that is not taken fills the WAL, but not the database.
        etcdserverpb::TxnRequest filler;
        filler.add_failure()->mutable_request_put()->set_key("/never");
        filler.mutable_failure(0)->mutable_request_put()->set_value(std::string(1'000'000, 'x'));
        for (int i = 0; i < 65; ++i) purgedRevision = asRoot(filler).revision;
        saveSnapshot(".late");

        responses.clear();
        writes.clear();
        sendRandomly(250 + m_random.below(250));
        finish();
    }

    QString data() const { return m_cluster.dataDir(0); }

    std::map<std::uint64_t, Answer> responses;  // by the log's last index after the request
    std::set<std::uint64_t> writes;             // the positions in `responses` that answer a write
    fixture::RecoveryCheck::Events events;
    std::int64_t purgedRevision = 0, compactRevision = 0, lastRevision = 0;

private:
    Answer send(const UserRequest& sent) {
        Answer answer = m_etcd->call(sent.request, sent.user);
        if (answer.ok) m_random.succeeded(sent.request, answer.revision);
        const std::uint64_t index = m_etcd->status().raftindex();
        // If the index has not advanced, the request was not logged, so it must have been a read or have failed.
        const bool isNew = responses.emplace(index, answer).second;
        if (isWrite(sent.request) && isNew) writes.insert(index);
        if (isWrite(sent.request) && !isNew && answer.ok) QTest::qFail("a write was not logged", __FILE__, __LINE__);
        return answer;
    }
    Answer asRoot(const Request& request) {
        Answer answer = send({"root", request});
        if (!answer.ok) QTest::qFail(answer.text.c_str(), __FILE__, __LINE__);
        return answer;
    }
    void sendRandomly(std::uint64_t count) {
        for (std::uint64_t i = 0; i < count; ++i) send(m_random.nextWithUsers());
    }
    void disarmAlarms(etcdserverpb::AlarmType except = etcdserverpb::NONE) {
        for (const auto& request : m_random.activeAlarms(etcdserverpb::AlarmRequest::DEACTIVATE))
            if (request.alarm() != except) asRoot(request);
    }
    void saveSnapshot(const char* suffix) {
        const QString user = QString::fromStdString("--user=root:" + passwordOf("root"));
        QCOMPARE(m_cluster.ctl(0, {user, "snapshot", "save", data() + suffix}).exitCode, 0);
    }

    void finish() {
        disarmAlarms(etcdserverpb::NOSPACE);  // CORRUPT would keep the leases from expiring
        etcdserverpb::LeaseTimeToLiveRequest lease;
        for (int id = 1; id <= RandomRequests::kLeases; ++id) {
            lease.set_id(id);
            QTRY_VERIFY_WITH_TIMEOUT(!asRoot(lease).text.ends_with("grantedTTL: 1"), kWithinMs);
        }
        lastRevision = m_etcd->status().header().revision();
        for (const mvccpb::KeyValue& kv : m_etcd->allChanges(lastRevision))
            events[kv.key()].push_back(
                {{}, kv.value(), kv.create_revision(), kv.mod_revision(), kv.version(), kv.lease()});
        compactRevision = std::max(m_random.compacted(), lastRevision - static_cast<std::int64_t>(m_random.below(20)));
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(compactRevision);
        compaction.set_physical(true);
        if (compactRevision > m_random.compacted()) asRoot(compaction);
        m_etcd.reset();
        m_cluster.terminate(0);
        QVERIFY(QFile::remove(data() + "/member/wal/0000000000000000-0000000000000000.wal"));
    }

    NodeCluster m_cluster;
    RandomRequests m_random;
    std::unique_ptr<AskedServer> m_etcd;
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

void verifyEntry(const QJsonValue& entry, const Answer& response) {
    const QString outcome = entry["outcome"].toString();
    if (outcome != "unknown") QCOMPARE(outcome, response.error.empty() ? "applied" : "rejected");
    if (outcome == "rejected" && entry["error"] != "rejected")
        QVERIFY2(QString::fromStdString(response.error).contains(entry["error"].toString()), response.error.c_str());
    if (!response.ok) return;  // so it has no revision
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
        QVERIFY(writes.size() > 50);
        std::set<std::uint64_t> withoutEntry = workload.writes;
        for (const auto& [index, entry] : writes) {
            const auto response = workload.responses.lower_bound(index);
            QVERIFY2(response != workload.responses.end() && withoutEntry.erase(response->first) == 1,
                     qPrintable(QString("entry %1 has no response of its own").arg(index)));
            recovery_rule::verifyEntry(entry, response->second);
            QVERIFY2(!QTest::currentTestFailed(), QJsonDocument(entry.toObject()).toJson());
            ++m_entries[name].first;
            if (entry["outcome"] != "unknown") ++m_entries[name].second;
        }
        // etcd rejects an invalid write before it logs it.
        for (const std::uint64_t index : withoutEntry)
            QVERIFY2(!workload.responses.at(index).ok,
                     qPrintable(QString("the dump lacks the write up to index %1").arg(index)));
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
            RecoveryShell::ctlJson(QStringList{"db", "get", workload.data(), "", "--prefix", "--from-wal", "--rev",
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
                                    file, "--include-uncertain", "--force"});
        fixture::RecoveryCheck::Values values;
        fixture::RecoveryCheck::Events events;
        for (const QByteArray& line : contentOf(file).trimmed().split('\n')) {
            const QJsonObject exported = QJsonDocument::fromJson(line).object();
            if (exported.contains("header")) continue;
            const std::string key = exported.contains("key64") ? recovery_rule::bytesOf(exported["key64"])
                                                               : exported["key"].toString().toStdString();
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

    // Runs the export that the post-mortem advises.
    void verifySalvage(const Workload& workload, const QString& name, const QStringList& flags, std::int64_t lostUpTo) {
        const QJsonValue option =
            RecoveryShell::ctlJson(QStringList{"postmortem", workload.data()} + flags).value("options")[0];
        QStringList words = QProcess::splitCommand(option["steps"][0]["commands"][0].toString()).mid(1);
        const QString file = workload.data() + "." + name + ".db";
        words.replace(2, workload.data());
        words.replace(3, file);
        if (const qsizetype base = words.indexOf("--base"); base >= 0) words.replace(base + 1, flags.last());
        const auto doubts = recovery_rule::doubtsIn(RecoveryShell::ctlJson(words));
        const auto values = fixture::RecoveryCheck::valuesOf(*inspect::OfflineStore::load(file.toStdString()).value());
        m_checks[name].verify(values, doubts, workload.events, workload.lastRevision, lostUpTo);
        if (lostUpTo >= 0) return;
        // A wrong key is doubtful, and a doubt comes from a repair, from lost entries, or from a request that depends
        // on etcd's release. If nothing is lost, only the last is allowed.
        QVERIFY(!words.contains("--repair"));
        for (const auto& [key, doubt] : doubts) QVERIFY2(!doubt.mayBeUnknown, key.c_str());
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
        verifySalvage(workload, "WAL alone", {}, workload.purgedRevision);
        verifySalvage(workload, "older backup", early, workload.purgedRevision);
        verifySalvage(workload, "continued backup", late, -1);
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
        // This need not hold for each seed. A backup changes the guesses for doubtful keys, and a better informed guess
        // can still be wrong where the other one was right.
        QVERIFY(m_checks["older backup"].right() >= m_checks["WAL alone"].right());
        // "Everything is doubtful" must not pass. tests/README.md has the measured shares.
        QVERIFY(6 * exact >= keys);
        QVERIFY(2 * m_checks["continued backup"].exact >= m_checks["continued backup"].keys);
    }
};

RAFTARIUM_TEST_CLASS(TestRecoveryRule)

}  // namespace raftarium::e2e

#include "recovery_rule.moc"
