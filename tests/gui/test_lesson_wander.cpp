// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A curious student writes a key, kills a node, or quits and resumes at random steps of a lesson. The highlighted
// button alone must still lead to the lesson's end.
#include "cluster/common/base/rng.h"
#include "cluster/teaching/lesson/library.h"
#include "tests/gui/lesson_fixture.h"
#include "tests/runner/test_class.h"

namespace raftarium::gui {

class TestLessonWander : public QObject, LessonFixture {
    Q_OBJECT

private slots:
    void initTestCase() { useTemporaryHome(); }
    void init() { openWindow(); }
    void cleanup() { closeWindow(); }

    void aFailedStepNamesTheChangeAndRecovers() {
        openLesson(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n  - {do: [put x 1], wait: revision "
            "== 2, within: 1s, say: Two}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        m_session->actions()->put("x", "mine");
        QTRY_COMPARE_WITH_TIMEOUT(m_session->history().live().revision, 2, kWithinMs);
        m_lessons->advance();
        QVERIFY(reaches(LessonPlayer::Failed));
        QVERIFY(shown("lessonCaption").contains("You sent a request.") &&
                clickHighlighted(m_window->window()->contentItem()));
        QTRY_COMPARE_WITH_TIMEOUT(m_lessons->caption(), "Two", kWithinMs);
    }

    void anExtraWriteIsNamedUntilAReset() {
        openLesson(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n  - {do: [put x 1], wait: "
            "\"value(n1, 'x') == '1'\", say: Two}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        m_session->actions()->put("y", "mine");
        QTRY_VERIFY_WITH_TIMEOUT(m_lessons->outdated(), kWithinMs);
        QVERIFY(m_lessons->canGoNext());
        m_lessons->advance();
        QTRY_COMPARE_WITH_TIMEOUT(m_lessons->caption(), "Two", kWithinMs);
        QVERIFY(shown("lessonCaption").contains("You sent a request."));
        m_lessons->restartStep();
        QTRY_COMPARE_WITH_TIMEOUT(m_lessons->caption(), "Two", kWithinMs);
        QVERIFY(!m_lessons->outdated() && m_lessons->hint().isEmpty());
    }

    void aBlockedWriteIsNamedWhenTheLessonGoesOn() {
        openLesson(
            "cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n  - {do: [disk slow n1 24h], say: "
            "Two}\n  - {do: [disk heal n1], wait: revision == 2, say: Three}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        m_lessons->advance();
        QTRY_COMPARE_WITH_TIMEOUT(m_lessons->caption(), "Two", kWithinMs);
        QVERIFY(reaches(LessonPlayer::Reading));
        m_session->actions()->put("y", "mine");
        const observe::TimeNs writtenNs = m_session->clusterNow();
        QTRY_VERIFY_WITH_TIMEOUT(m_session->clusterNow() > writtenNs + ExtraWrite::kCommitNs, kWithinMs);
        m_lessons->advance();
        QTRY_COMPARE_WITH_TIMEOUT(m_lessons->caption(), "Three", kWithinMs);
        QVERIFY(m_lessons->outdated());
    }

    void onlyAChangeThatMayHaveWrittenCounts() {
        const auto counts = [](ExtraWrite::Moment whileIdle, ExtraWrite::Moment whileBusy) {
            ExtraWrite write;
            write.noteChange({RAFTARIUM_TEXT("Lesson", "You sent a request."), {}}, {0, 1});
            write.update(whileIdle, true);
            write.update(whileBusy, false);
            write.update({60 * base::kSecond, 9}, true);  // the lesson's own writes
            return write.found().has_value();
        };
        QVERIFY(counts({base::kSecond, 2}, {10 * base::kSecond, 2}));
        QVERIFY(counts({0, 1}, {base::kSecond, 1}));
        QVERIFY(counts({base::kSecond, 1, 7}, {10 * base::kSecond, 1, 7}));
        QVERIFY(!counts({base::kSecond, 1}, {10 * base::kSecond, 2}));
    }

    void afterAKillOnlyResetOrARestartGoesOn() {
        openLesson("cluster: {nodes: 1, pace: etcd}\nsteps:\n  - {wait: calm, say: One}\n  - {say: Two}\n");
        QVERIFY(reaches(LessonPlayer::Reading));
        m_session->actions()->node(Actions::Kill, "n1");
        QTRY_VERIFY_WITH_TIMEOUT(m_lessons->stuck() && !m_lessons->canGoNext(), kWithinMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_session->history().live().nodes.begin()->second.process,
                                  observe::ProcessState::stopped, kWithinMs);
        m_session->actions()->node(Actions::Start, "n1");
        QTRY_VERIFY_WITH_TIMEOUT(m_lessons->canGoNext(), kWithinMs);
    }

    void theHighlightedButtonLeadsToTheEnd_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 0; const auto& file : lesson::lessonFiles())
            if (++seed; qEnvironmentVariableIsSet("RAFTARIUM_LONG") || qstrcmp(file.name, "revisions") == 0)
                QTest::newRow(file.name) << seed;
    }
    void theHighlightedButtonLeadsToTheEnd() {
        constexpr int kChanges = 3, kStepWithinMs = 120'000;
        QFETCH(int, seed);
        base::Rng rng(static_cast<std::uint64_t>(seed));
        QVERIFY(m_lessons->tryOpen(QTest::currentDataTag()).ok());
        const int steps = m_lessons->lessonRow().steps;
        for (int change = 0; m_lessons->state() != LessonPlayer::Finished;) {
            const int step = m_lessons->step();
            QVERIFY2(QTest::qWaitFor([&] { return goesOnAfter(step); }, kStepWithinMs),
                     qPrintable(QString("step %1: %2").arg(m_lessons->step()).arg(m_lessons->caption())));
            if (m_lessons->state() == LessonPlayer::Reading &&
                std::cmp_less(rng.below(static_cast<std::uint64_t>(steps - step)), kChanges - change))
                disturb((seed + change++) % kChanges, rng);
        }
    }

private:
    static bool clickHighlighted(QQuickItem* item) {
        if (!item->isVisible() || !item->isEnabled()) return false;
        // The forms of a panel or a workspace have default buttons of their own.
        const QByteArray type = item->metaObject()->className();
        if (type.startsWith("Inspector") || type.startsWith("Workspaces")) return false;
        if (item->property("primary").toBool()) return QMetaObject::invokeMethod(item, "clicked");
        return std::ranges::any_of(item->childItems(), clickHighlighted);
    }

    // Returns true at the first caption after this step. A second click confirms a skip only after time to read.
    bool goesOnAfter(int step) {
        const LessonPlayer::State state = m_lessons->state();
        if (state == LessonPlayer::Finished || (state == LessonPlayer::Reading && m_lessons->step() > step))
            return true;
        if (m_nextClick.hasExpired() && clickHighlighted(m_window->window()->contentItem()))
            m_nextClick.setRemainingTime(700);
        return false;
    }

    void disturb(int kind, base::Rng& rng) {
        const QStringList names = m_session->roster()->names();
        if (kind == 0) return m_session->actions()->put("x", "curious");
        if (kind == 1)
            return m_session->actions()->node(
                Actions::Kill, names[static_cast<qsizetype>(rng.below(static_cast<std::uint64_t>(names.size())))]);
        const int step = m_lessons->step();
        closeWindow();
        openWindow();
        QVERIFY(m_lessons->tryOpen(QTest::currentDataTag(), 0).ok());
        QCOMPARE(m_lessons->step(), step);
    }

    QDeadlineTimer m_nextClick;
};

}  // namespace raftarium::gui

using raftarium::gui::TestLessonWander;
RAFTARIUM_TEST_CLASS(TestLessonWander)
#include "test_lesson_wander.moc"
