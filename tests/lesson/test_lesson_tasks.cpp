// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that every task of the course can be done with what the window shows when the task begins.
#include "cluster/lesson/lesson.h"
#include "cluster/lesson/library.h"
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
            const QString named = kTab.match(task.texts.join('\n')).captured(1).toLower();
            QVERIFY2(named.isEmpty() || named == task.tab,
                     qPrintable(task.lessonName + " does not open the tab " + named));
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

    // With frozen timers, a student who stops the leader by mistake could never get a new one.
    void theTimersRun() {
        for (const Task& task : m_tasks) QVERIFY2(!task.timersFrozen, qPrintable(task.lessonName));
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
            for (const auto& command : step.commands)
                if (command.line.starts_with("hold '*' timers")) frozen = !command.line.ends_with("--off");
            if (step.task.empty()) continue;
            QStringList texts{QString::fromStdString(step.task.en)};
            for (const lesson::Hint& hint : step.hints) texts.append(QString::fromStdString(hint.text.en));
            const std::string& view = step.viewChoice.view;
            m_tasks.push_back({QString::fromStdString(course.name),
                               QString::fromStdString(view.empty() ? "ring" : view),
                               QString::fromStdString(step.view.tab), texts, frozen});
        }
    }

    std::vector<Task> m_tasks;
};

RAFTARIUM_TEST_CLASS(TestLessonTasks)
#include "test_lesson_tasks.moc"
