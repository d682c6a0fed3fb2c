// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests bring deleted keys back from files into a real etcd, with the mouse and the keyboard.
#include "cluster/control/client/etcd_client.h"
#include "cluster/inspect/database/member_files.h"
#include "tests/gui/mouse_user.h"
#include "tests/inspect/etcd_process.h"
#include "tests/inspect/random_log.h"
#include "tests/runner/test_class.h"

#include <filesystem>
#include <map>

namespace raftarium::gui {

class TestRestoreWindow : public QObject {
    Q_OBJECT

    using Values = std::map<std::string, std::string>;

private slots:
    void initTestCase() {
        RAFTARIUM_SKIP_WITHOUT(!fixture::program("etcd").isEmpty(), "etcd is not installed");
        m_etcd.emplace(m_folder.filePath("etcd"));
        QVERIFY(m_etcd->start());
        for (const char* line : {"user add root:pw", "role add root", "user grant-role root root", "auth enable"})
            QCOMPARE(m_etcd->ctl(QString(line).split(' ')).exitCode, 0);
        client::ClientOptions options{{m_etcd->clientUrl().toStdString()}, kWithinMs, kWithinMs};
        options.credentials.user = "root";
        options.credentials.password = "pw";
        m_client = client::EtcdClient::create(options);
    }

    void aCompactedPrefixComesBackFromACopiedDataDirectory() {
        std::string large(1'000'000, '\0');
        for (std::size_t i = 0; i < large.size(); ++i) large[i] = static_cast<char>(i * i % 251);
        const Values values{{"/shop/large", large},
                            {"/shop/名称", "你好，世界"},
                            {"/shop/empty", ""},
                            {std::string("/shop/\0\xff", 8), std::string("\0\xfe\n", 3)}};
        for (const auto& [key, value] : values) {
            QVERIFY(m_client->put(key, "older").ok());
            QVERIFY(m_client->put(key, value).ok());
        }
        QVERIFY(m_client->put("/other", "deleted on purpose").ok());
        QVERIFY(m_client->remove("/", "0").ok());
        QVERIFY(m_client->compact(m_client->put("later", "1").value().header.revision, true).ok());
        const QString copy = m_folder.filePath("copy");
        std::filesystem::copy(m_folder.filePath("etcd").toStdString(), copy.toStdString(),
                              std::filesystem::copy_options::recursive);

        test::MouseUser user;
        QVERIFY(user.start({copy}));
        QVERIFY(user.click("Restore…"));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("scopeKey") && user.control("scopeKey")->hasActiveFocus(), kWithinMs);
        type(user, "/shop/");
        QVERIFY(chooseCluster(user));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Create (4)"), kWithinMs);
        QVERIFY(user.control("targetName")->property("text").toString().startsWith(m_etcd->clientUrl().mid(7)));
        QVERIFY(stored("/").empty());
        QVERIFY(user.click("Restore"));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Created (4)"), kWithinMs);
        QVERIFY(stored("/") == values);
        QCOMPARE(user.gestures(), 3);
    }

    void theUserChoosesAmongPossibleValues() {
        fixture::RandomLog random(0);
        fixture::FakeLog& log = random.log;
        for (int i = 0; i < 3; ++i) log.put("old", "purged");
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_id(7);
        grant.set_ttl(3600);
        log.request(wire::RequestField::leaseGrant, grant);
        const raft::Index purged = log.entries.size();
        // The files do not show which of the two leases existed.
        for (const auto& [key, lease] : {std::pair("app/a", 8), {"app/b", 7}}) {
            log.put(key, "certain");
            log.put(key, "perhaps rejected", lease);
            etcdserverpb::DeleteRangeRequest request;
            request.set_key(key);
            log.request(wire::RequestField::deleteRange, request);
        }
        etcdserverpb::LeaseRevokeRequest revocation;
        revocation.set_id(7);
        log.request(wire::RequestField::leaseRevoke, revocation);
        log.put("new", "1");
        random.compact(10);
        const QString folder = m_folder.filePath("purged");
        fixture::FakeMember{
            .log = log, .commit = log.entries.size(), .applied = log.entries.size(), .receivedSnapshot = purged}
            .write(folder.toStdString());

        test::MouseUser user;
        QVERIFY(user.start({folder}));
        QVERIFY(user.click("Restore…"));
        QVERIFY(chooseCluster(user));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Skip: doubtful (2)"), kWithinMs);
        QVERIFY(!user.control("Restore"));
        QVERIFY(user.control("Guess the newest value for 2 keys"));
        QVERIFY(user.control("perhaps rejected"));
        QVERIFY(user.click("certain"));
        QVERIFY(user.click("Restore"));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Created (1) · Skip: doubtful (1)"), kWithinMs);
        QVERIFY(stored("app/") == (Values{{"app/a", "certain"}}));
    }

    void onlyCheckedKeysAreRestored() {
        fixture::RandomLog random(0);
        fixture::FakeLog& log = random.log;
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_id(7);
        grant.set_ttl(3600);
        log.request(wire::RequestField::leaseGrant, grant);
        for (const char* key : {"pick/lock", "pick/session"}) log.put(key, "leased", 7);
        for (const char* key : {"pick/unwanted", "pick/wanted"}) log.put(key, "plain");
        const QString folder = m_folder.filePath("picked");
        fixture::FakeMember{.log = log, .commit = log.entries.size(), .applied = log.entries.size()}.write(
            folder.toStdString());

        test::MouseUser user;
        QVERIFY(user.start({folder}));
        QVERIFY(user.click("Restore…"));
        QVERIFY(user.click("All keys as of revision"));
        QVERIFY(chooseCluster(user));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Create (2) · Skip: had a lease (2)"), kWithinMs);
        QVERIFY(user.click("write:pick/unwanted"));
        QVERIFY(user.click("write:pick/session"));
        QVERIFY(user.click("Restore"));
        QTRY_VERIFY_WITH_TIMEOUT(stored("pick/") == (Values{{"pick/session", "leased"}, {"pick/wanted", "plain"}}),
                                 kWithinMs);
    }

