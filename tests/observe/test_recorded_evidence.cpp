// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that sources and facets survive recordings, excerpts, redaction and the history's file.
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/full_state_of.h"
#include "cluster/observe/trace/event_writer.h"
#include "cluster/observe/trace/time_range_copy.h"
#include "cluster/observe/trace/without_values.h"
#include "tests/observe/evidence_script.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::observe;
using test::EvidenceScript;

class TestRecordedEvidence : public QObject {
    Q_OBJECT

    // Node 1 is proxied, node 2 was polled until it became unreachable, and node 3 never responded.
    static void writeMixedCluster(EvidenceScript& script) {
        script.state(1, EvidenceScript::stateOf(1, EvidenceScript::proxied()));
        script.state(2, EvidenceScript::stateOf(2, EvidenceScript::polled()));
        script.add(2, Source::polled, CommitAdvanced{7, 0});
        for (const NodeId node : {2, 3}) script.process(node, ProcessState::unreachable);
        script.append(1, 1, 2, "put x = secret");
        script.add(1, Source::watched, KeyChanged{.main = 2, .key = base::Bytes("x"), .value = base::Bytes("secret")});
    }

    std::string path(const char* name) const { return m_folder.filePath(QLatin1String(name)).toStdString(); }
    std::unique_ptr<TraceWriter> create(const char* name) const {
        return std::move(*TraceWriter::create(path(name), "c"));
    }
    static bool save(const std::vector<Event>& events, std::unique_ptr<TraceWriter> to) {
        EventWriter writer(std::move(to));
        for (const Event& event : events)
            if (!writer.write(event)) return false;
        return writer.finish().ok();
    }
    ClusterState replay(const char* name) const {
        const auto content = readTrace(path(name));
        ClusterState state;
        for (const Event& event : content->events) reduce(state, event);
        return state;
    }
    static void verifyMixedCluster(const ClusterState& state) {
        QVERIFY(state.node(1)->known && state.node(1)->evidence == EvidenceScript::proxied());
        QVERIFY(!state.node(2)->known && state.node(2)->evidence == EvidenceScript::polled());
        QCOMPARE(state.node(2)->log.commitIndex, std::uint64_t{7});
        QVERIFY(state.node(3)->process == ProcessState::unreachable && state.node(3)->evidence.isEmpty());
    }

    QTemporaryDir m_folder;

private slots:
    void anExcerptKeepsTheEvidence() {
        EvidenceScript script;
        writeMixedCluster(script);
        script.add(1, Source::wire, CommitAdvanced{1, 2});
        QVERIFY(save(script.events, create("whole")));
        verifyMixedCluster(replay("whole"));
        const auto reader = TraceReader::open(path("whole"));
        QVERIFY(copyTimeRange(**reader, {}, {script.nowNs, script.nowNs + 1}, create("excerpt")).ok());
        verifyMixedCluster(replay("excerpt"));
        QVERIFY(readTrace(path("excerpt"))->events.back().source == Source::wire);
    }

    void inferredValuesAreRedacted() {
        EvidenceScript script;
        writeMixedCluster(script);
        QVERIFY(save(script.events, withoutValues(create("redacted"))));
        const ClusterState state = replay("redacted");
        verifyMixedCluster(state);
        QVERIFY(summaryOf(*state.node(1)->log.entries.back().operation).find("secret") == std::string::npos);
        const Event change = readTrace(path("redacted"))->events.back();
        QVERIFY(change.source == Source::watched && std::get<KeyChanged>(change.kind).value.view().empty());
    }

    void eventsInTheHistorysFileKeepTheirEvidence() {
        EvidenceScript script;
        writeMixedCluster(script);
        const TimeNs thenNs = script.nowNs;
        History history({.folder = m_folder.path().toStdString(), .eventsInMemory = 10});
        std::vector<Event> events = script.events;
        for (std::uint64_t index = 1; index <= 3000; ++index)
            events.push_back({thenNs + static_cast<TimeNs>(index) * 1000,
                              1,
                              10 + index,
                              CommitAdvanced{index, 2},
                              {},
                              Source::wire});
        history.append(events);
        QVERIFY(history.sizeInMemory() < history.size() - script.events.size());
        verifyMixedCluster(history.seek(thenNs));
        QVERIFY(history.at(2).source == Source::polled);
    }

    void oldRecordingsShowUnknownInsteadOfZero() {
        EvidenceScript script;
        NodeState neverReported;
        neverReported.name = "n1";
        script.events.push_back({1, 1, 0, Shared<FullState>(fullStateOf(neverReported))});  // as an old excerpt began
        script.process(2, ProcessState::running);
        script.process(3, ProcessState::stopped, "not responding at http://10.0.0.3:2379");
        QVERIFY(save(script.events, create("old")));
        const ClusterState state = replay("old");
        QCOMPARE(state.nodes.size(), std::size_t{3});
        QVERIFY(!state.has(Facet::role) && !state.has(Facet::log));
        QVERIFY(state.node(3)->process == ProcessState::unreachable);
    }
};

RAFTARIUM_TEST_CLASS(TestRecordedEvidence)
#include "test_recorded_evidence.moc"
