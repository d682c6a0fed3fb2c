// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how a lesson moves on screen: the hidden setup, the queued Next key, and the steady stage.
#include "gui/kit/theme/theme.h"
#include "tests/gui/lesson_fixture.h"
#include "tests/runner/test_class.h"

namespace raftarium::gui {

class TestLessonFlow : public QObject, LessonFixture {
    Q_OBJECT

private slots:
    void initTestCase() {
        RAFTARIUM_SKIP_WITHOUT(nodeIsBuilt(), "raftarium-node is not built");
        useTemporaryHome();
    }
    void init() { openWindow(); }
    void cleanup() { closeWindow(); }

    void theSetupIsHidden() {
        open("cluster: {nodes: 3}\nsteps:\n  - {wait: calm, show: {picture: logs}}\n  - {say: Ready}\n");
        QCOMPARE(m_lessons->state(), LessonPlayer::Preparing);
        QVERIFY(item("lessonPreparing") && !item("viewSwitch") && !item("lessonNext"));
        QVERIFY(reaches(LessonPlayer::Reading));
        QVERIFY(!item("lessonPreparing") && item("viewSwitch"));
        QCOMPARE(m_session->views()->view(), QStringLiteral("logs"));
        QCOMPARE(m_session->roster()->marked(), QString());

        const observe::TimeNs beginNs = m_session->player()->beginNs();
        QVERIFY2(m_session->history().seek(beginNs).leader != 0, "the timeline starts after the election");
        QCOMPARE(m_session->views()->captions().size(), 1U);
        QVERIFY(m_session->views()->captions().front().atNs >= beginNs);
        const auto cluster = control::joinCluster("lesson-flow");
        QVERIFY(cluster.ok());
        QVERIFY((*cluster)->status().spec.timing == control::paceOf(control::PacePreset::classroom));
    }

    void theHeaderDoesNotDependOnCaptions_data() {
        QTest::addColumn<QString>("header");
        QTest::addColumn<QStringList>("values");
        QTest::newRow("named") << ", header: [leader]" << QStringList{"leader"};
        QTest::newRow("not named") << "" << QStringList{"term", "leader", "commit", "revision", "checks"};
    }
    void theHeaderDoesNotDependOnCaptions() {
        QFETCH(QString, header);
        open(("cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: 任期" + header + "}\n").toUtf8());
        QVERIFY(reaches(LessonPlayer::Reading));
        QTEST(m_lessons->mentionedValues(), "values");
    }

    void anAnnouncedElectionIsShown() {
        open("cluster: {nodes: 3, pace: etcd}\nsteps:\n  - {first: Watch the election, wait: calm, say: Done}\n");
        QVERIFY(reaches(LessonPlayer::Running));
        QVERIFY(!item("lessonPreparing"));
        QCOMPARE(m_lessons->caption(), QStringLiteral("Watch the election"));
    }

