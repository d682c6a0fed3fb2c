// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/app_watch.h"
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/feed/feed_links.h"
#include "cluster/observe/feed/feed_writer.h"
#include "cluster/observe/feed/sentences.h"
#include "cluster/observe/history.h"
#include "tests/observe/random_telemetry.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QtTest>

#include <map>
#include <set>
#include <utility>

using namespace raftarium;
using namespace raftarium::observe;

namespace {

// n1 (id 1) leads term 3 with n2, n3 following; entry 5 is the last, 4 is committed.
ClusterState threeNodes() {
    ClusterState state;
    for (NodeId id = 1; id <= 3; ++id) {
        FullState full;
        full.name = "n" + std::to_string(id);
        full.incarnation = id;
        full.term = 3;
        full.role = id == 1 ? Role::leader : Role::follower;
        full.leader = 1;
        full.lastIndex = 5;
        full.firstIndex = 1;
        full.commitIndex = 4;
        for (std::uint64_t i = 1; i <= 5; ++i)
            full.tail.push_back({i, 2, 0, parseOldSummary("put x = " + std::to_string(i)), 8, 0});
        full.configuration.voters = {1, 2, 3};
        full.deadline = {5'000, 1'200'000'000, true};
        if (id == 1)
            full.progress = {{2, ProgressState::replicate, 5, 6, 0, false, true},
                             {3, ProgressState::snapshot, 1, 2, 0, false, true},
                             // Never so; what is then told of n3 shall not be told of the leader itself.
                             {1, ProgressState::snapshot, 1, 2, 0, false, true}};
        reduce(state, {static_cast<TimeNs>(id), id, 1, full});
    }
    return state;
}

}  // namespace

struct FeedRow {
    const char* name;
    Event event;
    const char* line;  // "" = nothing is said
    int severity = 0;
};
Q_DECLARE_METATYPE(const FeedRow*)

