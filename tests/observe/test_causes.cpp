// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What led to an event and what came of it, on a model cluster whose whole course is known.
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/causes/causal_graph.h"
#include "cluster/observe/causes/put_trail.h"
#include "cluster/observe/causes/why.h"
#include "cluster/observe/causes/write_times.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QtTest>

#include <algorithm>
#include <string>

using namespace raftarium;
using namespace raftarium::observe;

namespace {

constexpr TimeNs kSecond = 1'000'000'000;
const testing::SyntheticOptions kModel;

template <typename Kind>
const Event* firstOf(const std::vector<Event>& events, TimeNs after,
                     const std::function<bool(const Event&, const Kind&)>& fits) {
    for (const Event& event : events) {
        const auto* kind = std::get_if<Kind>(&event.kind);
        if (kind && event.atNs >= after && fits(event, *kind)) return &event;
    }
    return nullptr;
}

std::string textOf(const Why& why) {
    std::string text = why.answer.english() + "\n";
    for (const WhyStep& step : why.steps) text += "  " + step.line.plain() + " [" + step.fact.english() + "]\n";
    return text;
}

}  // namespace

class TestCauses : public QObject {
    Q_OBJECT
private slots:
    void initTestCase();
    void aCommitFollowsFromAMajority();
    void aMessageFollowsFromItsSending();
    void whatIsLostIsSaid();
    void onlyABoundedStretchIsRead();
    void onePutSixInstants();
    void oneWriteUnderAllItsNames();
    void oldWritesAreFoundByTheirTime();
    void whyALeaderLeads();
    void whyAnEntryIsNotCommitted();
    void whyAReplacedEntryNeverIs();
    void whyAMessageWasLost();

private:
    std::vector<Event> m_events;
    History m_history;
    std::vector<NodeId> m_voters;
};

void TestCauses::initTestCase() {
    m_events = testing::synthesize(kModel);
    m_voters = testing::syntheticIds(kModel);
    m_history.append(m_events);
}

void TestCauses::aCommitFollowsFromAMajority() {
    const Event* commit =
        firstOf<CommitAdvanced>(m_events, kModel.startNs + 4 * kSecond, [&](const Event& event, const auto&) {
            return m_history.stateBefore(m_history.positionAt(event.atNs)).leader == event.node;
        });
    QVERIFY(commit);
    const CausalGraph graph(m_history, commit->atNs, m_voters);
    const auto chosen = graph.find(refOf(*commit));
    QCOMPARE(chosen.size(), std::size_t{1});
    // Three of five: acknowledgements that arrived, and perhaps the leader's own disk.
    const auto causes = graph.causesOf(chosen.front());
    QCOMPARE(causes.size(), std::size_t{3});
    for (const auto place : causes) {
        const Event& cause = graph.event(place);
        const auto* received = std::get_if<MessageReceived>(&cause.kind);
        QVERIFY(std::holds_alternative<WalSynced>(cause.kind) ||
                (received && received->message.kind == MessageKind::appendAck));
        QVERIFY(cause.atNs <= commit->atNs);
    }
    const Causality all = graph.around(chosen);
    QVERIFY(!all.incomplete);
    const auto has = [&](auto kind, Side side) {
        return std::any_of(all.events.begin(), all.events.end(), [&](const auto& one) {
            const auto found = graph.find(one.first);
            return one.second == side && std::holds_alternative<decltype(kind)>(graph.event(found.front()).kind);
        });
    };
    QVERIFY(has(ClientRequest{}, Side::cause));
    QVERIFY(has(LogAppended{}, Side::cause));
    QVERIFY(has(Applied{}, Side::effect));
    QVERIFY(!has(ElectionDeadline{}, Side::cause));
}

void TestCauses::aMessageFollowsFromItsSending() {
    const Event* received =
        firstOf<MessageReceived>(m_events, kModel.startNs + 4 * kSecond,
                                 [](const Event&, const auto& one) { return one.message.kind == MessageKind::append; });
    QVERIFY(received);
    const MessageKey key = std::get<MessageReceived>(received->kind).message.key;
    const Causality both = causalityOf(m_history, key, received->atNs, m_voters);
    QVERIFY(both.messages.count(key) == 1 && both.messages.at(key) == Side::chosen);
    QVERIFY(both.causes > 0 && both.effects > 0);
}

