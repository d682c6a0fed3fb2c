// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how the inference core combines Status and a watch with the log.
#include "cluster/server/wire/requests.h"
#include "tests/control/evidence/scripted_node.h"
#include "tests/runner/test_class.h"

namespace raftarium::evidence::test {

class TestInferredStore : public QObject {
    Q_OBJECT

    static raft::Entry put(raft::Index index, const std::string& key, std::int64_t lease = 0) {
        etcdserverpb::PutRequest request;
        request.set_key(key);
        request.set_value("v");
        request.set_lease(lease);
        return entryOf(index, 2, wire::wrapRequest(wire::RequestField::put, request, 100 + index));
    }
    static raft::Entry removeRange(raft::Index index, const std::string& key, const std::string& end) {
        etcdserverpb::DeleteRangeRequest request;
        request.set_key(key);
        request.set_range_end(end);
        return entryOf(index, 2, wire::wrapRequest(wire::RequestField::deleteRange, request, 100 + index));
    }
    static raft::Entry compact(raft::Index index, std::int64_t revision) {
        etcdserverpb::CompactionRequest request;
        request.set_revision(revision);
        return entryOf(index, 2, wire::wrapRequest(wire::RequestField::compaction, request, 100 + index));
    }
    static client::WatchEvent stored(const std::string& key, std::int64_t revision, std::int64_t version = 1) {
        return {false, {key, "v", revision, revision, version, 0}, false, {}};
    }
    static client::WatchEvent deleted(const std::string& key, std::int64_t revision) {
        return {true, {key, "", 0, revision, 0, 0}, false, {}};
    }
    static void leadAndWatch(ScriptedNode& node) {
        node.lead();
        node.poll(1, 1, 2, 4);
        node.core.onWatchStarted({1, 0, 0, {}});
        node.settle();
    }
    static std::vector<raft::Index> indexesOfChanges(const ScriptedNode& node) {
        std::vector<raft::Index> indexes;
        for (const telemetry::KeyChanged& change : node.all<telemetry::KeyChanged>()) indexes.push_back(change.index);
        return indexes;
    }

private slots:
    void changesAreMatchedWithTheirEntries() {
        ScriptedNode node;
        leadAndWatch(node);
        node.write({put(5, "a"), put(6, "a"), removeRange(7, "x", ""), put(8, "b"), removeRange(9, "a", "c")});
        node.core.onChanges({stored("a", 2), stored("a", 3, 2), stored("b", 4), deleted("a", 5), deleted("b", 5)});
        QVERIFY((indexesOfChanges(node) == std::vector<raft::Index>{5, 6, 8, 9, 9}));
        const telemetry::KeyChanged last = node.all<telemetry::KeyChanged>().back();
        QVERIFY(last.sub == 1 && last.requestId == 109);
        QVERIFY((node.all<telemetry::Applied>().back() == telemetry::Applied{9, 9, 5}));
        QVERIFY(node.last<telemetry::Applied>().source == Source::watched);
        QCOMPARE(node.core.state().recentChanges->keys, 0U);
        QVERIFY(node.isSafe());
    }

    void anAmbiguousChangeHasNoIndex() {
        ScriptedNode node;
        leadAndWatch(node);
        node.write({put(5, "a", 77), put(6, "a")});  // the first put fails if its lease is gone
        node.core.onChanges({stored("a", 2)});
        QCOMPARE(node.state().log.appliedIndex, 4U);
        node.poll(1, 1, 2, 6, 2);
        node.write({put(7, "b")});
        node.core.onChanges({stored("b", 3)});
        QVERIFY((indexesOfChanges(node) == std::vector<raft::Index>{0, 7}));
    }

    void statusDoesNotOvertakeTheWatch() {
        ScriptedNode node;
        leadAndWatch(node);
        node.write({put(5, "a")});
        node.poll(3, 1, 2, 5, 2);
        QCOMPARE(node.state().log.appliedIndex, 5U);
        QCOMPARE(node.state().revision, 1);
        node.core.onChanges({stored("a", 2)});
        QVERIFY(indexesOfChanges(node) == std::vector<raft::Index>{5});
        node.poll(1, 1, 2, 4, 1);  // stale
        QVERIFY(node.state().log.appliedIndex == 5 && node.state().revision == 2);
    }

    void withoutAWatchOnlyASettledRevisionIsPaired() {
        ScriptedNode node;
        leadAndWatch(node);
        node.core.onWatchStopped({true});
        node.settle();
        QVERIFY(!node.state().has(telemetry::Facet::store));
        node.write({put(5, "a"), put(6, "b"), put(7, "c"), put(8, "d")});
        node.poll(1, 1, 2, 5, 3, false);
        node.poll(1, 1, 2, 6, 3);
        QVERIFY((node.all<telemetry::Applied>() == std::vector<telemetry::Applied>{{5, 5, 0}, {6, 6, 3}}));
        node.poll(10, 1, 2, 7, 5, false);
        QCOMPARE(node.state().revision, 5);
        QVERIFY(node.isSafe());
    }

    void onlyAValidCompactionCounts() {
        ScriptedNode node;
        leadAndWatch(node);
        node.write({put(5, "a"), put(6, "a"), compact(7, 99), compact(8, 3), compact(9, 2)});
        node.core.onChanges({stored("a", 2), stored("a", 3, 2)});
        node.poll(1, 1, 2, 9, 3);
        QVERIFY(node.all<telemetry::Compacted>() == std::vector<telemetry::Compacted>{{3}});
        QCOMPARE(node.core.state().recentChanges->changes.size(), 1U);
    }

    void alarmsComeFromStatus() {
        ScriptedNode node;
        leadAndWatch(node);
        node.poll(2, 1, 2, 4, 1, true, {"etcdserver: no leader", "memberID:2 alarm:NOSPACE "});
        node.poll(2, 1, 2, 4);
        const telemetry::Alarm alarm{2, telemetry::AlarmType::noSpace};
        QVERIFY((node.all<telemetry::AlarmChanged>() ==
                 std::vector<telemetry::AlarmChanged>{{alarm, true}, {alarm, false}}));
    }
};

RAFTARIUM_TEST_CLASS(TestInferredStore)

}  // namespace raftarium::evidence::test

#include "test_inferred_store.moc"
