// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the window around the workspaces: switching, opening files offline, and links to old records.
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/wal/wal.h"
#include "gui/app/opening/opening.h"
#include "gui/app/startup/options.h"
#include "gui/app/workspaces/workspace_navigator.h"
#include "gui/session/models/offline_paths.h"
#include "gui/session/models/state_json.h"
#include "tests/gui/window_test.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QTemporaryDir>

using namespace raftarium;
using namespace raftarium::gui;

namespace {

// This writes the WAL of a data directory. Entry 1 is empty and each later entry is a put, so entry N has revision N.
class WorkspaceWal {
public:
    WorkspaceWal(const QString& directory, int puts) {
        QDir().mkpath(directory + "/member");
        m_wal = std::move(storage::Wal::create(storage::posixFileSystem(), (directory + "/member/wal").toStdString(),
                                               {0xabc, 0xdef}, {4096, false}))
                    .value();
        write(1, 2, "");
        for (int index = 2; index <= puts + 1; ++index) write(index, 2, kPut);
    }
    void write(std::uint64_t index, std::uint64_t term, const std::string& request) {
        m_wal->append({{term, index, raft::EntryType::normal, base::Bytes(request)}}, {term, 0xabc, index - 1});
        if (!m_wal->flush(false)) qFatal("cannot write the WAL");
    }

