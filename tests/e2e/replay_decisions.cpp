// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test sends the same generated requests to real etcd and to our node, replays etcd's WAL, and compares all three
// for every entry. A replay that knows etcd's release must match exactly. One that does not may leave an outcome open,
// but never claim a wrong one. Our node may differ only by rejecting a request, as resources/guide/reference/node.md
// lists. RAFTARIUM_MIX_COUNT and RAFTARIUM_MIX_SEED choose the requests. RAFTARIUM_LONG sends 100,000.
#include "cluster/inspect/outcomes/key_doubts.h"
#include "cluster/inspect/outcomes/outcome_replay.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/postmortem/postmortem.h"
#include "cluster/inspect/wal/member_log.h"
#include "tests/e2e/asked_server.h"
#include "tests/e2e/node_cluster.h"
#include "tests/e2e/peers.h"
#include "tests/inspect/recovery_check.h"
#include "tests/runner/test_class.h"

#include <QVersionNumber>

Q_DECLARE_METATYPE(raftarium::e2e::Engine)

namespace raftarium::e2e {
namespace replay_decisions {

namespace pb = etcdserverpb;
namespace quirk = inspect::quirk;
using inspect::EntryOutcome;
using inspect::Quirks;
using inspect::ReplayedStore;
using Tally = std::map<std::string, int>;

constexpr int kRequestsPerCluster = 1000;
constexpr const char* kUnexplained = "unexplained differences";

struct Exchange {
    UserRequest sent;  // without the user if the login failed
    Answer etcd, ours;
    raft::Index lastIndex = 0;  // of etcd's log afterward

