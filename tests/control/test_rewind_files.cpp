// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests take a cluster's files through the steps of a rewind, without any node.
#include "cluster/control/controller.h"
#include "cluster/control/rewind/branch_titles.h"
#include "cluster/control/rewind/custom_title.h"
#include "cluster/control/rewind/milestone_log.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/rewind/stored_disks.h"
#include "cluster/control/socket/rewind_protocol.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/node_command.h"
#include "cluster/observe/action_names.h"
#include "proto/raftarium/run.pb.h"
#include "proto/raftarium/telemetry.pb.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>
#include <nlohmann/json.hpp>

#include <filesystem>
#include <fstream>
#include <optional>
#include <set>
#include <sys/syscall.h>
#include <unistd.h>

namespace rewind_files_test {

thread_local bool recordsSyncs = false;
std::set<std::string> syncedPaths;

}  // namespace rewind_files_test

#ifndef Q_MOC_RUN
// This replaces the C library's function in the whole test program.
extern "C" int fsync(int descriptor) {
    if (rewind_files_test::recordsSyncs) {
        std::error_code error;
        const std::string link = "/proc/self/fd/" + std::to_string(descriptor);
        rewind_files_test::syncedPaths.insert(std::filesystem::read_symlink(link, error).string());
    }
    return static_cast<int>(::syscall(SYS_fsync, descriptor));
}
#endif

namespace rewind_files_test {

using namespace raftarium;

using Actions = std::vector<control::Action>;
using Log = std::shared_ptr<control::MilestoneLog>;

// The actions are one second apart.
Log logOf(const Actions& actions, base::Nanoseconds stampNs = base::kSecond) {
    auto milestones = std::make_shared<control::MilestoneLog>();
    for (const observe::NodeId node : {1U, 2U, 3U})
        milestones->add(
            {0, node, 0,
             observe::ProcessChanged{observe::ProcessState::running, "n" + std::to_string(node), 0, 0, {}}});
    for (const control::Action& action : actions) {
        observe::ActionTaken taken;
        taken.json = control::actionToJson(action).dump();
        milestones->add({stampNs, 0, 0, taken});
        stampNs += base::kSecond;
    }
    return milestones;
}

// Returns "the branch's title / the current run's title", as they arrive through the supervisor's socket.
std::string titlesOf(const Log& branch, const Log& current) {
    control::Past past;
    past.branches.emplace_back().endNs = 9 * base::kSecond;
    control::BranchTitles titles;
    titles.addBranch(0, branch);
    titles.describe(past, current.get());
    const control::Past received = control::pastFromJson(control::pastToJson(past)).value();
    if (received != past) return "the protocol changed the titles";
    return control::titleOf(received.branches[0]).english() + " / " +
           control::currentRunTitle(received, received.branches[0]).english();
}

class TestRewindFiles : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;
    control::ClusterSpec m_spec;

    std::string path(const std::string& name) const { return m_spec.directory + name; }
    bool wasSynced(const std::string& name) const {
        return syncedPaths.contains(std::filesystem::canonical(path(name)).string());
    }

private slots:
    void aTimeoutOfAnOlderRunStillWaits() {
        constexpr base::Nanoseconds kNs = base::kSecond;
        run::v1::Run stored;
        QVERIFY(stored.ParseFromString(control::encodeRun({1, kNs, kNs, kNs, {{kNs, control::TimeOut{"n2"}, kNs}}})));
        *stored.add_inputs() = stored.inputs(0);
        stored.mutable_inputs(1)->set_action(R"({"action":"timeOut","node":"n2"})");
        const QTemporaryDir folder;
        const std::string path = folder.filePath("run").toStdString();
        std::ofstream(path) << stored.SerializeAsString();
        const auto read = control::readRun(path);
        QVERIFY(read.ok());
        QVERIFY(read->inputs[0].action == control::Action(control::TimeOut{"n2", false}));
        QVERIFY(read->inputs[1].action == control::Action(control::TimeOut{"n2", true}));
    }