static const FeedRow kRows[] = {
    {"candidate",
     {9, 2, 1, RoleChanged{Role::candidate, 4, 0, RoleCause::electionTimeout}},
     "n2 starts an election for term 4 after 1200 ms without hearing from a leader",
     1},
    {"candidate asked",
     {9, 2, 1, RoleChanged{Role::candidate, 4, 0, RoleCause::campaignAsked}},
     "n2 starts an election for term 4: it was told to start an election",
     1},
    {"pre-candidate",
     {9, 2, 1, RoleChanged{Role::preCandidate, 3, 0}},
     "Before raising its term, n2 checks whether it could win an election for term 4"},
    {"leader without tally", {9, 2, 1, RoleChanged{Role::leader, 4, 2}}, "n2 becomes leader of term 4", 1},
    {"steps down",
     {9, 1, 1, RoleChanged{Role::follower, 4, 0, RoleCause::higherTerm, 2}},
     "n1 steps down as leader: it saw a higher term in a message from n2",
     1},
    {"follows", {9, 3, 1, RoleChanged{Role::follower, 4, 2}}, "n3 follows n2 in term 4"},
    {"lost leader",
     {9, 3, 1, RoleChanged{Role::follower, 3, 0, RoleCause::forgotLeader}},
     "n3 no longer has a leader in term 3: it was told to forget its leader"},
    {"term seen", {9, 3, 1, TermChanged{4, 3, 2}}, "n3 learns of term 4 from n2"},
    {"own term", {9, 3, 1, TermChanged{4, 3, 3}}, ""},
    {"granted",
     {9, 3, 1, VoteCast{2, 4, false, VoteResult::granted, 2, 5, 2, 5, 2}},
     "n3 votes for n2 in term 4. n2's log ends at term 2, index 5, and n3's log ends at term 2, index 5"},
    {"refused, log",
     {9, 3, 1, VoteCast{1, 4, false, VoteResult::logBehind, 1, 5, 2, 4, 0}},
     "n3 rejects n1 because n1's log ends at term 1, index 5, while n3's log ends at term 2, index 4",
     1},
    {"refused, with equal logs", {9, 3, 1, VoteCast{1, 4, false, VoteResult::logBehind, 2, 4, 2, 4, 0}}, ""},
    {"refused, voted",
     {9, 3, 1, VoteCast{1, 4, false, VoteResult::alreadyVoted, 1, 5, 2, 4, 2}},
     "n3 has already voted for n2 in term 4, so it rejects n1"},
    {"refused, leader",
     {9, 3, 1, VoteCast{2, 3, false, VoteResult::leaderKnown, 1, 5, 2, 4, 0}},
     "n3 rejects n2 because term 3 already has a leader"},
    {"refused, lease",
     {9, 3, 1, VoteCast{2, 4, false, VoteResult::leaderLease, 1, 5, 2, 4, 0}},
     "n3 heard from its leader within the election timeout, so it ignores n2"},
    {"refused, old",
     {9, 3, 1, VoteCast{2, 1, false, VoteResult::oldTerm, 1, 5, 2, 4, 0}},
     "n3 does not vote for n2 because term 1 is out of date"},
    {"pre-vote",
     {9, 3, 1, VoteCast{2, 4, true, VoteResult::granted, 2, 5, 2, 5, 0}},
     "n3 grants n2 a pre-vote for term 4"},
    {"own vote", {9, 3, 1, VoteCast{3, 4, false, VoteResult::granted, 2, 5, 2, 5, 3}}, ""},
    {"lost election",
     {9, 3, 1, VoteTally{4, false, {3}, {1, 2}, 2, TallyResult::lost}},
     "n3 loses the election for term 4, with 1 in favor and 2 against",
     1},
    {"pending tally", {9, 3, 1, VoteTally{4, false, {3}, {}, 2, TallyResult::pending}}, ""},
    {"conflict",
     {9, 3, 1, LogTruncated{5, 5, 2}},
     "n3 drops entry 5 of term 2, which conflicts with the leader's log",
     1},
    {"caught up",
     {9, 1, 1, ProgressChanged{{3, ProgressState::replicate, 5, 6, 0, false, true}}},
     "n3 has caught up with n1, and both logs end at entry 5",
     1},
    {"the leader itself", {9, 1, 1, ProgressChanged{{1, ProgressState::replicate, 5, 6, 0, false, true}}}, ""},
    {"still level", {9, 1, 1, ProgressChanged{{2, ProgressState::replicate, 5, 6, 0, false, true}}}, ""},
    {"commit", {9, 1, 1, CommitAdvanced{5, 2}}, "n1 commits entry 5 (put x = 5), which a majority has stored"},
    {"commit of a follower", {9, 2, 1, CommitAdvanced{5, 2}}, ""},
    {"commit of many", {9, 1, 1, CommitAdvanced{8, 2}}, "n1 commits up to entry 8, which a majority has stored"},
    {"slow disk", {9, 2, 1, WalSynced{5, 2, 10, 1, 250'000'000, 0, 0}}, "n2 waited 250 ms for its disk", 1},
    {"killed", {9, 2, 0, ProcessChanged{ProcessState::stopped, "n2", 0, 9, ""}}, "n2 is killed", 2},
    {"ended", {9, 2, 0, ProcessChanged{ProcessState::stopped, "n2", 0, 11, ""}}, "n2 was terminated by signal 11", 2},
    {"stopped", {9, 2, 0, ProcessChanged{ProcessState::stopped, "n2", 0, 0, ""}}, "n2 is stopped", 1},
    {"ended by itself",
     {9, 2, 0, ProcessChanged{ProcessState::stopped, "n2", 0, 0, "it was removed"}},
     "n2 is down: it was removed",
     1},
    {"failed",
     {9, 2, 0, ProcessChanged{ProcessState::stopped, "n2", 1, 0, "disk full"}},
     "n2 exited with code 1: disk full",
     2},
    {"paused",
     {9, 2, 0, ProcessChanged{ProcessState::paused, "n2", 0, 0, ""}},
     "n2 is frozen, so it neither sends nor receives anything",
     2},
    {"silent",
     {9, 2, 0, StreamEnded{"unix:/run/x/n2: Socket closed"}},
     "n2 stopped sending telemetry, so its current state is unknown",
     2},
    {"cut",
     {9, 2, 1,
      FaultsChanged{
          {{2, 1, true, 0, 0, 0, 0, false}, {2, 3, true, 0, 0, 0, 0, false}, {1, 2, true, 0, 0, 0, 0, false}}}},
     "n1 and n2 can no longer reach each other",
     2},
    {"one way",
     {9, 2, 1, FaultsChanged{{{1, 2, true, 0, 0, 0, 0, false}}}},
     "Messages from n1 no longer reach n2; the other direction still works",
     2},
    {"off",
     {9, 2, 1,
      FaultsChanged{{{2, 1, true, 0, 0, 0, 0, false},
                     {2, 3, true, 0, 0, 0, 0, false},
                     {1, 2, true, 0, 0, 0, 0, false},
                     {3, 2, true, 0, 0, 0, 0, false}}}},
     "Network partitioned: n1, n3 | n2",
     2},
    {"healed", {9, 2, 1, FaultsChanged{}}, ""},
    {"delay",
     {9, 2, 1, FaultsChanged{{{2, 1, false, 30'000'000, 0, 0, 0, false}}}},
     "Messages from n2 to n1 are delayed by 30 ms",
     1},
    {"loss",
     {9, 2, 1, FaultsChanged{{{2, 1, false, 0, 0, 0.25, 0, false}}}},
     "25% of the messages from n2 to n1 are lost",
     1},
    {"lost vote",
     {9, 2, 1, MessageDropped{{{2, 2, 1}, MessageKind::voteRequest, 5, 2, 1}, DropReason::linkCut, false}},
     "n2's vote request to n1 is lost because the link is cut",
     2},
    {"lost heartbeat",
     {9, 1, 1, MessageDropped{{{1, 1, 1}, MessageKind::heartbeat, 8, 1, 2}, DropReason::linkCut, false}},
     ""},
    {"snapshot sent",
     {9, 1, 1, SnapshotProgress{SnapshotPhase::sending, 90, 3, 3, 0, 0}},
     "n1 sends n3 a snapshot taken at entry 90 because the entries that n3 needs have been trimmed",
     1},
    {"snapshot goes on", {9, 1, 1, SnapshotProgress{SnapshotPhase::sending, 90, 3, 3, 0, 1000}}, ""},
    {"lease expired",
     {9, 1, 1, LeaseChanged{LeaseChange::expired, {0x1f, 10, 0, 2}}},
     "Lease 1f expired without being renewed, so n1 starts to revoke it",
     1},
    {"negative lease ID",
     {9, 1, 1, LeaseChanged{LeaseChange::expired, {-0x1f, 10, 0, 2}}},
     "Lease -1f expired without being renewed, so n1 starts to revoke it",
     1},
    {"lease revoked",
     {9, 1, 1, LeaseChanged{LeaseChange::revoked, {0x1f, 10, 0, 2}}},
     "Lease 1f is revoked, so its 2 keys are deleted"},
    {"lease at a follower", {9, 2, 1, LeaseChanged{LeaseChange::expired, {0x1f, 10, 0, 2}}}, ""},
    {"compaction", {9, 1, 1, Compacted{7, true, 12}}, "Compaction up to revision 7 removed 12 rows"},
    {"alarm", {9, 1, 1, AlarmChanged{{2, AlarmType::noSpace}, true}}, "The NOSPACE alarm is raised on n2", 2},
    {"members",
     {9, 1, 1, ConfigurationChanged{{{1, 2, 3}, {4}, {}, {}, false, {{4, "n4", {}, {}, true}}}, 6}},
     "n4 joins as a learner, so it gets the log, but does not vote or count toward a majority",
     1},
    {"stall",
     {9, 2, 1, Holds{false, true, false}},
     "Watcher catch-up is stalled on n2, so unsynced watchers stay unsynced",
     1},
    {"watcher behind",
     {9, 2, 1, WatcherMoved{{1, 1, WatcherGroup::unsynced, "a", "", 7}, WatcherGroup::synced, WatcherCause::queueFull}},
     "n2's watcher for a is unsynced and must catch up from revision 7 because the watcher's queue is full",
     1},
    {"watcher of the past",
     {9, 2, 1, WatcherMoved{{1, 1, WatcherGroup::unsynced, "a", "", 6}, WatcherGroup::none, WatcherCause::created}},
     "n2's watcher for a is unsynced and must catch up from revision 6 because the client asked for past revisions"},
    {"watcher caught up",
     {9, 2, 1, WatcherMoved{{1, 1, WatcherGroup::synced, "a", "", 8}, WatcherGroup::unsynced}},
     "n2's watcher for a is synced at revision 7"},
    {"watcher of the app",
     {9, 2, 1, WatcherMoved{{1, telemetry::kAppWatchMark | 3, WatcherGroup::unsynced, "a", "", 7}, WatcherGroup::none}},
     ""},
    {"request failed",
     {9, 2, 1, ClientRequest{1, RequestPhase::failed, parseOldSummary("put x = 1"), 0, 0, "no leader", 0}},
     "Request to n2 failed (put x = 1): no leader",
     2},
    {"watcher, slow client",
     {9, 2, 1, WatcherMoved{{1, 1, WatcherGroup::victim, "a", "", 7}, WatcherGroup::synced, WatcherCause::queueFull}},
     "n2's watcher for a is blocked by a slow client and moves to the victim group: the watcher's queue is full",
     1},
    {"action",
     {9, 0, 0, ActionTaken{"cluster kill n2", "{}", "app", ActionOutcome::done, ""}},
     "Manual action: cluster kill n2",
     1},
    {"action that failed",
     {9, 0, 0, ActionTaken{"cluster kill n9", "{}", "app", ActionOutcome::failed, "no node n9"}},
     "Manual action failed (cluster kill n9): no node n9",
     2},
    {"lost events",
     {9, 2, 1, Lost{12, false}},
     "12 events from n2 were lost because they arrived faster than Raftarium could read them",
     2},
};

