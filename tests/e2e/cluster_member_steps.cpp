// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests step through membership changes and leadership transfers in a paused cluster, and read the captions.

#include "cluster/control/action/timer_actions.h"
#include "tests/e2e/stepped_stage.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace cluster_member_steps_test {

using Stage = e2e::SteppedStage;
namespace requests = control::requests;

class TestClusterMemberSteps : public QObject {
    Q_OBJECT

private slots:
    void aNewVoterWithoutALogSaysWhyItDoesNotCampaign() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        stage.act(control::AddNode{false});
        STEP_TO("n4 joins");
        stage.act(control::TimeOut{"n4"});
        STEP_TO("n4 does not campaign, because it has not applied");
    }

    void aDefragmentationAndAChangeDespiteACutAreExplained() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.call(leader, [](client::EtcdClient& etcd) { (void)etcd.defragment(); });
        QVERIFY(stage.awaitResponse());
        STEP_TO("has rewritten its own file");
        stage.call(leader, [](client::EtcdClient& etcd) {
            (void)etcd.snapshot([](std::string_view, std::uint64_t) { return base::Status(); });
        });
        QVERIFY(stage.awaitResponse());
        STEP_TO("sends a copy of its own store as a backup");
        stage.act(control::Partition{{{stage.cluster.others({leader}).front()}}});
        stage.act(control::AddNode{false});
        STEP_TO("appends a membership change as entry .* It takes effect after it is committed");
    }

    void aLeadersRemovalExplainsItsTransfer() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.call(leader,
                   [id = stage.cluster.nodeOf(leader).id](client::EtcdClient& etcd) { (void)etcd.memberRemove(id); });
        STEP_TO("hands over because it is being removed");
    }

    void aTransferEndsWhenItsTargetMovesToALaterTerm() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.act(control::SetProtocol{false, false});
        stage.act(control::StopNode{leader});
        QCOMPARE(observe::changesAt({stage.history, stage.history.live(), stage.history.endNs()}).pending.size(), 1U);
        for (const std::string& node : stage.cluster.others({leader})) stage.act(control::TimeOut{node});
        QVERIFY2(stage.lastChange().endsWith("failed"), qPrintable(stage.lastChange()));
    }

    void aRemovedNodeExitsAfterItsMessageIsDelivered() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string removed = stage.cluster.others({stage.cluster.leader()}).front();
        stage.act(control::RemoveNode{removed});
        STEP_TO("is removed from the cluster");
        stage.send(removed, requests::Put{"x", "1"});
        for (const observe::Message& message : stage.inFlight())
            if (stage.cluster.state.nameOf(message.from) == removed)
                stage.resolve(message, control::HeldAction::deliver);
        STEP_TO("Nothing new");
    }

    void aTransferToALearnerIsRejectedWithItsReason() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        stage.act(control::AddNode{true});
        STEP_TO("has caught up");
        stage.call(stage.cluster.leader(),
                   [id = stage.cluster.nodeOf("n4").id](client::EtcdClient& etcd) { (void)etcd.moveLeader(id); });
        QVERIFY(stage.awaitResponse());
        STEP_TO("only a voter can become the leader");
    }

    void theLastVoterMissesTheLeadersRemoval() {
        Stage stage;
        QVERIFY2(stage.start(2), stage.report());
        const std::string leader = stage.cluster.leader(), last = stage.cluster.others({leader}).front();
        stage.act(control::RemoveNode{leader});
        // The removal is requested in real time once the transfer has failed, so its append may fall between two Steps.
        for (int steps = 0; steps < 20 && !stage.caption().contains("has stored a membership change"); ++steps) {
            stage.step();
            stage.dropAll(observe::MessageKind::timeoutNow);
        }
        STEP_TO("has stored a membership change");
        stage.act(control::CutLink{leader, last, false});
        STEP_TO("times out, but cannot win. It has missed the commit");
        STEP_TO("Nothing new .* has missed the commit");
        for (int steps = 0; steps < 4; ++steps) stage.step();
        QCOMPARE(stage.lastChange(), QString::fromStdString("remove " + leader + ": done"));
    }

    void aRemovedMemberCannotStartAgain() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader(), removed = stage.cluster.others({leader}).front();
        stage.call(leader,
                   [id = stage.cluster.nodeOf(removed).id](client::EtcdClient& etcd) { (void)etcd.memberRemove(id); });
        // A heartbeat response that is in flight at the commit is rejected before the commit can arrive.
        STEP_TO("has applied its own removal|a member has rejected its message");
        stage.act(control::StartNode{removed});
        STEP_TO("exits, because it was removed");
    }

    void aLearnerRejectsAWatch() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        stage.act(control::AddNode{true});
        STEP_TO("has caught up");
        stage.send("n4", requests::Watch{{"x"}});
        const auto phase = [&stage] { return stage.cluster.state.clients.back().phase; };
        QVERIFY(stage.cluster.await([&phase] { return phase() != observe::ClientPhase::waiting; }));
        QCOMPARE(phase(), observe::ClientPhase::rejected);
    }

    void anOverlappingChangeFromAnotherProgramIsExplained() {
        Stage stage;
        QVERIFY2(stage.start(5), stage.report());
        const std::string leader = stage.cluster.leader();
        const observe::NodeId follower = stage.cluster.nodeOf(stage.cluster.others({leader}).front()).id;
        stage.act(control::AddNode{true});
        STEP_TO("appends a membership change");
        stage.call(leader, [follower](client::EtcdClient& etcd) { (void)etcd.memberRemove(follower); });
        STEP_TO("It appends a no-op instead");
        const observe::ClusterState& state = stage.history.live();
        const auto call = std::ranges::find_if(
            state.calls, [follower](const auto& one) { return one.second.operation->member == follower; });
        QVERIFY(call != state.calls.end());
        const auto wait =
            observe::waitOf({stage.history, state, stage.history.endNs()}, unnamedClient(state, call->second));
        QCOMPARE(wait.value_or(observe::Wait()).brief.english(), "replaced by a no-op");
        STEP_TO("that was replaced by a no-op has timed out");
    }

    void refusedAndLostChangesEndAsFailed() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.act(control::AddNode{true});
        STEP_TO("has caught up");
        stage.act(control::KillNode{"n4"});
        for (const char* value : {"1", "2", "3"}) {
            stage.send(leader, requests::Put{"x", value});
            STEP_TO(QString("commits x = ") + value);
        }
        stage.act(control::PromoteNode{"n4"});
        STEP_TO("n4 is not promoted");
        QCOMPARE(stage.lastChange(), "promote n4: failed");
        stage.act(control::RemoveNode{"n4"});
        STEP_TO("appends a membership change");
        for (const std::string& other : stage.cluster.others({leader, "n4"})) stage.act(control::KillNode{other});
        STEP_TO("The membership change (timed out|was rejected, because there was no leader)");
        QCOMPARE(stage.lastChange(), "remove n4: failed");
    }

    void membershipChangesSayHowTheyEnd() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.act(control::AddNode{false});
        stage.act(control::AddNode{true});
        STEP_TO("add a learner waits .* one change at a time");
        STEP_TO("n4 joins; .* the quorum is 3");
        STEP_TO("n5 joins as a learner");
        QCOMPARE(stage.lastChange(), "add a learner: done");
        STEP_TO("has caught up");
        STEP_TO("Nothing new");
        stage.act(control::AddNode{true});
        STEP_TO("the limit of 1 .* overloaded");
        const std::vector<std::string> others = stage.cluster.others({leader});
        stage.act(control::KillNode{others[0]});
        stage.act(control::KillNode{others[1]});
        stage.act(control::RemoveNode{"n4"});
        STEP_TO("only 1 of the remaining 3 voters would be running");
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("2 of the 3 acknowledgments .* the learner n5 does not count");
    }
};

}  // namespace cluster_member_steps_test

using cluster_member_steps_test::TestClusterMemberSteps;
RAFTARIUM_TEST_CLASS(TestClusterMemberSteps)
#include "cluster_member_steps.moc"
