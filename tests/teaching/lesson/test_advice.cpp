// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What `raftariumctl lesson check` finds in lessons that work; in those that come with the programs there is nothing
// left.
#include "cluster/teaching/lesson/advice.h"
#include "cluster/teaching/lesson/certainty.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/library.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <string_view>

using namespace raftarium::lesson;

class TestAdvice : public QObject {
    Q_OBJECT
private slots:
    void whatAConditionMakesSureOf_data() {
        QTest::addColumn<QByteArray>("condition");
        QTest::addColumn<QByteArray>("missing");
        QTest::addColumn<bool>("canHold");
        const auto row = [](const char* condition, const char* missing, bool canHold) {
            QTest::addRow("%s without %s", condition, missing)
                << QByteArray(condition) << QByteArray(missing) << canHold;
        };
        row("leader != ''", "leader", false);
        row("leader != '' and leader != old", "leader", false);
        row("leader != old", "leader", true);
        row("leader == next", "leader", false);
        row("leader == '' or term > 3", "leader", true);
        row("not leader == ''", "leader", false);
        row("calm", "leader", false);
        row("calm", "follower(2)", false);
        row("calm", "entry('n1', 'put x = 5')", true);
        row("running == 3", "leader", true);
        row("commit(leader) == last(leader)", "leader", true);
        row("entry(leader, 'put x = 5') > 0", "leader", false);
        row("role(leader) == 'leader'", "leader", false);
        row("entry(n1, 'put x = 5') > 0", "entry('n1', 'put x = 5')", false);
        row("commit(n1) >= entry(n1, 'put x = 5')", "entry('n1', 'put x = 5')", true);
        row("left(lease) > 0 or leader == n1", "left(lease)", true);
        row("1 > 2", "leader", false);
    }
    void whatAConditionMakesSureOf() {
        QFETCH(QByteArray, condition);
        QFETCH(QByteArray, missing);
        const auto read = Expression::parse(std::string_view(condition.constData()));
        QVERIFY(read.ok());
        QTEST(Certainty::canHoldWithout(*read, missing.toStdString()), "canHold");
    }

