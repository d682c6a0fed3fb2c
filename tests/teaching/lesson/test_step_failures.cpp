// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests make a step fail in each possible way, and check the message and what a retry does.
#include "tests/runner/test_class.h"
#include "tests/teaching/lesson/model_run.h"

#include <QRegularExpression>
#include <QTest>

using namespace raftarium;
using namespace raftarium::lesson;

class TestStepFailures : public QObject {
    Q_OBJECT

    // Acts as the student for a minute, on a cluster that never changes. "kill n1" fails, and other commands succeed.
    static void playUntilFailure(Run& run, std::int64_t fromSecond = 1) {
        observe::ClusterState state = modelCluster();
        for (std::int64_t second = fromSecond; second < fromSecond + 60 && run.phase() != Run::Phase::failed;
             ++second) {
            state.nowNs = second * kSecondNs;
            run.update(state, state.nowNs);
            run.revealAnyway();
            run.showSolution();
            if (const auto command = run.takeCommand())
                run.finishCommand(
                    {command->line == "kill n1" ? base::Status(base::Error{base::Errc::timeout, "2"}) : base::Status(),
                     {}});
        }
    }

private slots:
    void everyFailureIsExplained_data() {
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("english");
        QTest::addColumn<QString>("chinese");
        const auto row = [](const char* name, const QString& step, const char* english, const char* chinese) {
            QTest::newRow(name) << step << english << chinese;
        };
        const QString question =
            "ask: {en: Q, zh_CN: Q}, choices: [{en: A, zh_CN: A, right: '%1'}, {en: B, zh_CN: B, right: '%1'}]";
        row("remember", "remember: {who: candidate}", "needs “candidate”", "需要“candidate”");
        row("placeholder", "do: ['kill {follower(3)}']", "needs “follower(3)”", "需要“follower(3)”");
        row("number", "do: ['at n1 compact {leader}']", "needs a non-negative integer", "非负整数");
        row("until", "do: [{until: 'leader == n2'}]", "did not reach the state", "没有达到");
        row("wait", "wait: 'leader == n2'", "did not reach the state", "没有达到");
        row("command", "do: ['kill {leader}']", "The command “kill n1” failed",
            "命令“kill n1”没有成功：没有及时收到应答");
        row("refused", "do: [{refused: put x 1}]", "“put x 1” should have failed", "“put x 1”本应失败");
        row("solution", "task: {en: T, zh_CN: T}, solution: [heal], wait: 'leader == n2'", "did not complete the task",
            "任务没有完成");
        row("no answer", question.arg("leader == n2"), "None of the answers", "没有一个答案");
        row("two answers", question.arg("leader == n1"), "More than one answer", "不止一个选项");
    }
    void everyFailureIsExplained() {
        QFETCH(QString, step);
        QFETCH(QString, english);
        QFETCH(QString, chinese);
        Run run = runOf("  - {" + step.toStdString() + ", say: {en: S, zh_CN: S}}\n");
        playUntilFailure(run);
        QCOMPARE(run.phase(), Run::Phase::failed);
        const QString en = QString::fromStdString(run.text().en), zh = QString::fromStdString(run.text().in("zh_CN"));
        QVERIFY2(en.contains(english) && en.contains("Reset this step") && en.endsWith('.'), qPrintable(en));
        QVERIFY2(zh.contains(chinese) && zh.contains("重置这一步") && zh.endsWith("。"), qPrintable(zh));
        QVERIFY2(!QString(zh).remove(QRegularExpression("“.*?”")).contains(QRegularExpression("[a-z]")),
                 qPrintable(zh));
        QVERIFY2(run.problem().starts_with("t, step 1 (line 4): "), run.problem().c_str());

        // A retry must not skip whatever failed.
        const LocalizedText message = run.text();
        run.retry();
        QVERIFY(run.phase() != Run::Phase::failed && run.problem().empty());
        playUntilFailure(run, 100);
        QVERIFY(run.phase() == Run::Phase::failed && run.text() == message);
    }

    void aRetryReturnsToTheTask() {
        Run run =
            runOf("  - {task: {en: T, zh_CN: T}, solution: [heal], wait: 'leader == n2', say: {en: S, zh_CN: S}}\n");
        playUntilFailure(run);
        run.retry();
        run.update(modelCluster(), 600 * kSecondNs);
        run.update(modelCluster(), 900 * kSecondNs);
        QCOMPARE(run.phase(), Run::Phase::task);
        QCOMPARE(run.text().en, std::string("T"));
        run.showSolution();
        QVERIFY(run.takeCommand());
    }

    void aRetryRemembersANameAgain() {
        Run run = runOf("  - remember: {who: leader}\n  - {remember: {who: candidate}, say: {en: S, zh_CN: S}}\n");
        playUntilFailure(run);
        run.retry();
        QCOMPARE(run.phase(), Run::Phase::starting);
    }
};

RAFTARIUM_TEST_CLASS(TestStepFailures)
#include "test_step_failures.moc"
