// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/postmortem/postmortem.h"
#include "cluster/inspect/postmortem/report_format.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>
#include <nlohmann/json.hpp>

using namespace raftarium;
using namespace raftarium::fixture;
using namespace raftarium::inspect;
using raft::ConfChangeType;

// In a log of three voters, the puts start at index 5, so the revision after index N is N - 3.
class TestPostMortem : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_temporary;
    FakeLog m_log;

    std::string path(const std::string& name = {}) const {
        return m_temporary->path().toStdString() + "/crash/" + name;
    }
    std::string write(const FakeMember& member) const { return member.write(path("d" + std::to_string(member.id))); }
    std::string write(std::uint64_t id, raft::Index last, raft::Index commit, raft::Index applied) const {
        return write({.id = id, .log = m_log.upTo(last), .commit = commit, .applied = applied, .votes = {{2, 3}}});
    }
    PostMortemReport examine() const { return examineCluster({path()}).value(); }
    static std::string recommendedName(const PostMortemReport& report) {
        return report.recommended ? report.members[*report.recommended].name : "";
    }
    static bool warns(const PostMortemReport& report, WarningKind kind, const char* text = "") {
        return std::any_of(report.warnings.begin(), report.warnings.end(), [&](const ReportWarning& each) {
            return each.kind == kind && each.text.english().find(text) != std::string::npos;
        });
    }
    // Returns one line per option: kind, members, index, revision and loss.
    static QStringList optionsOf(const PostMortemReport& report) {
        QStringList lines;
        for (const RecoveryOption& option : report.options) {
            std::string line(recoveryKindName(option.kind));
            for (const MemberPosition position : option.members) line += " " + report.members[position].name;
            lines << QString::fromStdString(line + " " + std::to_string(option.upToIndex) + " r" +
                                            (option.revision ? std::to_string(*option.revision) : "?") + " " +
                                            option.loses.english());
        }
        return lines;
    }

