// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests follow a compacted store's WAL to its keys, and look at revisions before the compaction.

#include "gui/workspaces/keys/history/as_of_doubts.h"
#include "gui/workspaces/keys/history/key_history.h"
#include "gui/workspaces/keys/tree/key_tree.h"
#include "tests/gui/wal_user.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

using namespace raftarium;

namespace compacted_links_test {

using namespace raftarium::test;
using Field = wire::RequestField;

class TestCompactedLinks : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    fixture::FakeLog m_log{1};
    raft::Index m_rangeDeletion = 0, m_revocation = 0;

    QString write(const char* name, raft::Index purged) const {
        const raft::Index last = m_log.entries.size();
        return QString::fromStdString(
            fixture::FakeMember{.log = m_log, .commit = last, .applied = last, .receivedSnapshot = purged}.write(
                m_folder.filePath(name).toStdString()));
    }
    template <typename Model>
    static Model& keysModel(const MouseUser& user) {
        return *user.control("keysWorkspace")->findChild<Model*>();
    }
    static QStringList rowsOf(const gui::KeyTree& tree) {
        QStringList rows;
        for (int row = 0; row < tree.rowCount(); ++row)
            rows << tree.keyAt(row) + (tree.data(tree.index(row), gui::KeyRows::DoubtfulRole).toBool() ? "?" : "");
        return rows;
    }

private slots:
    void initTestCase() {
        m_log.put("a1", "one");  // revision 2
        m_log.put("a2", "two");
        etcdserverpb::LeaseGrantRequest grant;
        grant.set_id(0x4d);
        grant.set_ttl(60);
        m_log.request(Field::leaseGrant, grant);
        m_log.put("lock", "me", 0x4d);
        m_log.put("z", "old");
        etcdserverpb::DeleteRangeRequest range;
        range.set_key("a");
        range.set_range_end("b");
        m_rangeDeletion = m_log.request(Field::deleteRange, range);  // revision 6
        etcdserverpb::LeaseRevokeRequest revoke;
        revoke.set_id(0x4d);
        m_revocation = m_log.request(Field::leaseRevoke, revoke);
        m_log.put("z", "new");
        etcdserverpb::CompactionRequest compaction;
        compaction.set_revision(8);
        m_log.request(Field::compaction, compaction);
    }

    void anEntryLeadsToItsKeys() {
        MouseUser user;
        QVERIFY(user.start({write("whole", 0)}));
        WalUser wal(user);
        AWAIT(user.control("keysWorkspace") != nullptr && user.session().offline()->readable());
        keysModel<gui::KeyHistory>(user).choose("z");
        keysModel<gui::KeySource>(user).setPinnedRevision(2);  // a link must not stay behind it
        QVERIFY(wal.open());
        AWAIT(wal.list().goToIndex(QString::number(m_rangeDeletion)).isEmpty());
        AWAIT(wal.keys() == QStringList({"a1 deleted, was one", "a2 deleted, was two"}));
        VERIFY_NO_OVERLAP("range-deletion");
        AWAIT(user.control("link-3") != nullptr && !user.control("link-3")->property("dashed").toBool());
        QVERIFY(user.click("link-3"));
        AWAIT(keysModel<gui::KeyHistory>(user).key() == "a1");

        QVERIFY(user.click("linkBack") && user.click("changedKey-1"));
        AWAIT(user.control("keysWorkspace") != nullptr && keysModel<gui::KeyHistory>(user).key() == "a2");
        AWAIT(keysModel<gui::KeyHistory>(user).modified() == 6);

        QVERIFY(wal.open() && wal.list().goToIndex(QString::number(m_revocation)).isEmpty());
        AWAIT(wal.keys() == QStringList("lock deleted, was me"));
        AWAIT(user.control("ID") != nullptr);
        user.window()->grabWindow();
        QTest::mouseClick(user.window(), Qt::RightButton, {}, MouseUser::centerOf(*user.control("ID")));
        QVERIFY(user.click("Filter by lease:4d"));
        AWAIT(wal.list().filter() == "lease:4d" && wal.list().shown().count() == 3);
        QVERIFY(wal.text("fieldHelp").startsWith("The lease to end."));
    }

    void aLongValueShowsWhatChangedInIt() {
        fixture::FakeLog log(1);
        const std::string start =
            QStringLiteral("{'name':'%1','replicas':").arg(QString(80, u'n')).replace(u'\'', u'"').toStdString();
        log.put("app", start + "3}");
        const raft::Index last = log.put("app", start + "5}");
        MouseUser user;
        QVERIFY(user.start({QString::fromStdString(
            fixture::FakeMember{.log = log, .commit = last}.write(m_folder.filePath("long").toStdString()))}));
        WalUser wal(user);
        AWAIT(user.control("keysWorkspace") != nullptr);
        QVERIFY(wal.open());
        AWAIT(wal.list().goToIndex(QString::number(last)).isEmpty() && !wal.keys().isEmpty());
        QCOMPARE(wal.keys(), QStringList("app changed: replicas 3 → 5"));
    }

    void asOfReadsTheWal() {
        MouseUser user;
        QVERIFY(user.start({write("as-of", 0)}));
        AWAIT(user.control("keysWorkspace") != nullptr && rowsOf(keysModel<gui::KeyTree>(user)) == QStringList("z"));
        keysModel<gui::KeySource>(user).setPinnedRevision(5);
        AWAIT(rowsOf(keysModel<gui::KeyTree>(user)) == QStringList({"a1", "a2", "lock", "z"}));
        AWAIT(user.control("This revision was compacted, so its keys come from the WAL.") != nullptr);
        keysModel<gui::KeyHistory>(user).choose("z");
        AWAIT(keysModel<gui::KeyHistory>(user).b() == 5);
        keysModel<gui::KeySource>(user).setPinnedRevision(3);
        AWAIT(user.control("Did not exist at revision 3") != nullptr);
    }

    void aPurgedWalSaysWhatItCannotKnow() {
        MouseUser user;
        QVERIFY(user.start({write("purged", m_rangeDeletion - 3)}));
        AWAIT(user.control("keysWorkspace") != nullptr && user.session().offline()->readable());
        keysModel<gui::KeySource>(user).setPinnedRevision(5);
        AWAIT(user.control("recoveryNote") != nullptr && rowsOf(keysModel<gui::KeyTree>(user)).contains("z?"));
        QVERIFY(user.control("recoveryNote")->property("text").toString().contains("is uncertain"));
        keysModel<gui::KeyHistory>(user).choose("z");
        AWAIT(user.control("keyDoubt") != nullptr);
        VERIFY_NO_OVERLAP("as-of-purged");

        WalUser wal(user);
        QVERIFY(wal.open());
        AWAIT(wal.list().goToIndex(QString::number(m_rangeDeletion)).isEmpty());
        AWAIT(wal.isReady() && wal.text("entryEffect").startsWith("The files do not show whether"));
        QVERIFY(wal.keys().isEmpty());
    }
};

}  // namespace compacted_links_test

using compacted_links_test::TestCompactedLinks;
RAFTARIUM_TEST_CLASS(TestCompactedLinks)
#include "test_compacted_links.moc"
