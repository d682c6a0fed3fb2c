// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check, in the real window, who wrote a version, how long its lease has left, and where its links lead.
#include "gui/panels/security/users_view.h"
#include "gui/workspaces/keys/history/unplaced_versions.h"
#include "gui/workspaces/keys/history/version_list.h"
#include "tests/gui/free_play.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QProcess>

namespace version_details_test {

using namespace raftarium;
using namespace raftarium::gui;
using test::MouseUser;
using wire::RequestField;

#define TRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, kWithinMs)
#define TRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, kWithinMs)

template <typename Model>
Model& modelOf(const MouseUser& user) {
    return *user.window()->property("workspaceItem").value<QQuickItem*>()->findChild<Model*>();
}

// Returns what the row of this revision says about its user and its lease.
QString detailsAt(const QQuickItem* item, std::int64_t revision) {
    if (item->property("leaseText").isValid() && item->isVisible()) {
        const auto row = item->property("row").value<VersionRow>();
        if (row.revision == static_cast<double>(revision))
            return row.user + u'|' + item->property("leaseText").toString();
    }
    for (const QQuickItem* child : item->childItems())
        if (const QString details = detailsAt(child, revision); !details.isEmpty()) return details;
    return {};
}

QString detailsAt(const MouseUser& user, std::int64_t revision) {
    return detailsAt(user.window()->contentItem(), revision);
}

// Returns the log index and the revision in the bottom row, or "none". Each has to come with its WAL record.
QString linksOf(const MouseUser& user) {
    const QQuickItem* strip = user.control("linkStrip");
    if (strip->property("links").toList().isEmpty()) return "none";
    CrossLinks& links = *user.session().links();
    if (!links.record() || links.term() == 0) return "no record";
    return QStringLiteral("entry %1, revision %2").arg(links.index()).arg(links.revision());
}

raft::Index grant(fixture::FakeLog& log, std::int64_t id) {
    etcdserverpb::LeaseGrantRequest request;
    request.set_id(id);
    request.set_ttl(600);
    return log.request(RequestField::leaseGrant, request);
}

raft::Index remove(fixture::FakeLog& log, const char* key, const char* user) {
    etcdserverpb::DeleteRangeRequest request;
    request.set_key(key);
    return log.request(RequestField::deleteRange, request, {user});
}

// Writes a member whose WAL starts after entry 6, unless it is `whole`.
QString writeMember(const QString& path, bool whole = false) {
    fixture::FakeLog log(1);
    for (const std::int64_t lease : {1, 2, 3}) grant(log, lease);
    const raft::Index purged = log.put("old", "1");  // revision 2
    log.put("vague", "1", 0, {"alice"});             // entry 7, revision 3 or 4
    remove(log, "absent", "bob");
    remove(log, "old", "bob");
    log.put("vague", "2", 0, {"bob"});  // revision 5
    remove(log, "vague", "carol");      // entry 11, revision 6
    log.put("filler", "1");
    etcdserverpb::CompactionRequest compaction;
    compaction.set_revision(7);
    if (!whole) log.request(RequestField::compaction, compaction);
    log.put("k", "1", 0, {"alice"});  // entry 14, revision 8
    remove(log, "k", "bob");
    log.put("k", "2", 1, {"alice"});  // revision 10
    etcdserverpb::LeaseRevokeRequest expiry;
    expiry.set_id(1);
    log.request(RequestField::leaseRevoke, expiry, {"root"});  // entry 17
    log.put("k", "3", 2, {"root"});                            // revision 12
    log.put("k", "4", 3, {"bob"});                             // entry 19
    etcdserverpb::LeaseCheckpointRequest checkpoints;
    auto* checkpoint = checkpoints.add_checkpoints();
    checkpoint->set_id(3);
    checkpoint->set_remaining_ttl(300);
    const raft::Index last = log.request(RequestField::leaseCheckpoint, checkpoints);
    fixture::FakeMember{.log = log, .commit = last, .applied = last - 2, .receivedSnapshot = whole ? 0 : purged}.write(
        path.toStdString());
    return path;
}

bool openKeys(MouseUser& user, const QString& path) {
    return user.start({path, "--workspace", "keys"}) &&
           QTest::qWaitFor([&] { return user.session().offline()->state() == OfflineSource::Loaded; }, kWithinMs);
}

std::unique_ptr<client::EtcdClient> clientOf(const MouseUser& user) {
    client::ClientOptions options = user.session().api()->clientOptions();
    options.requestTimeoutMs = kWithinMs;
    return client::EtcdClient::create(options);
}

class TestVersionDetails : public QObject {
    Q_OBJECT

private slots:
    void filesNameUsersAndLeases_data() {
        QTest::addColumn<bool>("whole");
        QTest::newRow("purged and compacted") << false;
        QTest::newRow("whole") << true;
    }

    void filesNameUsersAndLeases() {
        QFETCH(bool, whole);
        const QTemporaryDir folder;
        MouseUser user;
        QVERIFY(openKeys(user, writeMember(folder.filePath("m"), whole)));
        user.window()->resize(1280, 1000);
        modelOf<KeyHistory>(user).choose("k");
        TRY_COMPARE(detailsAt(user, 13), "bob|300 s left at last checkpoint");
        TRY_COMPARE(detailsAt(user, 12), "root|Granted TTL 600 s");
        TRY_COMPARE(detailsAt(user, 11), "|Lease expired or revoked");
        TRY_COMPARE(detailsAt(user, 10), "alice|Lease expired or revoked");
        TRY_COMPARE(detailsAt(user, 9), "bob|");
        TRY_COMPARE(detailsAt(user, 8), "alice|");

        QVERIFY(user.click("WAL"));
        for (const char* text : {"User", "alice", "carol"}) TRY_VERIFY(user.control(text));
    }