    void aVersionThatTheWalRefutesIsMarked() {
        fixture::RandomLog random(0);
        for (const char* value : {"port=5432", "port=1", "port=2"}) random.log.put("db", value);
        const std::string folder = m_folder.filePath("rotten").toStdString();
        const raft::Index last = random.log.entries.size();
        fixture::FakeMember{.log = random.log, .commit = last, .applied = last}.write(folder);
        QFile database(inspect::findMemberFiles(folder).value().database.c_str());
        QVERIFY(database.open(QIODevice::ReadWrite));
        const QByteArray rotten = database.readAll().replace("port=5432", "port=5433");
        QVERIFY(database.seek(0) && database.write(rotten) > 0 && database.flush());

        test::MouseUser user;
        QVERIFY(user.start({folder.c_str()}));
        QVERIFY(user.click("db"));
        const QString mark = QString("Doubtful: it could also be \"port=5432\" (WAL entry %1)").arg(last - 2);
        QVERIFY(user.click(mark));

        // The second export finds the file of the first.
        for (const char* button : {"Save", "Replace the file"}) {
            QVERIFY(user.click("Export…"));
            QTRY_VERIFY_WITH_TIMEOUT(user.control("Save"), kWithinMs);
            QTest::keyClick(user.window(), Qt::Key_A, Qt::ControlModifier);
            type(user, user.path("keys.jsonl"));
            QVERIFY(user.click(button));
            QTRY_VERIFY_WITH_TIMEOUT(!user.control("Cancel"), kWithinMs);
            QTest::keyClick(user.window(), Qt::Key_Escape);
        }
        QFile exported(user.path("keys.jsonl"));
        QVERIFY(exported.open(QIODevice::ReadOnly));
        QVERIFY(exported.readAll().contains(R"("value":"port=5433","certain":false)"));
    }

    void aPostMortemOptionIsRestored() {
        fixture::RandomLog random(0);
        random.log.put("dead/key", "kept");
        const QString folder = m_folder.filePath("dead");
        for (const char* name : {"/m1", "/m2"})
            fixture::FakeMember{
                .log = random.log, .commit = random.log.entries.size(), .applied = random.log.entries.size()}
                .write((folder + name).toStdString());

        test::MouseUser user;
        QVERIFY(user.start({folder}));
        QVERIFY(user.click("restoreKeys"));
        QVERIFY(chooseCluster(user));
        QVERIFY(user.click("Restore"));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Created (1)"), kWithinMs);
        QVERIFY(stored("dead/") == (Values{{"dead/key", "kept"}}));
    }

    void aRemoteClusterRestoresTheVersionThatACompactionKept() {
        const std::int64_t kept = m_client->put("kept", "old").value().header.revision;
        QVERIFY(m_client->compact(m_client->put("later", "2").value().header.revision, true).ok());
        QVERIFY(m_client->put("kept", "new").ok());
        test::MouseUser user;
        QVERIFY(user.start({"--connect", m_etcd->clientUrl(), "--user", "root:pw", "--workspace", "keys"}));
        QVERIFY(user.click("accessBadge"));
        QVERIFY(user.click("Allow writes"));
        QVERIFY(user.click("kept"));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("2 versions"), kWithinMs);
        QVERIFY(user.click("Restore…"));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Overwrite (1)"), kWithinMs);
        QCOMPARE(user.control("scopeRevision")->property("text").toLongLong(), kept);
        QVERIFY(user.click("Restore"));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Overwritten (1)"), kWithinMs);
        QCOMPARE(stored("kept").at("kept"), "old");
    }

    void aReadOnlyConnectionLocksEveryWrite() {
        test::MouseUser user;
        QVERIFY(user.start({"--connect", m_etcd->clientUrl(), "--user", "root:pw", "--workspace", "keys"}));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Export…"), kWithinMs);
        for (const char* command : {"New key…", "Import…", "Copy…", "Move…", "Restore…"})
            QVERIFY2(!user.control(command), command);
        QVERIFY(user.click("accessBadge"));
        QVERIFY(user.click("Allow writes"));
        QTRY_VERIFY_WITH_TIMEOUT(user.control("Restore…"), kWithinMs);
    }

private:
    static void type(test::MouseUser& user, const QString& text) {
        for (const QChar character : text) QTest::keyClick(user.window(), character.toLatin1());
    }
    bool chooseCluster(test::MouseUser& user) const {
        if (!user.click("Choose a cluster…")) return false;
        if (!QTest::qWaitFor([&] { return user.control("remotePassword") != nullptr; }, kWithinMs)) return false;
        for (const QString& text : QStringList{m_etcd->clientUrl(), "root", "pw"}) {
            type(user, text);
            QTest::keyClick(user.window(), text == "pw" ? Qt::Key_Return : Qt::Key_Tab);
        }
        return true;
    }
    Values stored(const std::string& prefix) const {
        Values values;
        const auto found = m_client->range(prefix, {client::prefixEnd(prefix)});
        for (const client::KeyValue& each : found.value().kvs) values[each.key] = each.value;
        return values;
    }

    QTemporaryDir m_folder;
    std::optional<fixture::EtcdProcess> m_etcd;
    std::unique_ptr<client::EtcdClient> m_client;
};

RAFTARIUM_TEST_CLASS(TestRestoreWindow)

}  // namespace raftarium::gui

#include "test_restore_window.moc"
