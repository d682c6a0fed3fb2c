// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests play each lesson to its end on real processes, every second one with wrong answers, and check that its
// tasks reject their mistakes. Some lessons also pause at each step, because captions must stay true while they are
// shown. RAFTARIUM_LESSONS=a.yaml,b.yaml plays these files instead and prints their captions, and
// RAFTARIUM_LESSONS_TALK=MS pauses that long at each step of every lesson. All but five lessons run on a fast clock.
#include "cluster/control/etcd_program.h"
#include "cluster/lesson/etcd_support.h"
#include "cluster/lesson/headless_run.h"
#include "cluster/lesson/lesson_file.h"
#include "cluster/lesson/library.h"
#include "cluster/lesson/mistakes.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <future>

using namespace raftarium;

class TestLessons : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        QVERIFY(m_directory.isValid());
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory.path().toUtf8());
    }

    void reachesItsEnd_data() {
        QTest::addColumn<QString>("name");
        for (const QString& file : qEnvironmentVariable("RAFTARIUM_LESSONS").split(',', Qt::SkipEmptyParts))
            QTest::newRow(qPrintable(file)) << file;
        if (qEnvironmentVariableIsSet("RAFTARIUM_LESSONS")) return;
        const auto all = lesson::allLessons();
        QVERIFY2(all.ok(), all ? "" : all.error().text.c_str());
        for (const lesson::Lesson& one : *all) QTest::newRow(one.name.c_str()) << QString::fromStdString(one.name);
    }
    void reachesItsEnd() {
        QFETCH(QString, name);
        const auto found = lesson::findLesson(name.toStdString());
        QVERIFY2(found.ok(), found ? "" : found.error().text.c_str());
        RAFTARIUM_SKIP_WITHOUT(!found->usesEtcd() || control::etcdVersion({}).ok(), "etcd is not installed");
        lesson::HeadlessOptions options;
        if (qEnvironmentVariableIsSet("RAFTARIUM_LESSONS")) {
            options.onCommand = [](const std::string& line) { qInfo("    $ %s", line.c_str()); };
            options.onCaption = [](const lesson::Run& run) { qInfo("%zu %s", run.step() + 1, run.text().en.c_str()); };
        }
        options.nodeProgram = nodeProgram();
        options.wrongAnswers = found->number % 2 == 0;
        options.pauseMs = qEnvironmentVariableIntValue("RAFTARIUM_LESSONS_TALK");
        if (options.pauseMs == 0 && (name == "opener" || name == "split-vote")) {
            options.pace = {50, 500, 0};
            options.pauseMs = 1100;
        } else if (!QStringList{"election", "leases", "slow-disk"}.contains(name)) {
            options.pace = {200, 2000, 0};  // at this speed, a stall of half a second still causes no election
            options.speed = 4;
        }
        // The mistakes run on their own clusters at the same time, so they add little to the duration of the test.
        auto mistakes = std::async(std::launch::async, lesson::playMistakes, *found, options);
        const auto answers = lesson::runHeadless(*found, options);
        QVERIFY2(answers.ok(), answers ? "" : answers.error().text.c_str());
        QCOMPARE(answers->size(), found->questions());
        QVERIFY(std::all_of(answers->begin(), answers->end(),
                            [](const lesson::Answer& answer) { return answer.chosen && answer.actual; }));
        for (const lesson::MistakeResult& mistake : mistakes.get())
            QVERIFY2(mistake.status.ok(), mistake.status ? "" : mistake.status.error().text.c_str());
    }

    // RAFTARIUM_LONG plays every lesson that is offered on etcd.
    void runsOnEtcd() {
        RAFTARIUM_SKIP_WITHOUT(control::etcdVersion({}).ok(), "etcd is not installed");
        auto all = lesson::allLessons();
        int played = 0;
        for (lesson::Lesson& one : *all) {
            if (one.name != "https" && !qEnvironmentVariableIsSet("RAFTARIUM_LONG")) continue;
            if (one.usesEtcd() || !lesson::useEtcd(one, {})) continue;
            lesson::HeadlessOptions options;
            options.nodeProgram = nodeProgram();
            const auto answers = lesson::runHeadless(one, options);
            QVERIFY2(answers.ok(), answers ? "" : answers.error().text.c_str());
            ++played;
        }
        QVERIFY(played > 0);
    }

    void aLooseTaskIsFound() {
        const auto loose = lesson::parseLesson(R"yaml(
title: T
about: A
cluster: {nodes: 3}
steps:
  - wait: "calm and running == 3"
  - remember: {old: leader}
    task: Write x
    solution: ["put x 1"]
    mistakes: [["put y 1"], ["at {old} put x 1", "del x"], ["partition {old}"], ["at n1 cancel w"]]
    wait: "exists(old, 'x') or (in_touch(old) == 1 and leader != '' and leader != old)"
)yaml",
                                               "loose.yaml", "loose", lesson::Languages::oneIsEnough);
        QVERIFY2(loose.ok(), loose ? "" : loose.error().text.c_str());
        lesson::HeadlessOptions options;
        options.nodeProgram = nodeProgram();
        QStringList errors;
        for (const lesson::MistakeResult& result : lesson::playMistakes(*loose, options))
            errors.append(result.status ? "" : result.status.error().text.c_str());
        QCOMPARE(errors.size(), 4);
        QCOMPARE(errors[0], QString());
        QVERIFY2(errors[1].contains("(line 10): the task accepts"), qPrintable(errors[1]));  // only briefly
        QVERIFY2(errors[2].contains("(line 10): the task accepts"), qPrintable(errors[2]));  // only after an election
        QVERIFY2(errors[3].startsWith("cannot play the mistake"), qPrintable(errors[3]));
    }

    void aWrongExpectationFailsTheRun() {
        const auto wrong = lesson::parseLesson(R"yaml(
title: T
about: A
cluster: {nodes: 1}
steps:
  - ask: How many members are there?
    choices: [{en: One, right: members == 1}, {en: Two, right: members == 2, expected: true}]
    wait: "members == 1"
    say: One
)yaml",
                                               "wrong.yaml", "wrong", lesson::Languages::oneIsEnough);
        QVERIFY2(wrong.ok(), wrong ? "" : wrong.error().text.c_str());
        lesson::HeadlessOptions options;
        options.nodeProgram = nodeProgram();
        const auto answers = lesson::runHeadless(*wrong, options);
        QVERIFY(!answers.ok());
        QVERIFY2(answers.error().text.starts_with("wrong.yaml:6: the correct choice was \"One\""),
                 answers.error().text.c_str());
    }

    void aWriteThatTimesOutStopsWaiting() {
        const auto stuck = lesson::parseLesson(R"yaml(
title: T
about: A
cluster: {nodes: 3, check-quorum: off}
steps:
  - wait: "calm and running == 3"
  - remember: {boss: leader, a: follower(1), b: follower(2)}
    do: ["kill {a}", "kill {b}", {background: "at {boss} put x 1"}, {until: "waiting == 1"}]
    wait: "waiting == 0 and last(boss) > commit(boss)"
    say: The node reported the timeout
)yaml",
                                               "stuck.yaml", "stuck", lesson::Languages::oneIsEnough);
        QVERIFY2(stuck.ok(), stuck ? "" : stuck.error().text.c_str());
        lesson::HeadlessOptions options;
        options.nodeProgram = nodeProgram();
        const auto answers = lesson::runHeadless(*stuck, options);
        QVERIFY2(answers.ok(), answers ? "" : answers.error().text.c_str());
    }

private:
    static std::string nodeProgram() { return qEnvironmentVariable("RAFTARIUM_BIN").toStdString() + "/raftarium-node"; }

    QTemporaryDir m_directory;
};

RAFTARIUM_TEST_CLASS(TestLessons)
#include "test_lessons.moc"
