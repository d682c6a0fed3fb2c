// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover the post-mortem's rarer paths. test_damaged_recovery lets real etcd judge the common ones.
#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/postmortem/postmortem.h"
#include "cluster/inspect/postmortem/report_format.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

namespace raftarium::inspect {

// Entry N puts the key kN at revision N - 3. A purged WAL starts at index 81.
class TestSalvage : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_temporary;
    fixture::FakeLog m_log;

    std::string path(const std::string& name = {}) const { return m_temporary->path().toStdString() + "/" + name; }
    std::string database(int id) const { return path("m" + std::to_string(id) + "/member/snap/db"); }
    std::string segment(int id) const { return fixture::FakeMember::firstSegment(path("m" + std::to_string(id))); }
    PostMortemReport examine(const std::string& backup = {}) const {
        return examineCluster({path()}, {}, backup).value();
    }
    static bool says(const PostMortemReport& report, const char* text) {
        return reportAsText(report).find(text) != std::string::npos;
    }

    void write(std::uint64_t members, bool purged, raft::Index applied = 95) const {
        for (std::uint64_t id = 1; id <= members; ++id)
            fixture::FakeMember{.id = id,
                                .log = m_log,
                                .commit = m_log.entries.size(),
                                .applied = applied,
                                .receivedSnapshot = purged ? 80U : 0U}
                .write(path("m" + std::to_string(id)));
    }
    static void zeroPageWith(const std::string& file, const std::string& text) {
        std::string content = fixture::readWholeFile(file);
        fixture::writeWholeFile(file, content.replace(content.rfind(text) / 4096 * 4096, 4096, 4096, '\0'));
    }
    std::uint64_t keysAfter(const PostMortemReport& report) const {
        std::filesystem::remove(path("out.db"));
        return writeRecoverySnapshot(report.options.at(0), path("out.db"))
                   ? OfflineStore::load(path("out.db")).value()->info().liveKeys
                   : 0;
    }
    void setVersion(const char* version) {
        m_log.entries[3].data = base::Bytes(wire::encodeV2Put(1, wire::kClusterVersionPath, version));
    }

private slots:
    void init() {
        m_temporary = std::make_unique<QTemporaryDir>();
        m_log = fixture::FakeLog();
        for (int i = 5; i <= 100; ++i)
            m_log.put("k" + std::to_string(i), "value" + std::to_string(i) + std::string(300, '.'));
    }

    void oneBadPageLosesExactlyItsGap() {
        write(1, true);
        zeroPageWith(database(1), "value40.");
        const auto store = OfflineStore::load(path("m1")).value();
        const RevisionGap gap = store->info().gaps.at(0);
        for (int i = 5; i <= 100; ++i)
            QCOMPARE(store->count({"k" + std::to_string(i)}).value(), i - 3 > gap.after && i - 3 < gap.before ? 0 : 1);
        const PostMortemReport report = examine();
        QVERIFY(report.options.size() == 1 && report.options[0].kind == RecoveryKind::partial &&
                report.rejectedOptions.size() == 3);
        QCOMPARE(keysAfter(report) + report.options[0].lostWrites, 96U);

        fixture::FakeMember{.log = m_log}.writeDatabase(path("new.db"), 85);
        QCOMPARE(keysAfter(examine(path("new.db"))), 96U);
        fixture::FakeMember{.log = m_log}.writeDatabase(path("old.db"), 70);
        QCOMPARE(keysAfter(examine(path("old.db"))), 96U);  // too old for a replay, but it has the page's rows
        QVERIFY(!OfflineStore::load(path("m1"), {.backup = path("old.db")}));
    }

    void anUncompactedBackupFillsAPageWithoutDeletedKeys() {
        etcdserverpb::DeleteRangeRequest deletion;
        deletion.set_key("k40");
        m_log.request(wire::RequestField::deleteRange, deletion);
        fixture::FakeMember{.log = m_log}.writeDatabase(path("old.db"), 101);
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(98);
        write(1, true, m_log.request(wire::RequestField::compaction, compaction));
        zeroPageWith(database(1), "value41.");
        QCOMPARE(OfflineStore::load(path("m1"), {.peers = {path("old.db")}}).value()->info().liveKeys, 95U);
    }

    void aForeignBackupIsRejectedAndCastsNoDoubt() {
        write(1, true);
        fixture::FakeLog other;
        other.puts(90);
        for (const raft::Index index : {70U, 90U}) {
            const std::string backup = path(std::to_string(index));
            fixture::FakeMember{.log = other}.writeDatabase(backup, index);
            QVERIFY(says(examine(backup), "The backup was not used") &&
                    examine(backup).members[0].differingKeys.empty());
        }
        QVERIFY(!OfflineStore::load(path("m1"), {.backup = path("90"), .repair = true}));
    }

