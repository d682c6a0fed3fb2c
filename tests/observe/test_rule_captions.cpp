// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the captions of Raft's decisions on made-up events. test_cluster_captions checks them on real
// nodes, and test_gui_translation that each sentence has a translation.
#include "cluster/common/base/api_error.h"
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/observe/action_names.h"
#include "cluster/observe/caption/caption_finder.h"
#include "cluster/observe/etcd_differences.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/rules/message_decision.h"
#include "cluster/observe/waits/waits.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QTest>

#include <functional>

namespace rule_captions_test {

using namespace raftarium;
using namespace observe;

// n1 leads term 3. All five logs end with entry 10 of term 2, which is committed.
class Script {
public:
    Script() {
        for (NodeId id = 1; id <= 5; ++id) {
            FullState full;
            full.name = "n" + std::to_string(id);
            full.role = id == 1 ? Role::leader : Role::follower;
            full.term = 3;
            full.leader = 1;
            full.firstIndex = 1;
            full.lastIndex = full.durableIndex = full.commitIndex = full.appliedIndex = 10;
            full.tail = {{10, 2, 0, parseOldSummary("put x = 0")}};
            full.configuration.voters = {1, 2, 3, 4, 5};
            for (NodeId peer = 1; id == 1 && peer <= 5; ++peer)
                full.progress.push_back({peer, ProgressState::replicate, 10, 11});
            add(id, Shared<FullState>(full));
        }
    }