    void aChangeThatFailsLaterLeavesNoMilestone() {
        control::MilestoneLog log;
        observe::ActionTaken action{
            "remove n2", R"({"action":"removeNode","node":"n2"})", "app", observe::ActionOutcome::done, {}};
        log.add({1000, 2, 0, action});
        QVERIFY(!log.isEmpty());
        action.by = observe::kBySupervisor;
        action.outcome = observe::ActionOutcome::failed;
        log.add({2000, 2, 0, action});
        QVERIFY(log.isEmpty());
    }

    void init() {
        m_folder.emplace();
        qputenv("XDG_DATA_HOME", m_folder->filePath("data").toUtf8());
        m_spec = control::createCluster({.name = "demo", .nodes = 1}).value();
        std::filesystem::create_directories(path("/n1/member/wal"));
        std::ofstream(path("/n1/member/wal/0.wal")) << "entries";
        QVERIFY(control::createSession(m_spec).ok());
        recordsSyncs = true;
    }
    void cleanup() { recordsSyncs = false; }

    // After a return to a branch, the branch is deleted, and these are the only copy of its disks.
    void installedDisksAreDurable() {
        QVERIFY(control::parkRun(m_spec.directory).ok());
        syncedPaths.clear();
        QVERIFY(control::installDisks(m_spec, control::lastDisksOf(control::parkedDirectory(m_spec.directory))).ok());
        for (const char* name : {"", "/n1", "/n1/member", "/n1/member/wal"}) QVERIFY2(wasSynced(name), name);
    }

    void theFolderOfBranchesIsDurable() {
        QVERIFY(control::parkRun(m_spec.directory).ok());
        syncedPaths.clear();
        control::Branch branch;
        branch.number = 1;
        QVERIFY(control::keepParkedRun(m_spec.directory, branch).ok());
        QVERIFY(wasSynced("") && wasSynced("/branches"));
    }

    void titlesSayWhatDiffers() {
        const control::Action kill = control::KillNode{"n1"}, second = control::TimeOut{"n2"},
                              third = control::TimeOut{"n3"};
        QCOMPARE(titlesOf(logOf({kill}), logOf({})), "n1 was killed / n1 was not killed");
        QCOMPARE(titlesOf(logOf({kill, third}), logOf({kill, second})), "n3 timed out first / n2 timed out first");
        QCOMPARE(titlesOf(logOf({third, kill}), logOf({kill, third})), "n3 timed out / n1 was killed");
        const control::Action heal = control::HealAll{};
        const base::Nanoseconds laterNs = 13 * base::kSecond;
        QCOMPARE(titlesOf(logOf({heal}, laterNs), logOf({second})), "n2 did not time out early / n2 timed out");
        QCOMPARE(titlesOf(logOf({heal}, laterNs), logOf({second, heal})), "n2 did not time out early / n2 timed out");
        QCOMPARE(titlesOf(logOf({heal, kill}, laterNs), logOf({kill})), "faults were healed / n1 was killed");
        QCOMPARE(titlesOf(logOf({control::KillNode{"n2"}}, laterNs), logOf({kill})), "n2 was killed / n1 was killed");
        QCOMPARE(titlesOf(logOf({kill}), logOf({kill}, 2 * base::kSecond)),
                 "n1 was killed at 1.000000 s / n1 was killed at 2.000000 s");
        QCOMPARE(titlesOf(logOf({kill}), logOf({kill})), "n1 was killed / the same so far");
        QCOMPARE(titlesOf(logOf({}), logOf({})), "the run that ended at 9.0 s / the same so far");
        QCOMPARE(titlesOf(logOf({control::Put{"x", "\x1b"}}), nullptr), "x = \\x1b was written / started separately");

        const Log elected = logOf({});
        telemetry::v1::Event election;
        election.mutable_role_changed()->set_role(telemetry::v1::ROLE_LEADER);
        elected->add(2, election);
        QCOMPARE(titlesOf(elected, logOf({third})), "n3 did not time out early / n3 timed out");
        QVERIFY(titlesOf(elected, logOf({})).starts_with("n2 became the leader /"));

        const Log written = logOf({});
        observe::ClientStatus alice;
        alice.name = "Alice";
        alice.verb = observe::ClientVerb::write;
        alice.operation.kind = observe::OperationKind::put;
        alice.operation.key = "x";
        alice.operation.value = "2";
        written->add({0, 0, 0, observe::Shared<observe::ClientStatus>(alice)});
        QCOMPARE(titlesOf(written, logOf({})), "Alice wrote x = 2 / Alice did not write x = 2");
    }

