// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check what the observer concludes about a named client's request, and that it concludes nothing more.
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/observe/caption/caption_finder.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/trace/state_events.h"
#include "tests/runner/test_class.h"

#include <QTest>

namespace named_clients_test {

using namespace raftarium;
using namespace raftarium::observe;

struct Script {
    ClusterState state;
    ClientStatus client;

    void add(NodeId node, EventKind kind) { reduce(state, {state.nowNs + 1000, node, 0, std::move(kind)}); }
    void send(ClientVerb verb, const char* summary) {
        client = {};
        client.name = "Alice";
        client.node = 1;
        client.sentNs = state.nowNs + 1000;
        client.verb = verb;
        client.operation = parseOldSummary(summary);
        report(ClientPhase::waiting);
    }
    void report(ClientPhase phase, std::int64_t revision = 0) {
        client.phase = phase;
        client.revision = revision;
        add(0, Shared<ClientStatus>(client));
    }
    void append(NodeId node, std::uint64_t index, std::uint64_t term, const char* summary, NodeId receiver = 1) {
        add(node,
            LogAppended{{{index, term, 0, parseOldSummary(summary), 0, receiver << 48 | index}}, index, index, term});
    }
    void change(const char* key, std::int64_t revision) {
        KeyChanged changed;
        changed.key = base::Bytes(std::string(key));
        changed.main = revision;
        changed.version = 1;
        add(2, changed);
    }
    const ClientFindings& findings() const { return state.clients.at(0).findings; }
};

Script timedOutWrite() {
    Script script;
    script.send(ClientVerb::write, "put x = 1");
    script.append(1, 5, 2, "put x = 1");
    script.report(ClientPhase::timedOut);
    return script;
}

class TestNamedClients : public QObject {
    Q_OBJECT

private slots:
    void aTimedOutWriteCanStillCommit() {
        Script script = timedOutWrite();
        script.append(2, 5, 2, "put x = 1");
        QCOMPARE(script.findings().fate, EntryFate::open);
        script.add(2, CommitAdvanced{5, 3});
        QCOMPARE(script.findings().fate, EntryFate::committed);
    }

    void aLateResponseStillBelongsToItsClient() {
        Script script = timedOutWrite();
        ClientRequest response;
        response.requestId = script.findings().requestId;
        response.phase = RequestPhase::answered;
        script.add(1, response);
        QVERIFY(script.state.calls.at(response.requestId).named);
    }

    void aWriteIsOverwrittenOnlyWhenItsLeaderDropsIt() {
        Script script = timedOutWrite();
        script.append(2, 4, 3, "noop");
        script.add(2, CommitAdvanced{4, 3});
        QCOMPARE(script.findings().fate, EntryFate::superseded);
        script.add(1, LogTruncated{4, 5, 2});
        QCOMPARE(script.findings().fate, EntryFate::overwritten);
        QCOMPARE(script.state.node(1)->overwritten.index, 5U);
    }

    // As in Figure 8 of the Raft paper, another copy of a truncated entry can still win.
    void truncationAloneProvesNothing() {
        Script script = timedOutWrite();
        script.append(2, 5, 2, "put x = 1");
        script.add(1, LogTruncated{5, 5, 2});
        QCOMPARE(script.findings().fate, EntryFate::open);
        script.add(2, CommitAdvanced{5, 4});
        QCOMPARE(script.findings().fate, EntryFate::committed);
    }

    void equalWritesOfOthersAreNotMistaken() {
        Script script;
        script.append(1, 4, 2, "put x = 1");
        script.send(ClientVerb::write, "put x = 1");
        script.append(2, 4, 2, "put x = 1");     // a copy of an earlier request
        script.append(1, 5, 2, "put x = 1", 2);  // sent to another node
        QCOMPARE(script.findings().entryIndex, 0U);
        script.append(1, 6, 2, "put x = 1");
        QCOMPARE(script.findings().entryIndex, 6U);
    }

    void aReadIsStaleOnlyIfItsKeyChangedBeforeItWasSent() {
        Script script;
        script.change("x", 2);
        script.change("y", 3);
        script.send(ClientVerb::read, "range x");
        script.change("x", 4);
        script.report(ClientPhase::answered, 2);
        QVERIFY(!script.state.clients.at(0).isStale());
        script.send(ClientVerb::read, "range x");
        script.report(ClientPhase::answered, 3);
        QVERIFY(script.state.clients.at(0).isStale());
    }

    void theFeedDoesNotCallATimeoutAFailure() {
        ClientRequest request;
        request.phase = RequestPhase::failed;
        request.error = "etcdserver: request timed out, possibly due to connection lost";
        QVERIFY(describe({1, 1, 0, request}, {}).value_or(FeedLine()).plain().ends_with("its outcome is unknown"));
    }

    void aLateResponseDoesNotReplaceTheNextRequest() {
        Script script = timedOutWrite();
        const ClientStatus late = script.client;
        script.send(ClientVerb::write, "put x = 2");
        script.add(0, Shared<ClientStatus>(late));
        QCOMPARE(script.state.clients.at(0).phase, ClientPhase::waiting);
    }

    void theAppClaimsOnlyRequestsOfItsOwnKind() {
        Script script;
        script.send(ClientVerb::other, "compact 5");
        ClientRequest request;
        request.requestId = 1;
        request.operation = parseOldSummary("put x = 1");
        script.add(1, request);
        request.requestId = 2;
        request.operation = parseOldSummary("compact 5");
        script.add(1, request);
        QVERIFY(!script.state.calls.at(1).named && script.state.calls.at(2).named);
    }

    // Without lockstep, the observers can notice a kill before the supervisor does.
    void aKillIsShownBeforeTheConnectionsThatItBreaks() {
        ClientStatus client = timedOutWrite().client;
        client.phase = ClientPhase::disconnected;
        client.changedNs = 3000;
        History history;
        history.append({{1000, 1, 1, CommitAdvanced{1, 1}},
                        {2000, 1, 0, StreamEnded{}},
                        {3000, 0, 0, Shared<ClientStatus>(client)},
                        {4000, 1, 0, ProcessChanged{ProcessState::stopped, "n1", 0, 9, {}}}});
        CaptionFinder finder;
        QCOMPARE(finder.at(history, history.seek(3000), 3000).atNs, 0);
        QCOMPARE(finder.at(history, history.live(), 4000).text.english(), describe(history.at(3), {})->plain());
    }

    void anExcerptKeepsTheFindings() {
        const Script script = timedOutWrite();
        ClusterState excerpt;
        for (const Event& event : eventsOf(script.state, script.state.nowNs)) reduce(excerpt, event);
        QVERIFY(excerpt.clients == script.state.clients);
        QCOMPARE(excerpt.clients.at(0).findings.entryIndex, 5U);
    }
};

}  // namespace named_clients_test

using named_clients_test::TestNamedClients;
RAFTARIUM_TEST_CLASS(TestNamedClients)
#include "test_named_clients.moc"
