// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check what the model says about a purged log against a replay of the whole log, with users, denied writes
// and alarms. test_recovery_rule lets real etcd judge the same.
#include "cluster/inspect/history/read_history.h"
#include "cluster/inspect/outcomes/outcome_replay.h"
#include "cluster/inspect/outcomes/write_log_audit.h"
#include "proto/etcd/raft_internal.pb.h"
#include "tests/inspect/history_check.h"
#include "tests/inspect/random_log.h"
#include "tests/inspect/recovery_check.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>

namespace raftarium::inspect {

class TestLogModel : public QObject {
    Q_OBJECT

    using Field = wire::RequestField;

    std::unique_ptr<QTemporaryDir> m_folder;

    std::string path(const std::string& name = "m") const { return m_folder->path().toStdString() + "/" + name; }
    void write(const fixture::FakeLog& log, raft::Index purged, raft::Index backup = 0) {
        m_folder = std::make_unique<QTemporaryDir>();
        const raft::Index last = log.entries.size();
        const fixture::FakeMember member{.log = log, .commit = last, .applied = last, .receivedSnapshot = purged};
        member.write(path());
        if (backup > 0) member.writeDatabase(path("backup"), backup);
    }
    void loseDatabase() const { std::filesystem::remove(path("m/member/snap/db")); }

    std::shared_ptr<OutcomeTable> outcomes() const {
        auto table = std::make_shared<OutcomeTable>();
        RAFTARIUM_CHECK(OutcomeReplay(path("m/member/wal"), table).catchUp({}).ok());
        return table;
    }
    std::unique_ptr<OfflineStore> repaired(bool withBackup) const {
        return OfflineStore::load(path(), {.backup = withBackup ? path("backup") : "", .repair = true}).value();
    }
    static fixture::RecoveryCheck::Doubts doubtsOf(const OfflineStore& store) {
        const std::string all(1, '\0');
        fixture::RecoveryCheck::Doubts doubts;
        RAFTARIUM_CHECK(store.visitDoubts({all, all}, [&](const KeyDoubt& doubt) { doubts[doubt.key] = doubt; }).ok());
        return doubts;
    }
    static bool warns(const OfflineStore& store, const char* text) {
        return std::ranges::any_of(store.info().warnings, [text](const base::Text& each) {
            return each.english().find(text) != std::string::npos;
        });
    }

    static void verifyOutcome(const EntryOutcome& claimed, const EntryOutcome& real) {
        if (claimed.kind() != EntryOutcome::Kind::unknown) QCOMPARE(claimed.error.empty(), real.error.empty());
        if (!claimed.mayChangeKeys && !(claimed.changedKeys && claimed.mayBeRejected))
            QCOMPARE(claimed.changedKeys, real.changedKeys);
        QVERIFY(claimed.revision <= real.revision);
        QVERIFY(real.revision <= std::max(claimed.revision, claimed.maxRevision));
        if (claimed.branch != TxnBranch::none) QCOMPARE(claimed.branch, real.branch);
        if (claimed.deletedKeys > 0) QCOMPARE(claimed.deletedKeys, real.deletedKeys);
    }

    // Returns the number of entries whose outcome is known.
    std::size_t verifyOutcomes(const fixture::RandomLog& random, raft::Index purged) const {
        const auto table = outcomes();
        std::size_t known = 0;
        for (raft::Index index = purged + 1; index <= random.log.entries.size(); ++index) {
            const EntryOutcome claimed = table->outcome(index).value();
            verifyOutcome(claimed, random.store().outcome(index).value());
            if (QTest::currentTestFailed()) return qInfo("entry %d", static_cast<int>(index)), known;
            if (claimed.kind() != EntryOutcome::Kind::unknown) ++known;
        }
        return known;
    }

    // Root, and a user who may write only the key "a".
    static fixture::FakeLog logWithUsers() {
        fixture::FakeLog log(1);
        for (const char* name : {"root", "u"}) {
            etcdserverpb::AuthUserAddRequest user;
            user.set_name(name);
            user.mutable_options()->set_no_password(true);
            etcdserverpb::AuthRoleAddRequest role;
            role.set_name(name);
            etcdserverpb::AuthUserGrantRoleRequest grant;
            grant.set_user(name);
            grant.set_role(name);
            log.request(Field::userAdd, user);
            log.request(Field::roleAdd, role);
            log.request(Field::userGrantRole, grant);
        }
        etcdserverpb::AuthRoleGrantPermissionRequest permission;
        permission.set_name("u");
        permission.mutable_perm()->set_permtype(authpb::Permission::READWRITE);
        permission.mutable_perm()->set_key("a");
        log.request(Field::roleGrantPermission, permission);
        log.request(Field::authEnable, etcdserverpb::AuthEnableRequest());
        return log;
    }
    static constexpr auth::Caller kRoot{"root", 8}, kUser{"u", 8};

