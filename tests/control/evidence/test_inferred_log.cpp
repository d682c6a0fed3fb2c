// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the log, its durable and committed parts, the progress and the members that the core infers.
#include "cluster/observe/storage/disk_model.h"
#include "cluster/server/wire/members/snapshot_membership.h"
#include "tests/control/evidence/scripted_node.h"
#include "tests/runner/test_class.h"

namespace raftarium::evidence::test {

class TestInferredLog : public QObject {
    Q_OBJECT

    static telemetry::Progress progressOf(const ScriptedNode& node, raft::NodeId peer) {
        const auto found = std::ranges::find(node.state().progress, peer, &telemetry::Progress::peer);
        return found == node.state().progress.end() ? telemetry::Progress() : *found;
    }

private slots:
    void withoutStatusTheOnlyVotersIndexesAreUnknown() {
        for (const raft::Index voters : {1U, 3U}) {
            ScriptedNode node(voters);
            node.core.onStatusRefused();
            QCOMPARE(node.core.state().evidence.has(telemetry::Facet::durableIndex), voters > 1);
        }
    }

    void etcd36AppliesBeforeFsyncAndCompactsWithoutARecord() {
        for (const bool isNew : {false, true}) {
            ScriptedNode node;
            node.version = isNew ? "3.6.14" : "3.5.16";
            std::vector<raft::Entry> entries;
            for (raft::Index index = 4; index <= 5350; ++index) entries.push_back(entryOf(index, 2));
            node.write(entries, {2, 0, 3});
            node.poll(2, 2, 2, 5360);  // ahead of the WAL
            const telemetry::FullState state = node.core.state();
            QCOMPARE(state.appliedIndex, 5350U);
            QCOMPARE(state.durableIndex, isNew ? 3U : 5350U);
            QCOMPARE(state.firstIndex, isNew ? 201U : 1U);
            QVERIFY(node.isSafe());
        }
    }

    void aWrittenEntryIsDurableOnlyOnceItIsAcknowledged() {
        ScriptedNode node;
        const auto append = node.receive(MessageType::app, 2, 2, {3, 1, 4, false, {entryOf(4, 2), entryOf(5, 2)}});
        node.write({entryOf(4, 2), entryOf(5, 2)}, {2, 0, 3});
        QVERIFY(node.last<telemetry::LogAppended>().cause == append);
        QCOMPARE(node.state().leader, 2U);
        node.tick(100);
        QCOMPARE(node.state().log.lastIndex, 5U);
        QCOMPARE(node.state().log.durableIndex, 3U);
        QVERIFY(node.state().storage.disk->synced < node.state().storage.disk->written);
        node.send(MessageType::appResp, 2, 2, {5});
        QCOMPARE(node.state().log.durableIndex, 5U);
        QVERIFY(node.state().storage.disk->synced == node.state().storage.disk->written);
        QCOMPARE(node.state().log.commitIndex, 4U);
        QVERIFY(node.last<telemetry::CommitAdvanced>().cause == append);
    }

    void aRejectedAppendCommitsNothing() {
        ScriptedNode node;
        node.write({entryOf(4, 2)}, {2, 0, 3});
        node.receive(MessageType::app, 3, 3, {4, 3, 4});
        node.send(MessageType::appResp, 3, 3, {.index = 4, .reject = true});
        node.poll(1, 3, 3, 4);  // ahead of the WAL, which still has the conflicting entry
        QCOMPARE(node.state().log.commitIndex, 3U);
        QCOMPARE(node.state().log.appliedIndex, 3U);
    }

    void aLeaderSendsBeforeItWrites() {
        ScriptedNode node;
        node.lead();
        node.send(MessageType::app, 2, 2, {4, 2, 4, false, {entryOf(5, 2)}});
        node.send(MessageType::app, 3, 2, {4, 2, 4, false, {entryOf(5, 2)}});
        node.write({entryOf(5, 2)});
        node.send(MessageType::heartbeat, 2, 2, {.commit = 4});
        QCOMPARE(node.all<telemetry::LogAppended>().size(), 1U);
        QVERIFY(node.last<telemetry::LogAppended>().source == Source::wire);
        QCOMPARE(node.state().log.durableIndex, 4U);
        node.tick(SyncTracker::kTicksUntilSendConfirms);
        node.send(MessageType::heartbeat, 2, 2, {.commit = 4});
        QCOMPARE(node.state().log.durableIndex, 5U);
        QCOMPARE(node.state().log.commitIndex, 4U);
    }

    void aLeaderStepsDownBeforeItTruncates_data() {
        QTest::addColumn<bool>("hardStateIsReadable");
        QTest::newRow("whole write") << true;
        QTest::newRow("half a write") << false;
    }
    void aLeaderStepsDownBeforeItTruncates() {
        QFETCH(bool, hardStateIsReadable);
        ScriptedNode node;
        node.lead();
        node.write({entryOf(5, 2), memberChange(6, 2, raft::ConfChangeType::removeNode, 3)});
        node.write({entryOf(5, 3)}, hardStateIsReadable ? raft::HardState{3, 0, 4} : raft::HardState());
        QVERIFY((node.all<telemetry::LogTruncated>() == std::vector<telemetry::LogTruncated>{{5, 6, 2}}));
        node.write({entryOf(6, 3)}, {3, 0, 6});
        QCOMPARE(node.state().configuration.voters.size(), 3U);
        QVERIFY(node.isSafe());
    }

