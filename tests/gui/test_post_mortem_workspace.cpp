// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests drive the post-mortem workspace on data directories that are written for the purpose.
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/controller.h"
#include "cluster/inspect/outcomes/tail_fate.h"
#include "gui/session/models/offline_fates.h"
#include "gui/workspaces/postmortem/logs/log_layout.h"
#include "gui/workspaces/postmortem/post_mortem.h"
#include "tests/gui/shown_item.h"
#include "tests/inspect/fake_member.h"
#include "tests/runner/test_class.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QQuickView>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSemaphore>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::gui;

// In a log of three voters, the puts start at index 5, so the revision after index N is N - 3.
class TestPostMortemWorkspace : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_temporary;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<QQuickView> m_view;
    PostMortem* m_model = nullptr;
    fixture::FakeLog m_log;
    QByteArray m_dataHome;

    std::string path(const std::string& name = {}) const {
        return m_temporary->filePath("crash/").toStdString() + name;
    }
    void write(std::uint64_t id, const fixture::FakeLog& log, raft::Index commit, raft::Index applied) const {
        fixture::FakeMember{.id = id, .log = log, .commit = commit, .applied = applied, .votes = {{2, 3}}}.write(
            path("d" + std::to_string(id)));
    }
    void writeThreeMembers() const {
        write(1, m_log.upTo(19), 18, 15);
        write(2, m_log, 33, 24);
        write(3, m_log, 33, 31);
    }
    void openFolder() { m_session->startOffline("crash", {QString::fromStdString(path())}); }
    QQuickItem* item(const char* name) const { return shownItem(m_view->rootObject(), name); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) { QTest::keyClick(m_view.get(), key, modifiers); }
    void nextPane() { QMetaObject::invokeMethod(m_view->rootObject(), "focusNextPane"); }
    bool tabTo(const char* name) {
        for (int presses = 0; presses < 20; ++presses) {
            press(Qt::Key_Tab);
            if (m_view->activeFocusItem()->objectName() == QLatin1String(name)) return true;
        }
        return false;
    }
    static QString columnsText(const std::vector<inspect::IndexRange>& columns) {
        QStringList texts;
        for (const inspect::IndexRange& column : columns)
            texts << (column.size() > 1 ? QStringLiteral("+%1").arg(column.size()) : QString::number(column.first));
        return texts.join(' ');
    }