    void aLaterRewindKeepsATitle() {
        control::Past past;
        past.branches.emplace_back().number = 1;
        past.branches.emplace_back().number = 2;
        control::BranchTitles titles;
        titles.addBranch(1, logOf({control::TimeOut{"n3"}}));
        titles.addBranch(2, logOf({control::TimeOut{"n2"}}));
        titles.describe(past, logOf({control::KillNode{"n1"}}, 0).get());
        QCOMPARE(control::titleOf(past.branches[0]).english(), "n3 timed out first");
        QCOMPARE(control::titleOf(past.branches[1]).english(), "n1 was not killed");
        QCOMPARE(control::currentRunTitle(past, past.branches[0]).english(), "n1 was killed");
    }

    void aMessageIsDescribedEvenIfItsEventArrivesLate() {
        const Log dropped = logOf({control::ResolveHeld{{"n1", 57, 0}, control::HeldAction::drop}});
        QVERIFY(titlesOf(dropped, logOf({})).starts_with("a message from n1 was dropped /"));
        telemetry::v1::Event sent;
        telemetry::v1::MessageInfo& message = *sent.mutable_message_sent()->mutable_message();
        message.mutable_id()->set_sender(1);
        message.mutable_id()->set_counter(57);
        message.set_type(3);  // MsgApp
        message.set_to(2);
        dropped->add(1, sent);
        QVERIFY(titlesOf(dropped, logOf({})).starts_with("n1's append to n2 was dropped /"));
    }

    void anOldBranchWithoutARecordingHasATitle() {
        std::filesystem::create_directories(path("/branches/1"));
        std::ofstream(path("/branches/1/branch.json"))
            << R"({"name":"discard n1:57@1798603701582605198","originNs":0,"forkNs":0,"endNs":0,"seed":1})";
        control::Past past;
        past.branches = control::listBranches(m_spec.directory);
        control::BranchTitles().describe(past, nullptr);
        QCOMPARE(control::titleOf(past.branches.at(0)).english(), "a message from n1 was dropped");
    }

    void aCustomTitleIsOneShortLine() {
        const std::string run = control::sessionDirectory(m_spec.directory);
        std::string longest;
        for (int count = 0; count < 80; ++count) longest += "票";
        QVERIFY(control::writeCustomTitle(run, " " + longest + "\n").ok());
        for (const std::string& bad : std::vector<std::string>{longest + "a", "a\nb", "\x1b[2J", "\xc2\x9b", "\xff"}) {
            QVERIFY(!control::writeCustomTitle(run, bad).ok());
            QCOMPARE(control::readCustomTitle(run), longest);
        }
        std::ofstream(control::customTitleFileOf(run)) << "\x1b[2J";
        QCOMPARE(control::readCustomTitle(run), "");
        QVERIFY(control::writeCustomTitle(run, "").ok() && !std::filesystem::exists(control::customTitleFileOf(run)));
    }

