// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The models of the Watches, Leases and Storage tabs, on recordings of a few events.
#include "cluster/common/base/clock.h"
#include "cluster/control/keys/lagging_read.h"
#include "gui/panels/storage/key_rows_view.h"
#include "gui/panels/storage/storage_figures.h"
#include "gui/panels/storage/storage_view.h"
#include "gui/panels/watches/lease_view.h"
#include "gui/panels/watches/watch_latency_plot.h"
#include "gui/panels/watches/watch_view.h"
#include "gui/session/models/app_watch_id.h"
#include "tests/runner/test_class.h"

#include <QAbstractItemModelTester>
#include <QTest>

using namespace raftarium;
using namespace raftarium::gui;

namespace {

constexpr std::uint64_t kMib = 1 << 20;

observe::KeyChanged change(std::int64_t main, const std::string& key, std::uint64_t index) {
    observe::KeyChanged out;
    out.main = main;
    out.key = base::Bytes(key);
    out.value = base::Bytes(std::string("v"));
    out.index = index;
    return out;
}

observe::WatcherMoved moved(std::uint64_t stream, std::int64_t id, const std::string& key, observe::WatcherGroup group,
                            std::int64_t next) {
    return {{stream, id, group, key, client::prefixEnd(key), next},
            observe::WatcherGroup::none,
            observe::WatcherCause::created};
}

std::string rowKey(std::int64_t main, bool tombstone) {
    std::string out;
    for (int shift = 56; shift >= 0; shift -= 8) out += static_cast<char>(main >> shift & 0xff);
    return out + "_" + std::string(8, '\0') + (tombstone ? "t" : "");
}

}  // namespace

class TestStoreModels : public QObject {
    Q_OBJECT

private slots:
    void aReadWaitsForALaggingNode() {
        base::ApiError localError = base::ApiError::futureRevision;
        const keys::RangeCall node = [&](const std::string&, const client::RangeOptions& options) {
            using Result = base::Result<client::RangeResult>;
            return options.serializable ? Result(base::makeError(localError)) : Result(client::RangeResult());
        };
        client::RangeOptions options;
        options.serializable = true;
        QVERIFY(keys::readAfterCatchUp(node, "x", options).ok());
        localError = base::ApiError::compacted;
        QVERIFY(!keys::readAfterCatchUp(node, "x", options).ok());
    }

    void stepsBackToWork() {
        client::StorageFigures figures;
        figures.size = 16 * kMib;
        figures.sizeInUse = 14 * kMib;
        figures.quota = 16 * kMib;
        figures.parts = {{"load/", 1, kMib, 9, 10 * kMib}, {"app/", 5, kMib, 0, 0}};
        // 12 MiB of rows take nearly 14 MiB of pages.
        const StorageBar bar = barOf(figures);
        QCOMPARE(bar.used(), 14 * kMib);
        QCOMPARE(bar.free, 2 * kMib);
        QVERIFY(bar.other < kMib / 10);
        QCOMPARE(qRound(static_cast<double>(bar.old) / static_cast<double>(bar.newest)), 5);
        QCOMPARE(compacted(bar).free, bar.free + bar.old);
        QCOMPARE(defragmented(compacted(bar)).size(), bar.newest + bar.other);
        QCOMPARE(nextStep(bar, figures.quota, true), StorageStep::compact);
        QCOMPARE(nextStep(compacted(bar), figures.quota, true), StorageStep::defragment);
        QCOMPARE(nextStep(defragmented(compacted(bar)), figures.quota, true), StorageStep::disarm);
        QCOMPARE(nextStep(defragmented(compacted(bar)), figures.quota, false), StorageStep::none);
        // Full of what cannot be taken away: disarming would only bring the alarm back.
        QCOMPARE(nextStep({16 * kMib, 0, 0, 0}, figures.quota, true), StorageStep::none);
        // Estimates that come to more than there is.
        figures.parts[0].oldBytes = 40 * kMib;
        QCOMPARE(barOf(figures).used(), 14 * kMib);
        QCOMPARE(barOf(figures).size(), 16 * kMib);
        QCOMPARE(barOf({}).size(), 0U);
        QCOMPARE(preciseSizeText(std::uint64_t{16'714'301}), QString("15.94 MiB"));
        QCOMPARE(preciseSizeText(std::uint64_t{0}), QString("0 bytes"));
    }

