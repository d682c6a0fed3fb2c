// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests play lessons in the window on real processes: by keyboard alone, resumed after leaving, with class votes,
// and after a failed step.
#include "gui/teaching/lessons/answer_sheet.h"
#include "tests/gui/current_test.h"
#include "tests/gui/lesson_fixture.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QFileInfo>
#include <QSignalSpy>
#include <QTest>

using namespace raftarium;
using namespace raftarium::gui;

namespace {

const char* const kLesson = R"yaml(title: {en: "Short", zh_CN: "短课"}
about: {en: "A short one", zh_CN: "很短"}
cluster: {nodes: 3, pace: etcd}
steps:
  - wait: "calm"
    say: {en: "{leader} leads.", zh_CN: "{leader} 领导。"}
    term: {en: "leads", zh_CN: "领导"}
    show: {picture: logs, select: "{leader}"}
  - do: ["put x 5"]
    wait: "entry(leader, 'put x = 5') > 0"
    say: {en: "x is written.", zh_CN: "x 写好了。"}
    show: {tab: keys, entry: "entry(leader, 'put x = 5')"}
  - ask: {en: "What is x?", zh_CN: "x 是什么？"}
    choices:
      - {en: "5", zh_CN: "5", right: "seen == '5'"}
      - {en: "Nothing", zh_CN: "没有", right: "seen == ''"}
    do: ["at {leader} get x as seen"]
    say: {en: "It is {seen}.", zh_CN: "是 {seen}。"}
    show: {picture: ring}
  - task: {en: "Kill a follower.", zh_CN: "杀死一个跟随者。"}
    hints: [{en: "Click one.", zh_CN: "点击一个。"}]
    solution: ["kill {follower}"]
    wait: "stopped == 1 and leader != ''"
    say: {en: "Two are left.", zh_CN: "还剩两个。"}
review:
  - ask: {en: "How many may die?", zh_CN: "可以死几个？"}
    choices:
      - {en: "One", zh_CN: "一个", right: true}
      - {en: "Two", zh_CN: "两个"}
    say: {en: "One of three.", zh_CN: "三个中的一个。"}
misconceptions:
  - {wrong: {en: "Two may die.", zh_CN: "可以死两个。"}, right: {en: "One may.", zh_CN: "可以死一个。"}}
)yaml";

}  // namespace

class TestLessonPlayer : public QObject, LessonFixture {
    Q_OBJECT

private slots:
    void initTestCase();
    void init() {
        if (!currentTestIsOneOf({"badProgressCountsAsNone"})) openWindow();
    }
    void cleanup() { closeWindow(); }
    void byKeyboardAlone();
    void leftAndTakenUpAgain();
    void handsAreCounted_data();
    void handsAreCounted();
    void whatDoesNotComeCanBeSetUpAgain();
    void fewerStops();
    void aLessonThatCannotBeRead();
    void badProgressCountsAsNone_data();
    void badProgressCountsAsNone();

private:
    QString file() const { return m_directory.filePath(QStringLiteral("short.yaml")); }
    // A press right after a long wait is only queued, and these tests do not wait for the reading time.
    void pressNext(Qt::Key key = Qt::Key_Right) {
        press(key);
        if (m_lessons->nextQueued()) m_lessons->advance();
    }
};

void TestLessonPlayer::initTestCase() {
    RAFTARIUM_SKIP_WITHOUT(nodeIsBuilt(), "raftarium-node is not built");
    useTemporaryHome();
    QVERIFY(!writeLesson("short.yaml", kLesson).isEmpty());
}

