// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests feed event sequences to ForbiddenActions, to check both what it detects and what it must not report.
#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/teaching/exercise/forbidden_actions.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <csignal>

using namespace raftarium;
using namespace raftarium::observe;

class TestForbiddenActions : public QObject {
    Q_OBJECT
private slots:
    void logEntriesRevealClientActions() {
        const std::pair<const char*, const char*> cases[] = {
            {"put", "put x = 1"},         {"del", "delete x"},
            {"grant", "lease grant 5 s"}, {"add", "add learner 4 http"},
            {"remove", "remove 2"},       {"promote", "promote 3"},
            {"update", "update 2 http"},  {"disarm", "alarm clear NOSPACE on 1"}};
        for (const auto& [verb, text] : cases) {
            QVERIFY2(violates(verb, {entry(11, text)}), verb);
            QVERIFY2(!violates(verb, {entry(10, text), entry(11, "noop")}), "replicated from the preparation");
        }
    }

    void aTransactionCountsByItsEffects() {
        QVERIFY(violates("put", {entry(11, "txn 1 op"), keyChange(11, false)}));
        QVERIFY(violates("del", {entry(11, "txn 1 op"), keyChange(11, true)}));
        QVERIFY(!violates("put", {entry(11, "txn 1 op"), keyChange(9, false)}));
    }

    void leaseExpiryIsNeitherRevokeNorDelete() {
        const Event expired = from(1, LeaseChanged{LeaseChange::expired, {7, 5, 0, 0}, LeaseCause::unknown});
        QVERIFY(violates("revoke", {entry(11, "lease revoke 7")}));
        QVERIFY(!violates("revoke", {expired, entry(11, "lease revoke 7")}));
        QVERIFY(!violates("del", {expired, entry(11, "lease revoke 7"), keyChange(11, true)}));
    }

    void aReplayedCompactionDoesNotCount() {
        QVERIFY(violates("compact", {from(1, Compacted{4, false, 0})}));
        QVERIFY(!violates("compact", {from(2, Compacted{3, true, 0})}));
    }

    void aHandoverIsNotATransfer() {
        const Event moved = from(2, RoleChanged{Role::candidate, 3, 0, RoleCause::transfer, 2});
        const Event stopping = from(1, Lifecycle{LifecyclePhase::stopping});
        QVERIFY(violates("transfer", {moved}));
        QVERIFY(!violates("transfer", {stopping, moved}));
        QVERIFY(!violates("transfer", {moved, entry(11, "remove 1")}));
        QVERIFY(violates("transfer", {moved, entry(11, "remove 3")}));
        QVERIFY(violates("transfer", {stopping, exited(0), restarted(10, 5), moved}));
    }

    void signalsCountButCrashesDoNot() {
        QVERIFY(violates("kill", {exited(SIGKILL)}));
        QVERIFY(!violates("kill", {exited(SIGABRT)}));
        QVERIFY(!violates("kill", {exited(0)}));
    }

    void sideEffectsOfAllowedCommandsDoNotCount() {
        const Event stopping = from(1, Lifecycle{LifecyclePhase::stopping});
        QVERIFY(violates("stop", {stopping}));
        QVERIFY(!violates("stop", {stopping, command(1, R"({"action":"restartNode","node":"n1"})")}));
        QVERIFY(violates("stop", {stopping, command(2, R"({"action":"restartNode","node":"n2"})")}));
        QVERIFY(!violates("remove", {entry(11, "remove 2"), command(2, R"({"action":"wipeNode","node":"n2"})")}));
    }

    void lostDataRevealsAWipeOrRestore() {
        QVERIFY(violates("wipe", {exited(SIGKILL), restarted(3, 1)}));
        QVERIFY(violates("restore", {exited(SIGKILL), restarted(3, 5)}));
        QVERIFY(!violates("wipe", {exited(SIGKILL), restarted(10, 1)}));
        QVERIFY(!violates("restore",
                          {exited(SIGKILL), command(0, R"({"action":"wipeNode","node":"*"})"), restarted(3, 5)}));
    }

private:
    static Event from(NodeId node, EventKind kind) { return {0, node, 0, std::move(kind)}; }
    static Event entry(std::uint64_t index, const char* text) {
        return from(1, LogAppended{{{index, 2, 0, telemetry::parseOldSummary(text), 0, 0}}, index, index, 2});
    }
    static Event keyChange(std::uint64_t index, bool deleted) {
        KeyChanged change;
        change.index = index;
        change.deleted = deleted;
        return from(1, change);
    }
    static Event exited(int signal) { return from(1, ProcessChanged{ProcessState::stopped, "n1", 0, signal, {}}); }
    static Event command(NodeId node, const char* json) {
        return from(node, ActionTaken{{}, json, "raftariumctl", ActionOutcome::done, {}});
    }
    static FullState stateAt(std::uint64_t index) {
        FullState state;
        state.incarnation = 1;
        state.term = 2;
        state.leader = 1;
        state.firstIndex = 1;
        state.lastIndex = state.durableIndex = state.commitIndex = state.appliedIndex = index;
        state.compactRevision = 3;
        state.leases = {{7, 5, 0, 1}};
        return state;
    }
    static Event restarted(std::uint64_t index, std::int64_t revision) {
        FullState state = stateAt(index);
        state.incarnation = 2;
        state.revision = revision;
        return from(1, Shared<FullState>(state));
    }
    // The events follow each other at intervals of 10 ms, in a cluster of three nodes with ten committed entries.
    static bool violates(const char* verb, std::vector<Event> events) {
        ClusterState state;
        for (const NodeId node : {1, 2, 3}) reduce(state, from(node, Shared<FullState>(stateAt(10))));
        exercise::Exercise task;
        task.forbidden = {verb};
        exercise::ForbiddenActions forbidden(task, state);
        TimeNs nowNs = 60 * base::kSecond;
        for (Event& event : events) {
            event.atNs = nowNs += 10 * base::kMillisecond;
            reduce(state, event);
            forbidden.add(event, state);
        }
        return forbidden.first() != nullptr;
    }
};

RAFTARIUM_TEST_CLASS(TestForbiddenActions)
#include "test_forbidden_actions.moc"