    std::string text() const {
        return sent.user + ": " + std::string(messageOf(sent.request).GetTypeName()) + " " +
               messageOf(sent.request).ShortDebugString() + "\netcd: " + etcd.text + "\nours: " + ours.text;
    }
};

// These come from etcd's source, for a single member that is never restarted and whose clients wait for responses.
Quirks quirksOf(const QVersionNumber& release) {
    const auto isBefore = [&](int on34, int on35, int on36, int on37) {
        const std::array fixes{on34, on35, on36, on37};
        return release.microVersion() < fixes.at(static_cast<std::size_t>(release.minorVersion() - 4));
    };
    Quirks quirks = quirk::kPermitsEmptyRanges;
    if (isBefore(42, 28, 9, 0)) quirks |= quirk::kSkipsNestedTxns;
    if (isBefore(44, 30, 11, 0)) quirks |= quirk::kSkipsPutOptions;
    if (isBefore(INT_MAX, 33, 14, 1)) quirks |= quirk::kNestedPutsNeedNoSpace;
    if (release.minorVersion() <= 5) quirks |= quirk::kLastAlarmOnly | quirk::kAnyoneChangesUsers;
    return quirks;
}

bool isAnyOf(const Answer& answer, std::initializer_list<base::ApiError> errors) {
    return std::ranges::any_of(errors, [&](base::ApiError each) { return answer.error == base::apiErrorText(each); });
}

bool isDenied(const Answer& answer) {
    return isAnyOf(answer, {base::ApiError::permissionDenied, base::ApiError::userEmpty});
}

bool isBlocked(const Answer& answer) {
    return isDenied(answer) || isAnyOf(answer, {base::ApiError::noSpace, base::ApiError::corrupt});
}

bool isEmptyPermission(const Request& request) {
    const auto isEmpty = [](const auto& range) {
        return range.key().empty() || !auth::isRange(range.key(), range.range_end());
    };
    const auto* grant = std::get_if<pb::AuthRoleGrantPermissionRequest>(&request);
    const auto* revocation = std::get_if<pb::AuthRoleRevokePermissionRequest>(&request);
    return (grant != nullptr && isEmpty(grant->perm())) || (revocation != nullptr && isEmpty(*revocation));
}

bool isRead(const Request& request) {
    const auto* txn = std::get_if<pb::TxnRequest>(&request);
    if (txn == nullptr) return std::holds_alternative<pb::RangeRequest>(request);
    const auto reads = [](const pb::RequestOp& operation) { return operation.has_request_range(); };
    return std::all_of(txn->success().begin(), txn->success().end(), reads) &&
           std::all_of(txn->failure().begin(), txn->failure().end(), reads);
}

// Adds the names of the fields that the message sets, at any depth, and as 0 those that it could have set.
void countFields(const google::protobuf::Message& message, Tally& fields) {
    const google::protobuf::Reflection& reflection = *message.GetReflection();
    for (int i = 0; i < message.GetDescriptor()->field_count(); ++i) {
        const google::protobuf::FieldDescriptor* field = message.GetDescriptor()->field(i);
        const int count =
            field->is_repeated() ? reflection.FieldSize(message, field) : int{reflection.HasField(message, field)};
        fields[std::string(field->full_name())] += count;
        for (int item = 0; field->message_type() != nullptr && item < count; ++item)
            countFields(field->is_repeated() ? reflection.GetRepeatedMessage(message, field, item)
                                             : reflection.GetMessage(message, field),
                        fields);
    }
}

std::string logEntryOf(const Exchange& exchange, const ReplayedStore& before) {
    static const std::map<std::string, wire::RequestField> fields{
        {"PutRequest", wire::RequestField::put},
        {"RangeRequest", wire::RequestField::range},
        {"DeleteRangeRequest", wire::RequestField::deleteRange},
        {"TxnRequest", wire::RequestField::txn},
        {"LeaseRevokeRequest", wire::RequestField::leaseRevoke}};
    const google::protobuf::Message& message = messageOf(exchange.sent.request);
    const auto field = fields.find(std::string(message.GetDescriptor()->name()));
    const std::string& user = exchange.sent.user;
    if (field == fields.end()) return {};
    return wire::wrapRequest(field->second, message, 1, {user, user.empty() ? 0 : before.users().revision()});
}

// Returns why our node may respond differently, or an empty string if it must not.
std::string explainDifference(const Exchange& exchange, const ReplayedStore& before, Quirks quirks) {
    using enum base::ApiError;
    const Request& request = exchange.sent.request;
    const std::string type(messageOf(request).GetDescriptor()->name());
    if (exchange.ours.ok) return {};
    const auto failsOnData = [](const Answer& answer) {
        return isAnyOf(answer, {keyNotFound, leaseNotFound, compacted, futureRevision});
    };
    if (!exchange.etcd.ok && (isBlocked(exchange.ours) || (failsOnData(exchange.ours) && failsOnData(exchange.etcd))))
        return "both reject it, for different reasons";

    // Our node needs a user even for a lease without keys.
    if (std::holds_alternative<pb::LeaseRevokeRequest>(request) && isAnyOf(exchange.ours, {userEmpty}) &&
        exchange.sent.user.empty() && before.authEnabled())
        return "only etcd lets this user send " + type;
    if (const std::string entry = logEntryOf(exchange, before); !entry.empty()) {
        wire::RequestDecoder decoder;
        const wire::DecodedRequest& decoded = decoder.decode(entry);
        // A read does not go through the log, so no alarm applies to it.
        const auto passes = [&](Quirks some) {
            if (!isRead(request)) return before.admit(decoded, some).ok();
            return inspect::checkPermissions(before.users(), decoded.caller, decoded.store, before.store(), some).ok();
        };
        if (!isBlocked(exchange.ours) || passes(0) || !passes(quirks)) return {};
        for (const auto& [each, name] : {std::pair(quirk::kPermitsEmptyRanges, "an empty range"),
                                         {quirk::kSkipsPutOptions, "a put's lease or previous value in a transaction"},
                                         {quirk::kSkipsNestedTxns, "a nested transaction"},
                                         {quirk::kNestedPutsNeedNoSpace, "a nested put under NOSPACE"},
                                         {quirk::kLastAlarmOnly, "a check that an alarm has replaced"}})
            if ((quirks & each) != 0 && passes(each)) return std::string("only etcd permits ") + name;
        return "only etcd permits a request with several of these";
    }
    if (isDenied(exchange.ours) && !before.users().checkAdmin(exchange.sent.user))
        return "only etcd lets this user send " + type;
    if (isAnyOf(exchange.ours, {corrupt, noSpace}) && (quirks & quirk::kLastAlarmOnly) != 0 && !before.alarms().empty())
        return "only etcd permits a check that an alarm has replaced";
    if (isEmptyPermission(request)) return "only etcd accepts a permission for an empty range";
    return {};
}

void verifyExact(const EntryOutcome& replayed, const Answer& etcd) {
    QCOMPARE(replayed.error.empty(), etcd.ok);
    if (isBlocked(etcd)) QCOMPARE(replayed.error, etcd.error);
    if (etcd.revision != 0) QCOMPARE(replayed.revision, etcd.revision);
    if (etcd.succeeded) QCOMPARE(replayed.branch == inspect::TxnBranch::success, *etcd.succeeded);
}

void verifyClaim(const EntryOutcome& claimed, const EntryOutcome& real) {
    if (!claimed.mayBeRejected) QCOMPARE(claimed.error.empty(), real.error.empty());
    if (!claimed.mayChangeKeys) QCOMPARE(claimed.changedKeys, real.changedKeys);
    QVERIFY(claimed.revision <= real.revision && real.revision <= std::max(claimed.revision, claimed.maxRevision));
    if (claimed.branch != inspect::TxnBranch::none) QCOMPARE(claimed.branch, real.branch);
    if (claimed.deletedKeys > 0) QCOMPARE(claimed.deletedKeys, real.deletedKeys);
}

void verifyKeys(const ReplayedStore& guessed, const ReplayedStore& exact) {
    const std::vector<inspect::KeyDoubt> doubts = guessed.possible().doubts();
    const auto valueIn = [](const ReplayedStore& store, std::string_view key) {
        const auto row = inspect::currentRow(store.store(), key);
        return row ? std::optional(row->value) : std::nullopt;
    };
    std::set<std::string> keys;
    for (const ReplayedStore* store : {&guessed, &exact})
        QVERIFY(
            inspect::visitKeys(store->store(), inspect::kAllKeys, [&](const auto& kv) { keys.emplace(kv.key); }).ok());
    for (const std::string& key : keys) {
        const auto real = valueIn(exact, key);
        const auto doubt = std::ranges::find(doubts, key, &inspect::KeyDoubt::key);
        QVERIFY2(valueIn(guessed, key) == real ||
                     (doubt != doubts.end() &&
                      std::ranges::count(doubt->others, real, &inspect::KeyDoubt::State::value) > 0),
                 (key + " lacks its real value " + real.value_or("(absent)")).c_str());
    }
}

// Round is one run of both servers, from an empty store.
class Round {
public:
    Round(Engine engine, Tally& tally) : m_cluster(engine, findPorts(1), flags()), m_tally(tally) {}

