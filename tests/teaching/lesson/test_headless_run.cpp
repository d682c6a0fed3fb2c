// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check on real processes that a headless run finds the flaws of a lesson, and sees a write time out.
#include "cluster/teaching/lesson/headless_run.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/mistakes.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;

class TestHeadlessRun : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        QVERIFY(m_directory.isValid());
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory.path().toUtf8());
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

    void aLeaseThatExpiresBeforeTheNextCommandIsGrantedAgain() {
        const auto late = lesson::parseLesson(R"yaml(
title: T
about: A
cluster: {nodes: 1}
steps:
  - wait: calm
  - do: ["at n1 grant 1 as short", {until: "leases(n1) == 0"}, "at n1 put x 1 --lease {short}"]
    wait: "deleted(n1, 'x') > 0"
    say: The key expired with its lease
  - do: ["at n1 grant 1 as gone", {until: "leases(n1) == 0"}, {refused: "at n1 put y 1 --lease {gone}"}]
    say: A lesson can still show that an expired lease is rejected
)yaml",
                                              "late.yaml", "late", lesson::Languages::oneIsEnough);
        QVERIFY2(late.ok(), late ? "" : late.error().text.c_str());
        lesson::HeadlessOptions options;
        options.nodeProgram = nodeProgram();
        const auto answers = lesson::runHeadless(*late, options);
        QVERIFY2(answers.ok(), answers ? "" : answers.error().text.c_str());
    }

private:
    static std::string nodeProgram() { return qEnvironmentVariable("RAFTARIUM_BIN").toStdString() + "/raftarium-node"; }

    QTemporaryDir m_directory;
};

RAFTARIUM_TEST_CLASS(TestHeadlessRun)
#include "test_headless_run.moc"
