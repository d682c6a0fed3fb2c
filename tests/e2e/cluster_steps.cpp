// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests step through a paused, rewindable cluster as the app does. RAFTARIUM_LONG plays 200 seeds.

#include "cluster/control/action/timer_actions.h"
#include "cluster/observe/caption/event_sentences.h"
#include "cluster/observe/lock_holders.h"
#include "tests/e2e/stepped_stage.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace cluster_steps_test {

using observe::TimeNs;
using Stage = e2e::SteppedStage;
namespace requests = control::requests;

class TestClusterSteps : public QObject {
    Q_OBJECT

private slots:
    void everyStepHasItsCaption_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 200 : 1); ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    void everyStepHasItsCaption() {
        QFETCH(int, seed);
        base::Rng rng(seed);
        Stage stage;
        QVERIFY2(stage.start(seed % 2 == 0 ? 3 : 5), stage.report());
        const TimeNs startNs = stage.history.endNs();
        for (int move = 0; move < 50 && stage.faults.isEmpty(); ++move) stage.playRandomMove(rng, move);
        stage.checkRoundTrip(startNs);
        QVERIFY2(stage.faults.isEmpty(), stage.report());
    }

    void aCommittedWriteThatFailsSaysSo() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        stage.send(stage.cluster.leader(), requests::Put{"x", "1", "1234"});
        STEP_TO("changes nothing on any node, because its lease does not exist");
    }

    void aFailedFsyncIsNamedAsTheCauseOfTheExit() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.act(control::FailDisk{stage.cluster.others({leader}).front()});
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("exits after a failed fsync");
        QVERIFY(stage.whyOfCaption().contains("disk will fail"));
    }

    void aSingleVotersElectionIsShown() {
        Stage stage;
        QVERIFY2(stage.start(1), stage.report());
        stage.act(control::KillNode{"n1"});
        stage.act(control::StartNode{"n1"});
        STEP_TO("leader of term 3");
        const QString why =
            Stage::whyText(observe::whyNode(stage.history, stage.cluster.nodeOf("n1").id, stage.history.endNs()));
        QVERIFY2(why.contains("term 3"), qPrintable(why));
    }

    void aNoOpThatDecidesNothingIsNotMentioned() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        stage.act(control::TransferLeadership{stage.cluster.others({stage.cluster.leader()}).front()});
        STEP_TO("becomes leader");
        STEP_TO("Nothing new");
        QVERIFY2(stage.story.filter("no-op").isEmpty(), stage.report());
    }

    void aTimeoutLeavesTheDeadLeadersEntryWaiting() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader(), next = stage.cluster.others({leader}).front();
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("appends x = 1");
        stage.act(control::KillNode{leader});
        stage.act(control::TimeOut{next});
        QCOMPARE(stage.inFlight(observe::MessageKind::append).size(), 2U);

        STEP_TO((next + " becomes leader").c_str());
        const observe::Why why = observe::whyNode(stage.history, stage.cluster.nodeOf(next).id, stage.history.endNs());
        QVERIFY(!why.empty() && stage.caption().startsWith(QString::fromStdString(why.answer.english())));
        QVERIFY(!why.steps.empty() &&
                QString::fromStdString(why.steps.back().line.plain()).contains("triggered manually"));
        STEP_TO("append from term 2, and responds .* The same goes for n");
    }

    void requestsSayWhatTheyWaitFor() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader(), follower = stage.cluster.others({leader}).front();
        stage.send(follower, requests::Put{"x", "1"});
        STEP_TO("forwards x = 1");
        STEP_TO("have stored x = 1");
        stage.dropAll(observe::MessageKind::appendAck);
        STEP_TO("commits x = 1.*acknowledgment was lost");
        STEP_TO("applied x = 1 .*, so it responds");
        stage.send(follower, requests::Get{"x"});
        for (const char* part : {"for a read index", "The read index is its commit index", "has not heard back",
                                 "A majority has confirmed", "reads x = 1 .* has applied the read index"})
            STEP_TO(part);
        QVERIFY2(stage.whyOfCaption().contains("A majority has confirmed the leader, so"),
                 qPrintable(stage.whyOfCaption()));
        std::vector<observe::FeedLine> lines;
        observe::addCaptions(stage.history, 0, stage.history.endNs(), lines);
        QCOMPARE(std::ranges::count(lines, stage.caption().toStdString(), &observe::FeedLine::plain), 1);
        stage.send(follower, requests::Put{"x", "2"});
        STEP_TO("forwards x = 2");
        stage.dropAll(observe::MessageKind::proposal);
        STEP_TO("never sends it again");
    }

    void aWriteThatIsForwardedToADeadLeaderIsLost() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.act(control::KillNode{leader});
        stage.send(stage.cluster.others({leader}).front(), requests::Put{"x", "1"});
        STEP_TO("is down, and forwards x = 1");
        STEP_TO("because the forwarded request with x = 1 was lost");
        QVERIFY(stage.whyOfCaption().contains((leader + " is down").c_str()));
    }

    void aSlowLeadersResponseIsAStep() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.act(control::SlowDisk{leader, 5000});
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("has now synced and applied x = 1");
    }

    void anIsolatedLeaderLearnsNothingFromItsSuccessor() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("commits x = 1");
        stage.act(control::CutLink{leader, "*"});
        const auto hasLearned = [committed = stage.history.live().commitIndex](const auto& node) {
            return node.second.role == observe::Role::follower && node.second.log.commitIndex > committed;
        };
        for (int steps = 0; steps < 20 && std::ranges::none_of(stage.history.live().nodes, hasLearned); ++steps)
            stage.step();
        // The old leader's timer may expire in the same tick, and its change of role outranks the commit.
        const QRegularExpression expected(
            QString("n. has learned from the leader that x = 1|^%1 (steps down|times out)").arg(leader.c_str()));
        QVERIFY2(stage.caption().contains(expected) && stage.faults.isEmpty(), stage.report());
    }

    void aSlowReadIndexResponseCountsAfterARetry() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        const std::vector<std::string> others = stage.cluster.others({leader});
        for (const std::string& follower : others) {
            stage.act(control::DelayLink{leader, follower, 2000});
            QVERIFY2(stage.caption().contains((" to " + follower).c_str()), stage.report());
        }
        stage.send(others[1], requests::Get{"x"});
        STEP_TO("A majority has confirmed");
        stage.story.clear();
        STEP_TO("reads no value .* has applied the read index");
        QVERIFY2(stage.story.filter("the request again").size() == 1 && stage.story.filter("No majority").isEmpty(),
                 stage.report());
        QVERIFY(observe::unnamedReads({stage.history, stage.history.live(), stage.history.endNs()}).empty());
    }

    void aTransferAndASnapshotSayHowTheyEnd() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader(), lagging = stage.cluster.others({leader}).front();
        stage.send(lagging, requests::Watch{{"x"}});
        STEP_TO("watches x");
        stage.act(control::KillNode{lagging});
        stage.act(control::TransferLeadership{lagging});
        STEP_TO("TimeoutNow to start an election");
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("write waits until that has ended");
        STEP_TO("did not take over in time");
        const QString transfer = QString::fromStdString("transfer to " + lagging);
        QCOMPARE(stage.lastChange(), transfer + ": failed");
        STEP_TO("commits x = 1");
        stage.send(leader, requests::Put{"x", "2"});
        STEP_TO("commits x = 2");
        stage.act(control::TrimLog{leader});
        stage.act(control::StartNode{lagging});
        QVERIFY(stage.cluster.await(
            [&] { return stage.cluster.state.clients.front().phase == observe::ClientPhase::answered; }));
        stage.follow();
        for (const char* part : {"resumes from revision 2", "sends n. a snapshot", "installed a snapshot"})
            STEP_TO(part);
        QVERIFY2(stage.whyOfCaption().contains("\n"), qPrintable(stage.whyOfCaption()));
        STEP_TO("notifies c0 of 2 changes .* x = 2");
        STEP_TO("Nothing new");
        stage.act(control::TransferLeadership{lagging});
        STEP_TO("steps down");
        QCOMPARE(stage.lastChange(), transfer + ": waiting");
        STEP_TO("becomes leader");
        QCOMPARE(stage.lastChange(), transfer + ": done");
    }

    void aMissingMajorityIsExplained() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        const std::vector<std::string> others = stage.cluster.others({leader});
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("have stored x = 1");
        const observe::EntryRef entry{stage.cluster.state.commitIndex + 1, stage.cluster.state.term};
        QVERIFY(Stage::whyText(whySubject(stage.history, entry, stage.history.endNs()))
                    .contains("fewer than the 2 acknowledgments"));
        STEP_TO("Nothing new");
        stage.act(control::KillNode{leader});
        stage.act(control::KillNode{others[0]});
        stage.act(control::TimeOut{others[1]});
        QCOMPARE(Stage::whyText(whyNode(stage.history, stage.cluster.nodeOf(others[1]).id, stage.history.endNs()))
                     .count(" is down"),
                 2);
    }

    void isolatedNodesComeToRest() {
        Stage stage;
        QVERIFY2(stage.start(5), stage.report());
        const std::string leader = stage.cluster.leader();
        const std::vector<std::string> others = stage.cluster.others({leader});
        stage.act(control::CutLink{others[0], "*"});
        stage.act(control::CutLink{others[1], "*"});
        STEP_TO("times out again");
        STEP_TO("Nothing new");
    }

    void aReadIndexRoundRevealsAWaitingRead() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const auto waiting = [&stage](bool isNamed) {
            observe::ClusterState state = stage.history.live();
            if (!isNamed) state.clients.clear();
            return observe::unnamedReads({stage.history, state, stage.history.endNs()}).size();
        };
        for (const std::string& node : stage.cluster.others({})) {
            stage.send(node, requests::Get{"x"});
            STEP_TO("is still the leader");
            QCOMPARE(waiting(false), 1U);
            QCOMPARE(waiting(true), 0U);
            STEP_TO("reads no value");
            QCOMPARE(waiting(false), 0U);
        }
    }

    void otherProgramsRequestsAreExplained() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        const std::vector<std::string> others = stage.cluster.others({leader});
        const observe::NodeId follower = stage.cluster.nodeOf(others[0]).id;
        stage.call(others[0], [](client::EtcdClient& etcd) { (void)etcd.range("x"); });
        STEP_TO("Client's read of x is linearizable");
        STEP_TO("A majority has confirmed");
        stage.step();
        QVERIFY(stage.awaitResponse());
        stage.call(others[0], [follower](client::EtcdClient& etcd) { (void)etcd.moveLeader(follower); });
        QVERIFY(stage.awaitResponse());
        STEP_TO("because it is not the leader");
        stage.act(control::KillNode{others[1]});
        STEP_TO("Nothing new");
        stage.call(leader, [follower](client::EtcdClient& etcd) { (void)etcd.memberRemove(follower); });
        QVERIFY(stage.awaitResponse());
        STEP_TO("only 1 of the remaining 2 voters");
    }

    void slowAndFrozenNodesAreNamed() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        const std::vector<std::string> others = stage.cluster.others({leader});
        for (const std::string& name : others) stage.act(control::SlowDisk{name, 400});
        stage.act(control::KillNode{leader});
        stage.act(control::TimeOut{others[0]});
        STEP_TO("responds only after its slow disk has saved the vote");
        for (const std::string& name : others) stage.act(control::HealDisk{name});
        QVERIFY2(stage.caption().contains(QRegularExpression("The disks of n. and n. are healthy")), stage.report());
        stage.act(control::PauseNode{others[1]});
        stage.send(others[1], requests::Get{"x"});
        QVERIFY2(stage.caption().endsWith("is frozen") && stage.faults.isEmpty(), stage.report());
    }

    void aConditionAndACompactionAreGivenWithTheirNumbers() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.send(leader, requests::Watch{{"x"}});
        for (const char* value : {"1", "2"}) {
            stage.send(leader, requests::Put{"x", value});
            STEP_TO(QString("notifies c0 of x = ") + value);
        }
        requests::Txn conditional;
        conditional.compare = {"x", 2};
        conditional.writes = {{"x", "3"}};
        stage.send(leader, conditional);
        STEP_TO(R"(Its condition mod\(x\) = 2 is false)");
        stage.send(leader, requests::Compact{3});
        STEP_TO("The store is compacted");
        requests::Watch old{{"x"}};
        old.revision = 2;
        stage.send(leader, old);
        STEP_TO("it needs revision 2, but all revisions before 3 were compacted");
        QVERIFY2(stage.whyOfCaption().contains("compacts its store"), qPrintable(stage.whyOfCaption()));
    }

    void anUnrelatedActionOfTheSamePauseIsNoCause() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader(), follower = stage.cluster.others({leader}).front();
        stage.act(control::TrimLog{follower});
        stage.act(control::Partition{{{follower}}});
        stage.send(follower, requests::Get{"x"});
        STEP_TO("is lost");
        const QString why = stage.whyOfCaption();
        QVERIFY2(why.contains("artition") && !why.contains("trim"), qPrintable(why));
    }

    void aRaisedTtlAndAnEmptyDeleteAreExplained() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.send(leader, requests::Delete{{"missing"}});
        STEP_TO("It changes no key, so the revision stays at 1");
        STEP_TO("Nothing new");
        stage.call(leader, [](client::EtcdClient& etcd) { (void)etcd.leaseGrant(1); });
        QVERIFY2(stage.caption().contains("appends the grant of a lease of 1 s"), stage.report());
        STEP_TO("is granted for 5 s instead of 1 s");
    }

    void aLoneRestartedNodeServesASerializableRead() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        for (const std::string& name : stage.cluster.names()) stage.act(control::KillNode{name});
        stage.act(control::StartNode{"n1"});
        stage.send("n1", requests::Get{"x", 0, true});
        STEP_TO("reads no value .* does not check with the other nodes");
    }

    void anIgnoredCandidateAndASlowInstallAreExplained() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader(), follower = stage.cluster.others({leader}).front();
        stage.act(control::TimeOut{follower});
        STEP_TO("so it ignores n.\\. The leader n. ignores the request too");
        stage.act(control::KillNode{follower});
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("commits x = 1");
        stage.act(control::TrimLog{leader});
        stage.act(control::SlowDisk{follower, 2000});
        stage.act(control::StartNode{follower});
        STEP_TO("installs it only after its slow disk has saved it");
        STEP_TO("installed a snapshot");
    }

    void aStoppedNodesMessagesAreSaidToBeLost() {
        Stage stage;
        QVERIFY2(stage.start(5), stage.report());
        const std::string leader = stage.cluster.leader();
        const std::vector<std::string> others = stage.cluster.others({leader});
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("appends x = 1");
        stage.act(control::RestartNode{others[0]});
        QVERIFY2(stage.caption().contains(("append to " + others[0] + " was in flight").c_str()), stage.report());
        stage.send(leader, requests::Put{"x", "2"});
        stage.act(control::KillNode{others[1]});
        QVERIFY2(stage.caption().contains("The 2 messages that were in flight"), stage.report());
        stage.act(control::KillNode{leader});
        QVERIFY2(!stage.caption().contains("in flight") && stage.faults.isEmpty(), stage.report());
    }

    void aWriteThatCommitsAfterItsTimeoutSaysSo() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader(), follower = stage.cluster.others({leader}).front();
        stage.act(control::HoldLink{follower, leader});
        stage.send(follower, requests::Put{"x", "1"});
        STEP_TO("gets no response");
        stage.act(control::HealAll{});
        STEP_TO("commits x = 1.* a timeout does not cancel a proposal");
    }

    void eachMissingVoteNamesItsOwnCut() {
        Stage stage;
        QVERIFY2(stage.start(5), stage.report());
        const std::string leader = stage.cluster.leader();
        const std::vector<std::string> others = stage.cluster.others({leader});
        stage.act(control::KillNode{leader});
        for (const std::string& other : {others[1], others[2]}) stage.act(control::CutLink{others[0], other});
        stage.act(control::TimeOut{others[0]});
        const observe::Why why = whyNode(stage.history, stage.cluster.nodeOf(others[0]).id, stage.history.endNs());
        int cuts = 0;
        for (const observe::WhyStep& step : why.steps)
            if (step.line.plain().ends_with("cannot reach each other")) {
                ++cuts;
                QVERIFY2(step.fact.english().find(step.line.plain().substr(0, 2)) != std::string::npos,
                         step.fact.english().c_str());
            }
        QCOMPARE(cuts, 2);
    }

    void aKillThatLosesTheQuorumSaysSo() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        for (const std::string& name : stage.cluster.names())
            if (name != leader) stage.act(control::KillNode{name});
        QVERIFY2(stage.caption().endsWith("That leaves 1 of 3 voters running, and the quorum is 2"), stage.report());
    }

    void heldTimersAreTheReasonForRest() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        stage.act(control::holdTimers(true));
        stage.act(control::CutLink{stage.cluster.leader(), "*"});
        STEP_TO("The election timers are held");
    }

    void aLaterLeadersCommitIsExplained() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        const observe::EntryRef entry{stage.cluster.state.commitIndex + 1, stage.cluster.state.term};
        stage.send(leader, requests::Put{"x", "1"});
        STEP_TO("have stored x = 1");
        stage.act(control::KillNode{leader});
        STEP_TO("also commits the older x = 1");
        const QString why = Stage::whyText(whySubject(stage.history, entry, stage.history.endNs()));
        QVERIFY2(why.contains("becomes leader") && !why.contains("not recorded"), qPrintable(why));
    }

    void anotherProgramsWriteEndsWithItsNode() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.call(leader, [](client::EtcdClient& etcd) { (void)etcd.put("x", "1"); });
        STEP_TO("appends x = 1");
        stage.act(control::KillNode{leader});
        const observe::ClusterState& state = stage.history.live();
        const auto call =
            std::ranges::find_if(state.calls, [](const auto& one) { return one.second.operation->key == "x"; });
        QVERIFY(call != state.calls.end());
        const observe::ClientStatus client = unnamedClient(state, call->second);
        QVERIFY(client.phase == observe::ClientPhase::disconnected && client.findings.entryIndex != 0);
    }

    void aPostponedReadsFirstRoundIsNoRetry() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string next = stage.cluster.others({stage.cluster.leader()}).front();
        stage.act(control::KillNode{stage.cluster.leader()});
        stage.act(control::TimeOut{next});
        STEP_TO("becomes leader");
        stage.send(next, requests::Get{"x"});
        STEP_TO("reads no value");
        QVERIFY2(stage.story.filter("postpones").size() == 1 && stage.story.filter("again").isEmpty(), stage.report());
    }

    void aRenewalDoesNotCrossACut() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string follower = stage.cluster.others({stage.cluster.leader()}).front();
        stage.send(follower, requests::Grant{6, 7});
        STEP_TO("so it responds");
        stage.act(control::CutLink{follower, "*"});
        stage.send(follower, requests::Renew{"7"});
        STEP_TO("expired without being renewed");
        QVERIFY(stage.cluster.phaseOf("c1") != observe::ClientPhase::answered);
    }

    void anOldLeadersExpiryDoesNotEndALock() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string leader = stage.cluster.leader();
        stage.lock("Alice", stage.cluster.others({leader}).front());
        STEP_TO("Alice holds the lock");
        observe::ClusterState state = stage.history.live();
        const std::int64_t lease = state.clients.front().operation.lease;
        state.nodes.at(stage.cluster.nodeOf(stage.cluster.others({leader}).back()).id).leases.erase(lease);
        QVERIFY(observe::lockHolder(state) != nullptr);
        state.nodes.at(state.leader).leases.erase(lease);
        QVERIFY(observe::lockHolder(state) == nullptr);

        stage.removeNewestClient("Alice");
        STEP_TO("Alice leaves without releasing the lock");
        STEP_TO("The lease that Alice left behind has expired");
        QVERIFY2(stage.whyOfCaption().contains("granted"), qPrintable(stage.whyOfCaption()));
        STEP_TO("revokes the lease that Alice left behind");
    }

    void aRestartNamesItsSnapshot() {
        Stage stage;
        QVERIFY2(stage.start(3), stage.report());
        const std::string follower = stage.cluster.others({stage.cluster.leader()}).front();
        stage.act(control::TrimLog{follower});
        QVERIFY2(stage.whyOfCaption().count('\n') > 0, qPrintable(stage.whyOfCaption()));
        STEP_TO("Nothing new");
        stage.act(control::KillNode{follower});
        stage.act(control::StartNode{follower});
        STEP_TO("its snapshot up to entry");
    }
};

}  // namespace cluster_steps_test

using cluster_steps_test::TestClusterSteps;
RAFTARIUM_TEST_CLASS(TestClusterSteps)
#include "cluster_steps.moc"
