// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/clock.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/timeline_view.h"
#include "tests/observe/random_telemetry.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QtTest>

#include <algorithm>

using namespace raftarium;
using namespace raftarium::observe;

class TestTimelineView : public QObject {
    Q_OBJECT
private slots:
    void termsAndLeaders();
    void aRestoredClusterStartsItsTermsAgain();
    void anIsolatedNodesTermsDoNotEndTheLeaders();
    void lanesFollowTheNode();
    void faultSpans();
    void aRemovedMemberIsNoTrouble();
    void actionsAreMarks();
    void spansAreGaplessOnAnything();
    void syncsAreThinnedNotCrashes();
    void whatClientsFelt();
    void quietTimeIsKnown();
};

void TestTimelineView::termsAndLeaders() {
    TimelineView view;
    view.add({10, 1, 1, TermChanged{2, 1, 1}});
    view.add({20, 1, 2, RoleChanged{Role::leader, 2, 1}});
    view.add({25, 2, 1, RoleChanged{Role::follower, 2, 1}});
    view.add({30, 1, 0, ProcessChanged{ProcessState::stopped, "n1", 0, 9, ""}});
    view.add({40, 2, 2, TermChanged{3, 2, 2}});
    view.add({50, 2, 3, RoleChanged{Role::leader, 3, 2}});
    const auto& terms = view.terms();
    QCOMPARE(terms.size(), 5U);
    const TermSpan expected[] = {{10, 20, 2, 0}, {20, 30, 2, 1}, {30, 40, 2, 0}, {40, 50, 3, 0}, {50, 0, 3, 2}};
    for (std::size_t i = 0; i < 5; ++i) {
        QCOMPARE(terms[i].fromNs, expected[i].fromNs);
        QCOMPARE(terms[i].toNs, expected[i].toNs);
        QCOMPARE(terms[i].term, expected[i].term);
        QCOMPARE(terms[i].leader, expected[i].leader);
    }
}

void TestTimelineView::aRestoredClusterStartsItsTermsAgain() {
    TimelineView view;
    view.add({10, 1, 1, RoleChanged{Role::leader, 7, 1}});
    view.add({20, 1, 0, ProcessChanged{ProcessState::stopped, "n1", 0, 9, ""}});
    view.add({30, 0, 0, ActionTaken{"wipe *", R"({"action":"wipeNode","node":"*"})", "app", ActionOutcome::done, ""}});
    view.add({40, 0, 0, ActionTaken{"restore", R"({"action":"restoreCluster"})", "app", ActionOutcome::done, ""}});
    view.add({50, 2, 1, RoleChanged{Role::leader, 2, 2}});
    QCOMPARE(view.resets(), std::vector<TimeNs>{40});
    QCOMPARE(view.terms().back().term, 2U);
    QCOMPARE(view.terms().back().leader, 2U);
}

void TestTimelineView::anIsolatedNodesTermsDoNotEndTheLeaders() {
    TimelineView view;
    const auto cut = [](NodeId from, NodeId to) { return LinkFaults{from, to, true, 0, 0, 0, 0, false}; };
    for (NodeId id = 1; id <= 3; ++id)
        view.add({10, id, 1, RoleChanged{id == 1 ? Role::leader : Role::follower, 2, 1}});
    for (NodeId id = 1; id <= 2; ++id) view.add({20, id, 2, FaultsChanged{{cut(id, 3)}}});
    view.add({20, 3, 2, FaultsChanged{{cut(3, 1), cut(3, 2)}}});
    view.add({30, 3, 3, TermChanged{7, 2, 3}});
    view.add({30, 3, 4, RoleChanged{Role::candidate, 7, 0}});
    QCOMPARE(view.terms().size(), 1U);
    view.add({40, 2, 3, RoleChanged{Role::leader, 3, 2}});
    QCOMPARE(view.terms().back().leader, 2U);
    view.add({50, 2, 4, TermChanged{7, 3, 3}});
    QCOMPARE(view.terms().back().term, 7U);
}

