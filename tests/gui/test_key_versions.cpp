// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover what the Keys workspace says about versions: summaries, diffs, and reading them from files.
#include "cluster/common/base/clock.h"
#include "cluster/control/keys/offline_reader.h"
#include "cluster/inspect/history/read_history.h"
#include "cluster/inspect/values/change_summary.h"
#include "cluster/observe/trace/trace_file.h"
#include "gui/app/content/cluster_link.h"
#include "gui/session/models/text/say.h"
#include "gui/workspaces/keys/history/version_list.h"
#include "gui/workspaces/keys/tree/key_tree.h"
#include "gui/workspaces/keys/value/value_lines.h"
#include "gui/workspaces/keys/write/key_export.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <filesystem>

using namespace raftarium;
using namespace raftarium::gui;

class TestKeyVersions : public QObject {
    Q_OBJECT
    static constexpr int kWithinMs = 60'000;

    // Raw string literals would confuse moc, so the JSON in this file has single quotes.
    static std::string json(QString text) { return text.replace(u'\'', u'"').toStdString(); }
    static std::string deployment(int generation, int ready, int replicas, const char* tag) {
        return json(QStringLiteral("{'apiVersion':'apps/v1','kind':'Deployment','metadata':{'generation':%1},"
                                   "'status':{'ready':%2},'spec':{'replicas':%3,'template':{'a':1,'b':2,'c':3,'d':4,"
                                   "'e':5,'f':6,'g':7,'containers':[{'name':'app','image':'example/shop:%4'}]}}}")
                        .arg(generation)
                        .arg(ready)
                        .arg(replicas)
                        .arg(tag));
    }
    static std::string secret(const QString& password) {
        return json("{'apiVersion':'v1','kind':'Secret','data':{'password':'" + password + "'}}");
    }
    static QString textOf(const ValueLines::Shown& shown) {
        QString text;
        for (const DiffRow& row : shown.lines) text += row.sign + row.text + u'\n';
        for (const PathChange& path : shown.paths) text += QString::fromStdString(path.before + path.after);
        return text;
    }
    static QString describe(const std::vector<client::KeyValue>& pairs) {
        QString text;
        for (const client::KeyValue& kv : pairs)
            text += QStringLiteral("%1=%2 v%3@%4 ")
                        .arg(kv.key.c_str(), kv.value.c_str())
                        .arg(kv.version)
                        .arg(kv.modRevision);
        return text;
    }
    // Puts 100 keys below `branch` at revisions 2 to 101, and then "other/1". Only the WAL deletes the key "7".
    static QString writeMember(const QString& path, const std::string& branch) {
        fixture::FakeLog log;
        for (int i = 0; i < 100; ++i) log.put(branch + std::to_string(i), "v");
        const auto stored = log.put("other/1", "v");
        etcdserverpb::DeleteRangeRequest remove;
        remove.set_key(branch + "7");
        const auto last = log.request(wire::RequestField::deleteRange, remove);
        fixture::FakeMember{.log = log, .commit = last, .applied = stored}.write(path.toStdString());
        return path;
    }
    // Returns the results of the reads that the models make.
    static QStringList readEverything(const keys::KeyReader& reader) {
        QStringList results;
        const std::string all(1, '\0');
        for (const std::int64_t revision : {0, 2, 4, 7, 9}) {
            for (const int variant : {0, 1, 2, 3}) {
                client::RangeOptions options;
                options.rangeEnd = all;
                options.revision = revision;
                options.limit = variant == 0 ? 0 : 1;
                options.countOnly = variant == 2;
                options.minModRevision = variant == 3 ? 6 : 0;
                for (const std::string& from : {all, std::string("b"), std::string("c")}) {
                    const auto found = reader.range(from, options);
                    results << (found ? describe(found->kvs) + QString::number(found->count)
                                      : QStringLiteral("compacted"));
                }
            }
        }
        for (const std::size_t max : {2U, 100U}) {
            const client::KeyPast past = reader.history("a", max, nullptr, 1).value().past;
            results << describe(past.changes) + (past.whole ? "whole" : "truncated");
        }
        for (const std::int64_t to : {0, 6}) results << describe(reader.changesUpTo(to).value().changes);
        results << reader.value("a", 3, 4).value().bytes.c_str() << QString::number(reader.compactRevision());
        return results;
    }

private slots:
    void summariesNameTheChange() {
        const std::string base = deployment(1, 3, 3, "1.8.2");
        QCOMPARE(say(inspect::summarizeChange({}, base, deployment(2, 0, 5, "1.9.0"))),
                 QString("replicas 3 → 5, image → 1.9.0 (+2 more)"));
        QCOMPARE(say(inspect::summarizeChange({}, base, deployment(2, 5, 3, "1.8.2"))),
                 QString("status.ready 3 → 5 (+1 more)"));
        QCOMPARE(say(inspect::summarizeChange({}, base, base)), QString("Same value"));
        QCOMPARE(say(inspect::summarizeChange({}, json("{'a':1}"), json("{'b':1}"))), QString("b added, a removed"));
        QCOMPARE(say(inspect::summarizeChange({}, "on", "off")), QString("on → off"));
        QCOMPARE(say(inspect::summarizeChange({}, "a\nb", "a\nc\nd")), QString("Lines: 2 added, 1 removed"));
        QCOMPARE(say(inspect::summarizeChange({}, "\xff\xff", "\xff\xfe")), QString("Value changed"));
    }