    void add(NodeId node, EventKind kind) {
        m_nowNs += 1000;
        m_history.append({{m_nowNs, node, ++m_sequence, std::move(kind),
                           node == m_message.to ? Cause::ofMessage(m_message.key) : Cause()}});
    }
    void wait() {
        m_nowNs += 300'000'000;
        m_message = {};
    }
    void fire(NodeId node, Rule rule, std::vector<std::uint64_t> values) {
        add(node, RuleFired{rule, std::move(values)});
    }
    void receive(NodeId node, NodeId from, MessageKind kind, std::uint32_t entries = 0) {
        m_message = {.key = {from, 1, ++m_sequence},
                     .kind = kind,
                     .from = from,
                     .to = node,
                     .term = 3,
                     .entryCount = entries,
                     .lastEntryTerm = 3};
        receiveAgain();
    }
    void receiveAgain() { add(m_message.to, MessageReceived{m_message}); }
    void store(NodeId node, std::uint64_t term) {
        add(node, LogAppended{{{11, term, 0, parseOldSummary("put x = 1")}}, 11, 11, term});
        add(node, WalSynced{.index = 11, .term = term, .entries = 1});
    }
    void campaign(NodeId node) {
        add(node, RoleChanged{Role::candidate, 4, 0, RoleCause::preVoteWon});
        add(node, VoteCast{.candidate = node, .term = 4});
    }
    void vote(NodeId node, NodeId candidate) {
        add(node, RoleChanged{Role::follower, 4, 0, RoleCause::higherTerm, candidate});
        add(node, VoteCast{.candidate = candidate, .term = 4});
    }
    void report(ClientVerb verb, ClientPhase phase, const std::string& error = {}) {
        ClientStatus client;
        client.name = "Bob";
        client.node = 1;
        client.verb = verb;
        client.phase = phase;
        client.error = error;
        client.operation.key = "x";
        client.findings.requestId = 7;
        client.changedNs = m_nowNs;
        add(0, Shared<ClientStatus>(client));
    }
    MessageDecision reportSince(TimeNs receivedNs) const { return reportedDecision(m_history, m_message, receivedNs); }
    MessageDecision predict(const Message& message) const {
        return predictDecision(m_history, m_history.live(), message, m_nowNs);
    }
    std::string waitOfNewRead() const {
        ClientStatus read;
        read.node = 1;
        read.verb = ClientVerb::read;
        read.phase = ClientPhase::waiting;
        read.sentNs = m_nowNs + 1;
        return waitOf({m_history, m_history.live(), read.sentNs}, read).value_or(Wait()).brief.english();
    }
    TimeNs nowNs() const { return m_nowNs; }
    std::string caption() { return CaptionFinder().at(m_history, m_history.live(), m_nowNs).text.english(); }
    std::string feed() const {
        std::string lines;
        for (std::size_t i = 0; i < m_history.size(); ++i)
            if (const auto line = describe(m_history.at(i), m_history.stateBefore(i))) lines += line->plain() + '\n';
        return lines;
    }

private:
    History m_history;
    Message m_message;
    TimeNs m_nowNs = 1'000'000'000;
    std::uint64_t m_sequence = 0;
};

struct Example {
    Rule rule;
    std::function<void(Script&)> play;
    const char* caption;
};

Example byRuleAlone(NodeId node, Rule rule, const std::vector<std::uint64_t>& values, const char* caption) {
    return {rule, [=](Script& s) { s.fire(node, rule, values); }, caption};
}

std::vector<Example> examples() {
    return {
        {Rule::oldTermIgnored,
         [](Script& s) {
             s.receive(2, 3, MessageKind::append);
             s.fire(2, Rule::oldTermIgnored, {3, 2, 3});
         },
         "n2 rejects n3's append from term 2, and responds that it is already in term 3"},
        byRuleAlone(1, Rule::unknownSenderIgnored, {5, 3, 3}, "n1 ignores n5, because n5 is not a member"),
        {Rule::leaderLease, [](Script& s) { s.add(2, VoteCast{3, 4, true, VoteResult::leaderLease}); },
         "n2 heard from its leader within the election timeout, so it ignores n3"},
        {Rule::oneVotePerTerm,
         [](Script& s) {
             s.campaign(2);
             s.campaign(3);
             s.wait();
             s.add(2, VoteCast{.candidate = 3, .term = 4, .result = VoteResult::alreadyVoted, .votedFor = 2});
         },
         "n2 has already voted for itself in term 4, so it rejects n3"},
        {Rule::logUpToDate,
         [](Script& s) {
             s.store(2, 3);
             s.campaign(3);
             s.wait();
             s.add(2, VoteCast{3, 4, false, VoteResult::logBehind, 2, 10, 3, 11});
             s.vote(4, 3);  // the rejection outranks this
         },
         "n2 rejects n3 because n3's log ends at term 2, index 10, while n2's log ends at term 3, index 11"},
        {Rule::learnerWaits,
         [](Script& s) {
             s.add(5, ConfigurationChanged{{{1, 2, 3, 4}, {5}, {}, {}, false, {}}, 10});
             s.add(5, RoleChanged{Role::learner, 3, 1});
             s.fire(5, Rule::learnerWaits, {12, 12});
         },
         "n5 does not start an election, because a learner cannot become leader"},
        {Rule::majorityElects,
         [](Script& s) {
             s.add(1, ProcessChanged{ProcessState::stopped, "n1", 0, 9, {}});
             s.campaign(2);
             s.campaign(3);
             s.vote(4, 2);
             s.vote(5, 3);
             s.add(2, VoteTally{4, false, {2, 4}, {3}, 3});
             s.add(3, VoteTally{4, false, {3, 5}, {2}, 3});
         },
         "Split vote in term 4: n2 has 2, n3 has 2, and nobody can reach 3 votes, so a timer must expire again"},
        {Rule::majorityElects,
         [](Script& s) {
             s.campaign(2);
             s.campaign(3);
             s.vote(4, 2);
             s.add(3, VoteTally{4, false, {3}, {}, 3});
             s.add(2, VoteTally{4, false, {2, 4}, {}, 3});
         },
         "Several candidates compete in term 4: n2 has 2, n3 has 1, and the winner needs 3 votes"},
        {Rule::committedStays,
         [](Script& s) {
             s.receive(2, 1, MessageKind::append, 1);
             s.fire(2, Rule::committedStays, {9, 10});
         },
         "n2 has already committed entry 10, so it responds to n1's late append only with its commit index"},
        {Rule::logMatching,
         [](Script& s) {
             s.store(1, 3);
             s.fire(4, Rule::logMatching, {11, 3, 0, 10, 1});
             s.store(2, 3);  // the rejection outranks this
         },
         "n4 rejects n1's append, because n4 lacks the previous entry 11: its log ends at entry 10"},
        {Rule::logMatching,
         [](Script& s) {
             s.store(4, 2);
             s.fire(4, Rule::logMatching, {11, 3, 2, 11, 1});
         },
         "n4 rejects n1's append, because the previous entry 11 has term 2 in n4's log instead of term 3"},
        {Rule::logMatching,
         [](Script& s) {
             s.store(1, 3);
             s.receive(2, 1, MessageKind::append, 1);
             s.receiveAgain();
             s.fire(2, Rule::logMatching, {10, 2, 2, 11, 1});
             s.store(2, 3);
         },
         "n2 already has entry 11, so the second copy of n1's append changes nothing"},
        {Rule::followLeadersCommit,
         [](Script& s) {
             for (const NodeId node : {1, 2, 3}) s.store(node, 3);
             s.add(1, CommitAdvanced{11, 3});
             s.wait();
             for (const NodeId node : {2, 3}) {
                 s.receive(node, 1, MessageKind::heartbeat);
                 s.add(node, CommitAdvanced{11, 3});
             }
         },
         "n2 and n3 have learned from the leader that x = 1 (entry 11) is committed"},
        byRuleAlone(2, Rule::snapshotIfNewer, {9, 2, 10, 1},
                    "n2 does not install n1's snapshot, because n2 has already committed entry 9"),
        byRuleAlone(1, Rule::staleAnswerIgnored, {4, 3, 3},
                    "n1 ignores n4's rejection, because it has already retried that append"),
        {Rule::refusalMovesNext,
         [](Script& s) {
             s.fire(1, Rule::refusalMovesNext, {4, 12, 13, 11});
             s.fire(1, Rule::staleAnswerIgnored, {4, 3, 3});
         },
         "n1 backs up to entry 11 and sends again, because n4 rejected its append"},
        {Rule::majorityCommits,
         [](Script& s) {
             s.store(1, 3);
             s.store(2, 3);
             s.add(1, ProgressChanged{{2, ProgressState::replicate, 11, 12}});
         },
         "n1 has 2 of the 3 acknowledgments that it needs to commit x = 1"},
        byRuleAlone(
            1, Rule::commitOwnTermOnly, {11, 2, 3},
            "A majority has entry 11 of term 2, but n1 may commit it only together with an entry of its own term 3"),
        {Rule::commitOwnTermOnly,
         [](Script& s) {
             for (const NodeId node : {1, 2, 3}) s.store(node, 2);
         },
         "A majority has stored x = 1 from term 2, but n1 may commit it only together with an entry of its own term 3"},
        {Rule::checkQuorum, [](Script& s) { s.add(1, RoleChanged{Role::follower, 3, 0, RoleCause::quorumLost}); },
         "n1 steps down as leader: it lost contact with a majority"},
        byRuleAlone(1, Rule::proposalDropped, {1}, "A request to n1 is dropped: leadership is being transferred"),
        byRuleAlone(
            1, Rule::readNeedsOwnTerm, {10, 2, 3},
            "n1 postpones a read, because it knows what is committed only after it commits an entry of its own term 3"),
        {Rule::readIndexConfirmed, [](Script& s) { s.report(ClientVerb::read, ClientPhase::waiting); },
         "Bob's read of x is linearizable, so n1 waits until a majority confirms the leader"},
        byRuleAlone(1, Rule::oneChangeAtATime, {11, 10},
                    "n1 rejects a membership change, because it has not applied entry 11 yet. It appends a no-op "
                    "instead, and Raft has no message to report that, so the request times out and must be sent again"),
        byRuleAlone(1, Rule::successorHasAll, {2, 10, 11},
                    "n1 cannot hand over leadership yet, because it lacks n2's acknowledgment of entry 11. Writes wait "
                    "meanwhile"),
        byRuleAlone(1, Rule::transferAborted, {2},
                    "n1 cancels the leadership transfer, because n2 did not take over in time"),
    };
}

// Six values from 0 to 2 are enough for each outcome of every rule.
bool canRefuseOrWait(Rule rule) {
    for (std::uint64_t digits = 0; digits < 729; ++digits) {
        std::vector<std::uint64_t> values;
        for (std::uint64_t rest = digits; values.size() < 6; rest /= 3) values.push_back(rest % 3);
        if (outcomeOf(rule, values) != RuleOutcome::passed) return true;
    }
    return false;
}

class TestRuleCaptions : public QObject {
    Q_OBJECT

private slots:
    void everyRuleThatRefusesOrWaitsHasAnExample() {
        const std::vector<Example> all = examples();
        QVERIFY(canRefuseOrWait(Rule::oneVotePerTerm) && !canRefuseOrWait(Rule::leaderOfTerm));
        for (const RuleEntry& entry : ruleBook())
            QVERIFY2(!canRefuseOrWait(entry.rule) || std::ranges::count(all, entry.rule, &Example::rule) > 0,
                     entry.title.source);
    }