    void anAnnouncementIsASlide() {
        m_lessons->setStopsAtAnnouncements(true);
        open(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n  - {first: Two, do: [put x 1], say: "
            "Three}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        press(Qt::Key_Right);
        QVERIFY(m_lessons->stoppedAtAnnouncement() && m_lessons->caption() == "Two");
        press(Qt::Key_Right);
        QVERIFY(!m_lessons->nextQueued() && reaches(LessonPlayer::Reading));
        for (const char* caption : {"Three", "Two", "One"}) {
            QCOMPARE(m_lessons->caption(), caption);
            press(Qt::Key_Left);
        }
    }

    void nextIsQueuedDuringAStep() {
        open(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n"
            "  - {wait: \"entry(n1, 'put z = 1') > 0\", say: Two}\n  - {say: Three}\n"
            "  - {wait: \"entry(n1, 'put z = 2') > 0\"}\n" +
            question());
        QVERIFY(reaches(LessonPlayer::Reading));
        m_lessons->advance();
        press(Qt::Key_PageDown);
        QVERIFY(m_lessons->nextQueued());
        QCOMPARE(shown("lessonNext"), QStringLiteral("Queued"));
        press(Qt::Key_PageUp);
        QVERIFY2(!m_lessons->nextQueued() && m_lessons->state() == LessonPlayer::Running, "Back only cancels");

        for (int i = 0; i < 3; ++i) press(Qt::Key_PageDown);
        m_session->actions()->put(QStringLiteral("z"), QStringLiteral("1"));
        QVERIFY(reaches(LessonPlayer::Reading));
        QCOMPARE(m_lessons->caption(), QStringLiteral("Two"));
        QTRY_COMPARE_WITH_TIMEOUT(m_lessons->caption(), QStringLiteral("Three"), kWithinMs);
        QVERIFY2(!m_lessons->nextQueued(), "three presses pass only one caption");

        m_lessons->advance();
        press(Qt::Key_PageDown);
        m_session->actions()->put(QStringLiteral("z"), QStringLiteral("2"));
        QVERIFY(reaches(LessonPlayer::Asking));
        QVERIFY2(!m_lessons->nextQueued() && !m_lessons->confirmingSkip(), "a question discards the press");
    }

    void aQueuedNextNeverPassesAVerdict() {
        open(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm}\n"
            "  - {ask: Which, choices: [{en: A, right: true}, {en: B}], wait: \"exists(n1, 'z')\", say: So it is}\n"
            "  - {say: End}\n");
        QVERIFY(reaches(LessonPlayer::Asking));
        m_lessons->question()->choose(0);
        m_lessons->reveal();
        press(Qt::Key_Right);
        QVERIFY(m_lessons->nextQueued());
        m_session->actions()->put(QStringLiteral("z"), QStringLiteral("1"));
        QVERIFY(reaches(LessonPlayer::Reading));
        QCOMPARE(m_lessons->caption(), "So it is");
        QVERIFY(!m_lessons->nextQueued());
    }

    void aReplayElectsTheSameLeaders() {
        const QByteArray failover =
            "  - {remember: {old: leader}, do: ['kill {old}', {until: \"leader != '' and leader != old\"}, start],"
            " wait: calm and running == 5, within: 60s, say: '{leader} leads'}\n";
        const QByteArray lesson = "cluster: {nodes: 5}\nrewindable: true\nsteps:\n  - {wait: calm}\n" + failover +
                                  "  - {say: '{leader} still leads'}\n";
        openLesson(lesson);
        QVERIFY(reaches(LessonPlayer::Reading));
        m_lessons->advance();
        QTRY_VERIFY_WITH_TIMEOUT(m_lessons->caption().endsWith("still leads"), kWithinMs);
        const QString caption = m_lessons->caption();
        for (int resets = 0; resets < 2; ++resets) {
            m_lessons->restartStep();
            QVERIFY(reaches(LessonPlayer::Reading));
            QCOMPARE(m_lessons->caption(), caption);
        }
    }

    void aSavedAnswerSurvivesANewChoice() {
        const QByteArray before = "title: T\nabout: A\ncluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm}\n" +
                                  question() + "  - {say: End}\n";
        const QByteArray after = QByteArray(before).replace("{en: That}", "{en: That}, {en: New, position: 1}");
        QVERIFY(m_lessons->tryOpen(writeLesson("saved.yaml", before)).ok() && reaches(LessonPlayer::Asking));
        m_lessons->question()->choose(0);
        m_lessons->reveal();
        QVERIFY(reaches(LessonPlayer::Reading));
        // The second time, the answer was saved by the new version of the lesson.
        for (int i = 0; i < 2; ++i)
            QVERIFY(m_lessons->tryOpen(writeLesson("saved.yaml", after), 3).ok() && reaches(LessonPlayer::Reading));
        m_lessons->advance();
        QVERIFY(reaches(LessonPlayer::Finished));
        QCOMPARE(m_lessons->question()->results().at(0).chosenLetter, "B");
    }

    void aTypedStepRunsOnlyItsOwnCommand() {
        open(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm}\n"
            "  - {ask: Which, pick: number, choices: [{value: '2', right: revision == 2}, {value: '3'}], task: Type,"
            " type: etcdctl put x 1, solution: [put x 1], done: \"exists(n1, 'x')\", wait: calm, say: Done}\n");
        QVERIFY(reaches(LessonPlayer::Asking));
        const auto type = [this](const char* line) {
            for (const char letter : std::string_view(line)) QTest::keyClick(m_window->window(), letter);
            press(Qt::Key_Return);
        };
        const auto hasFocus = [this] { return m_window->window()->activeFocusItem()->inherits("QQuickTextInput"); };
        QTRY_VERIFY(hasFocus());
        type("2.0");
        QVERIFY(reaches(LessonPlayer::Task));
        QTRY_VERIFY(item("consoleInput") && hasFocus());
        m_session->actions()->put("y", "1");
        type("put x 2");
        type("put x 1");
        QVERIFY(reaches(LessonPlayer::Reading));
        QVERIFY2(hasFocus(), "the Console keeps the focus for the next command");
        m_lessons->advance();
        QVERIFY(reaches(LessonPlayer::Finished));
        QVERIFY(m_lessons->question()->results().at(0).correct);
    }

