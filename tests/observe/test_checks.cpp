// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The safety checks on telemetry made by hand: each property is seen to break, by its rule and with two facts; a sound
// cluster keeps them all; what is missing is said.
#include "cluster/common/base/clock.h"
#include "cluster/common/base/rng.h"
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/observe/checks/light_history.h"
#include "cluster/observe/cluster_state.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::observe;

namespace {

// Members 1, 2 and 3, each with a full state at the beginning.
class Telling {
public:
    Telling() {
        for (NodeId node = 1; node <= 3; ++node) {
            FullState full;
            full.name = "n" + std::to_string(node);
            full.clusterId = 7;
            full.incarnation = node;
            full.configuration.voters = {1, 2, 3};
            full.firstIndex = 1;
            tell(node, Shared<FullState>(full));
        }
    }
    void tell(NodeId node, EventKind kind) {
        m_now += base::kMillisecond;
        checker.add({m_now, node, ++m_sequence[node], std::move(kind)});
    }
    void lead(NodeId node, std::uint64_t term) {
        tell(node, RoleChanged{Role::leader, term, node, RoleCause::voteWon, 0});
    }
    void append(NodeId node, std::uint64_t index, std::uint64_t term, const std::string& text = "put") {
        LogAppended appended;
        appended.entries = {{index, term, 0, parseOldSummary(text), 3, index, {}}};
        appended.firstIndex = appended.lastIndex = index;
        appended.lastTerm = term;
        tell(node, appended);
    }
    void commit(NodeId node, std::uint64_t index, std::uint64_t term) { tell(node, CommitAdvanced{index, term}); }
    // Entry `index` on members 1 and 2, committed by the first, which leads.
    void replicate(std::uint64_t index, std::uint64_t term) {
        append(1, index, term);
        append(2, index, term);
        acknowledge(index);
        commit(1, index, term);
        commit(2, index, term);
    }
    // Node 1, the leader, learns that it and node 2 have stored the log up to `index`.
    void acknowledge(std::uint64_t index) {
        for (const NodeId peer : {1, 2}) tell(1, ProgressChanged{{peer, ProgressState::replicate, index, index + 1}});
    }
    void heartbeat(std::uint64_t term) {
        MessageSent sent;
        sent.message.kind = MessageKind::heartbeat;
        sent.message.from = 1;
        sent.message.to = 2;
        sent.message.term = term;
        tell(1, sent);
    }
    void pass(TimeNs time) { m_now += time; }
    TimeNs now() const { return m_now; }

    // Empty if the light of `property` alone is red.
    std::string problem(Property property, const std::string& rule) const {
        if (!checker.violation()) return "nothing was seen";
        const Violation& found = *checker.violation();
        if (found.rule.english() != rule) return found.rule.english();
        if (found.earlier.event.atNs > found.later.event.atNs) return "the facts are in the wrong order";
        if (found.earlier.text.english().find('{') != std::string::npos) return found.earlier.text.english();
        if (found.later.text.english().find('{') != std::string::npos) return found.later.text.english();
        for (std::size_t one = 0; one < kPropertyCount; ++one)
            if ((checker.light(static_cast<Property>(one)).state == LightState::broken) !=
                (static_cast<Property>(one) == property))
                return "the wrong light is red";
        return {};
    }

    Checker checker;

private:
    TimeNs m_now = 1'000 * base::kMillisecond;
    std::map<NodeId, std::uint64_t> m_sequence;
};

#define BREAKS(telling, property, rule) QCOMPARE((telling).problem(Property::property, rule), std::string())

}  // namespace

class TestChecks : public QObject {
    Q_OBJECT
private slots:
    void aSoundClusterKeepsAll() {
        testing::SyntheticOptions options;
        options.durationNs = 40'000 * base::kMillisecond;
        Checker checker;
        for (const Event& event : testing::synthesize(options)) checker.add(event);
        if (const auto& violation = checker.violation())
            QFAIL((violation->rule.english() + " " + violation->earlier.text.english() + " " +
                   violation->later.text.english())
                      .c_str());
        for (std::size_t one = 0; one < kPropertyCount; ++one) {
            const Light light = checker.light(static_cast<Property>(one));
            QVERIFY2(light.state == LightState::kept, light.text.english().c_str());
        }
    }

    void nothingIsGreenAtFirst() {
        const Checker checker;
        for (std::size_t one = 0; one < kPropertyCount; ++one) {
            const Light light = checker.light(static_cast<Property>(one));
            QVERIFY(light.state == LightState::unknown);
            QVERIFY(!light.text.english().empty());
        }
    }

