// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests rewind across membership changes, snapshot transfers, freezes, defragmentation and sleep.
#include "cluster/control/rewind/situation_file.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"
#include "tests/e2e/rewindable_cluster.h"
#include "tests/ports/occupied_port.h"
#include "tests/runner/test_class.h"

#include <csignal>
#include <sys/wait.h>

namespace cluster_rewind_members_test {

using namespace raftarium;
using Outcome = base::Result<control::ActionOutcome>;

// Returns a letter for each member that `node` knows: L for a learner, and V for a voter.
std::string kindsAt(e2e::ClusterFixture& fixture, const std::string& node) {
    const auto state = client::ControlClient::create("unix:" + fixture.nodeOf(node).adminSocket)->state();
    if (!state) return {};
    std::string kinds;
    for (const telemetry::Member& member : state->members) kinds += member.learner ? 'L' : 'V';
    std::ranges::sort(kinds);
    return kinds;
}

class ChangingCluster : public e2e::RewindableCluster {
public:
    // A change that is still waiting would keep its future from being destroyed.
    ~ChangingCluster() {
        if (cluster) (void)cluster->apply(control::StopAll{});
    }

    // Applies the action on another thread, and returns once the supervisor has begun it.
    bool beginAction(const control::Action& action) {
        const base::Nanoseconds beforeNs = now();
        m_outcome = std::async(std::launch::async, [this, action] { return cluster->apply(action); });
        return e2e::waitUntil([&] { return now() > beforeNs || !cluster->clock()->isInLockstep(); });
    }
    bool hasFinished() const { return m_outcome.wait_for(std::chrono::seconds(0)) == std::future_status::ready; }
    Outcome finishAction() {
        if (!hurryUntil([&] { return hasFinished(); })) return base::Error{base::Errc::timeout, "it did not finish"};
        return m_outcome.get();
    }
    Outcome perform(const control::Action& action) {
        if (!beginAction(action)) return base::Error{base::Errc::timeout, "it did not begin"};
        return finishAction();
    }

    bool isInFlight(observe::MessageKind kind) {
        const auto messages = cluster->held();
        return messages && std::ranges::count(*messages, kind, &observe::Message::kind) > 0;
    }
    // etcd's rules allow a change only after the voters have been connected for five seconds.
    bool awaitQuiet() {
        const base::Nanoseconds untilNs = now() + 5 * base::kSecond;
        return hurryUntil([&] { return now() > untilNs; });
    }
    std::size_t membersAt(const std::string& node) { return kindsAt(*this, node).size(); }

private:
    std::future<Outcome> m_outcome;
};

class TestClusterRewindMembers : public QObject {
    Q_OBJECT

private slots:
    void aRewindIntoAChangeLetsItFinishUnderAnotherLeader() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const std::string leader = fixture.leaderAmong(fixture.up());
        QVERIFY(fixture.awaitQuiet());
        QVERIFY(fixture.beginAction(control::AddNode{true}));
        // The followers have the entry, and their acknowledgments are in flight.
        QVERIFY(fixture.hurryUntil([&] { return fixture.isInFlight(observe::MessageKind::appendAck); }));
        QVERIFY(!fixture.hasFinished());
        const base::Nanoseconds middleNs = fixture.now();
        VERIFY_OK(fixture.finishAction());
        const std::uint64_t id = fixture.nodeOf("n4").id;