    // Two members with a quota of 16 MiB, from the alarm to its end; n2 is defragmented last.
    void whatEachStepBrought() {
        observe::FullState full;
        full.name = "n1";
        full.configuration.voters = {1};
        const observe::Alarm alarm{1, observe::AlarmType::noSpace};
        Session session([] { return observe::TimeNs(0); });
        session.startReplay("full", {{base::kSecond, 1, 1, full},
                                     {2 * base::kSecond, 1, 2, observe::AlarmChanged{alarm, true}},
                                     {4 * base::kSecond, 1, 3, observe::AlarmChanged{alarm, false}},
                                     {5 * base::kSecond, 1, 4, observe::Applied{8, 8, 11}}});
        session.player()->pause();
        StorageView view;
        view.setSession(&session);
        session.player()->seek(3 * base::kSecond);
        QCOMPARE(view.member(), QString("n1"));
        QCOMPARE(view.alarms()->count(), 1);
        QCOMPARE(view.alarms()->rows()[0].text, QString("since 00:01.0, raised by n1"));

        const auto poll = [](std::uint64_t size, std::uint64_t used, std::int64_t compacted, std::int64_t other) {
            StorePoll out;
            out.member = "n1";
            out.whole = true;
            out.figures = {size * kMib, used * kMib, 16 * kMib, 100, compacted, 1, 1, {}};
            out.figures.parts = {{"a/", 1, 2 * kMib, 9, (used - 2) * kMib}};
            out.sizes = {{"n1", static_cast<std::int64_t>(size * kMib), static_cast<std::int64_t>(used * kMib)},
                         {"n2", other * static_cast<std::int64_t>(kMib), 2 * static_cast<std::int64_t>(kMib)}};
            return out;
        };
        view.take(poll(16, 14, 0, 16));
        QVERIFY(view.nearlyFull() && !view.crowded());
        QCOMPARE(view.next(), 1);
        view.take(poll(16, 2, 100, 16));
        QCOMPARE(view.compactionBrought(), QString("in use: 14.00 MiB → 2.00 MiB"));
        QCOMPARE(view.next(), 2);
        view.take(poll(2, 2, 100, 16));
        QCOMPARE(view.defragmentationBrought(), QString("size: 16.00 MiB → 2.00 MiB"));
        QCOMPARE(view.next(), 2);  // n2 would raise the alarm again
        QVERIFY(view.members()->rows()[1].full && !view.members()->rows()[0].full);
        view.take(poll(2, 2, 100, 2));
        QCOMPARE(view.next(), 3);
        session.player()->seek(5 * base::kSecond);
        QVERIFY(view.alarms()->count() == 0);
        QCOMPARE(view.next(), 0);
    }

    // On the scale of a 2 GiB quota, the bar of a 4 MiB store would look empty.
    void smallStoreKeepsItsScaleAfterCompaction() {
        observe::FullState full;
        full.name = "n1";
        full.configuration.voters = {1};
        Session session([] { return observe::TimeNs(0); });
        session.startReplay("small",
                            {{base::kSecond, 1, 1, full}, {5 * base::kSecond, 1, 2, observe::Applied{8, 8, 11}}});
        session.player()->pause();
        StorageView view;
        view.setSession(&session);
        session.player()->seek(3 * base::kSecond);
        QCOMPARE(view.member(), QString("n1"));

        const auto poll = [](std::uint64_t size, std::uint64_t used, std::int64_t compacted) {
            StorePoll out;
            out.member = "n1";
            out.whole = true;
            out.figures = {size * kMib, used * kMib, 2048 * kMib, 100, compacted, 1, 1, {}};
            return out;
        };
        view.take(poll(4, 4, 0));
        view.take(poll(4, 1, 100));
        QVERIFY(!view.compactionBrought().isEmpty());
        QVERIFY(!view.toQuota());
        QCOMPARE(view.scale(), 4.0 * kMib);
        view.take(poll(1, 1, 100));  // defragmented
        QVERIFY(!view.toQuota());
        QCOMPARE(view.scale(), 1.0 * kMib);
    }