class TestFeed : public QObject {
    Q_OBJECT
private slots:
    void lines_data();
    void lines();
    void tallyIsToldWithTheVotes();
    void whatACandidateGivesUp();
    void membersHaveTheirNames();
    void everyLineFillsItsSentence();
    void placesAreUsedWithoutGaps();
    void valuesAreNotExpandedAgain();
    void oneLineAnAct();
    void aMemberThatJoinsBringsNoNewsOfLinks();
    void headlinesMatter();
};

void TestFeed::lines_data() {
    QTest::addColumn<const FeedRow*>("row");
    for (const auto& row : kRows) QTest::newRow(row.name) << &row;
}

void TestFeed::lines() {
    QFETCH(const FeedRow*, row);
    const auto line = describe(row->event, threeNodes());
    QCOMPARE(line ? line->plain() : std::string(), std::string(row->line));
    if (!line) return;
    QCOMPARE(int(line->severity), row->severity);
    QCOMPARE(line->atNs, row->event.atNs);
    QCOMPARE(line->node, row->event.node);
}

// What a caption keeps: who won, not who lost to it; no command, no count of links.
void TestFeed::headlinesMatter() {
    const auto isOne = [](const Event& event, const ClusterState& state) {
        const auto line = describe(event, state);
        return line && !line->quiet && isHeadline(line->text);
    };
    ClusterState state = threeNodes();
    const Event lost{9, 3, 1, VoteTally{4, false, {3}, {1, 2}, 2, TallyResult::lost}};
    QVERIFY(isOne(lost, state));
    const Event won{8, 2, 2, RoleChanged{Role::leader, 4, 2}};
    QVERIFY(isOne(won, state));
    reduce(state, won);
    QVERIFY(!isOne(lost, state));
    for (const Say say : {Say::leaderElected, Say::killed, Say::divided, Say::committedEntry})
        QVERIFY(isHeadline({templateOf(say), {}}));
    for (const Say say : {Say::actionFailed, Say::linksChanged, Say::refusedVoted, Say::voted})
        QVERIFY(!isHeadline({templateOf(say), {}}));
}