    void whatCouldBeBetter_data() {
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* name, const char* step, const char* says) {
            QTest::newRow(name) << QString::fromUtf8(step) << QString::fromUtf8(says);
        };
        row("good", "{wait: calm, say: {en: '{leader} leads', zh_CN: '{leader}'}}", "");
        row("nobody may lead", "{do: [kill n1], wait: 'leader != n1', say: {en: '{leader} leads', zh_CN: '{leader}'}}",
            "the caption uses {leader}, but \"wait\" does not guarantee that such a node exists");
        row("nobody waited", "{do: [kill n1], say: {en: 'Term {term(leader)}', zh_CN: '{term(leader)}'}}",
            "the caption uses {leader}");
        row("a name is somebody", "{remember: {boss: leader}, say: {en: '{boss} leads', zh_CN: '{boss}'}}", "");
        row("a question before anything is sure",
            "{ask: {en: 'Does {leader} lead?', zh_CN: '{leader}？'}, choices: [{en: Y, zh_CN: Y, right: true}, {en: N, "
            "zh_CN: "
            "N}], do: [put x 1], say: {en: S, zh_CN: S}}",
            "the question uses {leader}, which may not match any node");
        row("a reveal that moves nothing",
            "{ask: {en: Q, zh_CN: Q}, choices: [{en: Y, zh_CN: Y, right: true}, {en: N, zh_CN: N}], say: {en: S, "
            "zh_CN: S}}",
            "nothing happens after this question is answered");
        row("written in the background", "{do: [{background: put x 5}], say: {en: x = 5 is written, zh_CN: x = 5}}",
            "the caption mentions x = 5, which is written in the background");
        row("and waited for",
            "{do: [{background: put x 5}], wait: \"entry(n1, 'put x = 5') > 0\", say: {en: x = 5 is there, zh_CN: x = "
            "5}}",
            "");
        row("a task without mistakes", "{task: {en: T, zh_CN: T}, solution: [start], wait: calm}",
            "lists no \"mistakes\"");
        row("commands in a task", "{task: {en: T, zh_CN: T}, do: [heal], solution: [start], wait: calm}",
            "\"do\" is ignored");
        row("a label",
            "{task: {en: Choose “Start”, zh_CN: 选择“启动”}, solution: [start], mistakes: [[]], wait: calm, say: {en: "
            "S, zh_CN: S}}",
            "");
        row("a label's beginning",
            "{task: {en: Choose “Kill”, zh_CN: 选择“杀死”}, solution: [start], mistakes: [[]], wait: calm, say: {en: "
            "S, zh_CN: S}}",
            "");
        row("a label in a lesson of one language",
            "{task: {en: 选择“启动”, zh_CN: 选择“启动”}, solution: [start], mistakes: [[]], wait: calm, say: {en: S, "
            "zh_CN: S}}",
            "");
        row("no label",
            "{task: {en: T, zh_CN: T}, hints: [{en: Choose “Fly”, zh_CN: 选择“起飞”}], solution: [start], mistakes: "
            "[[]], wait: calm, "
            "say: {en: "
            "S, zh_CN: S}}",
            "no button or menu item in the app is labeled “Fly” and “起飞”");
        row("another label in Chinese",
            "{task: {en: Choose “Transfer leadership”, zh_CN: 选择“移交领导权”}, solution: [start], mistakes: [[]], "
            "wait: calm, say: "
            "{en: S, "
            "zh_CN: S}}",
            "the Chinese label is “把领导权移交给它”");
        row("a label in one language",
            "{task: {en: Choose Start, zh_CN: 选择“启动”}, solution: [start], mistakes: [[]], wait: calm, say: {en: S, "
            "zh_CN: S}}",
            "quote different numbers of labels");
        row("a piece of another word", "{say: {en: a key, zh_CN: 关键在于日志索引}, term: {en: key, zh_CN: 日志}}", "");
        row("inside a glossary word", "{say: {en: its index, zh_CN: 提交索引就是索引}, term: {en: index, zh_CN: 索引}}",
            "the new term “索引” first appears inside “提交索引”");
        row("one character", "{say: {en: a key, zh_CN: 关键}, term: {en: key, zh_CN: 键}}",
            "the new term “键” is a single character");
        row("inside an English word",
            "{say: {en: the election timeout, zh_CN: 选举}, term: {en: election, zh_CN: 选举}}",
            "the new term “election” first appears inside “election timeout”");
    }
    void whatCouldBeBetter() {
        QFETCH(QString, step);
        QFETCH(QString, says);
        const auto lesson =
            parseLesson("title: {en: T, zh_CN: T}\nabout: {en: A, zh_CN: A}\nsteps:\n  - " + step.toStdString() + "\n",
                        "t.yaml", "t");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        QStringList found;
        for (const Advice& advice : adviceOn(*lesson)) {
            QCOMPARE(advice.fileLine, 4);
            found.append(QString::fromStdString(advice.text));
        }
        QVERIFY2(says.isEmpty() ? found.isEmpty() : found.join('\n').contains(says), qPrintable(found.join('\n')));
    }

    void ourLessonsNeedNone() {
        const auto all = allLessons();
        QVERIFY2(all.ok(), all ? "" : all.error().text.c_str());
        QStringList found;
        for (const Lesson& lesson : *all)
            for (const Advice& advice : adviceOn(lesson))
                found.append(QString::fromStdString(lesson.name + ".yaml:" + std::to_string(advice.fileLine) + ": " +
                                                    advice.text));
        QVERIFY2(found.isEmpty(), qPrintable(found.join('\n')));
    }
    void theLabelsAreThose() {
        const auto has = [](std::string_view en, std::string_view zh) {
            return std::any_of(screenLabels().begin(), screenLabels().end(),
                               [&](const Label& label) { return label.en == en && label.zh == zh; });
        };
        QVERIFY(has("Start", "启动") && has("Kill (SIGKILL)", "杀死（SIGKILL）"));
    }
};

RAFTARIUM_TEST_CLASS(TestAdvice)
#include "test_advice.moc"
