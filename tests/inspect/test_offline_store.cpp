// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <thread>

using namespace raftarium;
using namespace raftarium::fixture;
using namespace raftarium::inspect;
using wire::RequestField;

class TestOfflineStore : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_temporary;

    std::string path(const std::string& name = "m") const { return m_temporary->path().toStdString() + "/" + name; }
    static RangeQuery allKeys(std::size_t limit = 1000) {
        return {.key = "", .rangeEnd = std::string(1, '\0'), .limit = limit};
    }
    static std::string valueOf(const OfflineStore& store, const std::string& key, std::int64_t revision = 0) {
        const auto page = store.range({.key = key, .revision = revision});
        return !page ? page.error().text : page->versions.empty() ? "(none)" : page->versions.front().value;
    }
    static bool warns(const OfflineStore& store, const char* text) {
        const auto warnings = store.info().warnings;
        return std::any_of(warnings.begin(), warnings.end(),
                           [&](const auto& each) { return each.english().find(text) != std::string::npos; });
    }
    static raft::Index putIfValue(FakeLog& log, const std::string& key, const std::string& expected,
                                  const std::string& value) {
        etcdserverpb::TxnRequest txn;
        auto* compare = txn.add_compare();
        compare->set_key(key);
        compare->set_target(etcdserverpb::Compare::VALUE);
        compare->set_value(expected);
        auto* put = txn.add_success()->mutable_request_put();
        put->set_key(key);
        put->set_value(value);
        return log.request(RequestField::txn, txn);
    }