    void eachExampleHasItsCaption_data() {
        QTest::addColumn<int>("number");
        int number = 0;
        for (const Example& example : examples()) QTest::newRow(example.caption) << number++;
    }
    void eachExampleHasItsCaption() {
        QFETCH(int, number);
        const Example example = examples().at(number);
        Script script;
        example.play(script);
        QCOMPARE(QString::fromStdString(script.caption()), example.caption);
    }

    void aRejectionEndsWhenItIsNoLongerTrue() {
        Script script;
        script.fire(4, Rule::logMatching, {11, 3, 0, 10, 1});
        script.store(4, 3);
        QVERIFY(!script.caption().starts_with("n4 rejects"));
    }

    void aCommitOutranksARejectionOfTheSameMoment() {
        Script script;
        for (const NodeId node : {1, 2, 3}) script.store(node, 3);
        script.add(1, CommitAdvanced{11, 3});
        script.fire(1, Rule::refusalMovesNext, {4, 12, 13, 11});
        QVERIFY(script.caption().starts_with("n1 commits x = 1"));
    }

    void steppingDownOutranksAnIgnoredMessage() {
        Script script;
        script.add(1, RoleChanged{Role::follower, 4, 0, RoleCause::higherTerm, 3});
        script.receive(2, 3, MessageKind::heartbeat);
        script.fire(2, Rule::oldTermIgnored, {3, 2, 3});
        QVERIFY(script.caption().starts_with("n1 steps down"));
    }