    void theBottomRowLinksOnlyWhatIsShown() {
        const QTemporaryDir folder;
        MouseUser user;
        QVERIFY(openKeys(user, writeMember(folder.filePath("m"))));
        KeyHistory& history = modelOf<KeyHistory>(user);
        history.choose("k");
        TRY_COMPARE(linksOf(user), "entry 19, revision 13");
        history.chooseB(8);
        TRY_COMPARE(linksOf(user), "entry 14, revision 8");
        history.chooseB(11);  // a deletion
        TRY_COMPARE(linksOf(user), "entry 17, revision 11");

        user.session().selection()->selectEntry(3, 2);  // which changed no key
        QCOMPARE(linksOf(user), "none");
        history.choose("k");
        TRY_COMPARE(linksOf(user), "entry 14, revision 8");
        history.choose("never written");
        QCOMPARE(linksOf(user), "none");

        history.choose("vague");
        UnplacedVersions& older = modelOf<UnplacedVersions>(user);
        TRY_VERIFY(older.rowsWithUser() > 0);
        older.setCurrent(older.rows()->count() - 1);
        TRY_VERIFY(linksOf(user).startsWith("entry 7,"));
        QCOMPARE(history.key(), "vague");

        history.choose("k");
        TRY_COMPARE(linksOf(user), "entry 19, revision 13");
        history.clear();
        QCOMPARE(linksOf(user), "none");
        history.choose("k");
        TRY_COMPARE(linksOf(user), "entry 19, revision 13");
        user.session().startOffline("other", {writeMember(folder.filePath("other"), true)});
        QCOMPARE(linksOf(user), "none");
    }

    void aLeaseCountsDownWithTheClusterClock() {
        MouseUser user;
        QVERIFY(test::startFast(user, {"--nodes", "1", "--workspace", "keys"}));
        const auto client = clientOf(user);
        const std::int64_t lease = client->leaseGrant(600).value().id;
        const std::int64_t put = client->put("k", "1", {.lease = lease}).value().header.revision;
        modelOf<KeyHistory>(user).choose("k");
        TRY_VERIFY(detailsAt(user, put).startsWith("|Lease expires in 5"));
        const keys::LeaseTime read = keys::LiveReader(*client).leaseTime(lease);
        QCOMPARE(read.kind, keys::LeaseTime::Kind::remaining);
        QVERIFY(read.seconds < 600);

        user.session().time()->togglePause();
        const clock::ClusterClock& clock = *user.session().time()->clock();
        TRY_VERIFY(clock.isPaused() && user.session().player()->atNs() >= clock.latest());
        const QString paused = detailsAt(user, put);
        QVERIFY(!QTest::qWaitFor([&] { return detailsAt(user, put) != paused; }, 1500));
        user.session().time()->togglePause();
        TRY_VERIFY(detailsAt(user, put) != paused);

        QVERIFY(client->leaseRevoke(lease).ok());
        TRY_COMPARE(detailsAt(user, put), "|Lease expired or revoked");
    }

    void aFailedLeaseReadIsUnknown() {
        const QTemporaryDir folder;
        client::ClientOptions options;
        options.endpoints = {"unix:" + folder.filePath("nobody").toStdString()};
        options.requestTimeoutMs = 50;
        const auto client = client::EtcdClient::create(options);
        QCOMPARE(keys::LiveReader(*client).leaseTime(1).kind, keys::LeaseTime::Kind::unknown);
    }

    void aLocalClusterNamesTheUserOfEachNewVersion() {
        MouseUser user;
        QVERIFY(test::startFast(user, {"--nodes", "1"}));
        for (const QString command : {"user add root:secret", "user grant-role root root", "auth enable"})
            QCOMPARE(QProcess::execute(
                         test::buildPath("bin/raftariumctl"),
                         QStringList{"--endpoints", user.session().api()->endpoints().front()} + command.split(u' ')),
                     0);
        UsersView users;
        users.setSession(&user.session());
        users.signIn("root", "secret");
        const auto signOut = qScopeGuard([&] { users.signOut(); });
        const auto client = clientOf(user);
        const std::int64_t put = client->put("k", "1").value().header.revision;
        user.session().selection()->openWorkspace("keys");
        modelOf<KeyHistory>(user).choose("k");
        TRY_COMPARE(detailsAt(user, put), "root|");
        const std::int64_t next = client->put("k", "2").value().header.revision;
        TRY_COMPARE(detailsAt(user, next), "root|");
        TRY_VERIFY(linksOf(user).endsWith(QStringLiteral("revision %1").arg(next)));

        user.session().selection()->openWorkspace("cluster");
        user.session().selection()->openTab("wal");
        for (const char* text : {"User", "root"}) TRY_VERIFY(user.control(text));
    }
};

#undef TRY_COMPARE
#undef TRY_VERIFY

}  // namespace version_details_test

using version_details_test::TestVersionDetails;
RAFTARIUM_TEST_CLASS(TestVersionDetails)
#include "test_version_details.moc"