void TestFeed::tallyIsToldWithTheVotes() {
    ClusterState state = threeNodes();
    reduce(state, {8, 2, 2, VoteTally{4, false, {2, 3}, {}, 2, TallyResult::won}});
    const auto line = describe({9, 2, 3, RoleChanged{Role::leader, 4, 2}}, state);
    QVERIFY(line);
    QCOMPARE(line->plain(), std::string("n2 becomes leader of term 4 as soon as it has 2 of 3 votes"));
}

void TestFeed::whatACandidateGivesUp() {
    ClusterState state = threeNodes();
    reduce(state, {5, 2, 2, RoleChanged{Role::candidate, 4, 0, RoleCause::electionTimeout}});
    reduce(state, {6, 2, 3, VoteTally{4, false, {2}, {3}, 2, TallyResult::pending}});
    reduce(state, {7, 2, 4, TermChanged{5, 4, 3}});
    const auto line = describe({7, 2, 5, RoleChanged{Role::follower, 5, 0, RoleCause::higherTerm, 3}}, state);
    QVERIFY(line);
    QCOMPARE(line->plain(), std::string("n2 stops campaigning: it saw a higher term in a message from n3"));
}

void TestFeed::membersHaveTheirNames() {
    ClusterState state = threeNodes();
    constexpr NodeId kFourth = 0x3f2a5b7c9d1e4f60;
    ProcessChanged started;
    started.name = "n4";
    reduce(state, {5, kFourth, 1, started});
    reduce(state, {6, 1, 2, LogAppended{{{6, 3, 0, parseOldSummary("remove 3f2a5b7c9d1e4f60"), 8, 0}}, 6, 6, 3}});
    reduce(state, {7, 1, 3, CommitAdvanced{5, 2}});
    const auto line = describe({8, 1, 4, CommitAdvanced{6, 3}}, state);
    QVERIFY(line);
    QCOMPARE(line->plain(), std::string("n1 commits internal entry 6 (remove n4)"));
}

