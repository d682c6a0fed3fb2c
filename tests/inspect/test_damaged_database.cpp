// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/database_dump.h"
#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/postmortem/postmortem.h"
#include "cluster/server/storage/backend/lmdb_view.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <random>
#include <set>

using namespace raftarium;
using namespace raftarium::fixture;
using namespace raftarium::inspect;

class TestDamagedDatabase : public QObject {
    Q_OBJECT
    static constexpr std::size_t kPageBytes = 4096;
    static constexpr int kKeys = 150;
    std::unique_ptr<QTemporaryDir> m_temporary;

    std::string path(const std::string& name = "m") const { return m_temporary->path().toStdString() + "/" + name; }
    static RangeQuery allKeys() { return {.key = "", .rangeEnd = std::string(1, '\0')}; }
    static void addFormats() {
        QTest::addColumn<bool>("lmdb");
        QTest::newRow("bbolt") << false;
        QTest::newRow("lmdb") << true;
    }
    // Returns the path of the database, which has branch, leaf and overflow pages.
    std::string writeMember(bool lmdb) const {
        FakeLog log(1);
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_id(7);
        grant.set_ttl(60);
        log.request(wire::RequestField::leaseGrant, grant);
        etcdserverpb::AuthUserAddRequest user;
        user.set_name("root");
        user.mutable_options()->set_no_password(true);
        log.request(wire::RequestField::userAdd, user);
        raft::Index stored = 0;
        for (int i = 0; i < kKeys; ++i)
            stored = log.put("k" + std::to_string(i), std::string(i % 70 == 9 ? 5000 : 40, 'v'), i % 9 == 0 ? 7 : 0);
        const auto last = log.put("k1", "only in the WAL");
        FakeMember{.log = log, .commit = last, .applied = stored, .lmdb = lmdb}.write(path());
        return path(lmdb ? "m/member/snap/backend.lmdb" : "m/member/snap/db");
    }
    static std::string damaged(std::string file, std::mt19937& random) {
        const std::size_t page = random() % (file.size() / kPageBytes) * kPageBytes;
        const std::size_t other = random() % (file.size() / kPageBytes) * kPageBytes;
        const auto flip = [&](std::size_t within) {
            file[page + random() % within] ^= static_cast<char>(1 << random() % 8);
        };
        switch (random() % 8) {
            case 0:
                return file.substr(0, page + random() % 2 * 100);
            case 1:
                return file.replace(page + random() % 8 * 512, 512, 512, '\0');
            case 2:
                return file.replace(page, kPageBytes, kPageBytes, '\0');
            case 3:  // keeps the page's number, so branches can form a cycle
                return file.replace(page + 8, kPageBytes - 8, file.substr(other + 8, kPageBytes - 8));
            case 4:
                for (int i = 0; i < 30; ++i) flip(kPageBytes);
                return file;
            default:
                flip(std::size_t{16} << random() % 5 * 2);
                return file;
        }
    }

private Q_SLOTS:
    void init() { m_temporary = std::make_unique<QTemporaryDir>(); }

    void reportsDamageInsteadOfCrashing_data() { addFormats(); }
    void reportsDamageInsteadOfCrashing() {
        QFETCH(bool, lmdb);
        const std::string database = writeMember(lmdb), good = readWholeFile(database);
        std::mt19937 random(43);
        const int rounds = std::max(250, qEnvironmentVariableIntValue("RAFTARIUM_DAMAGE_ROUNDS"));
        int rejected = 0;
        for (int round = 0; round < rounds; ++round) {
            writeWholeFile(database, damaged(good, random));
            const auto lock = round % 4 == 0 ? lockWal(path()) : nullptr;
            std::string dump;
            static_cast<void>(dumpDatabase(path(), {}, dump));
            const auto report = examineCluster({path()});
            QCOMPARE(report ? std::string() : report.error().text, "");
            const auto store = OfflineStore::load(path(), {.database = DatabaseMode::current});
            if (!store) {
                ++rejected;
                QVERIFY2(store.error().text.find(database) != std::string::npos, store.error().text.c_str());
                continue;
            }
            // Without checksums, the bytes of a key can be wrong. But no revision may vanish without a warning.
            const OfflineInfo info = (*store)->info();
            const std::int64_t keys = std::ssize((*store)->range(allKeys()).value().versions);
            if (info.warnings.empty()) QVERIFY2(keys + 5 >= info.databaseRevision, qPrintable(QString::number(round)));
            if (round % 16 == 0) QVERIFY((*store)->writeSnapshot(path("export" + std::to_string(round))));
        }
        QVERIFY(rejected > rounds / 5 && rejected < rounds);
    }