private Q_SLOTS:
    void init() { m_temporary = std::make_unique<QTemporaryDir>(); }

    void marksWhatOnlyTheWalHas_data() {
        QTest::addColumn<bool>("lmdb");
        QTest::newRow("bbolt") << false;
        QTest::newRow("lmdb") << true;
    }
    void marksWhatOnlyTheWalHas() {
        QFETCH(bool, lmdb);
        FakeLog log;
        const auto stored = log.put("a", "1"), committed = log.put("a", "2"), beyond = log.put("a", "3");
        FakeMember{.log = log, .commit = committed, .applied = stored, .lmdb = lmdb}.write(path());
        const auto before = directoryContent(path());
        const auto store = OfflineStore::open(path()).value();
        QCOMPARE(valueOf(*store, "a"), "1");
        QVERIFY(store->replay());
        const OfflineInfo info = store->info();
        QVERIFY(std::tuple(info.databaseRevision, info.commitRevision, info.revision) == std::tuple(2, 3, 4));
        QVERIFY(info.warnings.empty());
        QCOMPARE(valueOf(*store, "a", 3), "2");
        const KeyPage newest = store->history("a", 0, 2).value(), oldest = store->history("a", 3).value();
        QVERIFY(newest.more && !oldest.more);
        QCOMPARE(newest.versions.at(0).origin, ChangeOrigin::walBeyondCommit);
        QCOMPARE(newest.versions.at(0).entryIndex, beyond);
        QCOMPARE(newest.versions.at(1).origin, ChangeOrigin::walCommitted);
        QCOMPARE(oldest.versions.at(0).origin, ChangeOrigin::database);
        QCOMPARE(valueOf(*OfflineStore::load(info.databasePath).value(), "a"), "1");
        QCOMPARE(valueOf(*OfflineStore::load(path(), {.lastIndex = committed}).value(), "a"), "2");
        QVERIFY(directoryContent(path()) == before);
    }

    void previewsTheNewestRevisions_data() { marksWhatOnlyTheWalHas_data(); }
    void previewsTheNewestRevisions() {
        QFETCH(bool, lmdb);
        FakeLog log;
        for (const char* key : {"old", "changed", "deleted"}) log.put(key, "1");
        log.puts(300);
        log.put("changed", "2");
        etcdserverpb::DeleteRangeRequest erase;
        erase.set_key("deleted");
        log.request(RequestField::deleteRange, erase);
        const auto last = log.put("new", "3");
        FakeMember{.log = log, .commit = last, .applied = last, .lmdb = lmdb}.write(path());

        const auto preview = OfflineStore::preview(path(), 3);
        QVERIFY(preview);
        QCOMPARE(preview->info().revision, OfflineStore::open(path()).value()->info().revision);
        QCOMPARE(preview->count(allKeys()).value(), 2);
        QCOMPARE(valueOf(*preview, "changed"), "2");
        QCOMPARE(valueOf(*preview, "new"), "3");
        QVERIFY(OfflineStore::preview(path(), 305));
        QVERIFY(!OfflineStore::preview(path(), 306));  // open() would read no more
        QVERIFY(!OfflineStore::preview(path("missing"), 3));
    }

    void replaysTransactionsLeasesAndCompactions() {
        FakeLog log;
        const auto stored = log.put("a", "1");
        const auto missed = putIfValue(log, "a", "0", "x"), taken = putIfValue(log, "a", "1", "2");
        const auto noLease = log.put("b", "1", 7);
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_id(7);
        grant.set_ttl(60);
        log.request(RequestField::leaseGrant, grant);
        const auto leased = log.put("b", "1", 7);
        etcdserverpb::LeaseRevokeRequest revoke;
        revoke.set_id(7);
        log.request(RequestField::leaseRevoke, revoke);
        etcdserverpb::CompactionRequest compact;
        compact.set_revision(3);
        const auto last = log.request(RequestField::compaction, compact);
        FakeMember{.log = log, .commit = last, .applied = stored}.write(path());
        const auto store = OfflineStore::load(path()).value();
        QVERIFY(!store->outcome(stored) && !store->outcome(last + 1));
        QVERIFY(store->outcome(missed)->branch == TxnBranch::failure && !store->outcome(missed)->changedKeys);
        QVERIFY(store->outcome(taken)->branch == TxnBranch::success && store->outcome(taken)->revision == 3);
        QCOMPARE(store->outcome(noLease)->error, "etcdserver: requested lease not found");
        QCOMPARE(valueOf(*store, "b"), "(none)");
        QCOMPARE(store->history("b")->versions.at(0).version, 0);
        QCOMPARE(store->history("a")->versions.size(), 1U);
        const KeyPage first = store->changes(1, 2).value(), rest = store->changes(5, 2).value();
        QVERIFY(first.more && first.versions.size() == 2 && first.versions.front().modRevision == 3);
        QVERIFY(!rest.more && rest.versions.at(0).key == "b" && rest.versions.at(0).version == 0);
        QCOMPARE(valueOf(*store, "a", 2), "revision 2 has been compacted; the oldest available revision is 3");
        QCOMPARE(valueOf(*store, "a", 6), "revision 6 is a future revision; the latest revision is 5");
        QCOMPARE(OfflineStore::load(path(), {.lastIndex = leased}).value()->lease(7).value().grantedTtlSeconds, 60);
        QCOMPARE(OfflineStore::load(path(), {.database = DatabaseMode::none}).value()->outcome(stored)->revision, 2);
    }

    void alarmsAndPermissionsRejectWrites() {
        FakeLog log;
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_alarm(etcdserverpb::NOSPACE);
        const auto stored = log.request(RequestField::alarm, alarm), full = log.put("a", "full");
        alarm.set_action(etcdserverpb::AlarmRequest::DEACTIVATE);
        log.request(RequestField::alarm, alarm);
        etcdserverpb::AuthUserAddRequest user;
        user.mutable_options()->set_no_password(true);
        for (const char* name : {"root", "guest"}) {
            user.set_name(name);
            log.request(RequestField::userAdd, user);
        }
        etcdserverpb::AuthUserGrantRoleRequest role;
        role.set_user("root");
        role.set_role("root");
        log.request(RequestField::userGrantRole, role);
        log.request(RequestField::authEnable, etcdserverpb::AuthEnableRequest());
        const auto permitted = log.put("a", "root", 0, {"root", 100}),
                   denied = log.put("a", "guest", 0, {"guest", 100});
        const auto store =
            OfflineStore::load(FakeMember{.log = log, .commit = denied, .applied = stored}.write(path())).value();
        QCOMPARE(store->outcome(full)->error, "etcdserver: mvcc: database space exceeded");
        QCOMPARE(store->outcome(denied)->error, "etcdserver: permission denied");
        QVERIFY(store->outcome(permitted)->changedKeys);
        QCOMPARE(valueOf(*store, "a"), "root");
    }

    void skipsOverwrittenEntries() {
        FakeLog log;
        const auto stored = log.put("a", "1");
        FakeLog old = log;
        old.put("stale", "1");
        old.puts(5);
        log.elect(3);
        log.put("a", "2");
        const FakeMember member{.log = log,
                                .commit = stored,
                                .applied = stored,
                                .overwritten = {old.entries.begin() + 5, old.entries.end()}};
        const auto store = OfflineStore::load(member.write(path())).value();
        QCOMPARE(store->count(allKeys()).value(), 1);
        QCOMPARE(valueOf(*store, "a"), "2");
    }

    void pagesThroughAStoreAndItsExport() {
        FakeLog log;
        const auto last = log.puts(3000);
        FakeMember{.log = log, .commit = last, .applied = 2000, .entriesPerSegment = 700}.write(path());
        QVERIFY(OfflineStore::load(path()).value()->writeSnapshot(path("export.db")));
        QVERIFY(storage::checkSnapshotHash(storage::posixFileSystem(), path("export.db")));
        for (const std::string& source : {path(), path("export.db")}) {
            const auto store = OfflineStore::load(source).value();
            std::size_t keys = 0;
            RangeQuery query = allKeys(333);
            for (bool more = true; more;) {
                const KeyPage page = store->range(query).value();
                for (const KeyVersion& version : page.versions)
                    QCOMPARE(version.key, "k" + std::to_string(version.modRevision + 3));
                keys += page.versions.size();
                more = page.more;
                query.key = page.versions.back().key + '\0';
            }
            QCOMPARE(keys, 3000U);
        }
    }

    void cancelsAndContinuesWhileBeingRead() {
        FakeLog log;
        const auto last = log.puts(5000);
        FakeMember{.log = log, .commit = last, .applied = 10}.write(path());
        for (const LoadPhase phase : {LoadPhase::readingDatabase, LoadPhase::readingWal, LoadPhase::replaying})
            QCOMPARE(OfflineStore::load(path(), {}, [&](const LoadProgress& now) { return now.phase != phase; })
                         .error()
                         .code,
                     base::Errc::aborted);
        const auto store = OfflineStore::open(path()).value();
        QVERIFY(
            !store->replay([](const LoadProgress& now) { return now.phase != LoadPhase::replaying || now.done == 0; }));
        const std::int64_t partial = store->info().revision;
        QVERIFY(partial > 7 && partial < 5001);
        std::jthread replay([&] { static_cast<void>(store->replay()); });
        for (int i = 0; i < 20; ++i)
            QCOMPARE(store->count({.key = "k", .rangeEnd = "l", .revision = partial}).value(), partial - 1);
        replay.join();
        QCOMPARE(store->info().revision, 5001);
    }

    void keepsLargeReplaysInATemporaryFile() {
        RowArena arena;
        std::vector<std::string_view> rows;
        for (char fill = 0; fill < 20; ++fill) rows.push_back(arena.add(std::string(5 << 20, fill)).value());
        arena.releasePages();
        for (std::size_t i = 0; i < rows.size(); ++i) QVERIFY(rows[i] == std::string(5 << 20, static_cast<char>(i)));
    }

    void stopsAtDamage() {
        FakeLog log;
        const auto stored = log.put("a", "1");
        log.put("a", "2");
        log.put("a", "damaged");
        const auto last = log.put("a", "4");
        FakeMember{.log = log, .commit = last, .applied = stored}.write(path());
        corruptText(FakeMember::firstSegment(path()), "damaged");
        const auto store = OfflineStore::load(path()).value();
        QCOMPARE(valueOf(*store, "a"), "2");
        QVERIFY(warns(*store, "readable only up to index 6") && warns(*store, "CRC"));
    }

    void usesTheDatabaseThatCameWithASnapshot() {
        FakeLog log;
        const auto last = log.puts(10);
        const FakeMember member{.log = log, .commit = last, .applied = 5, .receivedSnapshot = 10};
        auto store = OfflineStore::load(member.write(path())).value();
        QVERIFY(warns(*store, "the database ends at index 5, but the log starts at index 11"));
        QCOMPARE(store->info().revision, 2);
        QCOMPARE(OfflineStore::load(path(), {.database = DatabaseMode::none}).error().code, base::Errc::outOfRange);
        QVERIFY(storage::saveSnapshotFile(storage::posixFileSystem(), path("m/member/snap"), {{}, {{}, 10, 2}}));
        member.writeDatabase(path("m/member/snap/000000000000000a.snap.db"), 10);
        store = OfflineStore::load(path()).value();
        QVERIFY(store->info().warnings.empty());
        QCOMPARE(store->info().revision, 11);
    }

    void opensIncompleteAndBusyDirectories() {
        FakeLog log;
        const auto last = log.puts(3);
        for (const bool lmdb : {false, true}) {
            const auto lock = lockWal(
                FakeMember{.log = log, .commit = last, .applied = 5, .lmdb = lmdb}.write(path(lmdb ? "l" : "m")));
            const auto store = OfflineStore::load(path(lmdb ? "l" : "m")).value();
            QVERIFY(store->info().inUse && store->info().revision == 4);
        }
        std::filesystem::remove_all(path("l/member/wal"));
        QVERIFY(warns(*OfflineStore::load(path("l")).value(), "no WAL"));
        std::filesystem::remove(path("m/member/snap/db"));
        const auto store = OfflineStore::load(path()).value();
        QVERIFY(warns(*store, "database is missing") && store->info().revision == 4);
    }

    void rejectsBadInput() {
        QCOMPARE(OfflineStore::load(path("absent")).error().code, base::Errc::notFound);
        QVERIFY(OfflineStore::load(path("")).error().text.find("is not a data directory") != std::string::npos);
        writeWholeFile(path("text"), std::string(10000, 'x'));
        const base::Error text = OfflineStore::load(path("text")).error();
        QCOMPARE(text.code, base::Errc::invalidArgument);
        QVERIFY2(text.text.find("is a text file") != std::string::npos, text.text.c_str());
        FakeLog log;
        const auto last = log.puts(1000);
        FakeMember{.log = log}.writeDatabase(path("good.db"), last);
        const std::string good = readWholeFile(path("good.db"));
        // A page without its header must never silently give a store that lacks keys.
        for (std::size_t page = 2; (page + 1) * 4096 <= good.size(); ++page) {
            writeWholeFile(path("bad.db"), std::string(good).replace(page * 4096, 16, 16, '\xff'));
            const auto store = OfflineStore::load(path("bad.db"));
            QVERIFY(store.value()->info().incomplete || (*store)->count(allKeys()).value() == 1000);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestOfflineStore)
#include "test_offline_store.moc"