    void electionSafety() {
        Telling leaders;
        leaders.lead(1, 2);
        leaders.lead(3, 3);
        QVERIFY(!leaders.checker.violation());
        leaders.lead(2, 3);
        BREAKS(leaders, electionSafety, "A term has at most one leader.");
        QCOMPARE(leaders.checker.violation()->earlier.text.english(), std::string("n3 is the leader in term 3."));
        QCOMPARE(leaders.checker.violation()->later.event.node, NodeId{2});

        Telling votes;
        const auto vote = [&](NodeId candidate, std::uint64_t term, bool preVote) {
            MessageSent sent;
            sent.message.kind = MessageKind::voteGranted;
            sent.message.from = 1;
            sent.message.to = candidate;
            sent.message.term = term;
            sent.message.preVote = preVote;
            votes.tell(1, sent);
        };
        vote(2, 5, false);
        vote(3, 5, true);
        vote(3, 6, false);
        vote(3, 6, false);
        QVERIFY(!votes.checker.violation());
        vote(2, 6, false);
        BREAKS(votes, electionSafety, "A node votes for at most one candidate per term.");
    }

    void leaderAppendOnly() {
        Telling telling;
        telling.append(1, 1, 1);
        telling.append(1, 2, 1);
        telling.tell(1, LogTruncated{2, 2, 1});  // as a follower it may
        telling.append(1, 2, 2);
        telling.lead(1, 3);
        telling.append(1, 3, 3);
        QVERIFY(!telling.checker.violation());
        telling.tell(1, LogTruncated{2, 3, 2});
        BREAKS(telling, leaderAppendOnly, "A leader only appends to its log. It never removes or replaces an entry.");
    }

    void logMatching() {
        const char* rule =
            "If two logs have an entry with the same index and term, the logs are identical up to that entry.";
        Telling before;
        before.append(1, 1, 1);
        before.append(1, 2, 2);
        before.append(1, 3, 3);
        before.append(2, 1, 1);
        before.append(2, 2, 1);
        QVERIFY(!before.checker.violation());
        before.append(2, 3, 3);
        BREAKS(before, logMatching, rule);

        Telling content;
        content.append(1, 1, 1, "put a = 1");
        content.append(2, 1, 1, "put a = 2");
        BREAKS(content, logMatching, rule);

        // An opened situation has other ports than its recording.
        Telling moved;
        moved.append(1, 1, 1, "add n4 http://127.0.0.1:21000");
        moved.append(2, 1, 1, "add n4 http://127.0.0.1:22000");
        QVERIFY(!moved.checker.violation());
        moved.append(3, 1, 1, "add n5 http://127.0.0.1:21000");
        BREAKS(moved, logMatching, rule);
    }

    void leaderCompleteness() {
        Telling missing;
        missing.lead(1, 1);
        missing.replicate(1, 1);
        missing.replicate(2, 1);
        missing.lead(2, 2);
        QVERIFY(!missing.checker.violation());
        missing.append(3, 1, 1);
        missing.lead(3, 4);
        BREAKS(missing, leaderCompleteness,
               "Once an entry is committed, every later leader has that entry in its log.");

        // The commit is heard of only after the election.
        Telling late;
        late.lead(1, 1);
        late.append(1, 1, 1);
        late.append(2, 1, 1);
        late.lead(3, 2);
        QVERIFY(!late.checker.violation());
        late.commit(1, 1, 1);
        BREAKS(late, leaderCompleteness, "Once an entry is committed, every later leader has that entry in its log.");

        Telling older;
        older.tell(1, VoteCast{2, 5, false, VoteResult::granted, 3, 9, 4, 1, 2});
        BREAKS(older, leaderCompleteness,
               "A node votes for a candidate only if the candidate’s log is at least as up to date as the node’s own "
               "log.");

        Telling counting;
        counting.append(1, 1, 1);
        counting.lead(1, 3);
        counting.commit(1, 1, 1);
        BREAKS(counting, leaderCompleteness,
               "A leader commits entries from earlier terms only by committing an entry from its own term.");

        Telling alone;
        alone.lead(1, 1);
        alone.append(1, 1, 1);
        for (const NodeId peer : {1, 2, 3})
            alone.tell(1, ProgressChanged{{peer, ProgressState::replicate, peer == 1 ? 1U : 0U, 1}});
        alone.commit(1, 1, 1);
        alone.tell(1, BackendSaved{});
        QVERIFY(!alone.checker.violation());
        alone.tell(1, MessageReceived{});
        BREAKS(alone, leaderCompleteness, "An entry is committed once a majority of the voters has stored it.");
    }