    void aBackupInATieGetsItsOwnOption() {
        write(1, true);
        fixture::corruptText(database(1), "value40.");
        fixture::FakeMember{.log = m_log}.writeDatabase(path("b.db"), 85);
        const PostMortemReport report = examine(path("b.db"));
        QVERIFY(!report.recommendsFirstOption && report.options.size() == 2 &&
                !report.options[1].source.backup.empty());
    }

    void aRestoredClusterContinuesItsBackup() {
        fixture::FakeMember{.log = m_log}.writeDatabase(path("origin.db"), 100);
        fixture::FakeLog restored;
        restored.put("new", "v");
        fixture::FakeMember{.log = restored, .commit = 5, .receivedSnapshot = 3}.write(path("m1"));
        std::filesystem::remove(database(1));
        QVERIFY(says(examine(path("origin.db")), "assumes that the cluster was restored"));
        QCOMPARE(keysAfter(examine(path("origin.db"))), 97U);
        QVERIFY(!OfflineStore::load(path("m1"), {.backup = path("origin.db")}));
    }

    void aRecoveredMemberMayHaveNewerWrites() {
        write(3, false);
        fixture::FakeMember{.commit = 4, .receivedSnapshot = 3, .clusterId = 7, .beforeSnapshot = 3}.write(
            path("m1-restored"));
        QVERIFY(says(examine(), "may have been recovered already") && !examine().options.at(0).lossless);
    }

    void entriesBeforeAReceivedSnapshotCount() {
        fixture::FakeMember{.log = m_log, .commit = 100, .receivedSnapshot = 80, .beforeSnapshot = 50}.write(
            path("m1"));
        fixture::FakeMember{.id = 2, .log = m_log, .commit = 100, .receivedSnapshot = 40}.write(path("m2"));
        for (const int id : {1, 2}) std::filesystem::remove(database(id));
        QCOMPARE(keysAfter(examine()), 96U);
    }

    void aForcedClusterMayKeepAnOverwrittenWrite() {
        fixture::FakeLog forced = m_log.upTo(99);
        for (const std::uint64_t id : {2U, 3U}) forced.change(raft::ConfChangeType::removeNode, id);
        fixture::FakeMember{.log = forced, .commit = 101, .overwritten = {m_log.entries.back()}}.write(path("m1"));
        std::filesystem::remove(database(1));
        QVERIFY(says(examine(), "overwrote the log from index 100 to 100") && !examine().options.at(0).lossless);
    }

    void damagedNamesAndBranchKeysAreFound() {
        for (const auto& [text, offset] :
             {std::pair<std::string, std::size_t>("authUsers", 8), {mvcc::encodeRevision({2, 0}), 7}}) {
            init();
            write(1, true);
            std::string content = fixture::readWholeFile(database(1));
            --content.at(content.rfind(text) + offset);
            fixture::writeWholeFile(database(1), content);
            QVERIFY(examine().options.at(0).kind == RecoveryKind::salvage);
            QCOMPARE(keysAfter(examine()), 96U);
        }
    }

    void theWalRepairsWhatItCannotReplay() {
        const auto swap = [&](const char* key, std::int64_t revision, const char* value) {
            etcdserverpb::TxnRequest txn;
            auto* compare = txn.add_compare();
            compare->set_key(key);
            compare->set_target(etcdserverpb::Compare::MOD);
            compare->set_mod_revision(revision);
            auto* put = txn.add_success()->mutable_request_put();
            put->set_key(key);
            put->set_value(value);
            m_log.request(wire::RequestField::txn, txn);
        };
        swap("k5", 2, "won");
        swap("k5", 2, "lost");
        swap("k6", 0, "exists");
        write(1, true, 103);
        const std::string whole = fixture::readWholeFile(database(1));
        fixture::writeWholeFile(database(1), whole.substr(0, whole.find("value99.") / 4096 * 4096));
        QCOMPARE(keysAfter(examine()), 96U);
        const auto store = OfflineStore::load(path("out.db")).value();
        QCOMPARE(store->range({"k5"})->versions.at(0).value, "won");
        QVERIFY(store->range({"k6"})->versions.at(0).value.starts_with("value6"));
    }

    void leavesSurviveTheirBranchAndMetaPages() {
        write(1, true);
        zeroPageWith(database(1), mvcc::encodeRevision({2, 0}));
        fixture::writeWholeFile(database(1), fixture::readWholeFile(database(1)).replace(0, 8192, 8192, '\0'));
        QCOMPARE(keysAfter(examine()), 96U);
    }