    void aHeldKeyAdvancesOnce() {
        open("cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n  - {say: Two}\n  - {say: Three}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        press(Qt::Key_Right);
        for (int i = 0; i < 3; ++i)
            QTest::simulateEvent(m_window->window(), true, Qt::Key_Right, Qt::NoModifier, {}, /*repeat=*/true);
        QCOMPARE(m_lessons->caption(), QStringLiteral("Two"));
    }

    void theStageGlidesWhenAQuestionOpens_data() {
        QTest::addColumn<QSize>("size");
        QTest::newRow("side panel") << QSize(1280, 720);
        QTest::newRow("caption band") << QSize(1000, 700);
    }
    void theStageGlidesWhenAQuestionOpens() {
        QFETCH(QSize, size);
        Theme::instance()->setReducedMotion(false);
        m_window->window()->resize(size);
        open("cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n" + question());
        QVERIFY(reaches(LessonPlayer::Reading));
        const QQuickItem* const stage = item("viewSwitch")->parentItem();
        const QSizeF before = stage->size();
        m_lessons->advance();
        QCOMPARE(m_lessons->state(), LessonPlayer::Asking);
        QCOMPARE(stage->size(), before);  // it has not jumped
        QTRY_VERIFY(stage->size() != before && !pane("lessonLayoutMoving"));
        const QRectF stageRect = stage->mapRectToScene(stage->boundingRect());
        const QQuickItem* const choice = item("lessonChoiceB");
        QVERIFY(choice && !stageRect.intersects(choice->mapRectToScene(choice->boundingRect())));
    }

    void aTaskKeepsTheInspectorOpen() {
        open(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One, show: {tab: keys}}\n"
            "  - {task: Write z, hints: [Use the Keys tab], solution: [put z 1], "
            "wait: \"entry(n1, 'put z = 1') > 0\", say: Two}\n"
            "  - {say: Three, show: {picture: logs}}\n  - {say: Four, show: {picture: ring}}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        m_lessons->advance();
        QVERIFY(m_lessons->state() == LessonPlayer::Task && pane("inspectorShown"));
        press(Qt::Key_PageDown);
        QVERIFY2(m_lessons->confirmingSkip(), "one press does not give the solution away");
        m_lessons->showSolution();
        QVERIFY(reaches(LessonPlayer::Reading));
        QVERIFY2(!pane("inspectorShown"), "the panel closes when the task is done");
        press(Qt::Key_Right);
        press(Qt::Key_I);
        m_lessons->advance();
        QVERIFY2(m_lessons->step() == 4 && pane("inspectorShown"), "but not what the student opened");
    }

    void setupStepsHaveNoNumber() {
        open(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm}\n  - {say: One}\n  - {do: [put x 1]}\n  - {say: "
            "Two}\n");
        const auto header = [this] { return item("lessonStep")->property("text").toString(); };
        QVERIFY(reaches(LessonPlayer::Reading));
        QCOMPARE(header(), "step 1 of 2");
        m_lessons->advance();
        QCOMPARE(header(), "step 2 of 2");
        QTRY_COMPARE_WITH_TIMEOUT(m_lessons->step(), 4, kWithinMs);
        QCOMPARE(header(), "step 2 of 2");
    }

    void aTasksLoadEndsWithTheTask() {
        open(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm}\n"
            "  - {task: Write, hints: [Use the load], solution: [at n1 fill a/ 5 1], wait: revision > 3, say: Done}\n");
        QVERIFY(reaches(LessonPlayer::Task));
        QTRY_VERIFY_WITH_TIMEOUT(m_session->actions()->queue().isIdle(), kWithinMs);  // the load then starts at once
        m_session->load()->start();
        QVERIFY(m_session->load()->running());
        QVERIFY(reaches(LessonPlayer::Reading));
        QVERIFY(!m_session->load()->running());
    }