    // One member, three watches of two streams; the second stream is slow from 3 s to 4 s.
    void watchesAtThePlayhead() {
        using observe::WatcherGroup;
        Session session([] { return observe::TimeNs(0); });
        observe::FullState full;
        full.name = "n1";
        full.configuration.voters = {1};
        full.revision = 10;
        const std::int64_t own = newAppWatchId();
        session.startReplay("watches",
                            {{base::kSecond, 1, 1, full},
                             {base::kSecond, 1, 2, moved(1, 0, "a/", WatcherGroup::synced, 11)},
                             {base::kSecond, 1, 3, moved(2, own, "b/", WatcherGroup::synced, 11)},
                             {base::kSecond, 1, 4, moved(2, 1, "a/", WatcherGroup::unsynced, 5)},
                             {2 * base::kSecond, 1, 5, observe::CommitAdvanced{7, 1}},
                             {2 * base::kSecond + 1'000'000, 1, 6, change(11, "a/k", 7)},
                             {2 * base::kSecond + 2'000'000, 1, 7, observe::WatchDelivered{1, 0, 11, 11, 1, 0}},
                             {3 * base::kSecond, 1, 8, moved(2, own, "b/", WatcherGroup::victim, 11)},
                             {4 * base::kSecond, 1, 9, moved(2, own, "b/", WatcherGroup::synced, 12)},
                             {5 * base::kSecond, 1, 10, observe::Applied{8, 8, 11}}});
        session.player()->pause();
        WatchView view;
        QAbstractItemModelTester tester(view.watchers(), QAbstractItemModelTester::FailureReportingMode::QtTest);
        view.setSession(&session);
        session.player()->seek(base::kSecond + 1);
        QCOMPARE(view.member(), QString("n1"));
        QCOMPARE(view.watchers()->rowCount(), 3);
        QCOMPARE(view.catchingUp().count, 1);
        QCOMPARE(view.watchers()->rows()[1].note, QString("4 of 10"));
        QCOMPARE(view.watchers()->rows()[0].stream, QString("w1"));  // as in the Watch view
        QCOMPARE(view.streams()->rows()[0].whose, QString("client A"));
        QVERIFY(view.verdict().isEmpty());
        QCOMPARE(view.events()->rowCount(), 0);

        session.player()->seek(3 * base::kSecond + 1);
        QVERIFY2(view.verdict().startsWith("s2 "), qPrintable(view.verdict()));
        QCOMPARE(view.streams()->rows()[1].whose, QString("Raftarium"));
        QCOMPARE(view.streams()->rows()[0].median, QString("2 ms"));
        QCOMPARE(view.events()->rowCount(), 1);
        QCOMPARE(view.events()->index(0).data(WatchModel::KeyRole).toString(), QString("a/k"));
        view.select(0);
        QCOMPARE(session.links()->revision(), 11.0);  // which its row is marked by
        QVERIFY(std::holds_alternative<observe::WatchEventRef>(session.selection()->subject()));

        session.player()->seek(5 * base::kSecond);
        QVERIFY(view.verdict().isEmpty());
    }

    void manyWatchesOfAPool() {
        std::vector<observe::Event> events;
        observe::FullState full;
        full.name = "n1";
        full.configuration.voters = {1};
        full.revision = 100;
        events.push_back({base::kSecond, 1, 1, full});
        for (std::uint64_t i = 0; i < 30; ++i)
            events.push_back(
                {base::kSecond, 1, i + 2,
                 moved(i + 1, 0, "k", observe::WatcherGroup::unsynced, 90 - static_cast<std::int64_t>(i))});
        Session session([] { return observe::TimeNs(0); });
        session.startReplay("many", std::move(events));
        session.player()->pause();
        WatchView view;
        view.setSession(&session);
        session.player()->seek(2 * base::kSecond);
        QCOMPARE(view.watchers()->rowCount(), 3);  // the slowest
        QCOMPARE(view.watchers()->rows()[0].id.first, 28U);
        QCOMPARE(view.catchingUp().more, 27);
    }

    // Whoever reads the list keeps the place while events come: rows are added and taken away, not replaced.
    void eventsOfARecordingKeepTheirPlaces() {
        const auto row = [](std::int64_t revision) {
            WatchModel::Row out;
            out.event.kv.key = "k";
            out.event.kv.modRevision = revision;
            return out;
        };
        WatchModel events;
        QAbstractItemModelTester tester(&events, QAbstractItemModelTester::FailureReportingMode::QtTest);
        int resets = 0;
        connect(&events, &QAbstractItemModel::modelReset, this, [&] { ++resets; });
        events.show({row(3), row(2), row(1)});
        QCOMPARE(resets, 1);
        events.show({row(5), row(4), row(3), row(2)});
        QCOMPARE(resets, 1);
        QCOMPARE(events.rowCount(), 4);
        QCOMPARE(events.index(0).data(WatchModel::RevisionRole).toInt(), 5);
        QCOMPARE(events.index(3).data(WatchModel::RevisionRole).toInt(), 2);
        events.show({row(9), row(8)});
        QCOMPARE(resets, 2);
        QCOMPARE(events.rowCount(), 2);
        events.clear();
        QCOMPARE(events.rowCount(), 0);
    }