    void membersSupplyEachOthersPages() {
        write(2, true);
        zeroPageWith(database(1), "value20.");
        zeroPageWith(database(2), "value60.");
        QVERIFY(examine().options.at(0).kind == RecoveryKind::salvage);
        QCOMPARE(keysAfter(examine()), 96U);
    }

    void membersSupplyEachOthersEntries() {
        write(2, false, 10);
        for (const char* text : {"value20.", "value70."}) fixture::corruptText(segment(1), text);
        fixture::corruptText(segment(2), "value50.");
        QCOMPARE(keysAfter(examine()), 96U);
    }

    void theWalOutvotesAMajority() {
        for (const bool purged : {false, true}) {
            init();
            write(3, purged);
            for (const int id : {1, 2}) fixture::corruptText(database(id), "value90.");
            const PostMortemReport report = examine();
            QVERIFY(report.members[0].differingKeys == std::vector<std::string>{"k90"} &&
                    report.members[2].differingKeys.empty());
            for (const RecoveryOption& option : report.options)
                QVERIFY(option.members == std::vector<MemberPosition>{2});
        }
    }

    void withoutTheWalTheMajorityDecides() {
        write(3, true);
        fixture::corruptText(database(1), "value40.");
        QVERIFY(says(examine(), "m1: Its data differs from that of m2 and m3. Keys that differ: k40"));
        std::filesystem::remove_all(path("m3"));
        const PostMortemReport tie = examine();
        QVERIFY(!tie.recommended && !tie.recommendsFirstOption && tie.options.at(0).doubtful &&
                tie.options.at(1).doubtful);
    }

    void onlyANewerFollowerMayBeAheadOfItsWal() {
        for (const std::string version : {"3.5.0", "3.6.0"}) {
            init();
            setVersion(version.c_str());
            write(2, false, 100);
            fixture::FakeMember{.id = 3, .log = m_log.upTo(98), .commit = 98}.write(path("m3"));
            fixture::writeWholeFile(database(3), fixture::readWholeFile(database(1)));
            QCOMPARE(examine().members[2].usable, version == "3.6.0");
            QVERIFY(examine().options.at(0).lossless);
        }
    }

    void aMissingSnapFileDependsOnTheRelease() {
        write(1, true);
        QVERIFY(examine().members[0].diagnosis.verdict == StartVerdict::unknown);
        QVERIFY(says(examine(), "etcd 3.7 would start, but 3.4, 3.5 and 3.6 would not"));
    }

    void aWipedDirectoryIsAMember() {
        write(2, false);
        std::filesystem::create_directories(path("m3/lost+found"));
        QVERIFY(says(examine(), "tocommit") && says(examine(), "etcdctl member remove 3"));
    }

    void commandsFitTheStore() {
        m_log.put("/registry/pods/a/b", "v");
        etcdserverpb::AlarmRequest alarm;
        alarm.set_action(etcdserverpb::AlarmRequest::ACTIVATE);
        alarm.set_alarm(etcdserverpb::NOSPACE);
        m_log.request(wire::RequestField::alarm, alarm);
        write(3, false);
        std::filesystem::resize_file(database(1), std::uint64_t{3} << 30);
        const PostMortemReport report = examine();
        for (const char* text :
             {"alarm disarm", "--mark-compacted\n", "--quota-backend-bytes 5368709120", "\"${CLIENT_URL:?}\""})
            QVERIFY2(says(report, text), text);
    }

    void aReadOfAFutureRevisionDoesNotStopEtcdsReplay() {
        etcdserverpb::TxnRequest txn;
        auto* read = txn.add_success()->mutable_request_range();
        read->set_key("k5");
        read->set_revision(999);
        txn.add_success()->mutable_request_put()->set_key("kept");
        m_log.request(wire::RequestField::txn, txn);
        write(1, false);
        const auto store = OfflineStore::load(path("m1")).value();
        QCOMPARE(store->count({"kept"}).value(), 1);
        QCOMPARE(store->info().doubtfulKeys, 1U);
    }

    void anOlderBackupIsContinuedWithTheWal() {
        write(1, true);
        std::filesystem::remove(database(1));
        fixture::FakeMember{.log = m_log}.writeDatabase(path("old.db"), 10);
        QCOMPARE(keysAfter(examine()), 20U);
        QCOMPARE(keysAfter(examine(path("old.db"))), 26U);
        QVERIFY(says(examine(path("old.db")), "The value of 6 of the keys is doubtful: k10, k5,"));
    }

    void anOlderBackupDoesNotReplaceBetterData() {
        write(1, true);
        fixture::FakeMember{.log = m_log}.writeDatabase(path("old.db"), 10);
        QCOMPARE(OfflineStore::load(path("m1"), {.backup = path("old.db"), .repair = true}).value()->info().liveKeys,
                 96U);
        zeroPageWith(database(1), "value40.");
        QCOMPARE(examine(path("old.db")).options.at(0).source.database, DatabaseMode::readable);
    }