void TestLessonPlayer::byKeyboardAlone() {
    press(Qt::Key_C);
    QVERIFY(pane("controlsShown"));
    m_lessons->open(file());
    QCOMPARE(m_lessons->caption(), QStringLiteral("A short one"));
    QVERIFY2(!pane("controlsShown"), "the picture has the room");
    QVERIFY(reaches(LessonPlayer::Reading));
    QCOMPARE(m_session->clusterName(), QStringLiteral("lesson-short"));
    const QString leader = m_session->roster()->selected();
    QCOMPARE(m_lessons->caption(), leader + QStringLiteral(" leads."));
    QVERIFY(shown("lessonCaption").contains(QStringLiteral("<b>leads</b>")));
    QCOMPARE(m_window->window()->property("picture").toInt(), 1);
    m_lessons->setLanguage(QStringLiteral("zh_CN"));
    QCOMPARE(m_lessons->caption(), leader + QStringLiteral(" 领导。"));
    m_lessons->setLanguage(QStringLiteral("en"));

    pressNext(Qt::Key_PageDown);
    QVERIFY(reaches(LessonPlayer::Reading));
    QVERIFY2(pane("inspectorShown"), "the step is about a tab");
    QVERIFY2(m_session->selection()->any(), "and about an entry");

    // Back to the caption before, and to the cluster as it was then.
    press(Qt::Key_Left);
    QCOMPARE(m_lessons->state(), LessonPlayer::Reviewing);
    QVERIFY(m_session->player()->past() && !m_lessons->canGoBack());
    QVERIFY(!pane("inspectorShown"));
    QCOMPARE(m_lessons->caption(), leader + QStringLiteral(" leads."));
    pressNext();
    QVERIFY(m_session->player()->following() && pane("inspectorShown"));
    QCOMPARE(m_lessons->caption(), QStringLiteral("x is written."));

    // A question: nothing can be done to the cluster, and it is revealed only when something was predicted.
    pressNext();
    QVERIFY(reaches(LessonPlayer::Asking));
    QTRY_COMPARE(shown("lessonQuestion"), QStringLiteral("What is x?"));
    // The question brings another view, which the previous caption does not describe.
    QCOMPARE(m_lessons->caption(), QStringLiteral("What do you think? Choose an answer."));
    const int askingStep = m_lessons->step();
    press(Qt::Key_Left);
    QCOMPARE(m_lessons->caption(), QStringLiteral("x is written."));  // no caption is skipped on the way back
    QCOMPARE(m_lessons->step(), askingStep - 1);
    press(Qt::Key_Right);
    QCOMPARE(m_lessons->state(), LessonPlayer::Asking);
    press(Qt::Key_1);
    press(Qt::Key_K);
    QTRY_VERIFY(shown("lessonNotice").contains(QStringLiteral("Answer the question first")));
    press(Qt::Key_PageDown);
    QVERIFY(m_lessons->confirmingSkip() && m_lessons->state() == LessonPlayer::Asking);
    press(Qt::Key_Down);
    press(Qt::Key_B);
    QVERIFY(m_lessons->question()->choices()[1].chosen);
    press(Qt::Key_PageDown);
    QVERIFY(reaches(LessonPlayer::Reading));
    QCOMPARE(m_lessons->caption(), QStringLiteral("It is 5."));
    QVERIFY(m_lessons->question()->choices()[0].correct);
    QVERIFY2(!pane("inspectorShown"), "the ring has the room again");

    // A task: the leader is refused nothing, so whoever dies, the task counts what came of it.
    pressNext();
    QVERIFY(reaches(LessonPlayer::Task));
    press(leader == QStringLiteral("n3") ? Qt::Key_2 : Qt::Key_3);
    press(Qt::Key_K);
    QVERIFY(reaches(LessonPlayer::Reading));
    QCOMPARE(m_lessons->caption(), QStringLiteral("Two are left."));

    pressNext();
    QVERIFY(reaches(LessonPlayer::Asking));
    QCOMPARE(m_lessons->caption(), QStringLiteral("What do you think? Choose an answer."));  // a review question
    // Back shows an earlier question with its answer, and neither question can be answered from there.
    press(Qt::Key_Left);
    press(Qt::Key_Left);
    QCOMPARE(m_lessons->question()->text(), QStringLiteral("What is x?"));
    m_lessons->question()->choose(0);
    QVERIFY(m_lessons->question()->revealed() && m_lessons->question()->chosen() == 1);
    press(Qt::Key_Right);
    press(Qt::Key_Right);
    QVERIFY(m_lessons->state() == LessonPlayer::Asking && m_lessons->question()->chosen() == -1);
    press(Qt::Key_A);
    pressNext();
    QVERIFY(reaches(LessonPlayer::Reading));
    pressNext();
    QCOMPARE(m_lessons->state(), LessonPlayer::Finished);
    QTRY_COMPARE(shown("lessonEnd"), QStringLiteral("1 of 2 correct"));
    QFile sheet(m_lessons->question()->saveResults(QStringLiteral(" Li Lei ")));
    QVERIFY(sheet.open(QIODevice::ReadOnly));
    const QString text = QString::fromUtf8(sheet.readAll());
    QVERIFY2(text.contains(QStringLiteral("Name: Li Lei\n")) && text.contains(QStringLiteral("\n1 of 2 correct\n")) &&
                 text.contains(QStringLiteral("B  Nothing  [predicted]")) &&
                 text.contains(QStringLiteral("A  5  [correct]")),
             qPrintable(text));
    QVERIFY2(m_lessons->question()->saveResults({}) != sheet.fileName(), "a second sheet does not replace the first");
    std::vector<lesson::Answer> answers(4);  // right, wrong, skipped, and not revealed yet
    answers[0].actual = answers[1].actual = answers[2].actual = answers[0].chosen = answers[3].chosen = 0;
    answers[1].chosen = 1;
    QCOMPARE(scoreText(answers), QStringLiteral("1 of 2 correct · 1 not answered"));

    m_lessons->leave();
    QTRY_COMPARE_WITH_TIMEOUT(m_content->session()->clusterName(), QStringLiteral("home"), kWithinMs);
    QVERIFY(!QFileInfo::exists(m_directory.filePath(QStringLiteral("raftarium/clusters/lesson-short"))));
    QVERIFY2(pane("controlsShown") && !pane("inspectorShown"), "the window is as before");
    QCOMPARE(m_window->window()->property("picture").toInt(), 0);
    press(Qt::Key_C);
}