    void aClickedEntryDoesNotReplaceTheCaptionsSubject() {
        open(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm}\n"
            "  - {task: Write, hints: [Use put], solution: [put k 9], wait: revision > 1, say: Done, "
            "show: {picture: disk, keys: [k]}}\n");
        QVERIFY(reaches(LessonPlayer::Task));
        m_session->selection()->selectEntry(1, 1);
        QVERIFY(m_session->selection()->any());
        m_lessons->showSolution();
        QVERIFY(reaches(LessonPlayer::Reading));
        QVERIFY(!m_session->selection()->any());
    }

    void onlyTheMessageOnTheTasksLinkMayBeDelivered() {
        open(
            "cluster: {nodes: 3}\nsteps:\n  - {wait: calm}\n"
            "  - {remember: {a: leader, b: 'follower(1)', c: 'follower(2)'}, do: ['hold {a} {b}', 'hold {a} {c}'], "
            "hold: timers}\n"
            "  - {do: [{background: 'at {a} put x 1'}], wait: \"entry(a, 'put x = 1') > 0\", hold: timers}\n"
            "  - {task: Deliver, next: '{c}', solution: ['hold {a} {c} --off'], done: 'running == 0', hold: timers}\n");
        QVERIFY(reaches(LessonPlayer::Task));
        const std::string wanted = m_lessons->action().toStdString();
        const auto mayDeliver = [&](bool toWanted) -> std::optional<bool> {
            const observe::TimeNs atNs = m_session->player()->atNs();
            for (const observe::Flight& flight : m_session->history().flights(atNs, atNs)) {
                if (!flight.held || (m_session->view().nameOf(flight.message.to) == wanted) != toWanted) continue;
                const control::Action deliver =
                    control::ResolveHeld{{m_session->view().nameOf(flight.message.from), flight.message.key.counter}};
                return m_lessons->whyNoAction(&deliver).isEmpty();
            }
            return std::nullopt;
        };
        QTRY_VERIFY_WITH_TIMEOUT(mayDeliver(true).has_value() && mayDeliver(false).has_value(), kWithinMs);
        QCOMPARE(mayDeliver(true), std::optional(true));
        QCOMPARE(mayDeliver(false), std::optional(false));
    }

private:
    static QByteArray question() {
        return "  - {ask: Which one, choices: [{en: This, right: true}, {en: That}], say: This one}\n";
    }
    void open(const QByteArray& yaml) {
        const QByteArray whole = "title: Flow\nabout: About\n" + yaml;
        const base::Status opened = m_lessons->tryOpen(writeLesson("flow.yaml", whole.constData()));
        if (!opened) QFAIL(opened.error().text.c_str());
    }
};

}  // namespace raftarium::gui

using raftarium::gui::TestLessonFlow;
RAFTARIUM_TEST_CLASS(TestLessonFlow)
#include "test_lesson_flow.moc"