    // Some releases of etcd deny this transaction because of its read, and others apply its write.
    static raft::Index addAmbiguousPut(fixture::FakeLog& log, const char* value) {
        etcdserverpb::TxnRequest txn;
        txn.add_success()->mutable_request_range()->set_key("b");
        auto* put = txn.add_success()->mutable_request_put();
        put->set_key("a");
        put->set_value(value);
        return log.request(Field::txn, txn, kUser);
    }

private slots:
    void theAuditsRejectImpossibleConclusions() {
        // Returns the store at revision 5 or 6, and one write after it.
        const auto logWith = [](Known changed, std::int64_t minRevision, std::int64_t maxRevision) {
            std::deque<WriteEntry> entries(2);
            entries[0].minRevision = 5;
            entries[0].maxRevision = 6;
            entries[1].changed = changed;
            entries[1].minRevision = minRevision;
            entries[1].maxRevision = maxRevision;
            return entries;
        };
        const auto unknown = logWith(Known::maybe, 5, 7), wrote = logWith(Known::yes, 6, 7);
        QVERIFY(auditRevisions(unknown).ok() && auditRevisions(wrote).ok());
        QVERIFY(!auditRevisions(logWith(Known::maybe, 4, 7)).ok());
        QVERIFY(!auditRevisions(logWith(Known::maybe, 5, 8)).ok());
        QVERIFY(!auditRevisions(logWith(Known::yes, 5, 7)).ok());
        QVERIFY(!auditRevisions(logWith(Known::no, 5, 7)).ok());

        QVERIFY(auditNarrowing(unknown, wrote).ok());
        QVERIFY(!auditNarrowing(wrote, logWith(Known::yes, 5, 7)).ok());
        QVERIFY(!auditNarrowing(wrote, logWith(Known::maybe, 6, 7)).ok());
        auto mayBeRejected = wrote;
        mayBeRejected[1].outcomes = kSuccess | kRejected;
        QVERIFY(!auditNarrowing(wrote, mayBeRejected).ok());
    }

    void everyKeyIsRightOrDoubtful_data() {
        QTest::addColumn<bool>("hasUsers");
        QTest::addColumn<bool>("onlySwaps");
        QTest::addColumn<double>("minExactShare");
        QTest::newRow("any request") << false << false << 0.3;
        QTest::newRow("with users") << true << false << 0.1;
        QTest::newRow("like Kubernetes") << false << true << 0.7;
    }
    void everyKeyIsRightOrDoubtful() {
        QFETCH(bool, hasUsers);
        QFETCH(bool, onlySwaps);
        QFETCH(double, minExactShare);
        fixture::RecoveryCheck alone, withBackup;
        std::size_t entries = 0, knownWithDatabase = 0, knownWithout = 0;
        for (unsigned seed = 0; seed < (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 3000U : 60U); ++seed) {
            fixture::RandomLog random(seed);
            random.hasAlarms = random.below(3) == 0;
            if (hasUsers) random.enableAuth();
            const raft::Index start = random.log.entries.size();
            for (int i = 60 + random.below(300); i > 0; --i) onlySwaps ? random.addSwap(false) : random.addAnyRequest();
            const raft::Index purged = start + 2 + static_cast<raft::Index>(random.below(25));
            random.compact(random.revision() - random.below(1 + random.revision() / 4));
            // No file shows an alarm that is older than the WAL and never disarmed, as
            // resources/guide/reference/history.md says.
            if (random.hadAlarmAfter(purged)) continue;
            write(random.log, purged, start + (purged - start) / 2);

            entries += random.log.entries.size() - purged;
            knownWithDatabase += verifyOutcomes(random, purged);
            fixture::HistoryCheck{random.events}.verify(readHistory(OfflineStore::load(path()).value(), {}).value());
            loseDatabase();
            knownWithout += verifyOutcomes(random, purged);
            for (fixture::RecoveryCheck* check : {&alone, &withBackup}) {
                const auto store = repaired(check == &withBackup);
                check->verify(fixture::RecoveryCheck::valuesOf(*store), doubtsOf(*store), random.events,
                              random.revision(), random.store().revisionAfter(purged));
            }
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(QStringLiteral("seed %1").arg(seed)));
        }
        qInfo("%zu entries, known: %zu with the database, %zu without", entries, knownWithDatabase, knownWithout);
        alone.print("WAL alone");
        withBackup.print("with a backup");
        QVERIFY(static_cast<double>(alone.exact) > minExactShare * static_cast<double>(alone.keys));
        QVERIFY(withBackup.exact >= alone.exact);
        QVERIFY(withBackup.right() >= alone.right());
        QVERIFY(knownWithDatabase > knownWithout);
    }