void TestCauses::whatIsLostIsSaid() {
    History lossy;
    std::vector<Event> some;
    for (const Event& event : m_events)
        if (!std::holds_alternative<MessageSent>(event.kind)) some.push_back(event);
    lossy.append(std::move(some));
    const Event* received =
        firstOf<MessageReceived>(m_events, kModel.startNs + 4 * kSecond, [](const auto&, const auto&) { return true; });
    QVERIFY(causalityOf(lossy, refOf(*received), 0, m_voters).incomplete);
}

void TestCauses::onlyABoundedStretchIsRead() {
    History history;
    std::vector<Event> many;
    for (std::uint64_t i = 1; i <= 400'000; ++i)
        many.push_back({static_cast<TimeNs>(i * 1000), 1, i, CommitAdvanced{i, 1}});
    history.append(std::move(many));
    const CausalGraph graph(history, 300'000 * 1000, {1});
    QCOMPARE(graph.size(), CausalGraph::kEventsMax);
    QCOMPARE(graph.find(EventRef{1, 300'000, 300'000 * 1000}).size(), std::size_t{1});
}

void TestCauses::onePutSixInstants() {
    const Event* asked = firstOf<ClientRequest>(
        m_events, kModel.startNs + 4 * kSecond,
        [](const Event&, const auto& request) { return request.phase == RequestPhase::received; });
    QVERIFY(asked);
    const std::uint64_t request = std::get<ClientRequest>(asked->kind).requestId;
    const auto trail = putTrail(m_history, RequestRef{request}, asked->atNs);
    QVERIFY(trail);
    QCOMPARE(trail->text, summaryOf(*std::get<ClientRequest>(asked->kind).operation));
    QVERIFY(trail->revision > 0 && trail->index > 0 && trail->answeredNs > 0);
    QCOMPARE(trail->instants.size(), std::size_t{5});  // nobody watches in the model
    for (const PutStep step :
         {PutStep::received, PutStep::proposed, PutStep::onDisk, PutStep::committed, PutStep::applied})
        QVERIFY(trail->at(step));
    QVERIFY(trail->stored.size() >= 3);
    QVERIFY(trail->decisive && trail->decisive->outNs > 0 && trail->decisive->diskNs > 0 &&
            trail->decisive->backNs > 0);
    // Whatever is pointed at, it is the same write.
    for (const Subject& subject :
         {Subject(EntryRef{trail->index, trail->term}), Subject(RevisionRef{trail->revision, 0}),
          Subject(trail->at(PutStep::committed)->event)}) {
        const auto same = putTrail(m_history, subject, asked->atNs);
        QVERIFY(same);
        QCOMPARE(same->requestId, request);
    }
    QVERIFY(!putTrail(m_history, RequestRef{987654}, asked->atNs));
}

void TestCauses::oneWriteUnderAllItsNames() {
    const Event* changed =
        firstOf<KeyChanged>(m_events, kModel.startNs + 4 * kSecond, [](const Event&, const auto&) { return true; });
    QVERIFY(changed);
    const auto& change = std::get<KeyChanged>(changed->kind);
    const auto trail = putTrail(m_history, RevisionRef{change.main, change.sub}, changed->atNs);
    QVERIFY(trail);
    QCOMPARE(trail->index, change.index);
    QCOMPARE(trail->carriers.size(), m_voters.size() - 1);
    for (const PutTrail::Carrier& carrier : trail->carriers) {
        QVERIFY(carrier.firstIndex <= trail->index && trail->index <= carrier.lastIndex);
        const auto same = putTrail(m_history, carrier.message, carrier.sentNs);
        QVERIFY(same && same->index == carrier.lastIndex);
    }
    QVERIFY(trail->records.size() >= 3);
    // Somebody watches, in a history that has this event besides.
    std::vector<Event> events = m_events;
    const WatchEventRef seen{changed->node, 3, 4, {change.main, 0}};
    Event told{changed->atNs + 1000, changed->node, 1'000'000, WatchDelivered{3, 4, change.main, change.main, 1, 0}};
    events.push_back(told);
    std::stable_sort(events.begin(), events.end(), [](const auto& a, const auto& b) { return a.atNs < b.atNs; });
    History watched;
    watched.append(std::move(events));
    const auto whole = putTrail(watched, seen, changed->atNs);
    QVERIFY(whole && whole->index == change.index);
    QCOMPARE(whole->seen, std::vector<WatchEventRef>{seen});
    QCOMPARE(whole->instants.size(), std::size_t{6});
}

void TestCauses::oldWritesAreFoundByTheirTime() {
    WriteTimes times;
    for (const Event& event : m_events) times.add(event);
    int writes = 0;
    for (const Event& event : m_events) {
        const auto* change = std::get_if<KeyChanged>(&event.kind);
        if (!change) continue;
        ++writes;
        for (const auto at : {times.ofRevision(change->main), times.ofEntry(change->index)}) {
            QVERIFY(at);
            QVERIFY(*at <= event.atNs + 50'000'000);
        }
        QVERIFY(putTrail(m_history, RevisionRef{change->main, 0}, *times.ofRevision(change->main)));
    }
    QVERIFY(writes > 50);
    QVERIFY(!times.ofRevision(1'000'000) && !times.ofEntry(1'000'000));
}

void TestCauses::whyALeaderLeads() {
    const TimeNs after = kModel.startNs + kModel.killLeaderNs + 2'900'000'000;
    const ClusterState state = m_history.stateBefore(m_history.positionAt(after));
    QVERIFY(state.leader != 0);
    const std::string winner = state.nameOf(state.leader);
    const Why why = whyNode(m_history, state.leader, after);
    const std::string text = textOf(why);
    for (const std::string& part :
         {winner + " becomes leader of term ", winner + " gets votes from ", std::string("3 of 5 (need 3)"),
          winner + " has not heard from a leader within its timeout of ", std::string(" is killed")})
        QVERIFY2(text.find(part) != std::string::npos, (part + " is not in\n" + text).c_str());
    for (std::size_t i = 1; i < why.steps.size(); ++i) QVERIFY(why.steps[i].line.atNs <= why.steps[i - 1].line.atNs);
    QVERIFY(whyNode(m_history, 12345, after).empty());
}

// The old leader on the smaller side of a partition goes on writing, for nothing.
void TestCauses::whyAnEntryIsNotCommitted() {
    const TimeNs during = kModel.startNs + kModel.partitionNs + kSecond / 2;
    const ClusterState state = m_history.stateBefore(m_history.positionAt(during));
    const NodeState* leader = state.node(state.leader);
    QVERIFY(leader && leader->log.lastIndex > state.commitIndex);
    const std::string text = textOf(whySubject(m_history, EntryRef{state.commitIndex + 1, 0}, during));
    for (const char* part :
         {"is not committed because only 2 of 5 voters have it (quorum: 3)", "cannot reach each other"})
        QVERIFY2(text.find(part) != std::string::npos, (part + (" is not in\n" + text)).c_str());
}

// Meanwhile the larger side commits others at the same indexes.
void TestCauses::whyAReplacedEntryNeverIs() {
    const TimeNs during = kModel.startNs + kModel.partitionNs + kSecond / 2;
    const ClusterState state = m_history.stateBefore(m_history.positionAt(during));
    const LogEntry* entry = state.node(state.leader)->log.find(state.commitIndex + 1);
    QVERIFY(entry);
    const EntryRef replaced{entry->index, entry->term};
    const std::string text = textOf(whySubject(m_history, replaced, during + 3 * kSecond));
    QVERIFY2(text.find("will never be committed because an entry of term ") != std::string::npos, text.c_str());
    const auto trail = putTrail(m_history, replaced, during);
    QVERIFY(trail);
    QCOMPARE(trail->records.size(), std::size_t{2});  // on the disks of the smaller side alone
}

void TestCauses::whyAMessageWasLost() {
    const Event* dropped =
        firstOf<MessageDropped>(m_events, kModel.startNs + kModel.partitionNs, [](const Event&, const auto& one) {
            return one.reason == DropReason::linkCut && one.message.kind == MessageKind::append;
        });
    QVERIFY(dropped);
    const std::string text =
        textOf(whySubject(m_history, std::get<MessageDropped>(dropped->kind).message.key, dropped->atNs));
    for (const char* part : {"is lost because the link is cut", "Network partitioned: "})
        QVERIFY2(text.find(part) != std::string::npos, (part + (" is not in\n" + text)).c_str());
}

RAFTARIUM_TEST_CLASS(TestCauses)
#include "test_causes.moc"