        VERIFY_OK(fixture.cluster->rewind({middleNs}));
        QCOMPARE(fixture.names().size(), std::size_t{3});
        QVERIFY(fixture.apply(control::KillNode{leader}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.names().size() == 4; }));
        QCOMPARE(fixture.nodeOf("n4").id, id);
        QVERIFY(fixture.awaitEverywhere("1"));
        QVERIFY(!fixture.past().cutoff);
    }

    void aRewindCancelsAChangeThatWaitsForTheClock() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const base::Nanoseconds beforeNs = fixture.now();
        QVERIFY(fixture.beginAction(control::WipeNode{"n2"}));
        VERIFY_OK(fixture.cluster->rewind({beforeNs}));
        const Outcome outcome = fixture.finishAction();
        QVERIFY(!outcome);
        QCOMPARE(outcome.error().code, base::Errc::aborted);
        QCOMPARE(fixture.up().size(), std::size_t{3});
        QCOMPARE(fixture.valueAt("n2"), std::string("1"));
    }

    void aWipeOutlastsTheLeader() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin({.name = "demo", .nodes = 5}) && fixture.awaitQuiet());
        const std::string leader = fixture.leaderAmong(fixture.up());
        const control::NodeSpec wiped = fixture.nodeOf(fixture.others({leader}).front());
        QVERIFY(fixture.beginAction(control::WipeNode{wiped.name}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.membersAt(leader) == 4; }));
        QVERIFY(fixture.apply(control::KillNode{leader}));
        VERIFY_OK(fixture.finishAction());
        QVERIFY(fixture.nodeOf(wiped.name).id != wiped.id);
        QCOMPARE(fixture.up().size(), std::size_t{4});
        QVERIFY(fixture.awaitEverywhere("1"));
    }

    void aWipeThatIsCommittedAfterItsTimeoutCanBeFinished() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin() && fixture.awaitQuiet());
        const std::string leader = fixture.leaderAmong(fixture.up());
        const control::NodeSpec wiped = fixture.nodeOf(fixture.others({leader}).front());
        QVERIFY(fixture.beginAction(control::WipeNode{wiped.name}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.membersAt(leader) == 2; }));
        QVERIFY(fixture.apply(control::HoldLink{fixture.others({leader}).back(), leader}));
        QVERIFY(!fixture.finishAction());
        QVERIFY(fixture.apply(control::HealAll{}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.membersAt(leader) == 3; }));
        const base::Nanoseconds committedNs = fixture.now();

        QVERIFY(fixture.apply(control::StartNode{wiped.name}));
        const std::uint64_t id = fixture.nodeOf(wiped.name).id;
        QVERIFY(id != wiped.id);
        QVERIFY(fixture.awaitEverywhere("1"));
        QVERIFY(!fixture.past().cutoff);

        VERIFY_OK(fixture.cluster->rewind({committedNs}));
        QCOMPARE(fixture.nodeOf(wiped.name).id, wiped.id);
        VERIFY_OK(fixture.perform(control::WipeNode{wiped.name}));
        QCOMPARE(fixture.nodeOf(wiped.name).id, id);
        QVERIFY(fixture.awaitEverywhere("1"));

        VERIFY_OK(fixture.cluster->rewind({0, fixture.past().branches.front().number}));
        QCOMPARE(fixture.past().restart, control::Past::Restart::none);
        QCOMPARE(fixture.up().size(), std::size_t{3});
    }

    void anAdditionAfterALateOneAddsTheRequestedKind_data() {
        QTest::addColumn<bool>("firstIsLearner");
        QTest::addColumn<bool>("secondIsLearner");
        QTest::newRow("a voter twice") << false << false;
        QTest::newRow("a voter, then a learner") << false << true;
        QTest::newRow("a learner, then a voter") << true << false;
    }
    void anAdditionAfterALateOneAddsTheRequestedKind() {
        QFETCH(bool, firstIsLearner);
        QFETCH(bool, secondIsLearner);
        ChangingCluster fixture;
        QVERIFY(fixture.begin({.name = "demo", .nodes = 2}) && fixture.awaitQuiet());
        const std::string leader = fixture.leaderAmong(fixture.up());
        QVERIFY(fixture.apply(control::HoldLink{fixture.others({leader}).front(), leader}));
        QVERIFY(!fixture.perform(control::AddNode{firstIsLearner}));
        QVERIFY(fixture.apply(control::HealAll{}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.membersAt("n1") == 3 && fixture.membersAt("n2") == 3; }));

        VERIFY_OK(fixture.perform(control::AddNode{secondIsLearner}));
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        const base::Nanoseconds addedNs = fixture.now();
        QVERIFY(fixture.awaitQuiet());
        VERIFY_OK(fixture.cluster->rewind({addedNs}));
        QCOMPARE(kindsAt(fixture, "n3"), std::string(secondIsLearner ? "LVV" : "VVV"));
    }

    void anOrdinaryClusterAlsoReplacesALateAddition() {
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(2));
        VERIFY_OK(fixture.cluster->apply(control::SetProtocol{true, false}));  // the leader must not step down
        const std::string leader = fixture.awaitLeader(fixture.names());
        QVERIFY(!leader.empty() && fixture.putSome(leader, 1));
        VERIFY_OK(fixture.cluster->apply(control::SlowDisk{fixture.others({leader}).front(), 60'000}));
        QVERIFY(!fixture.cluster->apply(control::AddNode{false}));
        VERIFY_OK(fixture.cluster->apply(control::HealDisk{fixture.others({leader}).front()}));
        QVERIFY(e2e::waitUntil([&] { return kindsAt(fixture, "n1") == "VVV" && kindsAt(fixture, "n2") == "VVV"; }));

        VERIFY_OK(fixture.cluster->apply(control::AddNode{true}));
        QVERIFY(e2e::waitUntil([&] { return kindsAt(fixture, "n3") == "LVV"; }));
    }

    void aLearnerStaysALearnerIfItsWipeIsRepeated() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const std::string leader = fixture.leaderAmong(fixture.up()), follower = fixture.others({leader}).front();
        VERIFY_OK(fixture.perform(control::AddNode{true}));
        QVERIFY(fixture.awaitEverywhere("1"));
        QVERIFY(fixture.apply(control::KillNode{follower}));  // no member can be added while a voter of three is down
        QVERIFY(!fixture.perform(control::WipeNode{"n4"}));
        QCOMPARE(kindsAt(fixture, leader), std::string("VVV"));
        const std::string directory = fixture.cluster->status().spec.directory;
        QVERIFY(control::readSpec(directory)->nodes.back().rejoinsAsLearner);

        QVERIFY(fixture.apply(control::StartNode{follower}));
        VERIFY_OK(fixture.perform(control::WipeNode{"n4"}));
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        QCOMPARE(kindsAt(fixture, "n4"), std::string("LVVV"));
        QVERIFY(!control::readSpec(directory)->nodes.back().rejoinsAsLearner);
    }

    void aNodeThatIsStartedDuringItsWipeDoesNotKeepItsOldId() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin({.name = "demo", .nodes = 5}));
        const std::string leader = fixture.leaderAmong(fixture.up());
        const std::string wiped = fixture.others({leader}).front(), lagging = fixture.others({leader}).back();
        // The isolated node cannot publish its name, so its member looks like one that has never started.
        QVERIFY(fixture.apply(control::Partition{{{wiped}}}));
        VERIFY_OK(fixture.perform(control::WipeNode{wiped}));
        QVERIFY(fixture.awaitQuiet());
        QVERIFY(fixture.apply(control::Partition{{{wiped}, {lagging}}}));
        const std::uint64_t oldId = fixture.nodeOf(wiped).id;

        QVERIFY(fixture.beginAction(control::WipeNode{wiped}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.up().size() == 4; }));
        QVERIFY(fixture.apply(control::StartNode{wiped}));
        QCOMPARE(fixture.up().size(), std::size_t{5});
        VERIFY_OK(fixture.finishAction());
        QVERIFY(fixture.nodeOf(wiped).id != oldId);
        QVERIFY(fixture.apply(control::HealAll{}) && fixture.awaitEverywhere("1"));
        const base::Nanoseconds healedNs = fixture.now();
        QVERIFY(fixture.awaitQuiet() && !fixture.past().cutoff);
        VERIFY_OK(fixture.cluster->rewind({healedNs}));
    }

    void theLastNodeStartsAnewAfterAWipe() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin({.name = "demo", .nodes = 2}));
        VERIFY_OK(fixture.perform(control::RemoveNode{"n2"}));
        VERIFY_OK(fixture.perform(control::WipeNode{"n1"}));
        QCOMPARE(fixture.valueAt("n1"), std::string());
        QVERIFY(fixture.write("2"));
    }

    void everyChangeComesBackWithItsBranch() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const base::Nanoseconds beforeNs = fixture.now();
        const std::string before = fixture.describe();
        const control::NodeSpec wiped = fixture.nodeOf("n2"), removed = fixture.nodeOf("n1");
        VERIFY_OK(fixture.perform(control::AddNode{true}));
        QVERIFY(fixture.awaitEverywhere("1"));
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        VERIFY_OK(fixture.perform(control::PromoteNode{"n4"}));
        VERIFY_OK(fixture.perform(control::WipeNode{"n2"}));
        VERIFY_OK(fixture.perform(control::UpdateNode{"n3"}));
        VERIFY_OK(fixture.perform(control::RemoveNode{"n1"}));
        VERIFY_OK(fixture.perform(control::Defragment{"n4"}));
        QVERIFY(fixture.write("3") && fixture.awaitEverywhere("3"));
        const std::string after = fixture.describe();
        const std::uint64_t newId = fixture.nodeOf("n2").id;
        QVERIFY(newId != wiped.id);

        VERIFY_OK(fixture.cluster->rewind({beforeNs}));
        QCOMPARE(fixture.nodeOf("n2").id, wiped.id);
        QCOMPARE(fixture.describe(), before);
        VERIFY_OK(fixture.cluster->rewind({.branch = 1}));
        QCOMPARE(fixture.past().restart, control::Past::Restart::none);
        QCOMPARE(fixture.nodeOf("n2").id, newId);
        QCOMPARE(fixture.describe(), after);

        // The copy has other ports, also for the nodes that are added during its replay.
        const QTemporaryDir folder;
        const std::string file = folder.filePath("changes.situation").toStdString();
        VERIFY_OK(fixture.cluster->saveSituation(file));
        control::killNodes(*fixture.cluster);
        VERIFY_OK(control::importSituation(file, "copy"));
        auto copy = control::openCluster("copy", fixture.program);
        VERIFY_OK(copy);
        fixture.cluster = std::move(*copy);
        QCOMPARE(fixture.past().restart, control::Past::Restart::none);
        QCOMPARE(fixture.describe(), after);
        QVERIFY(fixture.write("4") && fixture.awaitEverywhere("4"));

        // The copy's nodes still redirect the original port of n1.
        VERIFY_OK(control::destroyCluster("demo"));
        QVERIFY(!control::reservePort(removed.peerPort, "copy"));
    }

    void formerMembersKeepTheirPortsWhileARunNeedsThem() {
        const auto isOffered = [](const control::NodeSpec& node) {
            return control::reservePort(node.clientPort, "other") || control::reservePort(node.peerPort, "other");
        };
        ChangingCluster fixture;
        QVERIFY(fixture.begin() && fixture.awaitQuiet());
        const control::NodeSpec removed = fixture.nodeOf("n3");
        VERIFY_OK(fixture.perform(control::RemoveNode{"n3"}));
        QVERIFY(!isOffered(removed));
        VERIFY_OK(control::reservePort(removed.peerPort, "demo"));

        const base::Nanoseconds removedNs = fixture.now();
        VERIFY_OK(fixture.perform(control::AddNode{true}));
        const control::NodeSpec added = fixture.nodeOf("n4");
        VERIFY_OK(fixture.cluster->rewind({removedNs}));
        QVERIFY(!isOffered(added));

        // In the next session, only the branch knows these two.
        control::killNodes(*fixture.cluster);
        fixture.cluster.reset();
        auto reopened = control::openCluster("demo", fixture.program, true);
        VERIFY_OK(reopened);
        fixture.cluster = std::move(*reopened);
        QVERIFY(!isOffered(removed) && !isOffered(added));
        VERIFY_OK(fixture.cluster->deleteBranch(1));
        QVERIFY(isOffered(removed) && isOffered(added));
    }

    void aRewindNamesThePortThatAnotherProgramHasTaken() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin() && fixture.awaitQuiet());
        const std::uint16_t port = fixture.nodeOf("n3").clientPort;
        const base::Nanoseconds beforeNs = fixture.now();
        VERIFY_OK(fixture.perform(control::RemoveNode{"n3"}));
        control::Fd server = test::occupyPort(port);
        QVERIFY(server);

        const base::Status rewound = fixture.cluster->rewind({beforeNs});
        QVERIFY(!rewound);
        QVERIFY2(rewound.error().text.starts_with("n3 needs port " + std::to_string(port)),
                 rewound.error().text.c_str());
        QCOMPARE(fixture.up().size(), std::size_t{2});
        server = control::Fd();
        VERIFY_OK(fixture.cluster->rewind({beforeNs}));
        QCOMPARE(fixture.up().size(), std::size_t{3});
    }

    void aSnapshotTransferCanBeEnteredAndNeedsItsSender() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin({.name = "demo", .nodes = 3, .snapshotCount = 2}));
        QVERIFY(fixture.write("2") && fixture.write("3"));
        const std::string leader = fixture.leaderAmong(fixture.up());
        VERIFY_OK(fixture.perform(control::AddNode{true}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.isInFlight(observe::MessageKind::snapshot); }));
        const base::Nanoseconds duringNs = fixture.now();
        QVERIFY(fixture.awaitEverywhere("3"));
        const base::Nanoseconds installedNs = fixture.now();

        VERIFY_OK(fixture.cluster->rewind({duringNs}));
        QVERIFY(fixture.isInFlight(observe::MessageKind::snapshot));
        QVERIFY(fixture.apply(control::KillNode{leader}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.now() > installedNs; }));
        QCOMPARE(fixture.valueAt("n4"), std::string());
        QVERIFY(fixture.awaitEverywhere("3"));  // from the next leader
        QVERIFY(!fixture.past().cutoff);
    }

    void aTrimmedLogMakesALaggingFollowerNeedASnapshot() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const std::string leader = fixture.leaderAmong(fixture.up()), follower = fixture.others({leader}).back();
        QVERIFY(fixture.apply(control::KillNode{follower}));
        QVERIFY(!fixture.apply(control::TrimLog{follower}));
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        for (int times = 0; times < 2; ++times) QVERIFY(fixture.apply(control::TrimLog{leader}));
        QVERIFY(fixture.apply(control::StartNode{follower}));
        QVERIFY(fixture.hurryUntil([&] { return fixture.isInFlight(observe::MessageKind::snapshot); }));
        const base::Nanoseconds duringNs = fixture.now();
        QVERIFY(!fixture.apply(control::TrimLog{leader}));
        QVERIFY(fixture.awaitEverywhere("2"));

        VERIFY_OK(fixture.cluster->rewind({duringNs}));
        QVERIFY(fixture.isInFlight(observe::MessageKind::snapshot));
        QVERIFY(fixture.apply(control::KillNode{leader}) && fixture.apply(control::StartNode{leader}));
        QVERIFY(fixture.write("3") && fixture.awaitEverywhere("3"));
    }

    void aFrozenLeaderWakesUpToWhatItMissed() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const std::string leader = fixture.leaderAmong(fixture.up());
        QVERIFY(fixture.apply(control::PauseNode{leader}));
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        const base::Nanoseconds frozenNs = fixture.now();
        const std::string frozen = fixture.describe();
        QVERIFY(fixture.apply(control::ResumeNode{leader}));
        QCOMPARE(fixture.leaderAmong({leader}), leader);  // no time has passed for it
        QVERIFY(fixture.awaitEverywhere("2"));
        const std::string resumed = fixture.describe();

        VERIFY_OK(fixture.cluster->rewind({frozenNs}));
        QCOMPARE(fixture.describe(), frozen);
        VERIFY_OK(fixture.cluster->rewind({.branch = 1}));
        QCOMPARE(fixture.past().restart, control::Past::Restart::none);
        QCOMPARE(fixture.describe(), resumed);
    }

    void aMemberThatMissedItsRemovalExitsWhenItIsRejected() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const std::string leader = fixture.leaderAmong(fixture.up());
        const control::NodeSpec removed = fixture.nodeOf(fixture.others({leader}).front());
        QVERIFY(fixture.apply(control::KillNode{removed.name}));
        // This is what etcdctl sends.
        auto client = fixture.clientOf(leader, e2e::kWithinMs);
        auto done = std::async(std::launch::async, [&] { return client->memberRemove(removed.id).ok(); });
        QVERIFY(fixture.stepUntil([&] { return done.wait_for(std::chrono::seconds(0)) == std::future_status::ready; }));
        QVERIFY(done.get());
        QVERIFY(fixture.apply(control::StartNode{removed.name}));
        QCOMPARE(fixture.up().size(), std::size_t{3});
        QVERIFY(fixture.hurryUntil([&] { return fixture.up().size() == 2; }));
        QVERIFY(fixture.cluster->logTail(removed.name, 500).find("according to another member") != std::string::npos);
        const base::Nanoseconds goneNs = fixture.now();
        QVERIFY(fixture.write("2"));

        VERIFY_OK(fixture.cluster->rewind({goneNs}));
        QCOMPARE(fixture.up().size(), std::size_t{2});
        QCOMPARE(fixture.membersAt(leader), std::size_t{2});
    }

    void aChangeGoesOnAfterACutoff() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const control::NodeSpec node = fixture.nodeOf("n3");
        QVERIFY(fixture.beginAction(control::AddNode{true}));
        // Another program's update cannot be repeated, even if it fails.
        QVERIFY(!fixture.clientOf("n1")->memberUpdate(1, {node.peerUrl()}));
        QVERIFY(fixture.past().cutoff);
        VERIFY_OK(fixture.finishAction());
        QVERIFY(fixture.awaitEverywhere("1"));
        VERIFY_OK(fixture.perform(control::RemoveNode{"n4"}));
        QCOMPARE(fixture.names().size(), std::size_t{3});
    }

    // The nodes' streams count real time, and would close after 5 s of silence.
    void stoppedProcessesDoNotEndTheRun() {
        ChangingCluster fixture;
        QVERIFY(fixture.begin());
        const std::vector<control::NodeStatus> nodes = fixture.cluster->status().nodes;
        for (const control::NodeStatus& node : nodes) {
            siginfo_t stopped{};
            ::kill(node.pid, SIGSTOP);
            ::waitid(P_PID, static_cast<id_t>(node.pid), &stopped, WSTOPPED | WNOWAIT);
        }
        auto stepped = std::async(std::launch::async, [&] { return fixture.apply(control::StepClock{true}); });
        const auto length = std::chrono::milliseconds(e2e::isLongRun() ? 6000 : 500);
        const bool hasWaited = stepped.wait_for(length) == std::future_status::timeout;
        for (const control::NodeStatus& node : nodes) ::kill(node.pid, SIGCONT);
        QVERIFY(hasWaited);
        QVERIFY(stepped.get());
        QVERIFY(fixture.write("2") && fixture.awaitEverywhere("2"));
        QVERIFY(!fixture.past().cutoff);
    }
};

}  // namespace cluster_rewind_members_test

using cluster_rewind_members_test::TestClusterRewindMembers;
RAFTARIUM_TEST_CLASS(TestClusterRewindMembers)

#include "cluster_rewind_members.moc"
