// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests pause a lesson, and try it on a copy of its cluster.
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/temporary_marker.h"
#include "cluster/teaching/lesson/expression.h"
#include "tests/gui/lesson_fixture.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"
#include "tests/web/classroom/http_student.h"

namespace raftarium::gui {

class TestLessonCopy : public QObject, LessonFixture {
    Q_OBJECT

private slots:
    void initTestCase() {
        RAFTARIUM_SKIP_WITHOUT(nodeIsBuilt(), "raftarium-node is not built");
        useTemporaryHome();
    }
    void init() { openWindow(); }
    void cleanup() { closeWindow(); }

    void pauseStopsTheClusterAndTheLesson() {
        openLesson(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n"
            "  - {first: Watch, do: [kill n1], say: Two}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        m_lessons->advance();
        press(Qt::Key_Space);
        QTRY_VERIFY(m_session->time()->clock()->isPaused());
        const_cast<lesson::Run*>(m_lessons->run())->skipReadingTime();
        QVERIFY2(!QTest::qWaitFor([&] { return !holds(*m_session, "process(n1) == 'running'"); }, 500),
                 "the step's command waits");
        press(Qt::Key_Space);
        QVERIFY(reaches(LessonPlayer::Reading) && m_lessons->step() == 2);
    }

    void pauseAlsoStopsASheetAndASchedule_data() {
        QTest::addColumn<QByteArray>("yaml");
        QTest::newRow("sheet") << QByteArray(
            "looks: sheet\ncluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n");
        QTest::newRow("schedule") << schedule();
    }
    void pauseAlsoStopsASheetAndASchedule() {
        QFETCH(QByteArray, yaml);
        openLesson(yaml);
        QVERIFY(reaches(LessonPlayer::Reading));
        for (const bool paused : {true, false}) {
            press(Qt::Key_Space);
            QTRY_COMPARE(m_session->time()->clock()->isPaused(), paused);
        }
    }

    void theCopyHasTheSetupAndLeavesTheLessonAlone() {
        openLesson(
            "cluster: {nodes: 5, pace: etcd, tls: mutual}\nsteps:\n"
            "  - {wait: calm}\n"
            "  - {do: [put x 1, {until: calm}, kill n5, 'partition n1,n2,n3 n4,n5'], hold: timers, say: One,"
            " show: {picture: logs}}\n"
            "  - {ask: Which, choices: [{en: This, right: true}, {en: That}], say: Two}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        m_lessons->advance();
        m_lessons->question()->choose(1);
        m_lessons->question()->setVotes(0, false, 7);
        m_lessons->live()->setOptions({.port = test::freePort()});
        QCOMPARE(m_lessons->live()->start("127.0.0.1"), QString());
        m_lessons->live()->setJoinScreenShown(false);
        QTRY_VERIFY(!item("stopSharing"));
        test::HttpStudent student(m_lessons->live()->url());
        QCOMPARE(student.join(), 200);

        click("tryItYourself");
        Session* const copy = m_content->session();
        QVERIFY(copy && item("backToLesson") && !item("lessonChoiceA") && !item("lessonNext"));
        QVERIFY(shown("copyNote").contains("step 2") && shown("copyNote").contains("new election"));
        QTRY_VERIFY_WITH_TIMEOUT(copy->controllable() && holds(*copy, "leader != '' and exists(leader, 'x')"),
                                 kWithinMs);
        QTRY_VERIFY_WITH_TIMEOUT(holds(*copy, "process(n5) == 'stopped' and entry(n5, 'put x = 1') > 0"), kWithinMs);
        const control::ClusterStatus status = copy->actions()->cluster()->status();
        QVERIFY(status.spec.tls == control::ClientTls::mutual);
        QVERIFY(status.nodes[4].process == observe::ProcessState::stopped);
        QCOMPARE(std::ranges::count(status.faults, true, &observe::LinkFaults::cut), 12);
        QCOMPARE(std::ranges::count(status.faults, true, &observe::LinkFaults::hold), 0);
        QVERIFY(item("actionBar"));

        const observe::TimeNs pausedNs = m_session->time()->clock()->timerNow();
        copy->actions()->put("y", "2");
        QTRY_VERIFY_WITH_TIMEOUT(holds(*copy, "exists(leader, 'y')"), kWithinMs);
        copy->actions()->node(Actions::Kill, "n1");
        for (const Qt::Key key : {Qt::Key_PageDown, Qt::Key_A, Qt::Key_V, Qt::Key_I}) press(key);
        QCOMPARE(student.vote(1, 1, 0), 200);
        QCOMPARE(m_session->time()->clock()->timerNow(), pausedNs);
        QCOMPARE(m_session->views()->view(), "logs");

        returnToLesson();
        QVERIFY(!QFileInfo::exists(QString::fromStdString(status.spec.directory)));
        QVERIFY(m_lessons->state() == LessonPlayer::Asking && item("lessonChoiceA") && !pane("inspectorShown"));
        QCOMPARE(m_session->views()->view(), "logs");
        QCOMPARE(m_lessons->question()->chosen(), 1);
        QTRY_VERIFY(!m_session->time()->clock()->isPaused());
        QVERIFY(holds(*m_session, "not exists(leader, 'y') and process(n1) == 'running'"));
        m_lessons->reveal();
        QVERIFY(reaches(LessonPlayer::Reading));
        QCOMPARE(m_lessons->question()->totalBefore(), 8);
    }

    void theCopyOfARewindableLessonContinuesFromTheSameMoment() {
        openLesson(
            "cluster: {nodes: 3}\nrewindable: true\nsteps:\n"
            "  - {wait: calm}\n"
            "  - {do: [put x 1, {until: calm}, kill n3, hold n1 n2, {background: at n1 put x 2}], hold: timers,"
            " wait: \"entry(n1, 'put x = 2') > 0\", say: One}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        const std::string same =
            "leader == n1 and term == 2 and process(n3) == 'stopped' and entry(n3, 'put x = 1') > 0 and "
            "entry(n2, 'put x = 2') == 0 and last(n1) == entry(n1, 'put x = 1') + 1";
        QVERIFY(holds(*m_session, same.c_str()));

        click("tryItYourself");
        Session& copy = *m_content->session();
        QTRY_VERIFY_WITH_TIMEOUT(copy.controllable() && holds(copy, same.c_str()), kWithinMs);
        QVERIFY(copy.time()->clusterPaused() && copy.actions()->cluster()->clock()->isInLockstep());
        QVERIFY(!shown("copyNote").contains("new election"));

        // The append that was in flight arrives, and the write is committed once.
        copy.actions()->healAll();
        copy.time()->resume();
        QTRY_VERIFY_WITH_TIMEOUT(holds(copy, "calm and term == 2 and value(n2, 'x') == '2'"), kWithinMs);
        QVERIFY(holds(copy, "version(n2, 'x') == 2"));

        returnToLesson();
        QVERIFY(m_lessons->state() == LessonPlayer::Reading && holds(*m_session, same.c_str()));
    }

    void theTimersStayFreeWhenTheCopyGoesBack() {
        openLesson(
            "cluster: {nodes: 3}\nrewindable: true\nsteps:\n  - {wait: calm, hold: timers}\n"
            "  - {do: [put x 1], hold: timers, wait: calm, say: One}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        click("tryItYourself");
        Session& copy = *m_content->session();
        QTRY_VERIFY_WITH_TIMEOUT(copy.controllable() && holds(copy, "leader == n1 and revision == 2"), kWithinMs);
        copy.player()->seek(copy.player()->edgeNs() - base::kSecond / 4);
        QTRY_VERIFY_WITH_TIMEOUT(copy.rewind()->continuesFromHere(), kWithinMs);
        copy.actions()->node(Actions::Kill, "n1");
        QTRY_VERIFY_WITH_TIMEOUT(!copy.rewind()->busy() && holds(copy, "process(n1) == 'stopped'"), kWithinMs);
        copy.time()->resume();
        QTRY_VERIFY_WITH_TIMEOUT(holds(copy, "leader != '' and leader != n1"), kWithinMs);
    }

    void theCopyOfAScheduleRunsFreelyWithoutTheRule() {
        openLesson(schedule());
        QVERIFY(reaches(LessonPlayer::Reading));
        m_session->time()->togglePause();
        m_copy->open();
        Session& copy = *m_content->session();
        QTRY_VERIFY_WITH_TIMEOUT(copy.controllable() && holds(copy, "leader != ''"), kWithinMs);
        QVERIFY(copy.actions()->cluster()->status().spec.lacksRule() && shown("copyNote").contains("still disabled"));

        QVERIFY(shownItem(audience()->contentItem(), "stageLabel"));
        item("presenterNotes")->setProperty("seconds", 600);
        m_window->window()->setProperty("workspace", "keys");
        m_copy->close();
        QVERIFY(item("presenterNotes")->property("seconds").toInt() >= 600);
        QVERIFY2(m_session->time()->clusterPaused(), "it was paused before");

        m_lessons->advance();
        QVERIFY(reaches(LessonPlayer::Reading));
        m_copy->open();
        QTRY_VERIFY_WITH_TIMEOUT(copy.controllable(), kWithinMs);
        QVERIFY(!shown("copyNote").contains("still disabled"));
    }

    void theCopyIsAlwaysDeleted() {
        openLesson("cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n");
        QVERIFY(!m_copy->whyNot().isEmpty());
        m_copy->open();
        QVERIFY2(m_content->mode() != WindowContent::LessonCopy, "the lesson is still preparing");
        QVERIFY(reaches(LessonPlayer::Reading));
        const QString directory = QString::fromStdString(control::clusterDirectory("lesson-test-copy"));
        m_copy->open();
        m_copy->close();  // during the copying
        QVERIFY(!QFileInfo::exists(directory) && m_lessons->active());

        m_copy->open();
        QTRY_VERIFY_WITH_TIMEOUT(m_content->session()->controllable(), kWithinMs);
        // A crash leaves the same files, which no process has locked.
        const std::string abandoned = control::clusterDirectory("abandoned");
        QVERIFY(control::createTemporaryCluster({.name = "abandoned", .nodes = 1}).ok());
        QVERIFY(QFileInfo::exists(directory + "/temporary"));
        control::deleteAbandonedClusters();
        QVERIFY(!QFileInfo::exists(QString::fromStdString(abandoned)) && QFileInfo::exists(directory));

        m_content->close();  // as when the app quits or opens something else
        QVERIFY(m_content->mode() != WindowContent::LessonCopy && control::listClusters()->empty());
    }

private:
    void returnToLesson() {
        click("backToLesson");
        QObject* const question = m_window->window()->findChild<QObject*>("lossDialog");
        QVERIFY(question->property("visible").toBool() && QMetaObject::invokeMethod(question, "accept"));
    }
    static QByteArray schedule() {
        return "cluster: {nodes: 3, pace: etcd, without: one-vote-a-term}\nsteps:\n"
               "  - {do: [play two-leaders 1], say: One}\n  - {do: [play two-leaders 1 --with-rule], say: Two}\n";
    }
    static bool holds(Session& session, const char* condition) {
        return lesson::Expression::parse(condition)->holds(session.history().live(), {});
    }
};

}  // namespace raftarium::gui

using raftarium::gui::TestLessonCopy;
RAFTARIUM_TEST_CLASS(TestLessonCopy)
#include "test_lesson_copy.moc"