    void aBackupWithTheSameAuthRevisionDecidesPermissions() {
        fixture::FakeLog log = logWithUsers();
        const raft::Index backup = log.put("a", "old", 0, kRoot), purged = log.put("gap", "lost", 0, kRoot);
        etcdserverpb::InternalAuthenticateRequest login;
        login.set_name("u");
        log.request(Field::authenticate, login);
        log.put("a", "permitted", 0, kUser);
        log.put("b", "good", 0, kRoot);
        log.put("b", "denied", 0, kUser);
        const raft::Index stale = log.put("b", "stale", 0, {"root", 7});
        write(log, purged, backup);
        loseDatabase();
        QCOMPARE(outcomes()->outcome(stale)->error, base::apiErrorText(base::ApiError::authOldRevision));

        const auto alone = repaired(false), withBackup = repaired(true);
        QCOMPARE(doubtsOf(*alone).at("b").others.at(0).value.value(), "good");
        QVERIFY(warns(*alone, "any client can read and write"));
        QVERIFY(warns(*alone, "--bump-revision"));
        QCOMPARE(fixture::RecoveryCheck::valuesOf(*withBackup),
                 fixture::RecoveryCheck::Values({{"a", "permitted"}, {"b", "good"}}));
        QVERIFY(doubtsOf(*withBackup).empty());
        QVERIFY(withBackup->info().authEnabled);
        QVERIFY(!warns(*withBackup, "Users"));
    }

    void aBackupWithAnOlderAuthRevisionDecidesNothing() {
        fixture::FakeLog log = logWithUsers();
        const raft::Index backup = log.put("old", "1", 0, kRoot);
        etcdserverpb::AuthUserGrantRoleRequest grant;
        grant.set_user("u");
        grant.set_role("root");
        const raft::Index purged = log.request(Field::userGrantRole, grant, kRoot);
        log.put("b", "now permitted", 0, {"u", 9});
        write(log, purged, backup);
        loseDatabase();
        const auto store = repaired(true);
        QCOMPARE(fixture::RecoveryCheck::valuesOf(*store).at("b"), "now permitted");
        QCOMPARE(doubtsOf(*store).size(), 2U);
        QVERIFY(warns(*store, "Users, roles and passwords are as of revision 2"));
    }

    void aCertificateNameDoesNotMeanAuthentication() {
        fixture::FakeLog log(1);
        const raft::Index purged = log.puts(3);
        log.put("a", "1", 0, {"kube-apiserver-etcd-client", 1});
        write(log, purged);
        loseDatabase();
        QVERIFY(doubtsOf(*repaired(false)).empty());
        QVERIFY(!warns(*repaired(false), "sers and roles"));
    }

    void aKeyKeepsALeaseThatIsOlderThanTheWal() {
        fixture::FakeLog log(1);
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_id(7);
        grant.set_ttl(10);
        const raft::Index purged = log.request(Field::leaseGrant, grant);
        log.put("a", "1", 7);
        write(log, purged);
        loseDatabase();
        const auto store = repaired(false);
        QCOMPARE(store->range({"a"})->versions.at(0).lease, 7);
        QVERIFY(warns(*store, "expire after one hour"));
    }