    void aBranchKeepsItsDataButNotItsZeros() {
        constexpr std::size_t kSegmentBytes = 4'000'000, kFrameBytes = 8 + 0x2000;
        const std::string wal = "/n1/member/wal/0.wal";
        std::string segment(kSegmentBytes, '\0');
        segment[1] = 0x20;  // the length of a frame that ends in zeros
        segment[8] = 'a';
        std::ofstream(path(wal)) << segment;
        std::ofstream(path("/n1/member/db")) << std::string(100'000, 'b');
        QVERIFY(control::createSession(m_spec).ok() && control::parkRun(m_spec.directory).ok());
        control::Branch branch;
        branch.number = 1;
        QVERIFY(control::keepParkedRun(m_spec.directory, branch).ok());
        QVERIFY(control::diskUse(path("/branches/1")) < 200'000);
        QVERIFY(control::readTail(path("/branches/1/disks" + wal), kSegmentBytes + 1) == segment);

        // A crash may leave a part of start/ next to its archive.
        std::filesystem::create_directories(path("/branches/1/start/n7"));
        std::string unpacked;
        bool hasLeftover = true;
        const auto look = [&](const std::string& disks) {
            unpacked = control::readTail(disks + wal, kSegmentBytes);
            hasLeftover = std::filesystem::exists(disks + "/n7");
            return base::Status();
        };
        QVERIFY(control::withFirstDisks(path("/branches/1"), look).ok());
        QVERIFY(unpacked.size() >= kFrameBytes && segment.starts_with(unpacked) && !hasLeftover);
    }

    void exactlyOneRunIsCurrent() {
        QVERIFY(control::auditOneCurrentRun(m_spec.directory).ok());
        QVERIFY(control::parkRun(m_spec.directory).ok());
        QVERIFY(!control::auditOneCurrentRun(m_spec.directory).ok());
        QVERIFY(control::createSession(m_spec).ok());
        QVERIFY(!control::auditOneCurrentRun(m_spec.directory).ok());
        QVERIFY(control::returnToParkedRun(m_spec.directory).ok());
        QVERIFY(control::auditOneCurrentRun(m_spec.directory).ok());
    }

    void parkedDisksAreComplete() {
        const std::vector<std::string> disks{"n1"};
        QVERIFY(!control::auditParkedRun(m_spec.directory).ok());
        QVERIFY(control::parkRun(m_spec.directory).ok());
        QVERIFY(control::auditParkedRun(m_spec.directory, disks).ok());
        std::filesystem::remove_all(path("/parked/disks/n1"));
        QVERIFY(!control::auditParkedRun(m_spec.directory, disks).ok());
    }

    void storedCutoffReasonsAreMigrated() {
        constexpr base::Nanoseconds kNs = base::kSecond;
        const std::pair<std::uint32_t, const char*> reasons[] = {
            {2, "another program changed a member's address or started its own node"},
            {3, "the leader sent a snapshot"},
            {4, "a node was defragmented"},
            {5, "another program froze a node for too long"},
            {11, "a node ran out of disk space"}};
        const QTemporaryDir folder;
        const std::string file = folder.filePath("run").toStdString();
        for (const auto& [number, text] : reasons) {
            run::v1::Run stored;
            QVERIFY(stored.ParseFromString(control::encodeRun({1, kNs, kNs, kNs})));
            stored.set_cutoff_ns(kNs);
            stored.set_cutoff_reason(number);
            std::ofstream(file) << stored.SerializeAsString();
            const auto read = control::readRun(file);
            QVERIFY(read.ok() && read->cutoff);
            QCOMPARE(control::cutoffText(read->cutoff->reason).english(), std::string(text));
        }
    }

    void inputsAndDigestsAreOrdered() {
        control::Run run;
        run.beginNs = 1000;
        run.inputs.resize(2);
        run.digests.resize(2);
        QVERIFY(!control::auditRunOrder(run).ok());
        run.inputs[0].atNs = 2000;
        QVERIFY(!control::auditRunOrder(run).ok());
        run.inputs[1].atNs = 2000;
        QVERIFY(control::auditRunOrder(run).ok());
        run.digests[0].atNs = 2000;
        QVERIFY(!control::auditRunOrder(run).ok());
    }
};

}  // namespace rewind_files_test

using rewind_files_test::TestRewindFiles;
RAFTARIUM_TEST_CLASS(TestRewindFiles)
#include "test_rewind_files.moc"