    void anOldLeaderGetsNoResponseWithoutEtcdsOptions() {
        Script script;
        script.add(2, PaceChanged{{100'000'000, 10, 30, false, false}});
        script.receive(2, 3, MessageKind::heartbeat);
        script.fire(2, Rule::oldTermIgnored, {3, 2, 3});
        QVERIFY(script.caption().ends_with("from term 2, because n2 is already in term 3"));
        const Message heartbeat{.key = {}, .kind = MessageKind::heartbeat, .from = 3, .to = 2, .term = 2};
        QVERIFY(script.predict(heartbeat).paperNote.english().ends_with("only with PreVote or CheckQuorum"));
    }

    void aHeartbeatResponsesCardExplainsCheckQuorum() {
        for (const bool enabled : {false, true}) {
            Script script;
            script.add(1, PaceChanged{{100'000'000, 10, 30, enabled, enabled}});
            const Message response{.key = {}, .kind = MessageKind::heartbeatAck, .from = 2, .to = 1, .term = 3};
            QCOMPARE(script.predict(response).paperNote.english().contains("CheckQuorum"), enabled);
        }
    }

    void anActionIsDecodedByItsOwnFields() {
        const auto decode = [](const std::string& json) {
            return decodeAction({"", json, "app", ActionOutcome::done, {}});
        };
        const std::string json = R"({"action":"resolveHeld","how":"duplicate","message":"n1:42@7"})";
        const RecordedAction copy = decode(json);
        QVERIFY(copy.kind == ActionKind::resolveHeld && copy.duplicatesMessage);
        QVERIFY(copy.sender == "n1" && copy.counter == 42 && copy.incarnation == 7);
        QVERIFY(decode(R"({"action":"addNode","learner":true})").addsLearner);
        QVERIFY(decode(R"({"action":"holdLink","from":"*","to":"timers"})").targetsTimers);
        const RecordedAction put = decode(
            "{\"action\":\"put\",\"key\":\"learner\",\"value\":\"\\\\\\\",\\\"learner\\\":true,\\\"to\\\":"
            "\\\"timers\\\"\"}");
        QVERIFY(put.kind == ActionKind::other && put.hasValue && !put.addsLearner && !put.targetsTimers);
        for (std::size_t size = 0; size < json.find("duplicate"); ++size)
            QVERIFY(!decode(json.substr(0, size)).duplicatesMessage);
    }

