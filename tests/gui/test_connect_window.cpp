// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run the whole app with --connect against a real etcd.
#include "cluster/control/client/http_get.h"
#include "gui/app/startup/application.h"
#include "gui/panels/console/console_model.h"
#include "gui/panels/snapshot/snapshot_saver.h"
#include "gui/panels/watches/watch_model.h"
#include "gui/workspaces/keys/history/key_history.h"
#include "gui/workspaces/keys/tree/key_tree.h"
#include "tests/gui/scene.h"
#include "tests/gui/shown_item.h"
#include "tests/inspect/etcd_process.h"
#include "tests/runner/test_class.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <random>
#include <thread>

namespace raftarium::gui {

class TestConnectWindow : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        RAFTARIUM_SKIP_WITHOUT(!fixture::program("etcd").isEmpty(), "etcd is not installed");
        for (const char* name : {"XDG_DATA_HOME", "XDG_CACHE_HOME"}) qputenv(name, m_folder.filePath(name).toUtf8());
        for (const char* name : {"ETCDCTL_USER", "ETCDCTL_PASSWORD", "ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY"})
            qunsetenv(name);
        QCoreApplication::setOrganizationName("raftarium");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath("settings"));
        m_etcd.emplace(m_folder.filePath("etcd"));
        QVERIFY(m_etcd->start());
        // A new etcd adds one more entry to its log when it sets the cluster version.
        const auto versions = [this] { return client::httpGet(m_etcd->clientUrl().toStdString(), {}, "/version"); };
        QTRY_VERIFY_WITH_TIMEOUT(versions().value().find("not_decided") == std::string::npos, kWithinMs);
        m_client = client::EtcdClient::create({.endpoints = {m_etcd->clientUrl().toStdString()}});
        QVERIFY(m_client->put("/app/config", "one").ok());  // revision 2
        QVERIFY(m_client->remove("/app/config").ok());
        for (const char* key : {"/app/config", "/app/config", "/app/old", "/other/config"})
            QVERIFY(m_client->put(key, "two").ok());
        for (const char* key : {"/app/old", "/other/config"}) QVERIFY(m_client->remove(key).ok());
        QVERIFY(m_client->put("/other/config", "two", {.lease = m_client->leaseGrant(3600).value().id}).ok());
    }
    void cleanup() {
        if (m_app) (void)m_app->close();
        m_app.reset();
    }

    void viewingAddsNothingToTheLog() {
        const std::uint64_t before = raftIndex();
        QVERIFY(start({"--connect", m_etcd->clientUrl().mid(7) + "/", "--workspace", "keys"}));
        QTRY_VERIFY_WITH_TIMEOUT(tree() && tree()->totalKeys() == 2, kWithinMs);
        QVERIFY(session()->api()->readOnly());
        history()->choose("/app/config");
        QTRY_COMPARE_WITH_TIMEOUT(history()->versionsStored(), 3, kWithinMs);
        tree()->setWhere(KeyTree::Deleted);
        QTRY_VERIFY_WITH_TIMEOUT(!tree()->searching() && tree()->foundKeys() == 1, kWithinMs);
        for (const char* workspace : {"wal", "cluster"}) QVERIFY(show("workspace", workspace));
        QVERIFY(show("inspectorShown", true));
        for (int tab = 0; tab < tabNames().size(); ++tab) QVERIFY(show("tab", tab));
        QTRY_VERIFY_WITH_TIMEOUT(session()->view().leader != 0, kWithinMs);

        opener()->disconnectRemote();
        QCOMPARE(session()->phase(), Session::Empty);
        QVERIFY(!session()->api()->reachable());
        QVERIFY(control::listClusters().value().empty());
        opener()->openThing(opener()->lately().front());
        QVERIFY(opener()->connecting());
        opener()->cancelConnecting();
        backgroundPool()->waitForDone();
        QCoreApplication::processEvents();
        QCOMPARE(session()->phase(), Session::Empty);
        opener()->openThing(opener()->lately().front());
        QTRY_COMPARE_WITH_TIMEOUT(session()->phase(), Session::Live, kWithinMs);
        cleanup();
        QCOMPARE(raftIndex(), before);
    }

    void theConsoleChangesNoLocalStore() {
        QVERIFY(start({"--connect", m_etcd->clientUrl()}));
        QTRY_VERIFY_WITH_TIMEOUT(session()->view().leader != 0, kWithinMs);
        ConsoleModel console;
        console.setSession(session());
        console.enter("cluster delete-keys /app/config");
        QTRY_VERIFY_WITH_TIMEOUT(!console.running() && console.rowCount() > 1, kWithinMs);
        const QString error = console.index(1).data(ConsoleModel::TextRole).toString();
        QVERIFY2(error.contains("raftariumctl del"), qPrintable(error));
    }

    void theConsoleSavesASnapshotFromOneMember() {
        QVERIFY(start({"--connect", m_etcd->clientUrl()}));
        QTRY_VERIFY_WITH_TIMEOUT(session()->view().leader != 0 && session()->feed()->count() > 0, kWithinMs);
        QVERIFY(QTime::fromString(session()->feed()->index(0).data(FeedModel::TimeTextRole).toString(), "HH:mm:ss")
                    .isValid());
        session()->api()->setEndpoints({m_etcd->clientUrl(), m_etcd->clientUrl() + "/"},
                                       session()->api()->credentials());
        ConsoleModel console;
        console.setSession(session());
        console.enter("snapshot save " + m_folder.filePath("console.db"));
        QTRY_VERIFY_WITH_TIMEOUT(!console.running(), kWithinMs);
        QVERIFY(QFile::exists(m_folder.filePath("console.db")));
    }

    void oldDeletionsAreSearchedOnlyOnRequest() {
        fixture::EtcdProcess etcd(m_folder.filePath("large"));
        QVERIFY(etcd.start());
        const auto writer = client::EtcdClient::create({{etcd.clientUrl().toStdString()}, kWithinMs, kWithinMs});
        const auto putAndDelete = [&](const char* key) {
            return writer->put(key, "v").ok() && writer->remove(key).ok();
        };
        QVERIFY(putAndDelete("old") && putAndDelete("filler"));
        std::vector<std::jthread> fillers(100);
        for (std::jthread& filler : fillers)
            filler = std::jthread([&] {
                for (int i = 0; i < 51; ++i) (void)writer->put("filler", "v");
            });
        fillers.clear();
        QVERIFY(putAndDelete("recent"));
        QVERIFY(start({"--connect", etcd.clientUrl(), "--workspace", "keys"}));
        QTRY_VERIFY_WITH_TIMEOUT(tree() && tree()->totalKeys() == 1, kWithinMs);

        history()->choose("old");
        QTRY_VERIFY_WITH_TIMEOUT(history()->known(), kWithinMs);
        QVERIFY(!history()->written() && history()->truncated());
        history()->loadOlder();
        QTRY_VERIFY_WITH_TIMEOUT(history()->versionsStored() == 1 && !history()->truncated(), kWithinMs);

        tree()->setWhere(KeyTree::Deleted);
        QTRY_VERIFY_WITH_TIMEOUT(!tree()->searching(), kWithinMs);
        QVERIFY(tree()->incomplete() && tree()->foundKeys() == 1 && tree()->keyAt(0) == "recent");
        tree()->searchOlder();
        QTRY_VERIFY_WITH_TIMEOUT(!tree()->searching(), kWithinMs);
        QVERIFY(!tree()->incomplete() && tree()->foundKeys() == 2);

        QVERIFY(putAndDelete("old"));  // between two refreshes of the selected key
        QTRY_COMPARE_WITH_TIMEOUT(history()->versionsStored(), 2, kWithinMs);

        QVERIFY(writer->compact(writer->put("filler", "v")->header.revision, true).ok() && putAndDelete("recent"));
        QTRY_COMPARE_WITH_TIMEOUT(history()->versionsStored(), 0, kWithinMs);
        cleanup();
    }

    void asOfAndLinksShowTheVersionThatEtcdHas() {
        fixture::EtcdProcess etcd(m_folder.filePath("busy"));
        QVERIFY(etcd.start());
        const auto writer = client::EtcdClient::create({{etcd.clientUrl().toStdString()}, kWithinMs, kWithinMs});
        std::mt19937 random(1);
        for (int i = 0; i < 1000; ++i) {
            if (i == 200) QVERIFY(writer->remove("busy").ok());
            QVERIFY(writer->put(i % 200 < 5 || random() % 4 == 0 ? "other" : "busy", std::to_string(i)).ok());
        }
        std::vector<std::pair<std::int64_t, std::int64_t>> expected;  // the mod revision at a revision, or 0
        for (const std::int64_t revision : {100, 990, 3, 204, 150, 600, 20, 320}) {
            client::RangeOptions options;
            options.revision = revision;
            const auto found = writer->range("busy", options).value().kvs;
            expected.emplace_back(revision, found.empty() ? 0 : found.front().modRevision);
        }
        for (const bool isLive : {true, false}) {
            QVERIFY(
                start((isLive ? QStringList{"--connect", etcd.clientUrl()} : QStringList{m_folder.filePath("busy")}) +
                      QStringList{"--workspace", "keys"}));
            QTRY_VERIFY_WITH_TIMEOUT(tree() && tree()->totalKeys() == 2, kWithinMs);
            history()->choose("busy");
            QTRY_VERIFY_WITH_TIMEOUT(history()->known(), kWithinMs);
            QCOMPARE(history()->source()->member(), isLive ? "n1" : "");
            const double newest = history()->newest();
            for (const auto& each : expected) {
                history()->source()->setPinnedRevision(static_cast<double>(each.first));
                QTRY_VERIFY_WITH_TIMEOUT(history()->knowsAsOf(), kWithinMs);
                QCOMPARE(history()->exists() ? history()->b() : 0, static_cast<double>(each.second));
                QCOMPARE(history()->newest(), newest);
            }
            history()->source()->setPinnedRevision(0);
            QTRY_COMPARE_WITH_TIMEOUT(history()->b(), newest, kWithinMs);
            for (const auto& each : expected) {
                if (each.second == 0) continue;
                session()->selection()->selectRevision(each.second, 0);
                QTRY_COMPARE_WITH_TIMEOUT(history()->b(), static_cast<double>(each.second), kWithinMs);
            }
            cleanup();
            etcd.stop();
        }
    }

    void aSnapshotIsPrivate() {
        QVERIFY(start({"--connect", m_etcd->clientUrl()}));
        QTRY_VERIFY_WITH_TIMEOUT(session()->view().leader != 0, kWithinMs);
        const QString path = m_folder.filePath("snapshot.db");
        SnapshotSaver saver;
        saver.setProperty("session", QVariant::fromValue(session()));
        saver.setProperty("member", session()->roster()->nameOf(session()->view().leader));
        saver.setProperty("file", path);
        saver.save();
        QTRY_VERIFY_WITH_TIMEOUT(!saver.busy(), kWithinMs);
        QCOMPARE(static_cast<int>(std::filesystem::status(path.toStdString()).permissions()), 0600);
    }

    void historyIsScannedOnlyFromTheGivenRevision() {
        const auto read = [this](std::int64_t scanFrom) {
            const auto past = client::readKeyPast(*m_client, "/app/config", 100, false, nullptr, scanFrom).value();
            return std::pair(past.changes.size(), past.whole);
        };
        QVERIFY(read(1) == std::pair(std::size_t{4}, true));
        QVERIFY(read(3) == std::pair(std::size_t{4}, true));  // reads complete the generation that the scan found
        QVERIFY(read(7) == std::pair(std::size_t{2}, false));
        QVERIFY(m_client->compact(4, false).ok());
        QVERIFY(read(7) == std::pair(std::size_t{2}, true));
    }

    void aPrefixUserIsAskedForThePasswordAndThePrefix() {
        for (const char* line :
             {"user add root:top", "user grant-role root root", "user add ada:sesame", "role add app",
              "role grant-permission app read /app/ --prefix", "user grant-role ada app", "auth enable"})
            QVERIFY2(m_etcd->ctl(QString(line).split(' ')).exitCode == 0, line);
        client::ClientOptions asRoot{.endpoints = {m_etcd->clientUrl().toStdString()}};
        asRoot.credentials.user = "root";
        asRoot.credentials.password = "top";
        m_client = client::EtcdClient::create(asRoot);  // recent releases give their status only after a login
        QVERIFY(m_client->status().ok());
        QVERIFY(start({"--connect", m_etcd->clientUrl(), "--user", "ada", "--workspace", "keys"}));
        QVERIFY(enter("remotePassword", "wrong"));
        QTRY_VERIFY_WITH_TIMEOUT(opener()->error().contains("password"), kWithinMs);
        QVERIFY(enter("remotePassword", "sesame"));
        QTRY_VERIFY_WITH_TIMEOUT(tree() && tree()->denied(), kWithinMs);
        const std::uint64_t afterLogin = raftIndex();
        QVERIFY(enter("keyPrefixField", "/app/"));
        QTRY_VERIFY_WITH_TIMEOUT(tree()->error().isEmpty() && tree()->totalKeys() == 1, kWithinMs);
        history()->choose("/app/config");
        QTRY_COMPARE_WITH_TIMEOUT(history()->versionsStored(), 2, kWithinMs);
        for (const auto& [where, text] :
             {std::pair(KeyTree::Anywhere, "config"), {KeyTree::Values, "two"}, {KeyTree::Deleted, ""}}) {
            tree()->setWhere(where);
            tree()->setTyped(text);
            QTRY_VERIFY_WITH_TIMEOUT(!tree()->searching(), kWithinMs);
            QCOMPARE(tree()->error(), QString());
            QTRY_COMPARE_WITH_TIMEOUT(tree()->keyAt(0), *text ? "/app/config" : "/app/old", kWithinMs);
            QTRY_COMPARE_WITH_TIMEOUT(tree()->foundKeys(), 1, kWithinMs);
        }
        tree()->setWhere(KeyTree::Anywhere);
        tree()->setRevision(2);
        QTRY_COMPARE_WITH_TIMEOUT(tree()->compactRevision(), 4, kWithinMs);
        tree()->setRevision(0);
        QTRY_COMPARE_WITH_TIMEOUT(tree()->totalKeys(), 1, kWithinMs);
        WatchModel watches;
        watches.setApi(session()->api());
        QVERIFY(watches.start({}, WatchModel::Prefix, {}, 8));
        QTRY_COMPARE_WITH_TIMEOUT(watches.rowCount(), 1, kWithinMs);
        QCOMPARE(raftIndex(), afterLogin);

        QCOMPARE(m_etcd->ctl({"--user", "root:top", "put", "/app/new", "three"}).exitCode, 0);
        QTRY_VERIFY_WITH_TIMEOUT(tree()->totalKeys() == 2 && watches.rowCount() == 2, kWithinMs);
        const QString stored = QSettings().value("opened").toStringList().join('\n');
        QVERIFY2(stored.contains("ada\t/app/") && !stored.contains("sesame"), qPrintable(stored));
        opener()->openThing(opener()->lately().front());
        QVERIFY(!opener()->connecting() && opener()->remoteForm()->needsPassword());
    }