    // A recording can have the events of one entry after those of the next.
    void olderProgressDoesNotReplaceNewer() {
        Telling telling;
        telling.lead(1, 1);
        telling.append(1, 1, 1);
        telling.append(1, 2, 1);
        for (const std::uint64_t index : {2U, 1U}) {
            telling.acknowledge(index);
            telling.commit(1, index, 1);
        }
        telling.pass(base::kSecond);
        telling.heartbeat(1);
        QVERIFY(!telling.checker.violation());
    }

    // Node 1 commits alone, which is right if the lost events made it the only voter.
    void theVotersAreUnknownAfterLostEvents() {
        for (const bool isSampled : {true, false}) {
            Telling telling;
            telling.tell(1, Lost{12, isSampled});
            telling.lead(1, 1);
            telling.append(1, 1, 1);
            for (const NodeId peer : {1, 2, 3})
                telling.tell(1, ProgressChanged{{peer, ProgressState::replicate, peer == 1 ? 1U : 0U, 1}});
            telling.commit(1, 1, 1);
            telling.heartbeat(1);
            QCOMPARE(telling.checker.violation().has_value(), isSampled);  // sampling never drops a membership change
        }
    }

    // The same events get the same verdict at the same event, however much cluster time passes between them.
    void theMajorityCheckDoesNotDependOnTime() {
        constexpr std::uint64_t kEntries = 10;
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            base::Rng rng(seed);
            Telling telling;
            const std::uint64_t maxPauseNs = std::uint64_t{1} << seed;
            const auto pause = [&] { telling.pass(static_cast<TimeNs>(rng.below(maxPauseNs))); };
            telling.lead(1, 1);
            for (std::uint64_t index = 1; index <= kEntries; ++index) {
                const bool hasMajority = index < kEntries;
                const bool isReportedLate = rng.chance(0.5);  // as in older recordings of a node under load
                telling.append(1, index, 1);
                if (hasMajority && !isReportedLate) telling.acknowledge(index);
                telling.commit(1, index, 1);
                pause();
                telling.tell(1, Applied{index, index, 0});
                if (hasMajority && isReportedLate) telling.acknowledge(index);
                pause();
                if (hasMajority && rng.chance(0.5)) telling.heartbeat(1);
                QVERIFY2(!telling.checker.violation(), qPrintable(QString("seed %1").arg(seed)));
            }
            telling.heartbeat(1);
            BREAKS(telling, leaderCompleteness, "An entry is committed once a majority of the voters has stored it.");
        }
    }

    void stateMachineSafety() {
        Telling other;
        other.lead(1, 1);
        other.replicate(1, 1);
        other.append(3, 1, 2);
        other.commit(3, 1, 2);
        BREAKS(other, stateMachineSafety,
               "Only one entry is ever committed at a given index, and every node applies that entry.");

        Telling early;
        early.lead(1, 1);
        early.replicate(1, 1);
        early.append(1, 2, 1);
        early.tell(1, Applied{1, 1, 2});
        QVERIFY(!early.checker.violation());
        early.tell(1, Applied{2, 2, 3});
        BREAKS(early, stateMachineSafety, "A node applies only committed entries.");

        Telling stores;
        stores.lead(1, 1);
        for (std::uint64_t index = 1; index <= 3; ++index) stores.replicate(index, 1);
        for (const NodeId node : {1, 2})
            for (std::uint64_t index = 1; index <= 2; ++index)
                stores.tell(node, Applied{index, index, static_cast<std::int64_t>(index) + 1});
        QVERIFY(!stores.checker.violation());
        stores.tell(1, Applied{3, 3, 4});
        stores.tell(2, Applied{3, 3, 5});
        BREAKS(stores, stateMachineSafety, "Nodes that have applied the same entries have identical stores.");
    }

    void linearizability() {
        Telling telling;
        const auto put = [&](NodeId node, std::uint64_t id, std::int64_t revision) {
            ClientRequest request;
            request.requestId = id;
            request.operation = parseOldSummary("put x = " + std::to_string(id));
            telling.tell(node, request);
            KeyChanged change;
            change.main = revision;
            change.key = base::Bytes("x");
            change.requestId = id;
            telling.tell(1, change);
            request.phase = RequestPhase::answered;
            request.revision = revision;
            telling.tell(node, request);
        };
        put(1, 1, 2);
        const TimeNs between = telling.now();
        put(2, 2, 3);
        telling.tell(3, ReadServed{between, base::Bytes("x"), 2, 2});  // asked before the second write: it may
        QVERIFY(!telling.checker.violation());
        QVERIFY(telling.checker.light(Property::linearizability).state == LightState::kept);
        telling.tell(3, ReadServed{telling.now(), base::Bytes("x"), 2, 2});
        BREAKS(telling, linearizability,
               "Each response reflects every request that completed before the corresponding request was sent.");
    }

    // The store is new enough, but it has lost the last change of the key.
    void aLostWrite() {
        Telling telling;
        for (std::int64_t revision = 2; revision <= 3; ++revision) {
            KeyChanged change;
            change.main = revision;
            change.key = base::Bytes("x");
            telling.tell(1, change);
        }
        telling.pass(base::kMillisecond);
        telling.tell(2, ReadServed{telling.now(), base::Bytes("x"), 2, 9});
        telling.pass(3'000 * base::kMillisecond);
        telling.tell(1, Compacted{});
        BREAKS(telling, linearizability,
               "The requests for a key can be put in a single order that is consistent with every response.");
    }

    // Node 2 responds that x does not exist. If its store is at revision 3, it may have got a deletion in a snapshot,
    // and the stream that reports the deletion may be late by any amount of cluster time.
    void aMissingKeyIsJudgedOnlyIfAllChangesAreKnown() {
        for (const std::int64_t storeRevision : {2, 3}) {
            Telling telling;
            KeyChanged put;
            put.main = 2;
            put.key = base::Bytes("x");
            telling.tell(1, put);
            telling.pass(60 * base::kSecond);
            telling.tell(2, Compacted{});
            telling.tell(2, ReadServed{telling.now(), base::Bytes("x"), 0, storeRevision});
            telling.pass(60 * base::kSecond);
            telling.tell(2, Compacted{});
            QCOMPARE(telling.checker.violation().has_value(), storeRevision == 2);
        }
    }

    void whatIsMissingIsSaid() {
        Telling telling;
        telling.lead(1, 1);
        telling.replicate(1, 1);
        const auto state = [&] { return telling.checker.light(Property::logMatching).state; };
        QVERIFY(state() == LightState::kept);
        telling.tell(2, Lost{12, false});
        telling.pass(2'000 * base::kMillisecond);
        telling.tell(1, Compacted{});
        QVERIFY(state() == LightState::unknown);
        QVERIFY(telling.checker.light(Property::logMatching).text.english().find("n2") != std::string::npos);
        telling.append(2, 5, 1);
        QVERIFY(state() == LightState::kept);
    }

    // Where the data of the only member was deleted, its log begins anew, and proves nothing.
    void aWipedClusterBeginsAnew() {
        Telling telling;
        telling.lead(1, 1);
        telling.append(1, 1, 1, "put a = 1");
        telling.tell(1, WalSynced{1, 1, 10, 1});
        FullState fresh;
        fresh.clusterId = 7;
        fresh.incarnation = 99;
        telling.tell(1, Shared<FullState>(fresh));
        telling.append(1, 1, 1, "put a = 2");
        telling.lead(1, 1);
        QVERIFY(!telling.checker.violation());
    }

    // What the lights say of an instant is what they said then; and after a red one the checks go on when asked.
    void theLightsOfAnInstant() {
        Telling telling;
        ClusterState state;
        LightHistory past;
        const auto lead = [&](NodeId node, std::uint64_t term) {
            telling.pass(1'000 * base::kMillisecond);
            telling.lead(node, term);
            past.add(telling.now(), telling.checker);
        };
        const auto election = [&past](TimeNs at) { return (*past.at(at))[0].state; };
        lead(1, 2);
        const TimeNs kept = telling.now();
        lead(2, 2);
        const TimeNs broken = telling.now();
        QVERIFY(!past.at(kept - 1));
        QVERIFY(election(kept) == LightState::kept);
        QVERIFY(election(broken - 1) == LightState::kept);
        QVERIFY(election(broken) == LightState::broken);

        for (const NodeId id : {1, 2, 3}) {
            NodeState& node = state.nodes[id];
            node.id = id;
            node.known = true;
            node.term = 3;
            node.configuration.voters = {1, 2, 3};
        }
        telling.checker.beginAt(state);
        QVERIFY(!telling.checker.violation());
        lead(1, 4);
        QVERIFY(election(telling.now()) == LightState::kept);
        QVERIFY(election(broken) == LightState::broken);
        telling.lead(3, 4);
        QVERIFY(telling.checker.violation());
    }
};

RAFTARIUM_TEST_CLASS(TestChecks)
#include "test_checks.moc"