    void textInsideAnActionDoesNotChangeItsCaption() {
        const auto captionOf = [](const char* json) {
            Script script;
            script.add(0, ActionTaken{"", json, "app", ActionOutcome::done, {}});
            return script.caption();
        };
        QCOMPARE(captionOf(R"({"action":"addNode","learner":false,"options":{"learner":true}})"),
                 std::string("The cluster gets a request to add a node"));
        QCOMPARE(captionOf(
                     "{\"action\":\"put\",\"key\":\"killNode\",\"value\":\"{\\\"action\\\":\\\"restoreCluster\\\"}\"}"),
                 captionOf(R"({"action":"put","key":"x","value":"1"})"));
        QCOMPARE(captionOf(R"({"action":"healLink","from":"timers","to":"n2"})"),
                 captionOf(R"({"action":"healLink","from":"n1","to":"n2"})"));
    }

    void aCardSaysWhatTheReceiverDoes() {
        using enum MessageKind;
        using enum MessageVerdict;
        Script script;
        script.store(3, 3);
        const std::pair<Message, MessageVerdict> cases[] = {
            {{.key = {}, .kind = appendAck, .from = 2, .to = 1, .term = 4}, stepsDown},
            {{.key = {}, .kind = append, .from = 1, .to = 2, .term = 3, .index = 8}, reportsCommit},
            {{.key = {}, .kind = snapshot, .from = 1, .to = 2, .term = 3, .logTerm = 3, .index = 11}, accepted},
            {{.key = {}, .kind = snapshot, .from = 1, .to = 3, .term = 3, .logTerm = 3, .index = 11}, reportsCommit},
            {{.key = {}, .kind = proposal, .from = 2, .to = 1}, accepted},
            {{.key = {}, .kind = proposal, .from = 2, .to = 3}, forwarded},
            {{.key = {}, .kind = readIndex, .from = 2, .to = 1}, postponed},
            {{.key = {}, .kind = readIndexAnswer, .from = 1, .to = 2, .term = 3, .index = 11}, postponed},
            {{.key = {}, .kind = readIndexAnswer, .from = 1, .to = 2, .term = 3, .index = 10}, accepted},
            {{.key = {}, .kind = timeoutNow, .from = 1, .to = 2, .term = 3}, accepted}};
        for (const auto& [message, verdict] : cases) {
            const MessageDecision decision = script.predict(message);
            QVERIFY2(decision.verdict == verdict && !decision.checks.empty(), nameOf(message).english().c_str());
        }
    }

