// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover the models of the Keys workspace that show a store's whole history.
#include "cluster/common/base/clock.h"
#include "gui/workspaces/keys/changes/change_list.h"
#include "gui/workspaces/keys/history/key_history.h"
#include "gui/workspaces/keys/history/unplaced_versions.h"
#include "gui/workspaces/keys/overview/ranked_tree.h"
#include "gui/workspaces/keys/overview/store_overview.h"
#include "gui/workspaces/keys/tree/key_tree.h"
#include "gui/workspaces/keys/write/key_export.h"
#include "tests/inspect/random_log.h"
#include "tests/runner/test_class.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace raftarium::gui {

class TestStoreChanges : public QObject {
    Q_OBJECT

    static constexpr int kWaitMs = 60'000;

private slots:
    void compactedKeysAppearInEveryModel() {
        fixture::RandomLog random(0);
        fixture::FakeLog& log = random.log;
        const auto remove = [&](const char* key) {
            etcdserverpb::DeleteRangeRequest request;
            request.set_key(key);
            log.request(wire::RequestField::deleteRange, request);
        };
        for (int i = 0; i < 3; ++i) log.put("app/old", "purged");
        const raft::Index purged = log.entries.size();
        log.put("app/maybe", "rejected", 7);  // the purged entries could have granted this lease
        remove("app/maybe");
        log.put("big/kept", std::string(100, 'x'));  // revision 5
        log.put("app/gone", "precious");
        remove("app/gone");
        remove("app/old");
        log.put("app/new", "1");
        random.compact(9);
        const QTemporaryDir folder;
        fixture::FakeMember{
            .log = log, .commit = log.entries.size(), .applied = log.entries.size(), .receivedSnapshot = purged}
            .write(folder.path().toStdString());
        Session session([] { return base::SystemClock().monotonicNow(); });
        session.startOffline("files", {folder.path()});
        KeySource source;
        source.setSession(&session);
        HistorySource store;
        store.setSource(&source);
        QVERIFY(store.setProperty("active", true) && store.setProperty("needsWal", true));
        QTRY_VERIFY_WITH_TIMEOUT(source.hasRecovered() && !store.task()->running(), kWaitMs);

        // A running read is replaced only if it began before a write.
        store.refresh();
        const QSignalSpy restarts(store.task(), &ProgressTask::stateChanged);
        store.catchUp();
        QVERIFY(restarts.isEmpty());
        QVERIFY(store.setProperty("newestRevision", store.property("newestRevision").toDouble() + 1));
        store.catchUp();
        QCOMPARE(restarts.size(), 1);
        QTRY_VERIFY_WITH_TIMEOUT(!store.task()->running(), kWaitMs);

        StoreOverview overview;
        overview.setStore(&store);
        QTRY_COMPARE_WITH_TIMEOUT(overview.bar().newest, 116.0, kWaitMs);
        KeyTree deleted;
        deleted.setSource(&source);
        deleted.setWhere(KeyTree::Deleted);
        deleted.setActive(true);
        QTRY_COMPARE_WITH_TIMEOUT(deleted.foundKeys(), 3.0, kWaitMs);
        KeyHistory history;
        history.setSource(&source);
        history.setActive(true);
        history.setKey("app/gone");
        QTRY_COMPARE_WITH_TIMEOUT(history.b(), 6.0, kWaitMs);
        UnplacedVersions unplaced;
        unplaced.setStore(&store);
        unplaced.setProperty("key", QByteArray("app/maybe"));
        QTRY_COMPARE_WITH_TIMEOUT(unplaced.rows()->count(), 2, kWaitMs);
        unplaced.setCurrent(1);
        QVERIFY(unplaced.pair().after == "rejected" && unplaced.pair().facts.last().contains("may have had no effect"));

        ChangeList changes;
        changes.setStore(&store);
        changes.setProperty("onlyDeleted", true);
        QTRY_COMPARE_WITH_TIMEOUT(changes.rows()->count(), 3, kWaitMs);
        RankedTree tree;
        tree.setStore(&store);
        tree.setChanges(&changes);
        QTRY_COMPARE_WITH_TIMEOUT(tree.rows()->index(0).data(Qt::UserRole).value<UsageRow>().name, "big/", kWaitMs);
        changes.rows()->toggle(-1);  // neither the uncertain key, nor the one without a value
        KeyScope scope;
        scope.setProperty("store", QVariant::fromValue(&store));
        scope.setChanges(&changes);
        KeyExport exporter;
        const QTemporaryDir elsewhere;  // an export never writes into the files that are open
        const QString exported = elsewhere.filePath("out.json");
        exporter.start(&scope, exported, 0);
        QVERIFY(QSignalSpy(&exporter, &KeyExport::saved).wait(kWaitMs));
        // The purged entries may have given the key another value at A.
        QCOMPARE(fixture::readWholeFile(exported.toStdString()),
                 std::string(R"({"key":"app/gone","value":"precious","certain":false,)"
                             R"("other_values":[{"deleted":true},{"value_unknown":true}]})") +
                     '\n');

        // A deleted key is exported directly, although its revision has been compacted.
        for (const bool lastValue : {true, false}) {
            scope.setKey("app/gone", false);
            QVERIFY(lastValue ? scope.setProperty("deleted", true) : scope.setProperty("revision", 6));
            QVERIFY(QFile::remove(exported));
            exporter.start(&scope, exported, 0);
            QVERIFY(QSignalSpy(&exporter, &KeyExport::saved).wait(kWaitMs));
            QVERIFY(fixture::readWholeFile(exported.toStdString()).find("precious") != std::string::npos);
        }
        changes.setProperty("from", 1);
        QTRY_VERIFY_WITH_TIMEOUT(changes.error().contains("older than the known history"), kWaitMs);
    }
};

RAFTARIUM_TEST_CLASS(TestStoreChanges)

}  // namespace raftarium::gui

#include "test_store_changes.moc"
