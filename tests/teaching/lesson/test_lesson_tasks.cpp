// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that every task of the course can be done with what the window shows when the task begins.
#include "cluster/teaching/lesson/lesson.h"
#include "cluster/teaching/lesson/library.h"
#include "tests/runner/test_class.h"

#include <QRegularExpression>
#include <QTest>

using namespace raftarium;

class TestLessonTasks : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        const auto all = lesson::allLessons();
        QVERIFY2(all.ok(), all ? "" : all.error().text.c_str());
        for (const lesson::Lesson& one : *all) addTasksOf(one);
        QVERIFY(m_tasks.size() >= 30);
    }

    // A task without "tab" closes the inspector.
    void theNamedTabIsOpen() {
        static const QRegularExpression kTab(QStringLiteral("“(\\w+)” tab"));
        for (const Task& task : m_tasks) {
            QStringList named;
            for (const auto& match : kTab.globalMatch(task.texts.join('\n'))) named.append(match.captured(1).toLower());
            QVERIFY2(named.isEmpty() || named.contains(task.tab),
                     qPrintable(task.lessonName + " opens none of the tabs " + named.join(", ")));
        }
    }

    // Only the ring has a menu on each node.
    void theNamedMenuIsShown() {
        static const QRegularExpression kMenu(QStringLiteral("\\bmenus?\\b|[Cc]lick (it|a node|the leader|\\{)"));
        for (const Task& task : m_tasks)
            for (const QString& text : task.texts)
                QVERIFY2(task.view == "ring" || !text.contains(kMenu) || text.contains("“Ring” view"),
                         qPrintable(task.lessonName + " shows the " + task.view + " view: " + text));
    }

    // With frozen timers, a student who stops the leader by mistake could never get a new one. A directed task
    // allows no such mistake.
    void theTimersRun() {
        for (const Task& task : m_tasks) QVERIFY2(!task.timersFrozen, qPrintable(task.lessonName));
    }

    void theStudentActs() {
        const auto all = lesson::allLessons();
        QVERIFY(all->size() <= 34);
        int steps = 0, tasks = 0, predictions = 0, picks = 0;
        for (const lesson::Lesson& one : *all) {
            bool leavesTheMethodOpen = false;
            for (const lesson::Step& step : one.steps) {
                if (step.review || (step.say.empty() && step.task.empty())) continue;
                ++steps;
                tasks += step.task.empty() ? 0 : 1;
                predictions += step.ask.empty() ? 0 : 1;
                picks += step.pick == lesson::Pick::none ? 0 : 1;
                leavesTheMethodOpen |= !step.task.empty() && !step.isDirected();
            }
            QVERIFY2(leavesTheMethodOpen || one.name == "opener" || one.besideEtcd, one.name.c_str());
        }
        QVERIFY2(3 * tasks >= steps, qPrintable(QString("%1 tasks in %2 steps").arg(tasks).arg(steps)));
        QVERIFY2(2 * picks >= predictions, qPrintable(QString("%1 of %2 predictions").arg(picks).arg(predictions)));
    }

private:
    struct Task {
        QString lessonName, view, tab;
        QStringList texts;  // the task, then its hints
        bool timersFrozen = false;
    };

    void addTasksOf(const lesson::Lesson& course) {
        bool frozen = false;
        for (const lesson::Step& step : course.steps) {
            const bool wasFrozen = frozen;
            for (const auto& command : step.commands)
                if (command.line.starts_with("hold '*' timers")) frozen = !command.line.ends_with("--off");
            if (step.task.empty()) continue;
            // With "done", the commands come after the task. A schedule has no timers of its own.
            const bool stuck = (step.done ? wasFrozen : frozen) && !step.isDirected() && course.played.empty();
            QStringList texts{QString::fromStdString(step.task.en)};
            for (const lesson::Hint& hint : step.hints) texts.append(QString::fromStdString(hint.text.en));
            const bool switchesToRing = step.done && step.view.tab.empty() && step.view.workspace.empty();
            const std::string view = switchesToRing ? "ring" : step.viewChoice.view;
            m_tasks.push_back({QString::fromStdString(course.name),
                               QString::fromStdString(view.empty() ? "ring" : view),
                               QString::fromStdString(step.view.tab), texts, stuck});
        }
    }

    std::vector<Task> m_tasks;
};

RAFTARIUM_TEST_CLASS(TestLessonTasks)
#include "test_lesson_tasks.moc"