    void aRejectedCandidateRestartsTheVotersTimer() {
        Script script;
        script.add(2, PaceChanged{{100'000'000, 10, 30, false, false}});
        const MessageDecision decision = script.predict(
            {.key = {}, .kind = MessageKind::voteRequest, .from = 3, .to = 2, .term = 4, .logTerm = 1, .index = 1});
        QVERIFY(decision.verdict == MessageVerdict::rejected);
        QVERIFY(decision.paperNote.english().ends_with("etcd restarts it for the higher term"));
    }

    void aReadWaitsForTheNextRoundOnlyIfOneIsOpen() {
        Script script;
        script.add(1, PaceChanged{{100'000'000, 10, 30, false, false}});
        QCOMPARE(script.waitOfNewRead(), std::string("for n1 to respond"));
        script.fire(1, Rule::readNeedsOwnTerm, {10, 3, 3});
        QCOMPARE(script.waitOfNewRead(), std::string("for the next ReadIndex round"));
    }

    void aCommitNoticeDoesNotHideAKill() {
        Script script;
        for (const NodeId node : {1, 2, 3}) script.store(node, 3);
        script.add(1, CommitAdvanced{11, 3});
        script.add(5, ProcessChanged{ProcessState::stopped, "n5", 0, 9, {}});
        script.wait();
        script.receive(2, 1, MessageKind::heartbeat);
        script.add(2, CommitAdvanced{11, 3});
        QCOMPARE(script.caption(), std::string("n5 is killed"));
    }

