// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the names, deliveries and recent changes that WatchModel keeps, and that it stays small.
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/observe/full_state_of.h"
#include "cluster/observe/storage/watch_model.h"
#include "tests/observe/watch_script.h"
#include "tests/runner/test_class.h"

#include <QtTest>

using namespace raftarium;
using namespace raftarium::observe;
using test::WatchScript;

class TestWatchModel : public QObject {
    Q_OBJECT

private slots:
    void namesFollowTheOrderOfAppearance() {
        WatchScript script;
        script.watch(kAppWatchMark + 1, "a");
        script.watch(9, "a");
        script.watch(3, "b");
        script.watch(4, "c", "", 0, 9);
        script.move(3, WatcherGroup::none, WatcherCause::cancelledByClient);
        script.watch(1, "d");
        const std::vector<WatcherName> expected{{1, 1, 4, 3}, {9, 4, 3, 1}, {9, 9, 1, 1}};
        QVERIFY(*script.node().storage.watch->names == expected);
        QCOMPARE(script.node().storage.watch->tracked.size(), 3U);
    }

    void aWatchFromTheWatchesTabIsTracked() {
        constexpr std::int64_t kId = kAppWatchMark | kUserWatchBit | 1;
        WatchScript script;
        script.watch(kId, "a", "", 0, 1);
        script.put("a", "1");
        const TrackedWatcher* const watcher = script.node().storage.watch->findTracked(1, kId);
        QVERIFY(watcher != nullptr && watcher->wasSent(2));
    }

    void theLastBatchOutlivesTheRecentChanges() {
        WatchScript script;
        script.watch(1, "job/", "job0");
        script.transaction({{"job/1", "x"}, {"other", "y"}, {"job/2", "z"}});
        for (int i = 0; i < 100; ++i) script.put("other", "v");
        const WatchModel& model = *script.node().storage.watch;
        const TrackedWatcher& watcher = *model.findTracked(1, 1);
        QCOMPARE(model.changes.size(), WatchModel::kMaxChanges);
        QVERIFY(watcher.lastBatch.changes[1].key.view() == "job/2");
        QVERIFY(watcher.wasSent(2) && !watcher.wasSent(1) && !watcher.wasSent(3));
    }

    void aLargeTransactionKeepsItsSize() {
        WatchScript script;
        script.put("before", "v");
        script.transaction(WatchScript::Writes(500, {"k", "v"}));
        const auto& changes = script.node().storage.watch->changes;
        QCOMPARE(changes.size(), 1 + WatchModel::kMaxChangesPerRevision);
        QCOMPARE(changes.back().sub, 499);
    }

    void eachBatchOfACatchUpIsOneStep() {
        WatchScript script(2000);
        script.watch(1, "a", "", 2);
        script.catchUp(1, 1001, 1000);
        script.catchUp(1, 2000, 999);
        const TrackedWatcher& watcher = *script.node().storage.watch->findTracked(1, 1);
        std::vector<std::int64_t> cursors;
        for (const WatcherStep& step : *watcher.steps) cursors.push_back(step.nextRevision);
        QCOMPARE(cursors, (std::vector<std::int64_t>{2, 1002, 2001, 2001}));
        QVERIFY(watcher.countIsExact && watcher.sentEvents == 1999);
        script.report(Lost{5, true});
        QVERIFY(!script.node().storage.watch->findTracked(1, 1)->countIsExact);
    }

    void aCanceledWatcherStaysUntilTheNodeStops() {
        WatchScript script(10);
        script.watch(1, "a", "", 2);
        script.move(1, WatcherGroup::none, WatcherCause::revisionCompacted);
        script.report(Shared<FullState>(fullStateOf(script.node())));
        QCOMPARE(script.node().storage.watch->findTracked(1, 1)->canceled->key, std::string("a"));
        ProcessChanged stopped;
        stopped.state = ProcessState::stopped;
        script.report(stopped);
        QVERIFY(script.node().storage.watch->tracked.empty());
    }

    void aFullStateKeepsNamesOnlyWithinOneProcess() {
        WatchScript script;
        script.watch(2, "a");
        script.watch(1, "b");
        script.block(2, "a");
        FullState full = fullStateOf(script.node());
        script.report(Shared<FullState>(full));
        QCOMPARE(script.node().storage.watch->findName(2, 2)->number, 1U);
        ++full.incarnation;
        script.report(Shared<FullState>(full));
        QCOMPARE(script.node().storage.watch->findName(2, 2)->number, 4U);
        QVERIFY(script.node().storage.watch->findTracked(2, 2)->queue.value_or(WatchQueue{}).blocked);
    }

    void deliveriesToAThousandWatchersCloneNoMap() {
        WatchScript script;
        for (int id = 1; id <= 1000; ++id) script.watch(id, "k");
        const NodeState checkpoint = script.node();
        script.put("k", "v");
        QCOMPARE(&*script.node().watchers.begin(), &*checkpoint.watchers.begin());
        QVERIFY(script.node().storage.watch->names.sharesValueWith(checkpoint.storage.watch->names));
        script.block(500, "k");
        const WatchModel& model = *script.node().storage.watch;
        QCOMPARE(model.tracked.size(), WatchModel::kMaxTracked);
        QCOMPARE(model.findTracked(500, 500)->name.number, 500U);
    }
};

RAFTARIUM_TEST_CLASS(TestWatchModel)
#include "test_watch_model.moc"