    void send(std::uint64_t seed, int count) {
        NodeCluster node(Engine::raftarium, findPorts(1), flags());
        node.startAll();
        m_cluster.startAll();
        QVERIFY(node.waitHealthy() && m_cluster.waitHealthy());
        {
            AskedServer ours(node.endpoint(0)), etcd(m_cluster.endpoint(0));
            m_release = QVersionNumber::fromString(QString::fromStdString(etcd.status().version()));
            RandomRequests random(seed);
            for (int i = 0; i < count && !QTest::currentTestFailed(); ++i) {
                Exchange& exchange = m_exchanges.emplace_back(Exchange{random.nextWithUsers(), {}, {}});
                auto& [user, request] = exchange.sent;
                if (etcd.token(user).empty()) user.clear();
                ours.ask(request, user);
                exchange.etcd = etcd.call(request, user);
                exchange.ours = ours.answer();
                exchange.lastIndex = etcd.status().raftindex();
                if (exchange.etcd.ok && isBlocked(exchange.ours)) force(ours, exchange, random);
                if (exchange.etcd.ok) random.succeeded(request, exchange.etcd.revision);
            }
        }
        QVERIFY(m_cluster.terminate(0) <= 0);
    }

    void replay() {
        QVERIFY(m_exact.open().ok() && m_guessed.open().ok());
        m_guessed.followEtcd();
        const auto log = inspect::MemberLog::read(walDirectory(), 0, {}).value();
        std::deque<raft::Entry> entries;
        QVERIFY(log.visitEntries(1, log.lastIndex,
                                 [&](const raft::Entry& entry) {
                                     entries.push_back(
                                         {entry.term, entry.index, entry.type, base::Bytes::copyOf(entry.data.view())});
                                     return true;
                                 })
                    .ok());
        for (const Exchange& exchange : m_exchanges) {
            compareOurNode(exchange);
            for (; !entries.empty() && entries.front().index <= exchange.lastIndex; entries.pop_front())
                replayEntry(entries.front(), exchange);
            QVERIFY2(!QTest::currentTestFailed(), exchange.text().c_str());
        }
        QVERIFY(m_exact.store().consistentIndex() >= m_exchanges.back().lastIndex);
    }