    // Members report commits a little later than the event comes; of very old ones nothing is known any more.
    void howLongAnEventTook() {
        client::WatchUpdate update;
        client::WatchEvent event;
        event.kv.key = "k";
        for (const std::int64_t revision : {4, 5, 6}) {
            event.kv.modRevision = revision;
            update.events.push_back(event);
        }
        WatchModel events;
        events.add(7, update, 10 * base::kSecond);
        const auto took = [&](int row) { return events.index(row).data(WatchModel::TookRole).toString(); };
        observe::StoredChange change;
        change.key = "k";
        change.revision = {6, 0};
        change.committedNs = 9 * base::kSecond;
        observe::WatchTimes times;
        times.changes = {change};
        events.learn(times);
        QCOMPARE(took(0), QString("1 s"));
        QVERIFY(took(1).isEmpty() && events.wonders(11 * base::kSecond) && !events.wonders(10 * base::kSecond));
        times.changes[0].revision = {5, 0};
        events.learn(times, 11 * base::kSecond);
        QCOMPARE(took(1), QString("1 s"));
        QVERIFY(took(2).isEmpty() && !events.wonders(11 * base::kSecond));
    }

    void aWatchThatCannotBeMade() {
        WatchModel watches;
        QVERIFY(!watches.start("k", WatchModel::Key, "", 0));
        QVERIFY2(watches.error().contains("no running cluster"), qPrintable(watches.error()));
        ClusterApi api;
        api.setEndpoints({"127.0.0.1:1"});
        watches.setApi(&api);
        QVERIFY(!watches.start("", WatchModel::Key, "", 0));
        QVERIFY2(watches.error().contains("Enter a key"), qPrintable(watches.error()));
        QVERIFY(!watches.start("b", WatchModel::Range, "a", 0));
        QVERIFY2(watches.error().contains("after the start"), qPrintable(watches.error()));
        QVERIFY(!watches.active());
        QVERIFY(watches.start("a", WatchModel::Range, "b", 0));  // it waits for its member
        QVERIFY(watches.active() && watches.error().isEmpty());
        QVERIFY(watches.connecting());
        client::WatchUpdate confirmation;
        confirmation.created = true;
        confirmation.header.memberId = 1;
        watches.add(watches.watches().front().id, confirmation, 0);
        QVERIFY(watches.active() && !watches.connecting());
    }