    void aRemovedMemberDoesNotStartButItsDataIsUsed() {
        m_log.change(raft::ConfChangeType::removeNode, 1);
        write(1, false, 101);
        const PostMortemReport report = examine();
        QCOMPARE(report.members[0].diagnosis.verdict, StartVerdict::willNotStart);
        QCOMPARE(report.options.at(0).kind, RecoveryKind::databaseOnly);
        fixture::FakeMember{.id = 2, .log = m_log, .commit = 101, .applied = 101}.write(path("m2"));
        QVERIFY(examine().members[0].excluded);
    }

    void onlyAPurgedWalNeedsASnapshotFile() {
        fixture::FakeMember{.log = m_log, .commit = 95, .applied = 95, .entriesPerSegment = 60}.write(path("m1"));
        QVERIFY(!OfflineStore::load(path("m1")).value()->info().needsRecovery);
        QVERIFY(std::filesystem::remove(segment(1)));
        QVERIFY(OfflineStore::load(path("m1")).value()->info().needsRecovery);
    }

    void aRestoredDatabaseDoesNotContinueAnOldWal() {
        write(1, false);
        ReplayedStore restored(nullptr);
        QVERIFY(restored.open().ok());
        for (raft::Index i = 0; i < 50; ++i) QVERIFY(restored.apply(m_log.entries[i]).ok());
        for (const auto& [name, value] : {std::pair<const char*, std::uint64_t>("consistent_index", 3), {"term", 1}}) {
            std::string bytes;
            base::putFixed64Be(bytes, value);
            restored.backend().put(mvcc::Bucket::meta, name, bytes);
        }
        std::filesystem::remove(database(1));
        QVERIFY(storage::writeSnapshotDatabase(*restored.backend().readView(), storage::posixFileSystem(), database(1))
                    .ok());
        const OfflineInfo info = OfflineStore::load(path("m1")).value()->info();
        QCOMPARE(info.revision, 47);
        QVERIFY(info.needsRecovery);
        QVERIFY(says(examine(), "does not belong to this WAL"));
        QCOMPARE(examine().options.at(0).revision.value(), 97);
    }

    void v2DataChangesTheAdvice() {
        setVersion("3.5.0");
        m_log.add(wire::encodeV2Put(1, "/1/service", "precious"));
        write(3, false, 101);
        QVERIFY(says(examine(), "Loses all v2 keys"));
        QVERIFY(says(examine(), "--enable-v2"));
        QVERIFY(!says(examine(), "depends on the release"));
        init();
        m_log.add(wire::encodeV2Put(1, wire::kClusterVersionPath, "3.5.0"));
        write(1, true);
        QVERIFY(!says(examine(), "3.7 would start"));
    }

    void aRestartAllowsTheLearnersThatTheClusterHad() {
        setVersion("3.6.0");
        for (const std::uint64_t id : {4U, 5U}) m_log.change(raft::ConfChangeType::addLearnerNode, id);
        write(3, false, 102);
        for (const int id : {1, 2, 3}) {
            const auto file = DatabaseFile::open(database(id), false).value();
            OverlayBackend withLearner(file.get());
            withLearner.put(mvcc::Bucket::members, "5",
                            wire::memberToJson({5, "m5", {"http://127.0.0.1:5"}, {}, true}));
            QVERIFY(
                storage::writeSnapshotDatabase(*withLearner.readView(), storage::posixFileSystem(), path("db")).ok());
            std::filesystem::rename(path("db"), database(id));
        }
        QVERIFY(says(examine(), "--max-learners 2"));
    }

    void aLowerRevisionIsNamed() {
        write(3, false);
        QVERIFY(says(examine(), "The revision goes back from 97 to 92"));
    }

    void filesOfAnotherKindAreNotCalledDamaged() {
        std::filesystem::create_directories(path("server/db"));
        fixture::writeWholeFile(path("server/db/state.db"), std::string("SQLite format 3\0\x10", 17));
        fixture::writeWholeFile(path("notes.db"), "apiVersion: v1\n");
        QVERIFY(examineCluster({path("server")}).error().text.find("SQLite") != std::string::npos);
        QVERIFY(OfflineStore::load(path("server/db/state.db")).error().text.find("SQLite") != std::string::npos);
        QVERIFY(OfflineStore::load(path("notes.db")).error().text.find("is a text file") != std::string::npos);
    }
};

RAFTARIUM_TEST_CLASS(TestSalvage)

}  // namespace raftarium::inspect

#include "test_salvage.moc"