private Q_SLOTS:
    void initTestCase() { m_dataHome = qgetenv("XDG_DATA_HOME"); }
    void cleanupTestCase() { qputenv("XDG_DATA_HOME", m_dataHome); }

    void init() {
        QTest::failOnWarning(QRegularExpression("\\.qml"));
        m_temporary = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_temporary->filePath("data").toUtf8());
        m_log = fixture::FakeLog();
        m_log.puts(31);
        m_session = std::make_unique<Session>([] { return observe::TimeNs(0); });
        m_view = std::make_unique<QQuickView>();
        m_view->engine()->addImportPath("qrc:/qt/qml");
        m_view->setResizeMode(QQuickView::SizeRootObjectToView);
        m_view->resize(1280, 640);
        m_view->setInitialProperties({{"session", QVariant::fromValue(m_session.get())}});
        m_view->setSource(QUrl("qrc:/qt/qml/Raftarium/PostMortem/PostMortemWorkspace.qml"));
        QVERIFY(m_view->rootObject());
        m_model = m_view->rootObject()->findChild<PostMortem*>();
        m_view->show();
        m_view->requestActivate();
        QVERIFY(QTest::qWaitForWindowActive(m_view.get()));
        m_view->rootObject()->forceActiveFocus();
    }
    void cleanup() {
        m_view.reset();
        m_session.reset();
        QThreadPool::globalInstance()->waitForDone();
    }

    void anEntrysFateUsesAllMembers() {
        fixture::FakeLog deposed = m_log;
        const raft::Index lost = deposed.put("k5", "LOST");
        write(1, deposed, 30, 30);
        m_log.elect(3);
        for (const std::uint64_t id : {2U, 3U}) write(id, m_log, lost, 30);
        openFolder();
        OfflineSource& files = *m_session->offline();
        files.select(files.paths().front());
        QTRY_COMPARE(files.state(), OfflineSource::Loaded);
        const inspect::TailFate& tail = OfflineFates::of(&files)->tail();
        QVERIFY(tail.fateOf(lost, 2) == telemetry::EntryFate::superseded && !tail.fateOf(lost, 3));
        QVERIFY(tail.fateOf(lost - 1, 2) == telemetry::EntryFate::committed);
        QCOMPARE(files.store()->range({"k5"})->versions.at(0).value, "v");
        QVERIFY(files.info().revision == 32 && files.info().commitRevision == 32);
        m_session->selection()->select(observe::EntryRef{lost - 1, 2});
        QTRY_COMPARE(m_session->links()->revision(), 32);
        m_session->selection()->select(observe::EntryRef{lost, 2});
        QCOMPARE(m_session->links()->revision(), 0);
    }

    void examinesOnlyWhileVisible() {
        writeThreeMembers();
        m_view->rootObject()->setVisible(false);
        openFolder();
        QVERIFY(!m_model->examination()->running());
        m_view->rootObject()->setVisible(true);
        QTRY_VERIFY(m_model->ready());
        QCOMPARE(m_model->member().name, "m3");
        QCOMPARE(m_model->options()->rows().at(static_cast<std::size_t>(m_model->selectedOption())).loses, "nothing");
        QVERIFY(m_model->verdict().findings.at(0).contains("<b>2 entries</b> (34–35)"));
        QCOMPARE(m_model->writes()->rows().back().summary, "put k35 = v");
        QCOMPARE(m_model->terms()->rows().at(1).leader, "m3");
        QCOMPARE(m_model->terms()->rows().at(1).logEnds.at(0).text, "m1’s log ends");
        QCOMPARE(columnsText(logColumns(*m_model->report(), true)), "15 16 17 18 19 20 +3 24 25 +5 31 32 33 34 35");
        const LogLayout narrow = layOutLogs(*m_model->report(), 300, 30);
        QVERIFY(narrow.first > 0 && narrow.end == narrow.columns.size() && narrow.x(narrow.end) <= 300);
        QTRY_VERIFY(!item("evidence")->property("interactive").toBool());
    }

    void reportsCancellationAndFailure() {
        openFolder();
        QTRY_VERIFY(!m_model->examination()->error().isEmpty());
        writeThreeMembers();
        QThreadPool& pool = *QThreadPool::globalInstance();
        QSemaphore gate;  // keeps the examination from starting before it is canceled
        for (int i = 0; i < pool.maxThreadCount(); ++i) pool.start([&gate] { gate.acquire(); });
        m_model->examine();
        nextPane();
        press(Qt::Key_Space);
        gate.release(pool.maxThreadCount());
        pool.waitForDone();
        QTRY_VERIFY(m_model->examination()->canceled());
        QVERIFY(!m_model->ready() && m_model->examination()->error().isEmpty());
        nextPane();
        press(Qt::Key_Space);
        QTRY_VERIFY(m_model->ready());
        QVERIFY(item("members")->hasActiveFocus());
    }

    void showsProblemsBeforeTheVerdict() {
        fixture::FakeLog winner = m_log.upTo(30);
        winner.elect(3);
        write(1, m_log, 28, 28);
        write(2, winner, 30, 30);
        const auto lock = fixture::lockWal(path("d1"));
        openFolder();
        QTRY_VERIFY(m_model->ready());
        QCOMPARE(m_model->verdict().leadingWarnings.size(), 2);
        QTRY_VERIFY(item("leadingWarning")->y() < item("verdict")->y());
        QCOMPARE(m_model->verdict().divergence, "The logs diverge at index 31.");
        QVERIFY(!item("startCopy")->isEnabled());
        m_model->selectWrite(0);
        QCOMPARE(m_model->member().name, "m1");
        QVERIFY(m_model->selectedEntry() == observe::EntryRef({31, 2}));
    }

    void explainsAMemberThatWillNotStart() {
        write(1, m_log, 33, 31);
        fixture::writeWholeFile(path("d1/member/snap/db"), std::string(65536, '\0'));
        openFolder();
        QTRY_VERIFY(item("diagnosisHeadline") && item("rejectedOption"));
        QVERIFY(item("diagnosisHeadline")->property("text").toString().startsWith("<b>m1 will not start.</b>"));
        QCOMPARE(m_model->plan().revision, "32");
        QVERIFY(!m_model->options()->rows().at(0).lossless);  // the other members may have had more
    }

    void saysWhyAMemberWithoutADatabaseShouldNotRestart() {
        write(1, m_log, 33, 31);
        QVERIFY(std::filesystem::remove(path("d1/member/snap/db")));
        openFolder();
        QTRY_VERIFY(item("diagnosisHeadline"));
        const QString headline = item("diagnosisHeadline")->property("text").toString();
        QVERIFY2(headline.contains("should not be restarted") && headline.contains("can produce different data"),
                 qPrintable(headline));
    }

    void aNarrowWindowKeepsTheAdviceWhole() {
        write(1, m_log, 33, 31);
        m_view->resize(800, 530);
        openFolder();
        QTRY_VERIFY(m_view->rootObject()->width() < 801 && item("memberRemark"));
        QVERIFY(!item("memberRemark")->property("text").toString().isEmpty());
        QTRY_VERIFY(!item("memberRemark")->property("truncated").toBool());
    }

    void escapesNames() {
        inspect::PostMortemReport report;
        report.verdict = {{"", "Recover from {0}."}, {"<img src=x>"}};
        QCOMPARE(reportVerdict(report).headline, "<b>Recover from &lt;img src=x&gt;.</b> ");
    }

    void shortensLongNamesToWhatDiffers() {
        inspect::PostMortemReport report;
        report.members.resize(2);
        report.members[0].name = "ip-10-0-12-7.eu-central-1.compute.internal";
        report.members[1].name = "ip-10-0-13-17.eu-central-1.compute.internal";
        QCOMPARE(reportMemberRows(report).at(1).name, "ip-10-0-13-17…");
        report.members[0].name = "production-control-plane-etcd-1";
        report.members[1].name = "production-control-plane-etcd-2";
        QCOMPARE(reportMemberRows(report).at(1).name, "…ol-plane-etcd-2");
    }

    void opensAnEntryByKeyboard() {
        writeThreeMembers();
        openFolder();
        QTRY_VERIFY(m_model->ready());
        const QSignalSpy opened(m_session->selection(), &Selection::workspaceRequested);
        press(Qt::Key_Up);
        QCOMPARE(m_model->member().name, "m2");
        nextPane();
        press(Qt::Key_Up);
        press(Qt::Key_Return);  // m1 does not have entry 35
        QCOMPARE(opened.size(), 0);
        press(Qt::Key_Down);
        press(Qt::Key_Left);
        press(Qt::Key_Return);
        QCOMPARE(opened.size(), 1);
        QCOMPARE(opened[0][0].toString(), "wal");
        QVERIFY(m_session->offline()->path().endsWith("/d2"));
        QVERIFY(m_model->selectedEntry() == observe::EntryRef({34, 2}));
        QCOMPARE(m_model->selectedWrite(), 2);
    }

    void startsACopyByKeyboard() {
        writeThreeMembers();
        const auto before = fixture::directoryContent(path());
        QVERIFY(control::createCluster({.name = "recovered", .nodes = 1}));
        openFolder();
        QTRY_VERIFY(m_model->ready());
        const QSignalSpy requested(m_view->rootObject(), SIGNAL(clusterRequested(QString)));
        QVERIFY(tabTo("options") && !item("discardWarning"));
        press(Qt::Key_Down);
        QVERIFY(item("discardWarning")->property("text").toString().contains("34–35"));
        m_model->selectOption(m_model->options()->count() - 1);
        const QString source = m_model->member().name;
        m_model->selectOption(0);
        m_model->selectMember((m_model->selectedMember() + 1) % 3);
        m_model->selectOption(m_model->options()->count() - 1);
        QCOMPARE(m_model->member().name, source);
        m_model->selectOption(1);
        QVERIFY(tabTo("command") && tabTo("command"));
        press(Qt::Key_C, Qt::ControlModifier);
        const QString command = QGuiApplication::clipboard()->text();
        QVERIFY2(command.contains("--listen-peer-urls") && command.endsWith("--force-new-cluster"),
                 qPrintable(command));
        press(Qt::Key_Return);
        QVERIFY(!m_model->clusterCopy()->running());
        QCOMPARE(m_model->plan().revision, "30");
        QVERIFY(tabTo("startCopy"));
        press(Qt::Key_Space);
        QTRY_VERIFY_WITH_TIMEOUT(!m_model->clusterCopy()->running(), 60'000);
        QCOMPARE(m_model->clusterCopy()->error(), "");
        QCOMPARE(requested.size(), 1);
        QCOMPARE(requested[0][0].toString(), "recovered-2");

        const auto cluster = control::openCluster("recovered-2", {});
        QVERIFY(cluster);
        const auto stop = qScopeGuard([&] { (void)(*cluster)->apply(control::StopAll{}); });
        QVERIFY((*cluster)->apply(control::SetPace{control::paceOf(control::PacePreset::etcd)}));
        QVERIFY((*cluster)->apply(control::StartAll{}));
        const control::NodeSpec node = (*cluster)->status().spec.nodes.front();
        const auto etcd = client::EtcdClient::create(
            {.endpoints = {node.clientUrl()}, .credentials = (*cluster)->status().spec.credentials()});
        QVERIFY((*cluster)->status().spec.tls == control::ClientTls::mutual);
        base::Result<client::RangeResult> read = base::Error();
        QTRY_VERIFY_WITH_TIMEOUT((read = etcd->range("k33", {.rangeEnd = {}, .serializable = true})).ok(), 30'000);
        QCOMPARE(read->header.revision, 30);
        QVERIFY(read->kvs.size() == 1 && read->header.clusterId != m_model->report()->clusterId);
        QVERIFY(fixture::directoryContent(path()) == before);
    }

    void reportsAFailedCopy() {
        writeThreeMembers();
        openFolder();
        QTRY_VERIFY(m_model->ready());
        std::filesystem::remove_all(path());
        m_model->createCluster();
        QTRY_VERIFY(item("copyError"));
        QVERIFY(std::filesystem::is_empty(control::clustersDirectory()));
    }
};

RAFTARIUM_TEST_CLASS(TestPostMortemWorkspace)
#include "test_post_mortem_workspace.moc"