    void aSecretStaysHiddenUntilRevealed() {
        const std::string before = secret("b2xk"), after = secret("bmV3");
        QCOMPARE(say(inspect::summarizeChange({}, before, after)), QString("data.password changed"));
        QCOMPARE(keys::objectLabel(after).value_or(""), std::string("Secret (v1)"));
        for (const auto form : {ValueLines::Automatic, ValueLines::Text, ValueLines::Json, ValueLines::Hex}) {
            const ValueLines::Shown shown = ValueLines::show(&before, after, form, 80);
            QCOMPARE(shown.concealed, form != ValueLines::Automatic);
            QVERIFY2(!textOf(shown).contains("b2xk") && !textOf(shown).contains("bmV3"), qPrintable(textOf(shown)));
        }
        QVERIFY(textOf(ValueLines::show(&before, after, ValueLines::Automatic, 80)).contains("+  password: •"));
        QVERIFY(
            textOf(ValueLines::show(&before, after, ValueLines::Automatic, 80, true)).contains("+  password: bmV3"));
    }

    void aDiffKeepsParentsAndFoldsTheRest() {
        const DiffText before{{"kind: A", "status: B", "uid: C", "spec:", "  a: 1", "  b:", "    x: 1", "  c: 3",
                               "  d: 4", "  e: 5", "  image: shop:1.8.2"},
                              {},
                              {}};
        DiffText after = before;
        after.lines.back() = "  image: shop:1.9.2";
        const std::vector<DiffRow> rows = diffRows(&before, after, {80, true});
        QCOMPARE(rows.size(), std::size_t{7});
        QCOMPARE(rows[0].text, QString("kind, status, uid"));
        QCOMPARE(rows[1].text, QString("spec:"));
        QCOMPARE(rows[2].text, QString("a, b, c"));
        QVERIFY(rows[2].folded == 4 && rows[2].hidden.size() == 4);
        QVERIFY(rows[5].startsChange && rows[5].oldNumber == 11 && rows[5].newNumber == 0);
        QCOMPARE(rows[6].text.mid(rows[6].markFrom, rows[6].markTo - rows[6].markFrom), QString("1.9.2"));
    }

    void aFoldedFieldStaysFoldedWhenItChanges() {
        const DiffText before{
            {"managedFields:", "- a: 1", "  b: 2", "  c: 3", "n: 1"}, {false, true, true, true, false}, {}};
        DiffText after = before;
        after.lines[2] = "  b: 9";
        QVERIFY(std::ranges::none_of(diffRows(&before, after, {80, true}), &DiffRow::folded));  // the only change
        after.lines[4] = "n: 2";
        const std::vector<DiffRow> rows = diffRows(&before, after, {80, true});
        QCOMPARE(rows.front().text, QString("managedFields"));
        QCOMPARE(rows.front().foldedChanges, 2);
    }

    void versionsAreGroupedByGeneration() {
        client::KeyPast past;
        past.changes = {
            {"k", "", 30, 31, 2, 0}, {"k", "", 30, 30, 1, 0}, {"k", "", 0, 20, 0, 0}, {"k", "", 3, 9, 5, 0}};
        past.compactRevision = 12;
        QStringList kinds;
        const std::vector<VersionRow> rows = versionRows(past);
        for (const VersionRow& row : rows)
            kinds << QStringLiteral("GPTCO").at(row.kind) + QString::number(row.revision);
        QCOMPARE(kinds.join(u' '), QString("G31 P31 P30 G20 T20 C12 P9"));
        QVERIFY(rows[0].generation == 2 && rows[3].generation == 1 && rows[3].created == 3 && rows[3].deleted == 20);
        QVERIFY(rows[1].previous == 30 && rows[2].previous == 0);
    }