    void onlyTheFeedComparesALeadersSlowDiskWithEtcd() {
        for (const NodeId node : {1, 2}) {
            Script script;
            script.add(node, PaceChanged{{100'000'000, 10, 30}});
            script.add(node, DiskChanged{{5'000'000'000}});
            QVERIFY(!script.caption().contains("etcd"));
            QCOMPARE(script.feed().find("In etcd") != std::string::npos, node == 1);
            for (int i = 0; i < 25; ++i) script.wait();
            QVERIFY(script.caption().starts_with("n1 leads term 3 with a majority"));
            QVERIFY(!script.caption().contains("etcd"));
        }
    }

    void removingANodeHasNoAsideOnEtcd() {
        for (const NodeId node : {1, 2}) {
            Script script;
            script.add(node, ActionTaken{"remove", R"({"action":"removeNode"})", "app", ActionOutcome::done, {}});
            QCOMPARE(script.caption(), "The cluster gets a request to remove n" + std::to_string(node));
        }
    }

    void theDifferenceFromEtcdIsListedAsDeliberate() {
        QFile manual(test::sourcePath("resources/guide/reference/node.md"));
        QVERIFY(manual.open(QIODevice::ReadOnly));
        const std::string text = manual.readAll().toStdString();
        const std::size_t begin = text.find("## Differences from etcd");
        const std::string list = text.substr(begin, text.find("\n## ", begin) - begin);
        QVERIFY(list.find("\n| " + std::string(kSlowLeaderDisk.topic) + " |") != std::string::npos);
    }

    void onlyTheFirstTimeoutOfAnIsolatedNodeIsDescribed() {
        Script script;
        FaultsChanged faults;
        for (NodeId peer = 1; peer <= 4; ++peer) faults.links.push_back({5, peer, true, 0, 0, 0, 0, false});
        script.add(5, faults);
        const auto timeOut = [&script] {
            script.add(5, RoleChanged{Role::preCandidate, 3, 0, RoleCause::electionTimeout});
            return script.caption();
        };
        QVERIFY(timeOut().starts_with("n5 times out, but a majority cannot respond"));
        for (int i = 0; i < 25; ++i) script.wait();
        QVERIFY(timeOut().starts_with("n1 leads term 3 with a majority"));
    }

    void aCompactionsCaptionStaysTrueAfterItHasFinished() {
        Script script;
        Compacted compacted;
        compacted.revision = 4;
        for (const bool finished : {false, true}) {
            compacted.finished = finished;
            script.add(1, compacted);
            QVERIFY(script.caption().starts_with("The store is compacted, so revisions before 4 can no longer be"));
        }
    }

    void aFollowerHasCaughtUpOnlyOnceItsOwnLogShowsIt() {
        for (const std::uint64_t reportedIndex : {11U, 12U}) {
            Script script;
            const auto appendUpTo = [&script](NodeId node, std::uint64_t last) {
                for (std::uint64_t index = 11; index <= last; ++index)
                    script.add(node, LogAppended{{{index, 3, 0, parseOldSummary("put x = 1")}}, index, index, 3});
            };
            for (const NodeId node : {1, 3, 4}) appendUpTo(node, 12);
            script.add(1, CommitAdvanced{.index = 12});
            script.wait();
            appendUpTo(2, reportedIndex);
            script.wait();
            script.add(1, ProgressChanged{{2, ProgressState::replicate, 12, 13}});
            const std::string caption = script.caption();
            QVERIFY2(caption.starts_with("n2 has caught up with n1") == (reportedIndex == 12), caption.c_str());
        }
    }

    void aDelayNamesTheLinkThatDiffersFromTheOthers() {
        Script script;
        script.add(0, ActionTaken{"delay n2 n4 200ms", R"({"action":"delayLink"})", "app", ActionOutcome::done, {}});
        for (NodeId from = 1; from <= 5; ++from) {
            FaultsChanged faults;
            for (NodeId to = 1; to <= 5; ++to) {
                if (to == from) continue;
                LinkFaults& link = faults.links.emplace_back();
                link.from = from;
                link.to = to;
                link.delayNs = from == 2 && to == 4 ? 200'000'000 : 300'000'000;
            }
            script.add(from, faults);
        }
        QCOMPARE(script.caption(), std::string("Messages from n2 to n4 are delayed by 200 ms"));
    }

    void aDuplicatesCardDescribesTheFirstCopy() {
        Script script;
        script.receive(2, 1, MessageKind::append, 1);
        const TimeNs receivedNs = script.nowNs();
        script.receiveAgain();
        QCOMPARE(script.reportSince(receivedNs).verdict, MessageVerdict::unknown);
        script.fire(2, Rule::logMatching, {10, 2, 2, 10, 1});
        script.fire(2, Rule::committedStays, {10, 11});
        QCOMPARE(script.reportSince(receivedNs).verdict, MessageVerdict::accepted);
    }

    void aNewLeaderRestartsLeases() {
        Script script;
        for (const int id : {7, 8}) script.add(1, LeaseChanged{LeaseChange::granted, {id, 10}, LeaseCause::grant});
        for (const int id : {7, 8})
            script.add(1, LeaseChanged{LeaseChange::deadlineMoved, {id, 10, 5}, LeaseCause::newLeader});
        QCOMPARE(QString::fromStdString(script.feed()).count("n1 restarts all leases, because"), 1);
        QVERIFY(script.caption().starts_with("n1 restarts all leases, because"));
    }

    void aWatchSaysThatItsEventsWereCompacted() {
        Script script;
        script.report(ClientVerb::watch, ClientPhase::rejected,
                      std::string(base::apiErrorText(base::ApiError::compacted)));
        QVERIFY(script.caption().ends_with("were compacted. Bob must read the key again"));
    }

    void aTimerThatTheUserExpiredDidNotRunItsLength() {
        Script script;
        script.add(2, PaceChanged{{100'000'000, 10, 30}});
        script.add(2, ElectionDeadline{4'000'000'000, 3'000'000'000});
        script.add(2, RoleChanged{Role::candidate, 4, 0, RoleCause::electionTimeout});
        QCOMPARE(script.caption(),
                 std::string("n2 starts an election for term 4: its election timer was triggered manually"));
    }
};

}  // namespace rule_captions_test

using rule_captions_test::TestRuleCaptions;
RAFTARIUM_TEST_CLASS(TestRuleCaptions)
#include "test_rule_captions.moc"