    void aLeaseDoesNotDeleteAKeyThatProbablyLeftIt() {
        fixture::FakeLog log = logWithUsers();
        const raft::Index purged = log.put("gap", "lost", 0, kRoot);
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_id(7);
        grant.set_ttl(10);
        etcdserverpb::LeaseRevokeRequest revocation;
        revocation.set_id(7);
        log.request(Field::leaseGrant, grant, kRoot);
        log.put("a", "leased", 7, kRoot);
        log.put("a", "kept", 0, kUser);
        log.request(Field::leaseRevoke, revocation, kRoot);
        write(log, purged);
        loseDatabase();
        QCOMPARE(fixture::RecoveryCheck::valuesOf(*repaired(false)), fixture::RecoveryCheck::Values({{"a", "kept"}}));
        QVERIFY(doubtsOf(*repaired(false)).contains("a"));
    }

    void anExpiryIsNotBlamedOnRoot() {
        fixture::FakeLog log = logWithUsers();
        for (const auth::Caller& caller : {kRoot, kUser}) {
            etcdserverpb::LeaseGrantRequest grant;
            grant.set_id(7);
            grant.set_ttl(10);
            etcdserverpb::LeaseRevokeRequest revocation;
            revocation.set_id(7);
            log.request(Field::leaseGrant, grant, kUser);
            log.put("a", "1", 7, kUser);
            log.request(Field::leaseRevoke, revocation, caller);
        }
        write(log, 0);
        const auto history = readHistory(OfflineStore::load(path()).value(), {}).value();
        QCOMPARE(history->user(history->versions(0)[1]), "");
        QCOMPARE(history->user(history->versions(0)[3]), "u");
    }

    void theDatabaseSettlesAnAmbiguousTransaction() {
        fixture::FakeLog log = logWithUsers();
        log.put("a", "one", 0, kUser);
        const raft::Index ambiguous = addAmbiguousPut(log, "denied");
        for (const char* value : {"two", "three"}) log.put("a", value, 0, kUser);
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(4);
        log.request(Field::compaction, compaction, kRoot);
        write(log, 0);
        const auto atThree = loadStoreAt(path(), {}, 3).value();
        QCOMPARE(fixture::RecoveryCheck::valuesOf(*atThree).at("a"), "two");
        QVERIFY(atThree->info().warnings.empty());
        QCOMPARE(outcomes()->outcome(ambiguous)->kind(), EntryOutcome::Kind::rejected);

        loseDatabase();
        QCOMPARE(outcomes()->outcome(ambiguous)->kind(), EntryOutcome::Kind::unknown);
        QCOMPARE(doubtsOf(*loadStoreAt(path(), {}, 3).value()).at("a").others.at(0).value.value(), "two");
    }

    void aDeniedDeletionUnderNoSpaceMayHaveHappened() {
        fixture::FakeLog log = logWithUsers();
        log.put("b", "kept", 0, kRoot);
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_alarm(etcdserverpb::NOSPACE);
        log.request(Field::alarm, alarm, kRoot);
        etcdserverpb::DeleteRangeRequest deletion;
        deletion.set_key("b");
        const raft::Index denied = log.request(Field::deleteRange, deletion, kUser);
        write(log, 0);
        QCOMPARE(outcomes()->outcome(denied)->kind(), EntryOutcome::Kind::rejected);
        loseDatabase();
        QCOMPARE(doubtsOf(*OfflineStore::load(path()).value()).at("b").others.at(0).value.value(), "kept");
    }

    void aNestedWriteWithoutPermissionIsKeptAndDoubtful() {
        fixture::FakeLog log = logWithUsers();
        log.put("a", "old", 0, kUser);
        etcdserverpb::TxnRequest txn;
        txn.add_success()->mutable_request_put()->set_key("a");
        txn.add_success()->mutable_request_txn()->add_success()->mutable_request_put()->set_key("b");
        log.request(Field::txn, txn, kUser);
        log.put("certain", "1", 0, kRoot);
        write(log, 0);
        loseDatabase();
        const auto store = OfflineStore::load(path()).value();
        QCOMPARE(fixture::RecoveryCheck::valuesOf(*store),
                 fixture::RecoveryCheck::Values({{"a", ""}, {"b", ""}, {"certain", "1"}}));
        QCOMPARE(doubtsOf(*store).size(), 2U);
        QCOMPARE(doubtsOf(*store).at("a").others.at(0).value.value(), "old");
    }