    // This reads the files as the commands do.
    void verifyFiles() {
        const auto stored = inspect::OfflineStore::load(m_cluster.dataDir(0).toStdString()).value();
        fixture::RecoveryCheck::Values replayed;
        const mvcc::RangeResult all = m_exact.store().range({.range = inspect::kAllKeys}).value();
        for (const mvcc::KeyValue& kv : all.kvs) replayed[kv.key] = kv.value;
        // etcd 3.4 does not record in its database that it has rejected the last entries, so they can be in doubt.
        fixture::RecoveryCheck::Values values = fixture::RecoveryCheck::valuesOf(*stored);
        const auto resolve = [&](const inspect::KeyDoubt& doubt) {
            for (const inspect::KeyDoubt::State& other : doubt.others) {
                const bool exists = replayed.contains(doubt.key);
                if (!exists && !other.value) values.erase(doubt.key);
                if (exists && other.value == replayed.at(doubt.key)) values[doubt.key] = replayed.at(doubt.key);
            }
        };
        QVERIFY(stored->visitDoubts(inspect::RangeQuery::allKeys(), resolve).ok());
        QCOMPARE(values, replayed);
        if (stored->info().caveats.empty()) QCOMPARE(stored->info().revision, all.revision);

        const auto report = inspect::examineCluster({m_cluster.dataDir(0).toStdString()}, {}, {}).value();
        QCOMPARE(report.members.at(0).differingKeys, std::vector<std::string>());

        const auto table = std::make_shared<inspect::OutcomeTable>();
        QVERIFY(inspect::OutcomeReplay(walDirectory(), table).readOnce(nullptr, {}).ok());
        for (const auto& [index, real] : m_outcomes) {
            const EntryOutcome claimed = table->outcome(index).value();
            verifyClaim(claimed, real);
            QVERIFY2(!QTest::currentTestFailed(), exchangeAt(index).text().c_str());
            if (claimed.kind() != EntryOutcome::Kind::unknown) ++m_tally["entries known with the database"];
        }
    }

    QVersionNumber release() const { return m_release; }

private:
    static QStringList flags() {
        return {"--heartbeat-interval=20", "--election-timeout=200", "--bcrypt-cost=4", "--unsafe-no-fsync",
                "--log-level=error"};
    }
    std::string walDirectory() const { return m_cluster.dataDir(0).toStdString() + "/member/wal"; }
    const Exchange& exchangeAt(raft::Index index) const {
        return *std::ranges::lower_bound(m_exchanges, index, {}, &Exchange::lastIndex);
    }

    // Keeps the stores equal after our node has rejected a request. Root repeats it without the alarms.
    static void force(AskedServer& ours, const Exchange& exchange, const RandomRequests& random) {
        const auto setAlarms = [&](pb::AlarmRequest::AlarmAction action) {
            if (std::holds_alternative<pb::AlarmRequest>(exchange.sent.request)) return;
            for (const pb::AlarmRequest& alarm : random.activeAlarms(action)) QVERIFY(ours.call(alarm, "root").ok);
        };
        setAlarms(pb::AlarmRequest::DEACTIVATE);
        const Answer forced = ours.call(exchange.sent.request, "root");
        QVERIFY2(forced.text == exchange.etcd.text || isEmptyPermission(exchange.sent.request),
                 (exchange.text() + "\nas root: " + forced.text).c_str());
        setAlarms(pb::AlarmRequest::ACTIVATE);
    }

    void compareOurNode(const Exchange& exchange) {
        ++m_tally["requests"];
        if (exchange.ours.text == exchange.etcd.text) return;
        const std::string reason = explainDifference(exchange, m_exact, quirksOf(m_release));
        ++m_tally[reason.empty() ? kUnexplained : reason];
        if (reason.empty() && m_tally[kUnexplained] <= 10) qWarning("%s", exchange.text().c_str());
    }

