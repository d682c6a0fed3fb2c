// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the terms, roles and votes that the inference core derives, also from evidence that arrives late.
#include "tests/control/evidence/scripted_node.h"
#include "tests/runner/test_class.h"

namespace raftarium::evidence::test {

class TestInferredElections : public QObject {
    Q_OBJECT

private slots:
    void nothingIsKnownWithoutEvidence() {
        Inference core(1, {}, [](const telemetry::Event&) { QFAIL("an event without evidence"); });
        core.onWalEnd();
        core.tick();
        QVERIFY(core.state().evidence == telemetry::Evidence::none().set(telemetry::Facet::messages, Source::wire));
        QVERIFY(!core.takeStateRequest());
    }

    void aRestartRestoresTermAndVoteButNoRole() {
        ScriptedNode node;
        QCOMPARE(node.events.size(), 1U);
        QCOMPARE(node.state().term, 1U);
        QVERIFY(node.state().role == Role::follower);
        QCOMPARE(node.state().configuration.members.at(2).name, "n3");
        QVERIFY(!node.state().has(telemetry::Facet::timer));
    }

    void aCampaignGoesFromPreVoteToLeader() {
        ScriptedNode node;
        node.send(MessageType::preVote, 2, 2, {3, 1});
        node.send(MessageType::preVote, 3, 2, {3, 1});
        QCOMPARE(node.state().term, 1U);
        const auto preVote = node.receive(MessageType::preVoteResp, 2, 2);
        node.write({}, {2, 1, 3});
        QVERIFY(node.last<telemetry::RoleChanged>().cause == preVote);
        QVERIFY(node.last<telemetry::TermChanged>().source == Source::disk);
        node.send(MessageType::vote, 2, 2, {3, 1});
        const auto vote = node.receive(MessageType::voteResp, 3, 2);
        QVERIFY(node.state().role == Role::candidate);
        QVERIFY((node.state().tally->granted == std::vector<raft::NodeId>{1, 3}));
        node.send(MessageType::app, 2, 2, {3, 1, 3, false, {entryOf(4, 2)}});
        QVERIFY((node.all<telemetry::RoleChanged>() ==
                 std::vector<telemetry::RoleChanged>{{Role::preCandidate, 1, 0, RoleCause::electionTimeout},
                                                     {Role::candidate, 2, 0, RoleCause::preVoteWon},
                                                     {Role::leader, 2, 1, RoleCause::voteWon}}));
        QVERIFY(node.last<telemetry::RoleChanged>().cause == vote);
        QVERIFY(node.isSafe());
    }

    void aDeliveredMessageAloneChangesNothing() {
        ScriptedNode node;
        node.events.clear();
        node.receive(MessageType::vote, 2, 7, {3, 1});
        node.receive(MessageType::heartbeat, 3, 8);
        QVERIFY(node.events.empty());
    }

    void aGrantedPreVoteDoesNotMoveTheTerm() {
        ScriptedNode node;
        const auto request = node.receive(MessageType::preVote, 2, 2, {3, 1});
        node.send(MessageType::preVoteResp, 2, 2);
        QCOMPARE(node.state().term, 1U);
        QCOMPARE(node.state().votedFor, 0U);
        QVERIFY(node.last<telemetry::VoteCast>().cause == request);
    }

    void aVoteIsJudgedByTheLogBeforeIt() {
        ScriptedNode node;
        node.receive(MessageType::vote, 2, 2, {3, 1});
        node.write({entryOf(4, 2)}, {2, 2, 3});
        node.send(MessageType::voteResp, 2, 2);
        QVERIFY((node.all<telemetry::VoteCast>() ==
                 std::vector<telemetry::VoteCast>{{2, 2, false, telemetry::VoteResult::granted, 1, 3, 1, 3, 2}}));
        QVERIFY(node.isSafe());
    }

