// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover the safety checks on wire, disk and polled evidence, whose sources lag each other.
#include "tests/observe/evidence_script.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::observe;
using test::EvidenceScript;

class TestInferredChecks : public QObject {
    Q_OBJECT

    static std::string violationOf(const EvidenceScript& script) {
        return script.checker.violation() ? script.checker.violation()->rule.english() : std::string();
    }
    static bool is(const EvidenceScript& script, Property property, LightState state) {
        return script.checker.light(property).state == state;
    }
    static void poll(EvidenceScript& script, NodeId node, std::uint64_t index, std::int64_t revision) {
        script.add(node, Source::polled, CommitAdvanced{index, 0});
        script.add(node, Source::polled, Applied{index, index, revision});
    }
    static KeyChanged change(const char* value, std::uint64_t index) {
        return {.main = 2, .key = base::Bytes("x"), .value = base::Bytes(value), .version = 1, .index = index};
    }

private slots:
    void nodesThatNeverReportedAreNotChecked() {
        EvidenceScript script;
        for (const NodeId node : {1, 2, 3}) script.process(node, ProcessState::running);
        for (std::size_t i = 0; i < kPropertyCount; ++i)
            QVERIFY(is(script, static_cast<Property>(i), LightState::notChecked));
        script.state(1, EvidenceScript::stateOf(1, EvidenceScript::polled()));
        QVERIFY(script.checker.light(Property::electionSafety).text.english().ends_with("Nodes covered: 1 of 3."));
    }

    void aLearnerDoesNotMakeARemoteClusterChecked() {
        // One watch serves all polled nodes, so their stores cannot be compared.
        EvidenceScript script(EvidenceScript::polled().set(Facet::store, Source::watched));
        script.state(4, EvidenceScript::stateOf(4, Evidence()));
        poll(script, 1, 5, 2);
        QVERIFY(is(script, Property::electionSafety, LightState::kept));
        for (const Property property : {Property::leaderAppendOnly, Property::logMatching, Property::leaderCompleteness,
                                        Property::stateMachineSafety})
            QVERIFY(is(script, property, LightState::notChecked));
    }

    void pollsThatAreNotAtomicAreNoViolation() {
        EvidenceScript script(EvidenceScript::polled());
        poll(script, 1, 5, 3);
        poll(script, 1, 6, 5);
        poll(script, 3, 6, 4);
        script.role(2, Source::polled, Role::leader, 2, 2);  // it has yet to apply an entry of term 3
        poll(script, 2, 6, 5);
        script.role(2, Source::polled, Role::leader, 3, 2);
        poll(script, 2, 7, 5);
        poll(script, 2, 8, 6);
        QCOMPARE(violationOf(script), std::string());
    }

    void twoPolledLeadersThatBothCommitAreFound() {
        EvidenceScript script(EvidenceScript::polled());
        script.role(2, Source::polled, Role::leader, 2, 2);
        for (const std::uint64_t index : {5, 6})
            for (const NodeId node : {1, 2}) poll(script, node, index, 0);
        QVERIFY(is(script, Property::electionSafety, LightState::broken));
    }

    void twoLeadersOnTheWireAreFound() {
        EvidenceScript script(EvidenceScript::proxied());
        script.add(2, Source::wire,
                   MessageSent{{.key = {2, 2, 1}, .kind = MessageKind::heartbeat, .from = 2, .to = 3, .term = 2}});
        QVERIFY(is(script, Property::electionSafety, LightState::broken));
    }

    void sourcesThatLagAreNoViolation() {
        EvidenceScript script(EvidenceScript::proxied());
        for (const NodeId node : {1, 3}) script.append(node, 1, 2);
        script.add(1, Source::wire, ProgressChanged{{1}});  // the acknowledgments have not been seen
        script.add(1, Source::wire, ProgressChanged{{2}});
        script.add(1, Source::wire, CommitAdvanced{1, 2});
        script.nowNs += 1'000'000'000;
        for (const NodeId node : {1, 3}) script.append(node, 2, 2, "put lost = 1");

        script.role(2, Source::wire, Role::leader, 3, 2);  // before its log has been read
        script.append(2, 1, 2);
        script.add(2, Source::wire, CommitAdvanced{1, 2});  // which it learned as a follower
        script.append(2, 2, 3);
        script.add(2, Source::wire, CommitAdvanced{2, 3});

        script.role(3, Source::wire, Role::follower, 3, 2);
        script.add(3, Source::wire, CommitAdvanced{2, 2});   // its WAL still shows the replaced entry
        script.add(1, Source::disk, LogTruncated{2, 2, 2});  // before it is seen to step down
        script.append(1, 2, 3);
        script.add(1, Source::polled, Applied{1, 2, 0});  // before its commit is seen
        QCOMPARE(violationOf(script), std::string());
        QCOMPARE(script.checker.light(Property::leaderCompleteness).text.english(),
                 std::string("Leaders checked: 2. Entries committed: 2. Nodes covered: 3 of 3."));
        QVERIFY(is(script, Property::linearizability, LightState::notChecked));
    }

    void aLeaderWithoutACommittedEntryIsFound() {
        EvidenceScript script(EvidenceScript::proxied());
        script.append(1, 1, 2);
        script.add(1, Source::wire, CommitAdvanced{1, 2});
        script.role(2, Source::wire, Role::leader, 3, 2);
        script.append(2, 1, 3);
        QVERIFY(is(script, Property::leaderCompleteness, LightState::broken));
    }

    void differentCommittedEntriesAreFound() {
        EvidenceScript script(EvidenceScript::proxied());
        script.append(1, 1, 2);
        script.add(1, Source::wire, CommitAdvanced{1, 2});
        script.role(3, Source::wire, Role::follower, 3, 2);
        script.append(3, 1, 3);
        script.add(3, Source::polled, CommitAdvanced{1, 0});
        QVERIFY(is(script, Property::stateMachineSafety, LightState::broken));
    }

    void aLeaderThatReplacesItsOwnEntryIsFound() {
        EvidenceScript script(EvidenceScript::proxied());
        script.append(1, 1, 2);
        script.add(1, Source::disk, LogTruncated{1, 1, 2});
        script.append(1, 1, 2);
        QVERIFY(is(script, Property::leaderAppendOnly, LightState::broken));
    }

    void watchedChangesAreComparedWithoutTheirIndex() {
        EvidenceScript script(EvidenceScript::proxied());
        script.state(4, EvidenceScript::stateOf(4, Evidence()));
        script.add(4, Source::reported, change("1", 9));
        script.add(1, Source::watched, change("1", 0));
        script.add(2, Source::watched, change("1", 9));
        QCOMPARE(violationOf(script), std::string());
        script.add(3, Source::watched, change("2", 0));
        QVERIFY(is(script, Property::stateMachineSafety, LightState::broken));
    }
};

RAFTARIUM_TEST_CLASS(TestInferredChecks)
#include "test_inferred_checks.moc"