    static constexpr const char* kPut = "\x22\x06\x0a\x01k\x12\x01v";  // InternalRaftRequest{put{"k", "v"}}

private:
    std::unique_ptr<storage::Wal> m_wal;
};

QMap<QString, QByteArray> contentsBelow(const QString& folder) {
    QMap<QString, QByteArray> contents;
    for (QDirIterator files(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); files.hasNext();) {
        QFile file(files.next());
        contents[file.fileName()] = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    return contents;
}

}  // namespace

class TestWorkspaces : public WindowTest {
    Q_OBJECT

private slots:
    void initTestCase();
    void switchingKeepsStateAndSilencesTheStage();
    void linksLeadToOtherWorkspacesAndBack();
    void filesReplaceTheClusterAndStayUnchanged();
    void aDeadMemberOpensOnItsPostMortem();
    void aLostDatabaseOpensThePostMortem();
    void pathsAreResolved();
    void optionsNameFilesAndWorkspaces();
    void oldRecordsAreLinkedOffline();
    void outcomesFollowARunningMember();
    void outcomesSayWhyTheyAreUnknown();

private:
    QString path(const char* name) const { return QDir(m_folder.path()).canonicalPath() + u'/' + name; }
    QString workspace() const { return window()->property("workspace").toString(); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const { QTest::keyClick(window(), key, modifiers); }

    QTemporaryDir m_folder;
};

void TestWorkspaces::initTestCase() {
    qputenv("XDG_DATA_HOME", path("data").toUtf8());
    for (const char* name : {"dead cluster/m1", "dead cluster/m2"}) const WorkspaceWal wal(path(name), 5);
    {
        const WorkspaceWal wal(path("other"), 5);
    }
    QVERIFY(QDir().rename(path("other/member/wal"), path("segments")));
}

void TestWorkspaces::switchingKeepsStateAndSilencesTheStage() {
    open();
    auto* const stage = qobject_cast<QQuickItem*>(window()->property("scenery").value<QObject*>());
    auto* const switcher = qobject_cast<QQuickItem*>(named("workspaceSwitch"));
    const QRectF place = switcher->mapRectToScene(switcher->boundingRect());
    press(Qt::Key_2, Qt::ControlModifier);
    QCOMPARE(workspace(), "keys");
    const QPointer<QQuickItem> keys = window()->property("workspaceItem").value<QQuickItem*>();
    QVERIFY(keys && keys->isVisible() && keys->hasActiveFocus() && !stage->isVisible());
    QCOMPARE(switcher->mapRectToScene(switcher->boundingRect()), place);
    press(Qt::Key_V);
    QCOMPARE(window()->property("picture").toInt(), 0);

    press(Qt::Key_3, Qt::ControlModifier);
    QCOMPARE(m_window->shown()["workspace"].toString(), "wal");
    QCOMPARE(m_window->shown()["tab"].toString(), "wal");
    QVERIFY(keys && !keys->isVisible());
    press(Qt::Key_2, Qt::ControlModifier);
    QCOMPARE(window()->property("workspaceItem").value<QQuickItem*>(), keys.data());

    press(Qt::Key_1, Qt::ControlModifier);
    QVERIFY(stage->isVisible() && !keys->hasActiveFocus());
    press(Qt::Key_V);
    QCOMPARE(window()->property("picture").toInt(), 1);

    press(Qt::Key_3, Qt::ControlModifier);
    named("navigator")->setProperty("locked", true);  // as a lesson does
    press(Qt::Key_2, Qt::ControlModifier);
    QCOMPARE(workspace(), "cluster");
    close();
}

void TestWorkspaces::linksLeadToOtherWorkspacesAndBack() {
    open();
    auto* const navigator = window()->findChild<WorkspaceNavigator*>();
    navigator->show(WorkspaceNavigator::Keys);
    m_session->selection()->selectRevision(5);
    navigator->followLink(CrossLinks::WatchEvent);  // which is dashed
    QCOMPARE(workspace(), "keys");
    navigator->followLink(CrossLinks::Record);
    QCOMPARE(workspace(), "wal");
    QVERIFY(!window()->property("inspectorShown").toBool());
    navigator->followLink(CrossLinks::Entry);
    QCOMPARE(workspace(), "cluster");
    QCOMPARE(m_window->shown()["tab"].toString(), "log");
    press(Qt::Key_Left, Qt::AltModifier);
    QCOMPARE(workspace(), "wal");
    window()->grabWindow();  // finishes the layout
    const auto* const back = qobject_cast<QQuickItem*>(named("linkBack"));
    QVERIFY(back != nullptr && back->isVisible());
    QTest::mouseClick(window(), Qt::LeftButton, {}, back->mapToScene(back->boundingRect().center()).toPoint());
    QCOMPARE(workspace(), "keys");
    QVERIFY(m_session->selection()->subject() == observe::Subject(observe::RevisionRef{5, 0}));
    QVERIFY(!navigator->canGoBack());
    close();
}

void TestWorkspaces::filesReplaceTheClusterAndStayUnchanged() {
    open();
    const auto before = contentsBelow(path("dead cluster"));
    {
        ClusterVisit visit;
        WindowContent& content = m_window->content;
        Session* const files = &content.visit().session;
        ExerciseHost exercises(content, nullptr);
        const Opening opening({*m_opener, content, visit, *m_lessons, exercises}, {}, nullptr);
        m_opener->openPath(path("data"));
        QTRY_VERIFY(m_opener->error().contains(path("data")));
        QCOMPARE(m_session->phase(), Session::Live);

        m_opener->openPath(QUrl::fromLocalFile(path("dead cluster/m1/")).toString(QUrl::FullyEncoded));
        QTRY_COMPARE(files->offline()->state(), OfflineSource::Loaded);
        const QJsonObject state = QJsonDocument::fromJson(stateJson(*files, m_window->shown())).object();
        QCOMPARE(state["phase"].toString(), "offline");
        QCOMPARE(state["cluster"].toString(), "m1");
        QCOMPARE(state["revision"].toInt(), 6);
        QCOMPARE(state["workspace"].toString(), "cluster");  // because there is no database
        QVERIFY(files->roster()->nodes().empty() && !files->controllable());
        QVERIFY(named("accessBadge")->property("visible").toBool());

        m_opener->openPaths({path("dead cluster/m1"), path("dead cluster/m2")});
        QTRY_VERIFY(files->offline()->postMortem());
        QCOMPARE(workspace(), "cluster");
        QCOMPARE(files->clusterName(), "dead cluster");
        QCOMPARE(m_opener->lately().front().title(), "m1, m2");
        QTRY_VERIFY(named("postMortem")->property("ready").toBool());
        press(Qt::Key_Down);
        press(Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(files->offline()->path(), path("dead cluster/m2"));
        QTRY_COMPARE(files->offline()->revision(), 6.0);
    }
    close();
    QVERIFY(contentsBelow(path("dead cluster")) == before);
}

void TestWorkspaces::aDeadMemberOpensOnItsPostMortem() {
    {
        const WorkspaceWal wal(path("lost"), 200);
    }
    QVERIFY(QFile::remove(path("lost/member/wal/0000000000000000-0000000000000000.wal")));
    open();
    m_session->startOffline("lost", {path("lost")});
    QTRY_COMPARE(m_session->offline()->state(), OfflineSource::Failed);
    QCOMPARE(workspace(), "cluster");
    close();
}

void TestWorkspaces::aLostDatabaseOpensThePostMortem() {
    fixture::FakeLog log(1);
    const raft::Index last = log.puts(3);
    fixture::FakeMember{.log = log, .commit = last, .applied = last}.write(path("single").toStdString());
    open();
    m_session->startOffline("single", {path("single")});
    QTRY_COMPARE(m_session->offline()->state(), OfflineSource::Loaded);
    QCOMPARE(workspace(), "keys");

    QVERIFY(QFile::remove(path("single/member/snap/db")));
    m_session->startOffline("single", {path("single")});
    QTRY_COMPARE(workspace(), "cluster");

    m_session->startOffline("single", {path("single")});
    m_session->selection()->openWorkspace("wal");  // as --wal does
    QTRY_COMPARE(m_session->offline()->state(), OfflineSource::Loaded);
    QCOMPARE(workspace(), "wal");
    close();
}

void TestWorkspaces::pathsAreResolved() {
    const auto resolved = [](const QStringList& paths) {
        const auto found = resolveOfflinePaths(paths);
        return found ? found->join(u'|') : QString::fromStdString(found.error().text);
    };
    const QString segment = "/0000000000000000-0000000000000000.wal", first = path("dead cluster/m1");
    QCOMPARE(resolved({path("dead cluster/")}), first + u'|' + path("dead cluster/m2"));
    QCOMPARE(resolved({first + "/member/wal" + segment, first}), first);
    QCOMPARE(resolved({path("segments") + segment}), path("segments"));
    QVERIFY(resolved({first, path("segments")}).contains("only data directories"));
    QVERIFY(resolved({first, path("missing")}).contains("cannot open " + path("missing")));
    QVERIFY(resolved({path("other")}).contains("is not a data directory"));
    const QString packed = path("packed.raftrace");
    QFile file(packed);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write("BZh91AY&SY") > 0 && file.flush());
    QVERIFY(resolved({packed}).contains("unpack it with bunzip2 first"));
    QCOMPARE(parseOptions({"raftarium", packed})->offlinePaths, QStringList{packed});
}

void TestWorkspaces::optionsNameFilesAndWorkspaces() {
    const QStringList members{path("dead cluster/m1"), path("dead cluster/m2")};
    QCOMPARE(parseOptions(QStringList{"raftarium"} + members)->offlinePaths, members);
    QCOMPARE(parseOptions({"raftarium", "--offline=~/x"})->offlinePaths.front(), QDir::homePath() + "/x");
    QCOMPARE(parseOptions({"raftarium", "--wal", members[0]})->workspace, "wal");
    QCOMPARE(parseOptions({"raftarium", "--wal", members[0], "--workspace", "keys"})->workspace, "keys");
    QVERIFY(!parseOptions({"raftarium", "--workspace", "logs"}).ok());
    QVERIFY(!parseOptions({"raftarium", "--replay", "x", members[0]}).ok());
}

void TestWorkspaces::oldRecordsAreLinkedOffline() {
    for (const char* name : {"dead cluster/m1", "segments"}) {
        Session session([] { return observe::TimeNs{0}; });
        session.startOffline("files", {path(name)});
        CrossLinks* const links = session.links();
        session.selection()->selectRevision(4);
        QTRY_VERIFY(links->record());
        QVERIFY(links->entry() == (observe::EntryRef{4, 2}));
        QVERIFY(links->select(CrossLinks::Record));
        QTRY_COMPARE(links->revision(), 4.0);
        QCOMPARE(links->index(), 4.0);
        session.selection()->selectEntry(1, 2);
        QCOMPARE(links->chips()[CrossLinks::Revision].toMap()["hint"].toString(), "This entry changed no keys.");

        // The window reads the links while the files are closed. This must not touch a freed history.
        connect(links, &CrossLinks::changed, links, [links] { links->write(); });
        session.opening("recovered", {});
        QVERIFY(links->chips().isEmpty());
    }
}

void TestWorkspaces::outcomesFollowARunningMember() {
    WorkspaceWal wal(path("running"), 3);
    Session session([] { return observe::TimeNs{0}; });
    EntryOutcomes* const outcomes = EntryOutcomes::of(session.offline(), path("running"));
    QCOMPARE(EntryOutcomes::of(session.offline(), path("running/member/wal")), outcomes);
    outcomes->update();
    QTRY_VERIFY(outcomes->outcome(4) && !outcomes->loading());

    wal.write(5, 2, WorkspaceWal::kPut);
    outcomes->update();
    QTRY_VERIFY(outcomes->entryOfRevision(5) == (observe::EntryRef{5, 2}));

    wal.write(5, 3, "");  // a new leader overwrites the put
    outcomes->update();
    QTRY_VERIFY(outcomes->outcome(5, 3));
    QVERIFY(!outcomes->outcome(5, 2) && !outcomes->entryOfRevision(5));
    QVERIFY(outcomes->whyUnknown(5, 2).startsWith("Overwritten"));

    // A second replay from index 1 would fail without the first segment.
    for (std::uint64_t index = 6; index <= 200; ++index) wal.write(index, 3, WorkspaceWal::kPut);
    outcomes->update();
    QTRY_VERIFY(outcomes->outcome(200));
    QVERIFY(QFile::remove(path("running/member/wal/0000000000000000-0000000000000000.wal")));
    wal.write(201, 3, WorkspaceWal::kPut);
    outcomes->update();
    QTRY_VERIFY(outcomes->outcome(201));
    QCOMPARE(outcomes->outcome(201)->revision, 200);
}

void TestWorkspaces::outcomesSayWhyTheyAreUnknown() {
    {
        const WorkspaceWal wal(path("purged"), 200);
    }
    QVERIFY(QFile::remove(path("purged/member/wal/0000000000000000-0000000000000000.wal")));
    Session session([] { return observe::TimeNs{0}; });
    EntryOutcomes* const outcomes = EntryOutcomes::of(session.offline(), path("purged"));
    outcomes->update();
    outcomes->cancel();
    QVERIFY(outcomes->whyUnknown(202).contains("canceled"));  // the worker may already have reached entry 201
    outcomes->resume();
    QTRY_VERIFY(!outcomes->loading());
    QVERIFY(outcomes->outcome(200)->changedKeys);
    QVERIFY(!outcomes->outcome(200)->knowsRevision());
    QVERIFY(outcomes->whyUnknown(200).contains("do not show which revision"));
    QVERIFY(outcomes->whyNoEntry(200).contains("do not show which entry"));
    QVERIFY(outcomes->whyUnknown(2).contains("older than"));
}

RAFTARIUM_TEST_CLASS(TestWorkspaces)
#include "test_workspaces.moc"