    void aVoteWithoutItsRequestInventsNoLogPosition() {
        ScriptedNode node;
        node.write({}, {2, 3, 3});
        QCOMPARE(node.state().votedFor, 3U);
        QVERIFY(node.all<telemetry::VoteCast>().empty());
    }

    void aRejectionHasAReasonOnlyIfItIsEvident() {
        ScriptedNode node;
        const auto reject = [&node](raft::NodeId candidate, Fields log) {
            node.events.clear();
            node.receive(MessageType::vote, candidate, 2, std::move(log));
            node.send(MessageType::voteResp, candidate, 2, {.reject = true});
            const auto votes = node.all<telemetry::VoteCast>();
            return votes.empty() ? std::nullopt : std::optional(votes.back().result);
        };
        QVERIFY(reject(2, {2, 1}) == telemetry::VoteResult::logBehind);
        QVERIFY(!reject(2, {3, 1}));
        node.write({}, {2, 3, 3});
        QVERIFY(reject(2, {3, 1}) == telemetry::VoteResult::alreadyVoted);
    }

    void unseenVotesAreNotCounted() {
        ScriptedNode node;
        node.write({}, {2, 1, 3});
        node.send(MessageType::heartbeat, 2, 2);
        const telemetry::VoteTally tally = node.all<telemetry::VoteTally>().back();
        QVERIFY(tally.result == telemetry::TallyResult::won && tally.granted.empty());
    }

    void aResponseToADeposedLeaderNamesNoLeader() {
        ScriptedNode node;
        node.write({}, {5, 0, 3});
        node.send(MessageType::appResp, 2, 5);
        QCOMPARE(node.state().leader, 0U);
        node.send(MessageType::heartbeatResp, 3, 5);
        QCOMPARE(node.state().leader, 3U);
    }

    void messagesOfAnEarlierTermAreIgnored() {
        ScriptedNode node;
        node.lead();
        node.write({}, {3, 0, 4});
        node.events.clear();
        node.send(MessageType::app, 2, 2, {4, 2, 4, false, {entryOf(5, 2)}});
        node.send(MessageType::preVote, 2, 2);
        node.send(MessageType::vote, 2, 2);
        node.send(MessageType::heartbeatResp, 2, 2);
        QVERIFY(node.events.empty());
    }

    void statusRevealsASilentStepDown() {
        ScriptedNode node;
        node.lead();
        node.poll(1, 0, 1, 3);  // requested before the election
        node.poll(3, 1, 2, 4);
        QVERIFY(node.state().role == Role::leader);
        node.poll(2, 0, 2, 4);
        QVERIFY((node.all<telemetry::RoleChanged>() ==
                 std::vector<telemetry::RoleChanged>{{Role::follower, 2, 0, RoleCause::quorumLost}}));
        QVERIFY(node.last<telemetry::RoleChanged>().source == Source::polled);
        node.send(MessageType::heartbeat, 2, 2);
        node.poll(5, 1, 2, 4);
        QVERIFY(node.state().role == Role::follower);
    }

    void statusDoesNotPairALeaderWithAnotherTerm() {
        ScriptedNode node;
        node.write({}, {2, 1, 3});
        node.poll(5, 1, 1, 3);
        QVERIFY(node.state().role == Role::candidate);
        node.write({entryOf(4, 2)});
        node.poll(5, 1, 2, 4);
        QVERIFY(node.state().role == Role::leader);
    }

    void theOnlyVoterLeadsWithoutMessages() {
        ScriptedNode node(1);
        node.write({entryOf(2, 2)}, {2, 1, 2});
        QVERIFY(node.state().role == Role::leader);
        QCOMPARE(node.state().log.commitIndex, 2U);
        QCOMPARE(node.state().log.durableIndex, 1U);
        node.poll(1, 1, 2, 2);
        QCOMPARE(node.state().log.durableIndex, 2U);
        QVERIFY(node.isSafe());
    }
};

RAFTARIUM_TEST_CLASS(TestInferredElections)

}  // namespace raftarium::evidence::test

#include "test_inferred_elections.moc"