private:
    bool start(const QStringList& arguments) {
        const auto options =
            parseOptions(QStringList{"raftarium", "--language", "en", "--size", "1280x720"} + arguments);
        if (!options) return false;
        m_app = std::make_unique<Application>(*options, m_language);
        return m_app->window() != nullptr && m_app->open().ok();
    }
    // Sets a property of the window, draws the result, and waits for the requests that this has started.
    bool show(const char* property, const QVariant& value) const {
        if (!m_app->window()->setProperty(property, value)) return false;
        QCoreApplication::processEvents();
        session()->advance(0);
        return !m_app->window()->grabWindow().isNull() && backgroundPool()->waitForDone(kWithinMs);
    }
    bool enter(const char* fieldName, const QByteArray& text) const {
        QQuickWindow* window = m_app->window();
        window->requestActivate();
        QQuickItem* field = nullptr;
        if (!QTest::qWaitFor(
                [&] { return (field = shownItem(window->contentItem(), fieldName)) && window->isActive(); }, kWithinMs))
            return false;
        field->forceActiveFocus();
        for (const char letter : text) QTest::keyClick(window, letter);
        QTest::keyClick(window, Qt::Key_Return);
        return true;
    }
    template <typename Model>
    Model* inWorkspace() const {
        const auto* workspace = m_app->window()->property("workspaceItem").value<QQuickItem*>();
        return workspace ? workspace->findChild<Model*>() : nullptr;
    }
    KeyTree* tree() const { return inWorkspace<KeyTree>(); }
    KeyHistory* history() const { return inWorkspace<KeyHistory>(); }
    Session* session() const { return m_app->window()->property("session").value<Session*>(); }
    ClusterOpener* opener() const { return m_app->window()->property("opener").value<ClusterOpener*>(); }
    std::uint64_t raftIndex() const { return m_client->status().value().raftIndex; }

    QTemporaryDir m_folder;
    std::optional<fixture::EtcdProcess> m_etcd;
    std::unique_ptr<client::EtcdClient> m_client;
    Language m_language;
    std::unique_ptr<Application> m_app;
};

RAFTARIUM_TEST_CLASS(TestConnectWindow)

}  // namespace raftarium::gui

#include "test_connect_window.moc"
