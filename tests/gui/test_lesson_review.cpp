// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the picture of a review question, and what presenter mode shows.
#include "gui/kit/theme/theme.h"
#include "tests/gui/lesson_fixture.h"
#include "tests/runner/test_class.h"

#include <QQmlComponent>
#include <QScopeGuard>
#include <QSignalSpy>

namespace raftarium::gui {

class TestLessonReview : public QObject, LessonFixture {
    Q_OBJECT

private slots:
    void initTestCase() {
        RAFTARIUM_SKIP_WITHOUT(nodeIsBuilt(), "raftarium-node is not built");
        useTemporaryHome();
    }
    void init() { openWindow(); }
    void cleanup() { closeWindow(); }

    void aReviewQuestionReplaysItsStep_data() {
        QTest::addColumn<int>("firstStep");
        QTest::addColumn<bool>("quick");
        QTest::newRow("played") << 1 << false;
        QTest::newRow("quick mode") << 1 << true;
        QTest::newRow("resumed") << 5 << false;
    }
    void aReviewQuestionReplaysItsStep() {
        QFETCH(int, firstStep);
        QFETCH(bool, quick);
        m_lessons->catalog()->setProperty("fewerStops", quick);
        m_lessons->setPlaysReplays(true);
        const QSignalSpy replays(m_lessons.get(), &LessonPlayer::replayRequested);
        openLesson(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n"
            "  - {do: [put x 1], wait: revision == 2, say: Two, show: {picture: logs}, point: [entry put x = 1]}\n"
            "  - {do: [put x 2], wait: revision == 3, say: Three}\n"
            "  - {say: Four, show: {picture: store}}\nreview:\n" +
                question(", replay: 2") + question(""),
            firstStep);
        QVERIFY(QTest::qWaitFor(
            [&] {
                m_lessons->advance();
                return m_lessons->state() == LessonPlayer::Asking;
            },
            kWithinMs));
        QCOMPARE(replays.size(), 1);
        QTRY_VERIFY_WITH_TIMEOUT(showsStepTwo(), kWithinMs);
        QVERIFY(m_lessons->canReplay() && shownItem(audience()->contentItem(), "stageLabel"));
        m_lessons->goBack();
        QVERIFY(m_session->views()->view() == "store" && m_session->view().revision == 3 && !item("stageLabel"));
        m_lessons->advance();
        QVERIFY(showsStepTwo());
        m_lessons->question()->choose(0);
        m_lessons->reveal();
        QVERIFY(reaches(LessonPlayer::Reading) && showsStepTwo());

        m_lessons->advance();
        QVERIFY(m_lessons->state() == LessonPlayer::Asking && !item("viewSwitch") && !m_lessons->canReplay());
        for (QQuickWindow* window : {m_window->window(), audience()}) {
            const QQuickItem* const panel = shownItem(window->contentItem(), "lessonQuestionPanel");
            QVERIFY(panel && panel->mapRectToScene(panel->boundingRect()).width() > 0.6 * window->width());
        }
        m_lessons->goBack();
        QVERIFY(showsStepTwo() && replays.size() == 1);
        m_lessons->catalog()->setProperty("fewerStops", false);
    }

    void aReplaySkipsTheStudentsThinking() {
        m_lessons->setPlaysReplays(true);
        openLesson(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n"
            "  - {task: Write twice, hints: [Write], solution: [put y 1], wait: revision == 3, say: Two}\nreview:\n" +
            question(", replay: 2"));
        QVERIFY(reaches(LessonPlayer::Reading));
        m_lessons->advance();
        m_session->actions()->put("x", "1");
        QTRY_COMPARE_WITH_TIMEOUT(m_session->history().live().revision, 2, kWithinMs);
        const observe::TimeNs middleNs = m_session->clusterNow() + 5 * base::kSecond;
        while (m_session->clusterNow() < middleNs + 5 * base::kSecond)
            QVERIFY(m_session->actions()->cluster()->apply(control::StepClock{}).ok());
        QTRY_VERIFY(m_session->time()->clusterPaused());
        m_lessons->showSolution();
        QVERIFY(reaches(LessonPlayer::Reading));
        m_lessons->advance();
        const Player& player = *m_session->player();
        QVERIFY(player.atNs() < middleNs);
        QTRY_VERIFY_WITH_TIMEOUT(player.atNs() > middleNs, kWithinMs);
        QVERIFY(player.atNs() > middleNs + 2 * base::kSecond);
    }