    // Neither applying both transactions nor rejecting both gives "a" the value "first", or creates "c".
    void anyMixOfAmbiguousOutcomesIsCovered() {
        fixture::FakeLog log = logWithUsers();
        addAmbiguousPut(log, "first");
        addAmbiguousPut(log, "second");
        etcdserverpb::TxnRequest txn;
        auto& compare = *txn.add_compare();
        compare.set_key("a");
        compare.set_target(etcdserverpb::Compare::VALUE);
        compare.set_value("first");
        txn.add_success()->mutable_request_put()->set_key("c");
        const raft::Index dependent = log.request(Field::txn, txn, kRoot), last = log.put("d", "1", 0, kRoot);
        write(log, 0);
        loseDatabase();
        const auto doubts = doubtsOf(*OfflineStore::load(path()).value());
        QCOMPARE(doubts.size(), 2U);
        QCOMPARE(doubts.at("a").others.at(0).value.value(), "first");
        QCOMPARE(doubts.at("c").others.at(0).entryIndex, dependent);
        QCOMPARE(outcomes()->outcome(dependent)->branch, TxnBranch::none);
        QCOMPARE(outcomes()->outcome(last)->revision, 2);
        QCOMPARE(outcomes()->outcome(last)->maxRevision, 5);
    }

    // Either of the two transactions can have created the one revision that is compacted.
    void aCompactedDatabaseDoesNotSettleWhichWriteHappened() {
        fixture::FakeLog log = logWithUsers(), applied = log;
        etcdserverpb::TxnRequest txn;
        txn.add_success()->mutable_request_put()->set_key("a");
        txn.add_success()->mutable_request_txn()->add_success()->mutable_request_delete_range()->set_key("b");
        const raft::Index first = log.request(Field::txn, txn, kUser), second = addAmbiguousPut(log, "denied");
        applied.put("a", "", 0, kUser);
        applied.add({});
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(3);
        for (fixture::FakeLog* each : {&log, &applied}) {
            each->put("a", "last", 0, kRoot);
            each->request(Field::compaction, compaction, kRoot);
        }
        write(log, 0);
        loseDatabase();
        fixture::FakeMember{.log = applied}.writeDatabase(path("m/member/snap/db"), applied.entries.size());
        QCOMPARE(outcomes()->outcome(first)->kind(), EntryOutcome::Kind::unknown);
        QCOMPARE(outcomes()->outcome(second)->kind(), EntryOutcome::Kind::unknown);
    }

    void aNestedPutUnderNoSpaceDependsOnTheRelease() {
        fixture::FakeLog log(1);
        log.add(wire::encodeV2Put(1, wire::kClusterVersionPath, "3.5.0"));
        const raft::Index purged = log.put("a", "old");
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_alarm(etcdserverpb::NOSPACE);
        log.request(Field::alarm, alarm);
        etcdserverpb::TxnRequest txn;
        txn.add_success()->mutable_request_txn()->add_success()->mutable_request_put()->set_key("a");
        const raft::Index nested = log.request(Field::txn, txn);
        for (const raft::Index start : {raft::Index{0}, purged}) {
            write(log, start);
            loseDatabase();
            QCOMPARE(outcomes()->outcome(nested)->kind(), EntryOutcome::Kind::unknown);
            QVERIFY(doubtsOf(*repaired(false)).contains("a"));
        }

        // This is the database of a release that rejected the put.
        write(log, 0);
        loseDatabase();
        fixture::FakeLog rejected = log.upTo(nested - 1);
        rejected.add({});
        fixture::FakeMember{.log = rejected}.writeDatabase(path("m/member/snap/db"), nested);
        QCOMPARE(outcomes()->outcome(nested)->error, base::apiErrorText(base::ApiError::noSpace));
    }

    void aReplayThatMissesTheDatabaseIsNotExported() {
        fixture::FakeLog ours(1), theirs(1);
        for (int i = 0; i < 5; ++i) {
            ours.put("k", "ours");
            theirs.put("k", "theirs");
        }
        write(ours, 0);
        std::filesystem::remove(path("m/member/snap/db"));
        fixture::FakeMember{.log = theirs}.writeDatabase(path("m/member/snap/db"), 7);
        QCOMPARE(loadStoreAt(path(), {}, 3).error().code, base::Errc::corruption);
        QVERIFY(warns(*OfflineStore::load(path(), {.database = DatabaseMode::none}).value(), "Keys that differ: k"));
    }
};

RAFTARIUM_TEST_CLASS(TestLogModel)

}  // namespace raftarium::inspect

#include "test_log_model.moc"