private Q_SLOTS:
    void init() {
        m_temporary = std::make_unique<QTemporaryDir>();
        m_log = FakeLog();
        m_log.puts(31);
    }

    void comparesThreeMembers() {
        write(1, 19, 18, 15);
        write(2, 35, 33, 24);
        write(3, 35, 33, 31);
        const auto before = directoryContent(path());
        const PostMortemReport report = examine();
        QCOMPARE(report.verdict.english(), "Recover from m3.");
        QCOMPARE(report.reason.english(), "It ties with m2 for the most up-to-date log and has the newest database.");
        QVERIFY(report.warnings.empty() && report.divergesAt == 0);
        QVERIFY(report.findings.at(0).english().starts_with("A majority of disks has 2 entries (34–35)"));
        QVERIFY(report.findings.at(1).english().ends_with("lose 4 writes (32–35), including 2 recorded as committed."));
        QCOMPARE(report.members[0].remark.english(), "16 entries behind");
        QCOMPARE(optionsOf(report), QStringList({"quorum m3 m2 35 r32 nothing", "force-new-cluster m3 33 r30 2 writes",
                                                 "database m3 31 r28 4 writes"}));
        QCOMPARE(report.walOnlyWriteCount, 4U);
        QCOMPARE(report.walOnlyWrites[1].status, WriteStatus::committed);
        QCOMPARE(report.walOnlyWrites[2].status, WriteStatus::maybeAcknowledged);
        QVERIFY(report.walOnlyWrites[2].operation.key == "k34" && report.walOnlyWrites[2].storedOn.size() == 2);
        QVERIFY(report.terms.at(0).bootstrap && report.terms.at(1).leader == "m3");
        QVERIFY(report.stretches.front().first == 13 && report.stretches.back().last == 35);
        QCOMPARE(report.backup.commands.at(0), "(umask 077 && tar -czf ../crash.tar.gz d1 d2 d3)");
        QCOMPARE(report.options[1].steps.at(0).commands.at(0), "cp -a d3 d3-copy");
        const auto json = nlohmann::json::parse(reportAsJson(report));
        QVERIFY(json["recommended"] == "m3");
        const auto& first = json["members"][0];
        QVERIFY(first["name"] == "m1" && first["last_term"] == 2 && first["last_index"] == 19 &&
                first["commit"] == 18 && first["consistent_index"] == 15);
        QCOMPARE(reportAsJson(examineCluster({path("d3"), path("d1/member"), path("d2/"), path("d3")}).value()),
                 reportAsJson(report));
        for (const RecoveryOption& option : report.options) {
            const std::string snapshot = path("../" + std::to_string(option.upToIndex) + ".db");
            QVERIFY(writeRecoverySnapshot(option, snapshot));
            QCOMPARE(OfflineStore::load(snapshot).value()->info().revision, *option.revision);
        }
        QVERIFY(directoryContent(path()) == before);
    }

    void aCompactionThatTheDatabaseHasIsNotCalledFailed() {
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(5);
        const raft::Index applied = m_log.request(wire::RequestField::compaction, compaction);
        m_log.request(wire::RequestField::compaction, compaction);  // what a replay sees after etcd 3.4
        compaction.set_revision(4);
        const raft::Index last = m_log.request(wire::RequestField::compaction, compaction);
        write({.id = 3, .log = m_log, .commit = last, .applied = applied});
        const PostMortemReport report = examine();
        QCOMPARE(report.walOnlyWrites.at(0).outcome.value().error, "");
        QVERIFY(report.walOnlyWrites.at(1).outcome.value().error.ends_with("has been compacted"));
    }

    void forcesTheMemberWithTheHighestCommit() {
        write(1, 35, 33, 25);
        write(2, 35, 29, 29);
        write(3, 19, 18, 15);
        const PostMortemReport report = examine();
        QCOMPARE(recommendedName(report), "m2");
        QCOMPARE(optionsOf(report).at(1), "force-new-cluster m1 33 r30 2 writes");
        QVERIFY(reportAsText(report).find("could otherwise win") == std::string::npos);  // m3 cannot win an election
        std::filesystem::remove_all(path("d2"));
        QVERIFY(examine().options.at(0).notes.at(0).english().ends_with("older log could otherwise win."));
    }

    void saysWhatMissingMembersHide() {
        write(3, 35, 33, 31);
        const PostMortemReport report = examine();
        QVERIFY(warns(report, WarningKind::missingMember, "m1 and m2") &&
                warns(report, WarningKind::missingMember, "quorum"));
        QVERIFY(reportAsText(report).starts_with("Warning: No data directory"));
        QCOMPARE(optionsOf(report),
                 QStringList({"replay m3 35 r32 no known writes", "force-new-cluster m3 33 r30 at least 2 writes",
                              "database m3 31 r28 at least 4 writes"}));
        QCOMPARE(report.walOnlyWrites.back().status, WriteStatus::maybeAcknowledged);
        QCOMPARE(report.terms.at(1).leader, "");
    }

    void raftariumKeepsTheTailWhenForced() {
        write({.id = 3, .log = m_log, .commit = 33, .applied = 31, .lmdb = true});
        const PostMortemReport report = examine();
        QCOMPARE(optionsOf(report).at(0), "force-new-cluster m3 35 r32 no known writes");
        QVERIFY(report.options[0].steps.at(1).commands.at(0).starts_with("raftarium-node "));
    }

    void acceptsATornWalButNotACorruptOne() {
        write(1, 19, 18, 15);
        appendTornRecord(FakeMember::firstSegment(write(2, 30, 28, 24)));
        corruptText(FakeMember::firstSegment(write(3, 35, 30, 20)), "k25");
        const PostMortemReport report = examine();
        QVERIFY(report.members[1].usable && !report.members[2].usable);
        QVERIFY(report.members[1].walHealth == WalHealth::torn && report.members[2].walHealth == WalHealth::damaged);
        QVERIFY(warns(report, WarningKind::tornWal, "m2") && warns(report, WarningKind::damagedWal, "after index 24"));
        QVERIFY(warns(report, WarningKind::damagedWal, "up to index 35"));
        QCOMPARE(optionsOf(report).mid(0, 2),
                 QStringList({"salvage m2 m3 35 r32 no known writes", "quorum m2 m1 30 r27 at least 5 writes"}));
    }

    void noticesLostSegmentsAndDatabases() {
        const std::string gap = write({.id = 1, .log = m_log, .commit = 35, .applied = 5, .entriesPerSegment = 10});
        std::filesystem::remove(gap + "/member/wal/" + storage::walSegmentName({1, 11}));
        writeWholeFile(write(2, 35, 35, 30) + "/member/snap/db", "garbage");
        const std::string shortened = write(3, 20, 20, 20);
        std::filesystem::remove(shortened + "/member/snap/db");
        FakeMember{.log = m_log}.writeDatabase(shortened + "/member/snap/db", 30);
        const PostMortemReport report = examine();
        QVERIFY(!report.recommended && nlohmann::json::parse(reportAsJson(report))["recommended"].is_null());
        QVERIFY(warns(report, WarningKind::damagedWal, "m1 is damaged after index 10"));
        QVERIFY(warns(report, WarningKind::damagedDatabase, "m2"));
        QVERIFY(warns(report, WarningKind::damagedWal, "the database is at index 30, but the log ends at index 20"));
        QCOMPARE(optionsOf(report),
                 QStringList({"salvage m3 m2 35 r32 no known writes", "database m3 30 r27 at least 5 writes"}));
    }

    void warnsAboutADatabaseThatMayBeIncomplete() {
        for (const std::uint64_t id : {1, 2}) write(id, 30, 30, 30);
        const std::string database = write(3, 35, 33, 31) + "/member/snap/db";
        std::string content = readWholeFile(database);
        content.at(16) ^= 1;  // the magic number of the first meta page
        writeWholeFile(database, content);
        const PostMortemReport report = examine();
        QVERIFY(warns(report, WarningKind::damagedDatabase, "Member m3: A meta page"));
        QCOMPARE(optionsOf(report).at(0), "quorum m3 m1 35 r32 no known writes");

        std::filesystem::remove_all(path("d3/member/wal"));
        QVERIFY(warns(examine(), WarningKind::damagedDatabase, "Member m3: The snapshot's SHA-256"));
    }

    void doesNotGuessWithoutAConsistentIndex() {
        corruptText(write(3, 35, 33, 31) + "/member/snap/db", "consistent_index");
        const PostMortemReport report = examine();
        QVERIFY(warns(report, WarningKind::damagedDatabase, "no consistent index") && !report.recommended);
        QCOMPARE(optionsOf(report), QStringList({"replay m3 35 r32 no known writes", "database m3 0 r28 unknown"}));
    }

    void prefersTheHigherTermToTheLongerLog() {
        write(1, 35, 30, 30);
        FakeLog newer = m_log.upTo(31);
        newer.elect(3);
        newer.puts(1);
        write({.id = 2, .log = newer.upTo(32), .commit = 30, .applied = 30, .votes = {{3, 3}}});
        write({.id = 3, .log = newer, .commit = 32, .applied = 30, .votes = {{3, 3}}});
        const PostMortemReport report = examine();
        QCOMPARE(recommendedName(report), "m3");
        QVERIFY(report.divergesAt == 32 && warns(report, WarningKind::conflictingTail, "4 entries (32–35)"));
        QCOMPARE(optionsOf(report).at(0), "quorum m3 m2 33 r29 nothing");
        QCOMPARE(report.walOnlyWriteCount, 6U);
        QCOMPARE(report.walOnlyWrites.at(1).status, WriteStatus::minority);
        QCOMPARE(report.walOnlyWrites.back().status, WriteStatus::conflicting);
        QVERIFY(report.terms.at(1).leader.empty() && report.terms.at(2).leader == "m3");
    }

    void reportsASplitHistory() {
        write(1, 35, 35, 30);
        FakeLog forced = m_log.upTo(31);
        const auto last = forced.elect(3);
        write({.id = 2, .log = forced, .commit = last, .applied = 30});
        const PostMortemReport report = examine();
        QVERIFY(warns(report, WarningKind::splitHistory, "entry 32"));
        QVERIFY(optionsOf(report).filter("quorum").isEmpty());
    }

    void learnersAndRemovedMembersDoNotVote() {
        m_log.change(ConfChangeType::addLearnerNode, 4);
        m_log.puts(2);
        write(1, 37, 37, 30);
        write(4, 38, 38, 31);
        PostMortemReport report = examine();
        QVERIFY(recommendedName(report) == "m4" && report.members[1].learner && warns(report, WarningKind::learner));
        QCOMPARE(optionsOf(report).mid(0, 2),
                 QStringList({"replay m4 38 r34 no known writes", "force-new-cluster m1 37 r33 at least 1 write"}));
        m_log.change(ConfChangeType::removeNode, 2);
        write(2, 39, 39, 39);
        report = examine();
        QVERIFY(report.members[1].excluded && warns(report, WarningKind::removedMember, "m2"));
    }

    void aChangeInFlightNeedsBothQuorums() {
        m_log.change(ConfChangeType::addNode, 4);
        write(2, 36, 35, 30);
        write(3, 36, 35, 31);
        PostMortemReport report = examine();
        QVERIFY(warns(report, WarningKind::membershipChange, "m1, m2, m3 and m4"));
        QVERIFY(optionsOf(report).filter("quorum").isEmpty());
        write(1, 20, 20, 20);
        QCOMPARE(optionsOf(examine()).at(0), "quorum m3 m2 m1 36 r32 nothing");
    }

    void doesNotPredictAnOpenElection() {
        m_log.change(ConfChangeType::addNode, 4);
        m_log.puts(1);
        write(1, 35, 35, 30);
        write(2, 35, 35, 30);
        write(3, 37, 35, 31);
        QCOMPARE(optionsOf(examine()).filter("quorum"), QStringList({"quorum m2 m1 m3 35 r? 1 write"}));
    }

    void separatesClustersAndCopies() {
        write(1, 19, 18, 15);
        FakeMember{.id = 3, .log = m_log, .commit = 35, .applied = 35, .clusterId = 0xc2}.write(path("other"));
        PostMortemReport report = examine();
        QVERIFY(!report.recommended && report.options.empty() && warns(report, WarningKind::differentClusters));
        std::filesystem::copy(write(2, 20, 18, 15), path("d2-copy"), std::filesystem::copy_options::recursive);
        QVERIFY(!examine().recommended);  // m1 and m2 may have replaced the cluster that m3 still has the data of
        write(3, 19, 18, 15);
        report = examine();
        QVERIFY(warns(report, WarningKind::differentClusters, "other") &&
                warns(report, WarningKind::duplicateMember, "d2-copy was ignored"));
        QCOMPARE(optionsOf(report).at(0), "quorum m2 m1 20 r17 at least 15 writes");  // which only "other" has
        QCOMPARE(report.options[1].steps.at(0).commands.at(0), "cp -a d2 d2-copy-2");
    }

    void offersNothingWhileAMemberRuns() {
        write(2, 35, 33, 24);
        const auto lock = lockWal(write(3, 35, 33, 31));
        const PostMortemReport report = examine();
        QVERIFY(report.members[1].inUse && !report.members[0].inUse && warns(report, WarningKind::inUse, "m3"));
        QVERIFY(report.options.empty() && report.members[1].consistentIndex == 31);
    }

    void quotesNamesAndFollowsLinks() {
        const std::string name = "a b'$x\n\x1b", folder = "-it's $HOME";
        const auto last = m_log.add(
            wire::encodeV2Put(1, wire::attributesPath(1), wire::attributesToJson({name, {"https://db.example:2379"}})));
        const std::string directory = FakeMember{.log = m_log, .commit = last, .applied = 30}.write(path(folder));
        std::filesystem::rename(directory + "/member/wal", path("../wal"));
        std::filesystem::create_symlink(path("../wal"), directory + "/member/wal");
        const PostMortemReport report = examine();
        QVERIFY(reportAsText(report).find('\x1b') == std::string::npos);
        const auto shell = [&](const std::string& command) {
            QProcess process;
            process.setWorkingDirectory(QString::fromStdString(report.workingDirectory));
            process.start("/bin/sh", {"-c", QString::fromStdString(command)});
            process.waitForFinished();
            return process.readAllStandardOutput().toStdString();
        };
        const RecoveryOption& option = report.options.at(0);
        shell(option.steps.at(0).commands.at(0));
        QVERIFY(std::filesystem::is_directory(std::filesystem::symlink_status(path(folder + "-copy/member/wal"))));
        const std::string words = shell("printf '%s|' " + option.steps.at(1).commands.at(0));
        QVERIFY(words.starts_with("etcd|--name|" + name + "|--data-dir|./" + folder + "-copy|"));
        QVERIFY(words.find("--listen-client-urls|https://0.0.0.0:2379|") != std::string::npos);
    }

    void failsWithoutDirectoriesOrWhenCanceled() {
        QVERIFY(examineCluster({path()}).error().text.starts_with("cannot open"));
        std::filesystem::create_directories(path());
        QVERIFY(examineCluster({path()}).error().text.find("contains no data directory") != std::string::npos);
        write(1, 19, 18, 15);
        for (const LoadPhase phase : {LoadPhase::readingDatabase, LoadPhase::readingWal, LoadPhase::replaying})
            QCOMPARE(examineCluster({path()}, [&](const LoadProgress& now) { return now.phase != phase; }).error().code,
                     base::Errc::aborted);
    }
};

RAFTARIUM_TEST_CLASS(TestPostMortem)
#include "test_postmortem.moc"
