// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/runner/test_class.h"
#include "tests/server/mvcc/store_fixture.h"

#include <QtTest>

using namespace raftarium;
using namespace raftarium::mvcc;
using namespace raftarium::mvcc::test;

namespace {

template <typename Kind>
std::vector<Kind> takeTracesOf(Store& store) {
    std::vector<StoreTrace> traces;
    store.takeTrace(traces);
    std::vector<Kind> found;
    for (const StoreTrace& trace : traces)
        if (const auto* kind = std::get_if<Kind>(&trace)) found.push_back(*kind);
    return found;
}

}  // namespace

class TestBackgroundHolds : public QObject {
    Q_OBJECT
private slots:
    void aHeldWatcherAdvancesOneBatchAtATime() {
        StoreOptions options;
        options.watchRevisionsPerBatch = 2;
        StoreFixture f(options);
        for (int i = 0; i < 5; ++i) f.put("other", "v");
        f.store->setTracing(true);
        CollectingSink sink;
        const StreamId stream = f.store->openWatchStream(sink);
        QVERIFY(f.store->createWatch(stream, {.key = "a", .startRevision = 2}).ok());
        QVERIFY(f.store->createWatch(stream, {.key = "other", .startRevision = 2, .id = 9, .ignoresHold = true}).ok());
        while (f.store->backgroundStep(1, {.catchUp = true})) {
        }
        QCOMPARE(sink.eventsOf(9).size(), std::size_t{5});
        QCOMPARE(f.store->watchers().at(0).nextRevision, 2);

        QVERIFY(f.store->catchUpWatchers());
        const auto advanced = takeTracesOf<trace::WatcherAdvanced>(*f.store).back();
        QCOMPARE(advanced.watcher, 0);
        QCOMPARE(advanced.nextRevision, 4);
        QCOMPARE(f.store->watchers().at(0).startRevision, 2);
        f.finishBackground();
        QVERIFY(f.allSynced() && !f.store->catchUpWatchers());
    }

    void aHeldCompactionKeepsItsRows() {
        StoreFixture f;
        f.put("a", "1");
        QVERIFY(f.apply(CompactOp{f.put("a", "2")}).ok());
        QVERIFY(!f.store->backgroundStep(1, {.compaction = true}));
        QCOMPARE(f.store->newestChanges(10).changes.size(), std::size_t{2});
        QCOMPARE(f.store->finishedCompactRevision(), 0);
        f.finishBackground();
        QCOMPARE(f.store->newestChanges(10).changes.size(), std::size_t{1});
        QCOMPARE(f.store->finishedCompactRevision(), 3);
    }

    void aVictimReportsItsBatchAndTheEndOfItsStream() {
        StoreFixture f;
        f.store->setTracing(true);
        CollectingSink sink;
        sink.capacity = 0;
        const StreamId stream = f.store->openWatchStream(sink);
        QVERIFY(f.store->createWatch(stream, {.key = "a"}).ok());
        f.put("a", "1");
        f.store->closeWatchStream(stream);
        const auto moves = takeTracesOf<trace::WatcherMoved>(*f.store);
        QCOMPARE(moves.size(), std::size_t{3});
        QVERIFY(moves[1].to == WatcherGroup::victim && moves[2].to == WatcherGroup::none);
        QCOMPARE(moves[1].held.firstRevision, 2);
        QCOMPARE(moves[1].held.events, 1U);
    }
};

RAFTARIUM_TEST_CLASS(TestBackgroundHolds)
#include "test_background_holds.moc"