    void filesReadLikeTheLiveCluster() {
        const QTemporaryDir directory;
        qputenv("XDG_DATA_HOME", directory.path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", directory.path().toUtf8());
        const auto spec = control::createCluster({.name = "files", .nodes = 1, .pace = control::PacePreset::etcd});
        QVERIFY(spec.ok());
        Session session([] { return base::SystemClock().monotonicNow(); });
        QTimer frames;
        connect(&frames, &QTimer::timeout, &session, [&] { session.advance(0.016); });
        frames.start(16);
        QStringList live;
        {
            ClusterLink link(&session);
            OpenRequest request;
            request.name = "files";
            link.open(request);
            QTRY_VERIFY_WITH_TIMEOUT(!session.summary()->leaderName().isEmpty() && session.api()->reachable(),
                                     kWithinMs);
            client::ClientOptions options;
            options.endpoints = {session.api()->endpoints().front().toStdString()};
            options.requestTimeoutMs = kWithinMs;
            const auto client = client::EtcdClient::create(options);
            for (const char* pair : {"a1", "a2", "b1", "a3", "c1", "a", "a4", "d1"})  // revisions 2 to 9
                QVERIFY(pair[1] ? client->put({pair[0]}, pair + 1).ok() : client->remove(pair).ok());
            QVERIFY(client->compact(4, true).ok());
            live = readEverything(keys::LiveReader(*client));
        }
        session.startOffline("files", {QString::fromStdString(spec->nodes.front().dataDir)});
        KeySource source;
        source.setSession(&session);
        KeyTree tree;
        tree.setSource(&source);
        tree.setActive(true);
        QTRY_COMPARE_WITH_TIMEOUT(session.offline()->state(), OfflineSource::Loaded, kWithinMs);
        QCOMPARE(readEverything(keys::OfflineReader(session.offline()->store())), live);
        QVERIFY(source.readOnly());
        QTRY_COMPARE_WITH_TIMEOUT(tree.totalKeys(), 4.0, kWithinMs);

        tree.setRevision(7);  // "a" is deleted, and "d" is not written yet
        QTRY_COMPARE_WITH_TIMEOUT(tree.shownRevision(), 7.0, kWithinMs);
        QVERIFY(tree.rowOf("a") < 0 && tree.rowOf("c") >= 0 && tree.rowOf("d") < 0);
        tree.setRevision(2);
        QTRY_COMPARE_WITH_TIMEOUT(tree.compactRevision(), 4.0, kWithinMs);
    }

    void filesShowRowsBeforeCounts() {
        const QTemporaryDir directory;
        Session session([] { return base::SystemClock().monotonicNow(); });
        session.startOffline("files", {writeMember(directory.filePath("m"), "big/")});
        QTRY_COMPARE_WITH_TIMEOUT(session.offline()->state(), OfflineSource::Loaded, kWithinMs);
        KeySource source;
        source.setSession(&session);
        KeyTree tree;
        double firstCount = 0;
        connect(&tree, &KeyTree::rowsInserted, &tree,
                [&] { firstCount = tree.index(0).data(KeyRows::KeysRole).toDouble(); });
        tree.setSource(&source);
        tree.setActive(true);
        QTRY_COMPARE_WITH_TIMEOUT(tree.totalKeys(), 100.0, kWithinMs);
        QCOMPARE(firstCount, -1.0);
        QCOMPARE(tree.item(0)->keys, std::int64_t{99});

        const keys::OfflineReader reader(session.offline()->store());
        QCOMPARE(reader.changedSince({{"big/", true}, {"other/", true}}, 102),
                 std::vector({keys::LaterChange::changed, keys::LaterChange::none}));
    }

    void anExportIsPrivateAndNeverEmpty() {
        const QTemporaryDir directory;
        Session session([] { return base::SystemClock().monotonicNow(); });
        session.startOffline("files", {writeMember(directory.filePath("m"), "big/")});
        QTRY_COMPARE_WITH_TIMEOUT(session.offline()->state(), OfflineSource::Loaded, kWithinMs);
        KeySource source;
        source.setSession(&session);
        HistorySource store;
        store.setSource(&source);
        KeyScope scope;
        scope.setProperty("store", QVariant::fromValue(&store));
        scope.setKey("big/7", false);
        KeyExport exporter;
        const QString path = directory.filePath("keys.json");
        exporter.start(&scope, path, 0);
        QVERIFY(QSignalSpy(&exporter, &KeyExport::failed).wait(kWithinMs));
        QVERIFY(!QFile::exists(path));

        const QString database = QString::fromStdString(session.offline()->info().databasePath);
        QSignalSpy rejected(&exporter, &KeyExport::failed);
        exporter.start(&scope, database, 0);
        QVERIFY(rejected.value(0).value(0).toString().contains("never changes the files that are open"));

        namespace fs = std::filesystem;
        for (int round = 0; round < 2; ++round) {  // the second round replaces public files
            scope.setProperty("revision", 102);
            exporter.start(&scope, path, 0);
            QVERIFY(QSignalSpy(&exporter, &KeyExport::saved).wait(kWithinMs));
            const std::string recording = directory.filePath("a.raftrace").toStdString();
            QVERIFY(observe::TraceWriter::create(recording, "a", 0, 0).ok());
            for (const std::string& file : {path.toStdString(), recording}) {
                QCOMPARE(static_cast<int>(fs::status(file).permissions()), 0600);
                fs::permissions(file, fs::perms::others_read, fs::perm_options::add);
            }
        }
    }

    void filesAreSearchedForDeletedKeys() {
        const QTemporaryDir directory;
        Session session([] { return base::SystemClock().monotonicNow(); });
        session.startOffline("files", {writeMember(directory.filePath("m"), "big/")});
        KeySource source;
        source.setSession(&session);
        KeyTree tree;
        tree.setSource(&source);
        tree.setWhere(KeyTree::Deleted);
        tree.setActive(true);
        KeyHistory history;
        history.setSource(&source);
        history.setActive(true);
        session.selection()->selectRevision(103);  // the deletion, which only the WAL has
        QTRY_COMPARE_WITH_TIMEOUT(tree.foundKeys(), 1.0, kWithinMs);
        QCOMPARE(tree.keyAt(0), QByteArray("big/7"));
        QTRY_COMPARE_WITH_TIMEOUT(history.b(), 9.0, kWithinMs);
        QCOMPARE(history.key(), QByteArray("big/7"));
    }

    void aRevisionIsFoundIfTheWalArrivesDuringTheSearch() {
        fixture::FakeLog log;
        for (const char* key : {"a", "a", "b"}) log.put(key, "v");  // revisions 2 to 4
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(4);
        const auto last = log.request(wire::RequestField::compaction, compaction);
        const QTemporaryDir directory;
        fixture::FakeMember{.log = log, .commit = last, .applied = last}.write(directory.filePath("m").toStdString());
        Session session([] { return base::SystemClock().monotonicNow(); });
        session.startOffline("files", {directory.filePath("m")});
        QTRY_COMPARE_WITH_TIMEOUT(session.offline()->state(), OfflineSource::Loaded, kWithinMs);
        const auto recovered = inspect::readHistory(session.offline()->store(), {});
        QVERIFY(recovered.ok());
        KeySource source;
        source.setSession(&session);
        KeyHistory history;
        history.setComparesWithPrevious(true);
        history.setSource(&source);
        history.setActive(true);
        history.findRevision(2);
        source.setRecovered(*recovered);
        QTRY_VERIFY_WITH_TIMEOUT(history.b() != 0 || history.unresolvedRevision() != 0, kWithinMs);
        QCOMPARE(history.key(), QByteArray("a"));
        QCOMPARE(history.b(), 2.0);
    }

    void aSlowReadKeepsALaterSelection() {
        const QTemporaryDir directory;
        Session session([] { return base::SystemClock().monotonicNow(); });
        session.startOffline("files", {writeMember(directory.filePath("m"), "big/")});
        QTRY_COMPARE_WITH_TIMEOUT(session.offline()->state(), OfflineSource::Loaded, kWithinMs);
        KeySource source;
        source.setSession(&session);
        KeyHistory history;
        history.setSource(&source);
        history.setActive(true);
        history.choose("big/0");
        QTRY_COMPARE_WITH_TIMEOUT(session.links()->revision(), 2.0, kWithinMs);

        history.choose("big/1");
        history.setActive(false);
        const observe::Subject entry = observe::EntryRef{50, 0};
        session.selection()->select(entry);
        QTRY_COMPARE_WITH_TIMEOUT(history.b(), 3.0, kWithinMs);
        QVERIFY(session.selection()->subject() == entry);
    }

    void aReadOfTheClosedFileIsDropped() {
        const QTemporaryDir directory;
        Session session([] { return base::SystemClock().monotonicNow(); });
        session.startOffline("first", {writeMember(directory.filePath("m1"), "first/")});
        QTRY_COMPARE_WITH_TIMEOUT(session.offline()->state(), OfflineSource::Loaded, kWithinMs);
        KeySource source;
        source.setSession(&session);
        KeyTree tree;
        bool showedFirst = false;
        connect(&tree, &KeyTree::rowsInserted, &tree, [&] { showedFirst |= tree.branchRow("first/") >= 0; });
        tree.setSource(&source);
        tree.setActive(true);
        session.startOffline("second", {writeMember(directory.filePath("m2"), "second/")});
        QTRY_VERIFY_WITH_TIMEOUT(tree.branchRow("second/") >= 0, kWithinMs);
        QVERIFY(!showedFirst);
    }
};

RAFTARIUM_TEST_CLASS(TestKeyVersions)
#include "test_key_versions.moc"
