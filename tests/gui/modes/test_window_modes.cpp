// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests follow particular ways between the window's modes. test_wander.cpp tries the others.
#include "gui/teaching/browser/course_catalog.h"
#include "tests/gui/modes/mode_user.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/exercise/released_recordings.h"

#include <QSignalSpy>

namespace raftarium::test {

class TestWindowModes : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_user.emplace();
        QVERIFY(m_user->begin(QString::fromStdString(exercise::fixtures::pathOf("split-vote"))));
    }
    void cleanup() { m_user.reset(); }

    void freePlayWaitsWithItsConsole() {
        ModeUser& user = *m_user;
        gui::Session& session = user.session();
        QVERIFY(eventually([&] { return !session.summary()->leaderName().isEmpty(); }));
        user.run("isolateLeader");
        user.run("write");
        QVERIFY(eventually([&] { return !session.history().live().clients.empty() && !session.actions()->busy(); }));
        QVERIFY(user.click("Inspect"));
        user.evaluate("page.inspector.show(9, false)");
        QVERIFY(eventually([&] { return consoleInput() != nullptr && consoleInput()->hasActiveFocus(); }));
        user.type("put key");
        user.window()->grabWindow();  // finishes the layout
        user.clickAt(ModeUser::centerOf(*user.control("No commands yet")));
        user.type(" 1");
        const auto faults = session.actions()->cluster()->status().faults;
        const observe::TimeNs beginNs = session.history().beginNs();

        QVERIFY(user.enter(Mode::Lesson) && eventually([&] { return session.time()->clock()->isPaused(); }));
        const observe::TimeNs pausedNs = session.time()->clock()->timerNow();
        for (int visit = 0; visit < 2; ++visit) {
            QVERIFY(user.enter(Mode::Lesson) && user.settle());
            user.evaluate("page.inspector.request(9)");
            QVERIFY(eventually([&] { return consoleInput() != nullptr && consoleInput()->hasActiveFocus(); }));
            QCOMPARE(consoleInput()->property("text").toString(), "");
            user.type("unsent");
        }
        QCOMPARE(session.time()->clock()->timerNow(), pausedNs);
        QVERIFY(user.click("lessonLeave"));
        QCOMPARE(&user.session(), &session);
        QVERIFY(!faults.empty() && session.actions()->cluster()->status().faults == faults);
        QCOMPARE(session.history().beginNs(), beginNs);
        QVERIFY(!session.history().live().clients.empty() && !session.time()->clusterPaused());
        QCOMPARE(consoleInput()->property("text").toString(), "put key 1");

        for (const char* command : {"newFive", "quit"}) {
            user.run(command);
            QVERIFY(user.isAskedAboutLoss() && user.click("Cancel"));
            QVERIFY(session.actions()->cluster()->status().faults == faults && user.window()->isVisible());
        }
    }

    void aLessonThatIsOpenedFromACopyStartsAfresh() {
        ModeUser& user = *m_user;
        QVERIFY(user.enter(Mode::Lesson) && user.settle());
        const QVariant firstView = user.evaluate("picture");
        user.evaluate("picture = picture + 1; page.inspector.request(9)");
        QVERIFY(user.evaluate("picture") != firstView);
        QVERIFY(user.enter(Mode::LessonCopy) && user.settle());
        QVERIFY(user.enter(Mode::Lesson) && user.settle());
        QCOMPARE(user.evaluate("picture"), firstView);
        QVERIFY(!user.evaluate("inspectorShown").toBool());

        user.evaluate("picture = picture + 1");
        QVERIFY(user.transition([&] { user.opener().openCourseItem(gui::CourseCatalog::Schedule, "forgotten-vote"); }));
        QVERIFY(user.settle());
        QCOMPARE(user.evaluate("picture"), firstView);
        QVERIFY(user.enter(Mode::Lesson) && user.settle());

        // The empty Console leaves the arrow key to the lesson.
        user.evaluate("page.inspector.request(9)");
        QVERIFY(eventually([&] { return consoleInput() != nullptr && consoleInput()->hasActiveFocus(); }));
        QVERIFY(eventually([&] { return user.lessons().state() == gui::LessonPlayer::Reading; }));
        const int step = user.lessons().step();
        QTest::keyClick(user.window(), Qt::Key_Right);
        QVERIFY(eventually([&] { return user.lessons().step() > step; }));
    }

    void aPuzzleKeepsItsMovesAcrossARestart() {
        ModeUser& user = *m_user;
        QVERIFY(user.enter(Mode::Puzzle) && user.settle());
        QCOMPARE(user.evaluate("['K', 'Space', 'Shift+W', 'Ctrl+Z'].filter(commands.forKey).join()"), "Ctrl+Z");
        user.run("palette");
        user.type("isolate n3");
        QTest::keyClick(user.window(), Qt::Key_Return);
        QVERIFY(user.start({user.path("puzzle.yaml")}) && user.settle());  // before the move has been shown
        QCOMPARE(user.content().puzzle()->played(), QStringList{"Isolate n3"});
        user.part<gui::ExerciseRunner>("exercises").open("pick-a-leader");
        QCOMPARE(user.window()->title(), "Pick a leader – Raftarium");
        user.session().settings()->setLanguage("zh_CN");
        QTRY_VERIFY(user.window()->title().contains("领导者"));
    }

    void tryAgainRetriesWhatFailed() {
        ModeUser& user = *m_user;
        for (const QString cluster : {"lesson-lesson", "blocked"}) {
            ModeUser::blockCreation(true);
            QVERIFY(cluster == "blocked" ? user.start({"--open", cluster, "--nodes", "1"}) : user.enter(Mode::Lesson));
            QVERIFY(user.click("Try again") && user.settle());
            QCOMPARE(user.session().phase(), gui::Session::Failed);
            QVERIFY(!user.evaluate("page.timeline.visible").toBool());
            ModeUser::blockCreation(false);
            QVERIFY(user.click("Try again") && user.settle());
            QVERIFY(user.session().controllable());
            QCOMPARE(user.session().clusterName(), cluster);
            QTRY_VERIFY(user.evaluate("page.timeline.visible").toBool());
        }
    }

    void aClickerWorksInTheAudienceWindowAndInTheNotes() {
        ModeUser& user = *m_user;
        user.run("present");
        QVERIFY(ModeUser::activate(user.audience()));
        QTest::keyClick(user.audience(), Qt::Key_Space);
        QVERIFY(user.session().time()->clusterPaused());
        const QSignalSpy steps(user.session().actions(), &gui::Actions::requested);
        QTest::keyClick(user.audience(), Qt::Key_PageDown);
        QCOMPARE(steps.size(), 1);

        QVERIFY(user.enter(Mode::Lesson) && user.settle() && ModeUser::activate(user.window()));
        QVERIFY(user.click("ownNotes"));
        user.type("k");
        QTest::keyClick(user.window(), Qt::Key_PageDown);
        QVERIFY(eventually([&] { return user.lessons().step() == 2; }));
        QVERIFY(user.enter(Mode::FreePlay) && user.enter(Mode::Lesson));
        QCOMPARE(user.lessons().step(), 2);
    }

    void aSituationOpensWithoutItsOldErrors() {
        ModeUser& user = *m_user;
        gui::Session& session = user.session();
        QStringList errors;
        const QObject context;
        connect(session.actions(), &gui::Actions::toast, &context, [&](const QString& text, const QString&, bool bad) {
            if (bad) errors << text;
        });
        QVERIFY(eventually([&] { return session.summary()->revision() > 1; }));
        user.evaluate("page.inspector.request(9), page.inspector.enterInConsole('cluster kill n3')");
        QVERIFY(eventually([&] { return !user.content().lossOnClosing(true).isEmpty(); }));
        QVERIFY(eventually([&] { return session.summary()->stoppedNodes() == 1; }));
        session.time()->setSpeed(4);
        session.actions()->node(gui::Actions::Remove, "n2");
        QVERIFY(eventually([&] { return !errors.isEmpty(); }));
        QSignalSpy saved(session.rewind(), &gui::RewindControl::saved);
        session.rewind()->save(user.path("old.situation"));
        QVERIFY(saved.wait(gui::kWithinMs));
        QCOMPARE(user.content().lossOnClosing(true), "");
        errors.clear();
        QVERIFY(user.transition([&] { user.opener().openPath(user.path("old.situation")); }) && user.settle());
        QVERIFY(eventually([&] { return session.summary()->stoppedNodes() == 1; }));
        QCOMPARE(errors, QStringList());
    }

    void aWaitingMembershipChangeDoesNotBlockALesson() {
        ModeUser& user = *m_user;
        QVERIFY(user.start({"--open", "fast", "--nodes", "3", "--pace", "etcd"}) && user.settle());
        user.run("addLearner");  // it waits for the first election, which the visit pauses
        QVERIFY(user.enter(Mode::Lesson) && user.settle() && user.session().controllable());
    }

    void aKeyExportOpensTheImport() {
        ModeUser& user = *m_user;
        user.write("keys.json", R"({"kvs": [{"key": "YQ==", "value": "MQ=="}]})");
        QVERIFY(eventually([&] { return user.session().api()->reachable(); }));
        user.opener().openPath(user.path("keys.json"));
        QVERIFY(eventually([&] { return user.control(user.path("keys.json")) != nullptr; }));
        QCOMPARE(user.topPopup()->objectName(), "writeDialog");
    }

    void theLegendAndAnObjectionEndWithTheirCause() {
        ModeUser& user = *m_user;
        user.run("isolateFollower");
        QVERIFY(eventually([&] { return user.stage().kinds().size() > 2; }));
        QVERIFY(user.transition([&] { user.lessons().open(user.path("lesson.yaml"), 3); }));
        QVERIFY2(user.stage().kinds().isEmpty(), qPrintable(user.stage().kinds().join(' ')));
        QVERIFY(eventually([&] { return user.lessons().state() == gui::LessonPlayer::Asking; }));
        user.run("write");
        const QString objection = user.lessons().whyNoAction(nullptr);
        QVERIFY(user.control(objection));
        user.lessons().question()->choose(0);
        user.lessons().reveal();
        QVERIFY(!user.control(objection));
    }

private:
    QQuickItem* consoleInput() const { return m_user->control("consoleInput"); }

    std::optional<ModeUser> m_user;
};

}  // namespace raftarium::test

using raftarium::test::TestWindowModes;
RAFTARIUM_TEST_CLASS(TestWindowModes)
#include "test_window_modes.moc"