    void aNewLeaderDoesNotSeemToCommitAnEarlierTerm() {
        ScriptedNode node;
        node.write({entryOf(4, 2), entryOf(5, 2)}, {2, 0, 3});
        node.write({}, {3, 1, 3});
        node.send(MessageType::heartbeat, 2, 3, {.commit = 4});
        QCOMPARE(node.state().log.commitIndex, 4U);
        node.write({entryOf(6, 3)}, {3, 1, 5});
        QVERIFY(node.isSafe());
    }

    void progressFollowsAppendsAndResponses() {
        ScriptedNode node;
        node.lead();
        QVERIFY(progressOf(node, 3).state == telemetry::ProgressState::probe);
        node.send(MessageType::app, 2, 2, {4, 2, 4, false, {entryOf(5, 2), entryOf(6, 2)}});
        QVERIFY(
            (progressOf(node, 2) == telemetry::Progress{2, telemetry::ProgressState::replicate, 4, 7, 1, false, true}));
        node.receive(MessageType::appResp, 2, 2, {.index = 6, .reject = true});
        QVERIFY(progressOf(node, 2).state == telemetry::ProgressState::probe);
        node.send(MessageType::snap, 3, 2, {4, 2});
        QVERIFY(progressOf(node, 3).state == telemetry::ProgressState::snapshot);
        node.send(MessageType::heartbeat, 3, 2, {.commit = 4});  // the acknowledgment was not seen
        QCOMPARE(progressOf(node, 3).match, 4U);
        QVERIFY(node.all<telemetry::SnapshotProgress>().back().phase == telemetry::SnapshotPhase::sent);
    }

    void aReceivedSnapshotReplacesLogAndMembers() {
        ScriptedNode node;
        wire::Membership members;
        members.members[1] = {1, "n1", {"http://n1:2380"}, {}, true};
        members.members[9] = {9, "n9", {"http://n9:2380"}, {}, false};
        const raft::Snapshot file{base::Bytes(wire::membershipToV2Json(members)), {{}, 50, 4}};
        node.writeSnapshot({{50, 4, {}}, file});
        QCOMPARE(node.state().log.lastIndex, 3U);
        node.write({}, {4, 0, 50});
        const observe::LogView& log = node.state().log;
        QVERIFY(log.firstIndex == 51 && log.lastIndex == 50 && log.durableIndex == 50 && log.commitIndex == 50);
        QVERIFY(node.state().role == Role::learner);
        QCOMPARE(node.state().configuration.members.back().name, "n9");
        node.write({entryOf(51, 4)});
        QCOMPARE(log.lastIndex, 51U);
        QVERIFY(node.isSafe());
    }

    void anUncommittedSnapshotRecordIsIgnored() {
        ScriptedNode node;
        node.writeSnapshot({{5, 2, {}}, std::nullopt});
        node.write({entryOf(4, 2), entryOf(5, 2), entryOf(6, 2)}, {2, 0, 6});
        QCOMPARE(node.state().log.firstIndex, 1U);
        QVERIFY(node.all<telemetry::SnapshotProgress>().empty());
    }

    void anOwnSnapshotCompactsTheLogInBoundedMemory() {
        ScriptedNode node;
        std::vector<raft::Entry> entries;
        for (raft::Index index = 4; index <= 6000; ++index) entries.push_back(entryOf(index, 2));
        node.write(entries, {2, 0, 6000});
        node.writeSnapshot({{5500, 2, {}}, std::nullopt});
        QVERIFY(node.all<telemetry::SnapshotProgress>().back().phase == telemetry::SnapshotPhase::created);
        QCOMPARE(node.state().log.firstIndex, 501U);
        QCOMPARE(node.core.state().tail.size(), 256U);

        EntryLog log;
        const base::Bytes megabyte(std::string(1 << 20, 'x'));
        for (raft::Index index = 1; index <= 100; ++index)
            log.append({index, index, raft::EntryType::normal, megabyte});
        QVERIFY(log.find(100) && !log.find(60) && log.termAt(60) == 60);
    }

    void aMemberChangeCountsOnceItIsCommitted() {
        ScriptedNode node;
        node.write({memberChange(4, 1, raft::ConfChangeType::addLearnerNode, 4),
                    memberChange(5, 1, raft::ConfChangeType::removeNode, 1)});
        QVERIFY(node.state().configuration.learners.empty());
        node.write({}, {1, 0, 4});
        QVERIFY(node.state().configuration.learners == std::vector<raft::NodeId>{4});
        node.write({}, {1, 0, 5});
        QVERIFY(node.all<telemetry::Lifecycle>().back().phase == telemetry::LifecyclePhase::removed);
    }

    void eventsAreMergedUnderLoad() {
        ScriptedNode node;
        node.lead();
        constexpr raft::Index kLast = 2004, kWritesPerTick = 200;
        for (raft::Index index = 5; index <= kLast; ++index) {
            node.send(MessageType::app, 2, 2, {index - 1, 2, index - 1, false, {entryOf(index, 2)}});
            node.write({entryOf(index, 2)});
            node.receive(MessageType::appResp, 2, 2, {index});
            node.send(MessageType::app, 2, 2, {index, 2, index});
            if (index % kWritesPerTick == 0) node.tick();
        }
        node.core.flush();
        QVERIFY(node.events.size() < EventOutput::kCalmEventsPerTick + 8 * (kLast / kWritesPerTick + 1));
        const observe::LogView& log = node.state().log;
        QVERIFY(log.lastIndex == kLast && log.durableIndex == kLast && log.commitIndex == kLast);
        QVERIFY(node.state().storage.disk->synced == node.state().storage.disk->written);
        QCOMPARE(progressOf(node, 2).match, kLast);
        QVERIFY(node.isSafe());
    }
};

RAFTARIUM_TEST_CLASS(TestInferredLog)

}  // namespace raftarium::evidence::test

#include "test_inferred_log.moc"