void TestFeed::everyLineFillsItsSentence() {
    std::map<std::string, std::size_t> places;
    for (int i = 0; i < int(Say::count); ++i)
        places[templateOf(static_cast<Say>(i)).source] = placesOf(static_cast<Say>(i));
    QCOMPARE(places.size(), std::size_t(Say::count));
    base::Rng rng(7);
    ClusterState state;
    std::set<std::string> used;
    const auto check = [&](const Event& event) {
        const auto line = describe(event, state);
        if (!line) return true;
        const auto known = places.find(line->text.pattern.source);
        if (known == places.end() || known->second != line->text.values.size()) return false;
        used.insert(known->first);
        return true;
    };
    for (const auto& event : testing::randomEvents(rng, 40'000)) {
        QVERIFY2(check(event), QByteArray::number(int(event.kind.index())));
        reduce(state, event);
    }
    state = threeNodes();
    for (const FeedRow& row : kRows) QVERIFY2(check(row.event), row.name);
    QVERIFY2(used.size() > 60, QByteArray::number(qulonglong(used.size())));
}

// So that a translation can be checked against them.
void TestFeed::placesAreUsedWithoutGaps() {
    for (int i = 0; i < int(Say::count); ++i) {
        const QString sentence = QString::fromUtf8(templateOf(static_cast<Say>(i)).source);
        QVERIFY(!sentence.isEmpty());
        for (std::size_t place = 0; place < placesOf(static_cast<Say>(i)); ++place)
            QVERIFY2(sentence.contains(QStringLiteral("{%1}").arg(place)), qPrintable(sentence));
    }
}

void TestFeed::valuesAreNotExpandedAgain() {
    const Event event{9, 1, 1, ClientRequest{1, RequestPhase::answered, parseOldSummary("put {2} = {0}"), 0, 7, "", 0}};
    QCOMPARE(describe(event, threeNodes())->plain(), std::string("n1 responds to put {2} = {0} at revision 7"));
}

// Every member reports a change of pace, a partition, a removal.
void TestFeed::oneLineAnAct() {
    History history;
    FeedWriter writer;
    std::vector<std::string> said;
    const auto pass = [&](std::vector<Event> events) {
        history.append(std::move(events),
                       [&](const Event& event, const ClusterState& before) { writer.take(event, before); });
        for (const FeedLine& line : writer.release(FeedWriter::kEver, history.live()))
            if (!line.quiet) said.push_back(line.plain());
        return std::exchange(said, {});
    };
    std::vector<Event> events;
    for (const auto& [id, node] : threeNodes().nodes) {
        FullState full;
        full.name = node.name;
        full.incarnation = id;
        full.configuration = node.configuration;
        full.role = id == 1 ? Role::leader : Role::follower;
        full.leader = 1;
        events.push_back({100, id, 1, full});
    }
    pass(std::move(events));
    const auto ofAll = [](TimeNs at, std::uint64_t sequence, const auto& kind) {
        std::vector<Event> all;
        for (NodeId id = 1; id <= 3; ++id) all.push_back({at + static_cast<TimeNs>(id), id, sequence, kind(id)});
        return all;
    };
    using Said = std::vector<std::string>;
    const Pace pace{100'000'000, 10, 30, true, true};
    QCOMPARE(pass(ofAll(1'000, 2, [&](NodeId) { return PaceChanged{pace}; })),
             (Said{"New pace: heartbeat every 1000 ms, election timeout 3000 to 6000 ms"}));
    // With the pace the supervisor tells each member its faults, though there are none.
    QCOMPARE(pass(ofAll(1'010, 3, [](NodeId) { return FaultsChanged{}; })), Said{});
    const auto cutOff3 = [](NodeId id) {
        FaultsChanged faults;
        for (NodeId other = 1; other <= 3; ++other)
            if (other != id && (id == 3 || other == 3))
                for (const auto& [from, to] : {std::pair(id, other), std::pair(other, id)})
                    faults.links.push_back({from, to, true, 0, 0, 0, 0, false});
        return faults;
    };
    QCOMPARE(pass(ofAll(2'000, 4, cutOff3)), (Said{"Network partitioned: n1, n2 | n3"}));
    QCOMPARE(pass(ofAll(3'000, 5, [](NodeId) { return FaultsChanged{}; })), (Said{"All links are restored"}));
    const auto without3 = [](NodeId) { return ConfigurationChanged{{{2, 1}, {}, {}, {}, false, {}}, 9}; };
    std::vector<Event> removal = ofAll(4'000, 6, without3);
    removal.push_back({4'100, 3, 7, Lifecycle{LifecyclePhase::removed}});
    removal.push_back({4'200, 3, 0, StreamEnded{"Socket closed"}});
    removal.push_back({4'300, 3, 0, ProcessChanged{ProcessState::stopped, "n3", 0, 0, ""}});
    QCOMPARE(pass(std::move(removal)),
             (Said{"n3 is removed from the cluster; the voters are now n1, n2, so the quorum is 2"}));
    QCOMPARE(pass({{5'000, 2, 0, StreamEnded{"Socket closed"}},
                   {5'100, 2, 0, ProcessChanged{ProcessState::stopped, "n2", 0, 9, ""}}}),
             (Said{"n2 is killed"}));
}

// Its links are like those of the others, also while the network is divided.
void TestFeed::aMemberThatJoinsBringsNoNewsOfLinks() {
    ClusterState state = threeNodes();
    state.nodes[4].id = 4;
    state.nodes[4].name = "n4";
    state.configuration.learners = {4};
    const auto links = [](NodeId members, NodeId cutOff) {
        Links all;
        for (NodeId a = 1; a <= members; ++a)
            for (NodeId b = 1; b <= members; ++b)
                if (a != b)
                    all[{a, b}] = {.from = a,
                                   .to = b,
                                   .cut = std::max(a, b) <= 3 && (a == cutOff || b == cutOff),
                                   .delayNs = 600'000'000};
        return all;
    };
    const Event event{9, 4, 1, FaultsChanged{}};
    QVERIFY(tellLinks(event, links(3, 0), links(4, 0), state).empty());
    QVERIFY(tellLinks(event, links(3, 1), links(4, 1), state).empty());
    QCOMPARE(tellLinks(event, {}, links(4, 0), state).size(), std::size_t{1});
}

RAFTARIUM_TEST_CLASS(TestFeed)
#include "test_feed.moc"