    void replayEntry(const raft::Entry& entry, const Exchange& exchange) {
        // Only the response tells what etcd's tree of permissions made of an empty range.
        m_exact.followEtcd(quirksOf(m_release) & ~(isDenied(exchange.etcd) ? quirk::kPermitsEmptyRanges : 0));
        QVERIFY(m_exact.apply(entry).ok() && m_guessed.apply(entry).ok());
        m_exact.confirmUpTo(entry.index);
        if (entry.type != raft::EntryType::normal) return;
        const wire::DecodedRequest& request = m_decoder.decode(entry.data.view());
        const bool changesUsers = request.kind == wire::DecodedRequest::Kind::users &&
                                  !std::holds_alternative<auth::Authenticate>(request.users);
        if (request.kind != wire::DecodedRequest::Kind::store && !changesUsers) return;

        EntryOutcome real = m_exact.outcome(entry.index).value();
        // A later request shows whether an old release has accepted a permission for an empty range.
        if (changesUsers && m_exact.certainOutcome(entry.index)->mayBeRejected) real.error = exchange.etcd.error;
        verifyExact(real, exchange.etcd);
        const EntryOutcome claimed = m_guessed.certainOutcome(entry.index).value();
        verifyClaim(claimed, real);
        verifyKeys(m_guessed, m_exact);
        m_outcomes.emplace(entry.index, real);
        ++m_tally["entries"];
        if (claimed.kind() != EntryOutcome::Kind::unknown) ++m_tally["entries known without the database"];
    }

    NodeCluster m_cluster;
    QVersionNumber m_release;
    Tally& m_tally;
    std::deque<Exchange> m_exchanges;
    ReplayedStore m_exact{nullptr}, m_guessed{nullptr};
    wire::RequestDecoder m_decoder;
    std::map<raft::Index, EntryOutcome> m_outcomes;
};

}  // namespace replay_decisions

class TestReplayDecisions : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(!etcd35().isEmpty() && etcdIsInstalled(), "needs etcd 3.4 and 3.5"); }

    void allThreeAgree_data() {
        QTest::addColumn<Engine>("engine");
        QTest::addColumn<int>("requests");
        QTest::newRow("3.5") << Engine::etcd35 << (isLongRun() ? 100'000 : 3000);
        // Its log has passwords instead of hashes, which makes a replay slow.
        if (isLongRun() && !qEnvironmentVariableIsSet("RAFTARIUM_ETCD_OVERRIDE"))
            QTest::newRow("3.4") << Engine::etcd << 5000;
    }
    void allThreeAgree() {
        using replay_decisions::kRequestsPerCluster;
        QFETCH(Engine, engine);
        QFETCH(int, requests);
        if (const int count = qEnvironmentVariableIntValue("RAFTARIUM_MIX_COUNT"); count > 0) requests = count;
        replay_decisions::Tally tally;
        QVersionNumber release;
        int seed = qEnvironmentVariableIntValue("RAFTARIUM_MIX_SEED");
        for (int left = requests; left > 0; left -= kRequestsPerCluster, ++seed) {
            replay_decisions::Round round(engine, tally);
            round.send(static_cast<std::uint64_t>(seed), std::min(left, kRequestsPerCluster));
            if (!QTest::currentTestFailed()) round.replay();
            if (!QTest::currentTestFailed()) round.verifyFiles();
            release = round.release();
            if (QTest::currentTestFailed()) break;
        }
        for (const auto& [name, count] : tally)
            qInfo("etcd %s: %d %s", qPrintable(release.toString()), count, name.c_str());
        QVERIFY2(!QTest::currentTestFailed(), qPrintable(QStringLiteral("RAFTARIUM_MIX_SEED=%1").arg(seed)));
        QVERIFY(!tally.contains(replay_decisions::kUnexplained));

        // A replay must not pass by knowing nothing.
        QVERIFY(4 * tally["entries known without the database"] > tally["entries"]);
    }

    void theGeneratorSetsEveryField() {
        RandomRequests random(0);
        replay_decisions::Tally fields;
        for (int i = 0; i < 30'000; ++i)
            replay_decisions::countFields(messageOf(random.nextWithUsers().request), fields);
        fields.erase("etcdserverpb.PutRequest.keep_versions");  // our extension
        for (const auto& [name, count] : fields) QVERIFY2(count > 0, name.c_str());
    }
};

RAFTARIUM_TEST_CLASS(TestReplayDecisions)

}  // namespace raftarium::e2e

#include "replay_decisions.moc"