void TestTimelineView::lanesFollowTheNode() {
    TimelineView view;
    view.add({1, 1, 1, RoleChanged{Role::candidate, 2, 0}});
    view.add({2, 1, 2, RoleChanged{Role::leader, 2, 1}});
    view.add({3, 1, 3, WalSynced{}});
    view.add({4, 1, 0, ProcessChanged{ProcessState::paused, "n1", 0, 0, ""}});
    view.add({5, 1, 0, ProcessChanged{ProcessState::stopped, "n1", 0, 9, ""}});
    view.add({6, 1, 0, StreamEnded{"gone"}});
    // How a node is when first heard of is no crash.
    view.add({1, 2, 0, ProcessChanged{ProcessState::stopped, "n2", 0, 0, ""}});
    QCOMPARE(view.lanes().at(2).size(), 1U);
    QCOMPARE(int(view.lanes().at(2)[0].process), int(ProcessState::stopped));
    QVERIFY(!view.ticks().contains(2));
    view.add({2, 2, 0, ProcessChanged{ProcessState::running, "n2", 0, 0, ""}});
    view.add({3, 2, 0, ProcessChanged{ProcessState::stopped, "n2", 0, 9, ""}});
    QCOMPARE(int(view.ticks().at(2).back().kind), int(TickKind::crash));
    QCOMPARE(view.signs().back().atNs, view.ticks().at(2).back().atNs);
    const auto& lane = view.lanes().at(1);
    QCOMPARE(lane.size(), 5U);
    QCOMPARE(int(lane[0].role), int(Role::candidate));
    QCOMPARE(int(lane[1].role), int(Role::leader));
    QCOMPARE(int(lane[2].process), int(ProcessState::paused));
    QCOMPARE(int(lane[3].process), int(ProcessState::stopped));
    QVERIFY(!lane[4].known);
    const auto& ticks = view.ticks().at(1);
    QCOMPARE(ticks.size(), 3U);
    QCOMPARE(int(ticks[0].kind), int(TickKind::election));
    QCOMPARE(int(ticks[1].kind), int(TickKind::fsync));
    QCOMPARE(int(ticks[2].kind), int(TickKind::crash));
}

void TestTimelineView::faultSpans() {
    TimelineView view;
    const FaultsChanged cut{{{1, 2, true, 0, 0, 0, 0, false}}}, slow{{{1, 2, false, 5, 0, 0, 0, false}}};
    view.add({1, 1, 1, slow});
    QVERIFY(view.faults().empty());
    view.add({2, 1, 2, cut});
    view.add({3, 2, 1, cut});
    view.add({4, 1, 3, slow});
    QCOMPARE(view.faults().size(), 1U);
    QCOMPARE(view.faults()[0].toNs, 0);
    view.add({5, 2, 2, FaultsChanged{}});
    QCOMPARE(view.troubles().size(), 1U);
    QCOMPARE(view.troubles()[0].toNs, 5);
    QCOMPARE(view.faults()[0].fromNs, 2);
    QCOMPARE(view.faults()[0].toNs, 5);
}

void TestTimelineView::aRemovedMemberIsNoTrouble() {
    const auto changed = [](NodeId count, std::uint64_t index) {
        ConfigurationChanged change{{}, index};
        for (NodeId id = 1; id <= count; ++id) change.configuration.members.emplace_back().id = id;
        return change;
    };
    const ProcessChanged stopped{ProcessState::stopped, "", 0, 9, ""};
    TimelineView view;
    for (NodeId id = 1; id <= 4; ++id) view.add({1, id, 1, changed(4, 4)});
    view.add({2, 4, 0, stopped});
    view.add({3, 1, 2, changed(3, 5)});
    view.add({4, 1, 3, changed(2, 6)});
    view.add({5, 3, 0, stopped});
    QCOMPARE(view.troubles().size(), 1U);
    QCOMPARE(view.troubles()[0].toNs, 3);
    view.add({6, 2, 2, changed(1, 1)});  // n2 replays its log
    view.add({7, 2, 0, stopped});
    QCOMPARE(view.troubles().size(), 2U);
}

// In the order of time, also those that arrive late; no lane for what is about no node.
void TestTimelineView::actionsAreMarks() {
    TimelineView view;
    const auto action = [](const char* line, telemetry::ActionOutcome outcome) {
        return ActionTaken{line, "{}", "app", outcome, outcome == telemetry::ActionOutcome::failed ? "no" : ""};
    };
    view.add({30, 0, 0, action("heal", telemetry::ActionOutcome::done)});
    view.add({10, 1, 0, action("kill n1", telemetry::ActionOutcome::failed)});
    QCOMPARE(view.actions().size(), 2U);
    QCOMPARE(view.actions()[0].line, std::string("kill n1"));
    QCOMPARE(view.actions()[0].atNs, 10);
    QVERIFY(view.actions()[0].failed);
    QVERIFY(!view.actions()[1].failed);
    QVERIFY(view.lanes().empty());
    ClusterState state;
    reduce(state, {30, 0, 0, action("heal", telemetry::ActionOutcome::done)});
    QVERIFY(state.nodes.empty());
    QCOMPARE(state.nowNs, 30);
}