    void latencyOnAnAxisOfTens() {
        QCOMPARE(WatchLatencyPlot::placeOf(100'000), 0.0);
        QCOMPARE(WatchLatencyPlot::placeOf(10'000'000), 0.4);
        QCOMPARE(WatchLatencyPlot::placeOf(100 * base::kSecond), 1.0);
    }

    void whyALeaseHasItsTime() {
        using observe::LeaseCause;
        using observe::LeaseChange;
        observe::FullState full;
        full.name = "n1";
        full.role = observe::Role::leader;
        full.term = 1;
        full.leader = 1;
        full.configuration.voters = {1};
        Session session([] { return observe::TimeNs(0); });
        session.startReplay(
            "lease",
            {{base::kSecond, 1, 1, full},
             {2 * base::kSecond, 1, 2,
              observe::LeaseChanged{LeaseChange::granted, {255, 60, 62 * base::kSecond, 0}, LeaseCause::grant}},
             {12 * base::kSecond, 1, 3,
              observe::LeaseChanged{LeaseChange::renewed, {255, 60, 72 * base::kSecond, 0}, LeaseCause::keepAlive}},
             {13 * base::kSecond, 1, 4, observe::Applied{1, 1, 1}}});
        session.player()->pause();
        LeaseView view;
        view.setSession(&session);
        session.player()->seek(12 * base::kSecond);
        QCOMPARE(view.leases()->count(), 1);
        const LeaseRow lease = view.leases()->rows()[0];
        QCOMPARE(lease.name, QString("ff"));
        QCOMPARE(lease.left, 60.0);
        view.choose("ff");
        QCOMPARE(view.notes()->count(), 2);
        QCOMPARE(view.notes()->rows()[0].jump, QString("50 s → 60 s"));
    }

    void negativeLeaseIdHasASign() {
        observe::FullState full;
        full.name = "n1";
        full.role = observe::Role::leader;
        full.term = full.leader = 1;
        full.configuration.voters = {1};
        const observe::LeaseChanged granted{
            observe::LeaseChange::granted, {-255, 60, 62 * base::kSecond, 0}, observe::LeaseCause::grant};
        Session session([] { return observe::TimeNs(0); });
        session.startReplay("lease", {{base::kSecond, 1, 1, full},
                                      {2 * base::kSecond, 1, 2, granted},
                                      {13 * base::kSecond, 1, 3, observe::Applied{1, 1, 1}}});
        session.player()->pause();
        LeaseView view;
        view.setSession(&session);
        session.player()->seek(12 * base::kSecond);
        QCOMPARE(view.leases()->count(), 1);
        QCOMPARE(view.leases()->rows()[0].name, QString("-ff"));
        view.choose("-ff");
        QCOMPARE(view.notes()->count(), 1);
    }

    // n1 died with a lease that the next leader has revoked since.
    void leasesAreThoseOfTheLeader() {
        observe::FullState first, second;
        first.name = "n1";
        second.name = "n2";
        first.role = second.role = observe::Role::leader;
        first.term = first.leader = 1;
        second.term = second.leader = 2;
        first.configuration.voters = second.configuration.voters = {1, 2};
        Session session([] { return observe::TimeNs(0); });
        session.startReplay(
            "lease",
            {{base::kSecond, 1, 1, first},
             {2 * base::kSecond, 1, 2,
              observe::LeaseChanged{
                  observe::LeaseChange::granted, {255, 60, 62 * base::kSecond, 0}, observe::LeaseCause::grant}},
             {3 * base::kSecond, 1, 0, observe::ProcessChanged{observe::ProcessState::stopped, "n1", 0, 9, {}}},
             {4 * base::kSecond, 2, 1, second},
             {5 * base::kSecond, 2, 2, observe::Applied{1, 1, 1}}});
        session.player()->pause();
        LeaseView view;
        view.setSession(&session);
        session.player()->seek(2 * base::kSecond);
        QCOMPARE(view.leases()->count(), 1);
        session.player()->seek(5 * base::kSecond);
        QCOMPARE(view.leases()->count(), 0);
    }

    // We look at a real etcd through a learner of ours, which knows leases without their deadlines: etcd is asked.
    void leasesOfAJoinedEtcd() {
        observe::FullState learner;
        learner.name = "a-visitor";
        learner.role = observe::Role::learner;
        learner.term = 3;
        learner.leader = 1;
        learner.configuration.voters = {1};
        learner.configuration.learners = {9};
        Session session([] { return 2 * base::kSecond; });
        session.startLive("joined", nullptr);
        session.setEndpoints(
            {{9, "a-visitor", {}, {}, {}}, {1, "n1", {}, {}, {}, control::EngineKind::foreign}});  // nobody is asked
        session.post({{base::kSecond, 9, 1, learner}});
        session.advance(0.1);
        LeaseView view;
        view.setSession(&session);
        QVERIFY(view.foreign());
        QCOMPARE(view.counter(), QString("n1"));
    }

    void indexAndBackendSideBySide() {
        client::KeyRows found;
        found.generations = {{2, 0, 2, true}, {6, 0, 1, false}};
        found.rows = {{rowKey(2, false), "", 9},
                      {rowKey(3, false), "", 9},
                      {rowKey(4, true), "", 3},
                      {rowKey(600, false), "", 9}};
        KeyRowsView view;
        view.show("k", found);
        QCOMPARE(view.key(), QString("k"));
        QCOMPARE(view.generations()->count(), 2);
        QCOMPARE(view.generations()->rows()[0].revisions->count(), 3);
        const auto& rows = view.rows()->rows();
        QCOMPARE(rows.size(), std::size_t{4});
        QCOMPARE(rows[0].version, 1.0);
        QCOMPARE(rows[1].version, 2.0);
        QCOMPARE(rows[2].tombstone, QString("74"));
        QCOMPARE(rows[3].bytes, QString("…02 58 5f …00"));
        QCOMPARE(rows[3].revision, QString("600.0"));
    }
};

RAFTARIUM_TEST_CLASS(TestStoreModels)
#include "test_store_models.moc"