    void thePreviewNamesWhatIsCertain() {
        openLesson(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm}\n  - {remember: {old: revision, rev: revision}, "
            "say: One}\n"
            "  - {remember: {boss: leader}, do: [put x 7, 'at n1 get x as old'], say: '{boss} {old} {revision}'}\n"
            "  - {do: [put x 2]}\n  - {remember: {boss: leader}, say: '{boss} {old} {rev + 1}'}\n"
            "  - {say: '{leader} {revision}'}\n");
        for (const char* preview : {"n1 … …", "… 7 2", "n1 3"}) {
            QVERIFY(reaches(LessonPlayer::Reading));
            QTRY_COMPARE(m_lessons->upcoming().text, QString(preview));
            m_lessons->advance();
        }
    }

    void theAudienceWindowHasNoSeams() {
        Theme::instance()->setName(Theme::Projector);
        const auto restoreTheme = qScopeGuard([] { Theme::instance()->setName(Theme::Night); });
        openLesson("cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm}\n" + question(""));
        QVERIFY(reaches(LessonPlayer::Asking));
        QQuickWindow* const window = audience();
        for (const QSize size : {QSize(1440, 900), QSize(1366, 768), QSize(1024, 768)}) {
            window->resize(size);
            QTRY_COMPARE(window->contentItem()->size(), QSizeF(size));
            const QImage image = window->grabWindow();
            const QQuickItem* const badge = shownItem(window->contentItem(), "lessonQuestionKind");
            const QPoint middle = badge->mapToScene(QPointF(6, badge->height() / 2)).toPoint();
            for (int dy = -4; dy <= 4; ++dy)
                QCOMPARE(image.pixelColor(middle + QPoint(0, dy)), Theme::instance()->color().selection);
        }
        QCOMPARE(assembledRectangles(*window->contentItem()), 0);  // their seams depend on the size
    }

    void aDrawingFollowsTheZoom() {
        QQmlComponent component(qmlEngine(m_window->window()));
        component.setData(
            "import QtQuick\nimport Raftarium.Theme\nZoomedWindow { id: window; width: 200; height: 200; visible: "
            "true\n"
            "DashedFrame { width: 90; height: 90; color: 'black'; radius: 20\n"
            "scale: window.zoom; transformOrigin: Item.TopLeft } }",
            {});
        const std::unique_ptr<QQuickWindow> changed(qobject_cast<QQuickWindow*>(component.create()));
        const std::unique_ptr<QQuickWindow> fresh(
            qobject_cast<QQuickWindow*>(component.createWithInitialProperties({{"zoom", 1.7}})));
        QVERIFY(changed && fresh && QTest::qWaitForWindowExposed(changed.get()) && !changed->grabWindow().isNull());
        changed->setProperty("zoom", 1.7);
        QVERIFY(QTest::qWaitForWindowExposed(fresh.get()));
        QCOMPARE(changed->grabWindow(), fresh->grabWindow());
    }

private:
    static int assembledRectangles(const QQuickItem& from) {
        if (!from.isVisible()) return 0;
        int count = from.inherits("QQuickRectangle") && from.property("radius").toReal() > 0 ? 1 : 0;
        for (const QQuickItem* child : from.childItems()) count += assembledRectangles(*child);
        return count;
    }
    static QByteArray question(const QByteArray& more) {
        return "  - {ask: Which, choices: [{en: This, right: true}, {en: That}], say: This one" + more + "}\n";
    }
    bool showsStepTwo() const {
        const observe::ViewChoice view = m_session->views()->shownChoice();
        return view.view == "logs" && view.targets.size() == 1 && m_session->view().revision == 2 &&
               m_session->player()->mode() == Player::Paused && shown("stageLabel") == "Replay of step 2" &&
               m_session->player()->time() == m_lessons->replayEnd();
    }
};

}  // namespace raftarium::gui

using raftarium::gui::TestLessonReview;
RAFTARIUM_TEST_CLASS(TestLessonReview)
#include "test_lesson_review.moc"