void TestLessonPlayer::leftAndTakenUpAgain() {
    m_lessons->open(file());
    QVERIFY(reaches(LessonPlayer::Reading));
    m_lessons->advance();
    QVERIFY(reaches(LessonPlayer::Reading));
    m_lessons->advance();
    QVERIFY(reaches(LessonPlayer::Asking));
    m_lessons->question()->setVotes(0, false, 14);
    m_lessons->question()->setVotes(1, false, 17);
    m_lessons->reveal();  // what most hands went up for
    QVERIFY(reaches(LessonPlayer::Reading));
    m_lessons->advance();
    QVERIFY(reaches(LessonPlayer::Task));
    m_lessons->leave();
    QCOMPARE(LessonProgress(store()).of("short").step, 4);

    QSignalSpy ready(m_lessons.get(), &LessonPlayer::ready);
    m_lessons->open(file(), 4);
    QCOMPARE(m_lessons->state(), LessonPlayer::Resuming);
    QVERIFY(reaches(LessonPlayer::Task));
    QCOMPARE(ready.count(), 1);
    QCOMPARE(m_lessons->question()->results()[0].chosenLetter, QStringLiteral("B"));
    m_lessons->showSolution();
    QVERIFY(reaches(LessonPlayer::Reading));
    const QString newest = m_lessons->caption();
    m_lessons->goBack();
    QCOMPARE(m_lessons->caption(), QStringLiteral("It is 5."));

    press(Qt::Key_L);
    QCOMPARE(m_lessons->state(), LessonPlayer::Reading);
    QCOMPARE(m_lessons->caption(), newest);
}

void TestLessonPlayer::handsAreCounted_data() {
    QTest::addColumn<QSize>("size");
    QTest::addColumn<QString>("reveals");  // the button that stands there
    QTest::newRow("a column beside the picture") << QSize(1500, 900) << "lessonReveal";
    QTest::newRow("no room for a column") << QSize(1000, 700) << "lessonNext";
}

// A class votes, talks, and votes again; the numbers are typed in, wherever the question stands.
void TestLessonPlayer::handsAreCounted() {
    QFETCH(QSize, size);
    QFETCH(QString, reveals);
    m_window->window()->resize(size);
    m_lessons->open(file(), 3);
    QVERIFY(reaches(LessonPlayer::Asking));
    QTRY_VERIFY(item(qPrintable(reveals)) && item("lessonCount"));
    click("lessonCount");
    QTRY_VERIFY(item("votesBefore"));
    for (const char* name : {"votesBefore", "votesAfter"}) {
        click(name);
        QTest::keyClick(m_window->window(), Qt::Key_1);
        QTest::keyClick(m_window->window(), Qt::Key_7);
    }
    const ChoiceRow first = m_lessons->question()->choices()[0];
    QCOMPARE(first.votesBefore, 17);
    QCOMPARE(first.votesAfter, 17);
    const QRectF window(QPointF(), QSizeF(m_window->window()->size()));
    for (const char* name : {"lessonQuestion", "lessonChoiceA", "lessonChoiceB", "lessonNext", "votesAfter"}) {
        const QQuickItem* part = item(name);
        QVERIFY2(part && window.contains(part->mapRectToScene(part->boundingRect())), name);
    }
    press(Qt::Key_PageDown);
    QVERIFY(reaches(LessonPlayer::Reading));
    QVERIFY(m_lessons->question()->choices()[0].chosen);
}