    void noticesAFileThatChangesAfterOpening_data() { addFormats(); }
    void noticesAFileThatChangesAfterOpening() {
        QFETCH(bool, lmdb);
        const std::string database = writeMember(lmdb), good = readWholeFile(database);
        for (const std::string& content :
             {std::string(), good.substr(0, 3 * kPageBytes), std::string(good.size(), 'x')}) {
            writeWholeFile(database, good);
            std::filesystem::last_write_time(database,
                                             std::filesystem::last_write_time(database) - std::chrono::hours(1));
            const auto store = OfflineStore::open(path()).value();
            writeWholeFile(database, content);
            const std::string expected = database + " changed while it was being read; open it again";
            QCOMPARE(store->range(allKeys()).error().text, expected);
            QCOMPARE(store->history("k1").error().text, expected);
            QCOMPARE(store->replay().error().text, expected);
            QCOMPARE(store->writeSnapshot(path("export.db")).error().text, expected);
            QVERIFY(!std::filesystem::exists(path("export.db")));
        }
    }

    void doesNotReplayWithoutAConsistentIndex() {
        corruptText(writeMember(false), "consistent_index");
        const OfflineInfo info = OfflineStore::load(path()).value()->info();
        QVERIFY(info.revision == kKeys + 1 && !info.warnings.empty());
    }

    void warnsAboutAWrongSnapshotChecksum() {
        const std::string snapshot = writeMember(false);
        QVERIFY(OfflineStore::load(snapshot).value()->info().warnings.empty());
        corruptText(snapshot, "vvvv");
        QVERIFY(OfflineStore::load(snapshot).value()->info().warnings.at(0).english().find("SHA-256") !=
                std::string::npos);
    }

    void explainsFilesOfOtherTypes() {
        for (const auto& [content, hint] : {std::pair("", "is an empty file"),
                                            {"\x1f\x8b\x08", "truncated"},
                                            {"BZh91AY&SY", "bunzip2"},
                                            {"text", "not a database"}}) {
            writeWholeFile(path("file"), content);
            QVERIFY(OfflineStore::load(path("file")).error().text.find(hint) != std::string::npos);
        }
    }

    // After one of these commits, the file ends before its last page, which is free.
    void readsWhatTheLmdbLibraryWrote() {
        const auto backend = storage::openLmdbBackend(path("lmdb"), {.fsync = false}).value();
        std::map<std::string, std::string> expected;
        std::mt19937 random(7);
        const auto randomKey = [&] {
            const std::string prefix(random() % 4 * 170, 'p');
            return prefix + std::to_string(random() % 500);
        };
        for (int round = 0; round < 12; ++round) {
            for (int i = 0; i < 600; ++i) {
                const std::string key = randomKey();
                if (random() % 12 < static_cast<unsigned>(round)) {
                    backend->remove(mvcc::Bucket::authUsers, key);
                    expected.erase(key);
                } else {
                    backend->put(mvcc::Bucket::authUsers, key, expected[key] = std::string(random() % 3000, 'v'));
                }
            }
            QVERIFY(backend->commit());
            const auto view = storage::LmdbView::open(path("lmdb")).value();
            for (const std::string& from : {std::string(), randomKey(), randomKey()}) {
                std::map<std::string, std::string> rows;
                view->scan(mvcc::Bucket::authUsers, from, {},
                           [&](auto key, auto value) { return rows.emplace(key, value).second; });
                QVERIFY(rows == std::map(expected.lower_bound(from), expected.end()));
            }
            for (const auto& [key, value] : expected) QVERIFY(view->get(mvcc::Bucket::authUsers, key) == value);
            QVERIFY(view->status() && !view->hasDamagedMetaPage());

            const std::string file = readWholeFile(path("lmdb"));
            writeWholeFile(path("copy"), file);
            QVERIFY(storage::openLmdbBackend(path("copy"), {.fsync = false}).ok());
            // A shorter file is rejected, unless it has lost only free pages.
            writeWholeFile(path("short"), file.substr(0, file.size() - 3 * kPageBytes));
            const auto shorter = storage::LmdbView::open(path("short"));
            QVERIFY(shorter || shorter.error().text.find("is truncated") != std::string::npos);
            for (const auto& [key, value] : expected)
                QVERIFY(!shorter || (*shorter)->get(mvcc::Bucket::authUsers, key) == value);
            QCOMPARE(storage::openLmdbBackend(path("short"), {.fsync = false}).ok(), shorter.ok());
        }
    }

    void sortsAndCountsKeysWithCommonPrefixes() {
        FakeLog log;
        std::set<std::string> keys;
        std::mt19937 random(5);
        while (keys.size() < 900) {
            std::string key = std::string(random() % 3 * 9 + 1, '/');
            for (auto length = random() % 14; length > 0; --length) key += "\0\0a\xff"[random() % 4];
            if (keys.insert(key).second) log.put(key, "v");
        }
        FakeMember{.log = log}.writeDatabase(path("db"), log.entries.size());
        const auto store = OfflineStore::load(path("db")).value();
        QVERIFY(std::ranges::equal(store->range(allKeys()).value().versions, keys, {}, &KeyVersion::key));
        QCOMPARE(store->count({.key = *std::next(keys.begin(), 100), .rangeEnd = *keys.rbegin()}).value(), 799);
        QCOMPARE(store->count({.key = "/", .rangeEnd = "0", .revision = 301}).value(), 300);
        QCOMPARE(store->count({.key = "/a", .rangeEnd = "/"}).value(), 0);
    }
};

RAFTARIUM_TEST_CLASS(TestDamagedDatabase)
#include "test_damaged_database.moc"