void TestTimelineView::spansAreGaplessOnAnything() {
    base::Rng rng(3);
    for (const auto& events : {testing::synthesize({}), testing::randomEvents(rng, 20'000)}) {
        TimelineView view;
        for (const auto& event : events) view.add(event);
        QVERIFY(!view.terms().empty());
        for (std::size_t i = 1; i < view.terms().size(); ++i) {
            QCOMPARE(view.terms()[i].fromNs, view.terms()[i - 1].toNs);
            QVERIFY(view.terms()[i].term >= view.terms()[i - 1].term);
        }
        for (const auto& [node, spans] : view.lanes())
            for (std::size_t i = 1; i < spans.size(); ++i) QCOMPARE(spans[i].fromNs, spans[i - 1].toNs);
        for (const auto& [node, ticks] : view.ticks())
            QVERIFY(std::is_sorted(ticks.begin(), ticks.end(),
                                   [](const Tick& a, const Tick& b) { return a.atNs < b.atNs; }));
    }
}

void TestTimelineView::syncsAreThinnedNotCrashes() {
    TimelineView view;
    view.add({1, 1, 0, ProcessChanged{ProcessState::running, "n1", 0, 0, ""}});
    for (TimeNs at = 2; at < 300'000; ++at) {
        view.add({at, 1, static_cast<std::uint64_t>(at), WalSynced{}});
        if (at % 50'000 == 0) {
            view.add({at, 1, 0, ProcessChanged{ProcessState::stopped, "n1", 0, 9, ""}});
            view.add({at, 1, 0, ProcessChanged{ProcessState::running, "n1", 0, 0, ""}});
        }
    }
    const auto& ticks = view.ticks().at(1);
    QVERIFY(ticks.size() <= TimelineView::kTicksMax);
    QCOMPARE(std::count_if(ticks.begin(), ticks.end(), [](const Tick& tick) { return tick.kind == TickKind::crash; }),
             5);
    QCOMPARE(ticks.back().atNs, 299'999);
}

void TestTimelineView::whatClientsFelt() {
    constexpr TimeNs kMs = 1'000'000;
    const auto call = [](std::uint64_t id, RequestPhase phase) {
        ClientRequest request;
        request.requestId = id;
        request.phase = phase;
        return request;
    };
    TimelineView view;
    view.add({1000 * kMs, 1, 1, call(1, RequestPhase::received)});
    view.add({1005 * kMs, 2, 1, call(1, RequestPhase::proposed)});
    view.add({1010 * kMs, 1, 2, call(1, RequestPhase::answered)});
    view.add({1020 * kMs, 1, 3, call(2, RequestPhase::received)});
    QCOMPARE(view.clients().waitingSinceNs(), 1020 * kMs);
    view.add({1520 * kMs, 1, 4, call(2, RequestPhase::failed)});
    QCOMPARE(view.clients().waitingSinceNs(), 0);
    const auto& columns = view.clients().columns();
    QCOMPARE(columns.size(), 6U);
    QCOMPARE(columns[0].answered, 1U);
    QCOMPARE(columns[0].slowestNs, 10 * kMs);
    for (std::size_t i = 1; i < 5; ++i) QCOMPARE(columns[i].waiting, 1U);
    QCOMPARE(columns[5].failed, 1U);
    // An hour of a call a second: none is lost, the slots get wider.
    for (std::uint64_t i = 0; i < 3600; ++i) {
        const TimeNs at = 2000 * kMs + static_cast<TimeNs>(i) * 1000 * kMs;
        view.add({at, 1, 10 + 2 * i, call(10 + i, RequestPhase::received)});
        view.add({at + kMs, 1, 11 + 2 * i, call(10 + i, RequestPhase::answered)});
    }
    QVERIFY(columns.size() <= ClientLane::kSlotsMax);
    std::uint32_t answered = 0;
    for (const auto& slot : columns) answered += slot.answered;
    QCOMPARE(answered, 3601U);
}

void TestTimelineView::quietTimeIsKnown() {
    TimelineView view;
    for (const TimeNs second : {1, 2, 3, 30, 31}) {
        view.add({second * base::kSecond, 1, static_cast<std::uint64_t>(second),
                  CommitAdvanced{static_cast<std::uint64_t>(second), 1}});
        view.add({second * base::kSecond + 1, 1, static_cast<std::uint64_t>(second), MessageSent{}});
    }
    view.add({15 * base::kSecond, 1, 9, MessageSent{}});  // a heartbeat is no activity
    const auto& busy = view.activity().busy();
    QCOMPARE(busy.size(), 2U);
    QCOMPARE(busy[0].toNs, 3 * base::kSecond);
    QCOMPARE(busy[1].fromNs, 30 * base::kSecond);
    QCOMPARE(view.activity().commits().size(), 5U);
    QCOMPARE(view.activity().commits().back().index, 31U);
}

RAFTARIUM_TEST_CLASS(TestTimelineView)
#include "test_timeline_view.moc"