void TestLessonPlayer::whatDoesNotComeCanBeSetUpAgain() {
    const QString path = m_directory.filePath(QStringLiteral("stuck.yaml"));
    QFile lesson(path);
    QVERIFY(lesson.open(QIODevice::WriteOnly));
    lesson.write(R"(title: {en: "Stuck", zh_CN: "卡住"}
about: {en: "A", zh_CN: "A"}
cluster: {nodes: 1, pace: etcd}
steps:
  - {wait: "calm", say: {en: "Here", zh_CN: "这里"}}
  - wait: "entry(n1, 'put z = 1') > 0"
    within: 1s
    otherwise: {en: "Nobody wrote z.", zh_CN: "没有人写 z。"}
    say: {en: "There", zh_CN: "那里"}
)");
    lesson.close();
    m_lessons->open(path);
    QVERIFY(reaches(LessonPlayer::Reading));
    m_lessons->advance();
    QVERIFY(reaches(LessonPlayer::Failed));
    QCOMPARE(m_lessons->caption(), QStringLiteral("Nobody wrote z."));
    m_lessons->restartStep();
    QCOMPARE(m_lessons->step(), 2);
    QVERIFY(reaches(LessonPlayer::Failed));
    m_session->actions()->put(QStringLiteral("z"), QStringLiteral("1"));
    m_lessons->retry();
    QVERIFY(reaches(LessonPlayer::Reading));
    QCOMPARE(m_lessons->caption(), QStringLiteral("There"));
}

void TestLessonPlayer::fewerStops() {
    m_lessons->catalog()->setFewerStops(true);
    m_lessons->open(file());
    QVERIFY(QTest::qWaitFor([&] { return m_lessons->step() == 2 && m_lessons->state() == LessonPlayer::Reading; },
                            kWithinMs));
    QVERIFY(m_lessons->caption().endsWith(QStringLiteral(" leads. x is written.")));
    QCOMPARE(m_lessons->terms(), QStringList{QStringLiteral("leads")});
    m_lessons->advance();
    QVERIFY(reaches(LessonPlayer::Asking));
    m_lessons->catalog()->setFewerStops(false);
}

void TestLessonPlayer::aLessonThatCannotBeRead() {
    QSignalSpy toasts(m_session->actions(), &Actions::toast);
    m_lessons->open(QStringLiteral("no-such-lesson"));
    QVERIFY(!m_lessons->active());
    QVERIFY(toasts.value(0).value(0).toString().contains(QStringLiteral("why-agree")));
}

void TestLessonPlayer::badProgressCountsAsNone_data() {
    QTest::addColumn<QByteArray>("kept");
    QTest::addColumn<int>("step");
    QTest::newRow("no JSON") << QByteArray("{step") << 0;
    QTest::newRow("a list") << QByteArray("[1,2]") << 0;
    QTest::newRow("words") << QByteArray(R"({"step":"four","done":"yes","marks":7})") << 0;
    QTest::newRow("too far") << QByteArray(R"({"step":1e9,"marks":[{"chosen":99,"before":[-4,"x",1,2,3]}]})") << 0;
    QTest::newRow("negative") << QByteArray(R"({"step":-3,"marks":[[],null]})") << 0;
}

void TestLessonPlayer::badProgressCountsAsNone() {
    QFETCH(QByteArray, kept);
    QFETCH(int, step);
    auto settings = store();
    settings->setValue(QStringLiteral("lessons/at/odd"), kept);
    const lesson::Progress place = LessonProgress(std::move(settings)).of("odd");
    QCOMPARE(place.step, step);
    QVERIFY(!place.done);
    for (const lesson::Progress::Mark& mark : place.marks) {
        QVERIFY(!mark.chosen && mark.before.size() <= 4);
        for (const int votes : mark.before) QVERIFY(votes >= 0);
    }
}

RAFTARIUM_TEST_CLASS(TestLessonPlayer)
#include "test_lesson_player.moc"
