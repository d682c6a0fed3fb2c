// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check directed tasks, and questions that are answered on the picture, with a model cluster.
#include "cluster/teaching/lesson/directed_task.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/lesson/model_run.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::lesson;
using Phase = Run::Phase;

namespace {

std::string directedTask(const std::string& solution) {
    return "  - {task: {en: T, zh_CN: T}, next: {en: N, zh_CN: N}, solution: [" + solution + "], done: running == 0}\n";
}

std::string errorIn(const std::string& step) {
    const auto lesson =
        parseLesson("title: T\nabout: A\nsteps: [{say: S, " + step + "}]", "t.yaml", "t", Languages::oneIsEnough);
    return lesson ? std::string() : lesson.error().text;
}

}  // namespace

class TestStudentTurns : public QObject {
    Q_OBJECT
private slots:
    void theStudentPredictsThenActsThenSeesTheResult() {
        Run run = runOf(R"(
  - remember: {old: leader}
    ask: {en: "Who?", zh_CN: "谁？"}
    pick: node
    choices: [{value: n2, right: "leader == n2"}, {value: "{old}", right: "leader == old"}]
    task: {en: "Kill {old}.", zh_CN: "杀死 {old}。"}
    next: {en: "Kill {old}", zh_CN: "杀死 {old}"}
    solution: ["kill {old}"]
    done: "process(old) == 'stopped'"
    do: ["timeout n2"]
    wait: "leader == n2"
    say: {en: "Done", zh_CN: "完成"}
)");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QCOMPARE(run.phase(), Phase::question);
        run.pick("n2");
        run.reveal();
        QCOMPARE(run.phase(), Phase::task);
        QCOMPARE(run.action().en, std::string("Kill n1"));
        run.update(state, 100 * kSecondNs);
        QVERIFY2(run.phase() == Phase::task && !run.takeCommand(), "it waits for the student");

        nodeOf(state, 1).process = observe::ProcessState::stopped;
        run.update(state, 101 * kSecondNs);
        QCOMPARE(run.takeCommand()->line, std::string("timeout n2"));
        run.finishCommand({});
        nodeOf(state, 2).role = observe::Role::leader;
        for (int second = 102; second < 106; ++second) run.update(state, state.nowNs = second * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
        QCOMPARE(run.answers().back().actual, run.answers().back().chosen);
    }

    void aValueThatNoChoiceHasIsAWrongAnswer() {
        Run run = runOf(R"(
  - ask: {en: "Term?", zh_CN: "任期？"}
    pick: number
    choices: [{value: "{term}", right: true}, {value: "{term + 1}"}]
    say: {en: "Done", zh_CN: "完成"}
)");
        run.update(modelCluster(), kSecondNs);
        run.pick("3");
        QCOMPARE(run.answers().back().chosen, std::optional<std::size_t>(1));
        run.pick("");
        QVERIFY(!run.answers().back().chosen);
        run.pick("17");
        QCOMPARE(run.pickedValue(), std::string("17"));
        run.reveal();
        run.update(modelCluster(), 2 * kSecondNs);
        QCOMPARE(run.answers().back().actual, std::optional<std::size_t>(0));
        QVERIFY(run.answers().back().chosen != run.answers().back().actual);
    }

    void aDirectedTaskAllowsOnlyItsAction_data() {
        QTest::addColumn<QString>("solution");
        QTest::addColumn<QString>("taken");
        QTest::addColumn<bool>("allowed");
        const auto row = [](const char* solution, const char* taken, bool allowed) {
            QTest::addRow("%s: %s", solution, taken) << solution << taken << allowed;
        };
        row("'kill {leader}'", "kill n1", true);
        row("'kill {leader}'", "kill n2", false);
        row("'kill {leader}'", "pause n1", false);
        row("'kill {leader}'", "put x 1", false);
        row("kill n1, kill n2", "kill n2", true);
        row("timeout n2", "campaign n2", true);
        row("partition n1", "'partition n1 n2,n3'", true);
        row("partition n1", "cut n1 n2", true);
        row("partition n1", "cut n2 n3", false);
        row("partition n1", "partition n2", false);
        row("add --learner", "add --learner", true);
        row("add --learner", "add", false);
        row("heal", "heal n1 n2", true);
        row("hold n1 n3 --off", "hold n1 n3 --off", true);
        row("hold n1 n3 --off", "hold n1 n2 --off", false);
        row("hold n1 n3 --off", "hold n1 n3", false);
        row("at n1 put x 1", "put x 1", true);
    }
    void aDirectedTaskAllowsOnlyItsAction() {
        QFETCH(QString, solution);
        QFETCH(QString, taken);
        QFETCH(bool, allowed);
        const Run other = runOf(directedTask(taken.toStdString()));
        const auto* action = std::get_if<control::Action>(&other.lesson().steps[0].solution[0].body);
        QVERIFY(action);
        Run run = runOf(directedTask(solution.toStdString()));
        run.update(modelCluster(), kSecondNs);
        QCOMPARE(run.allows(action), allowed);
    }

    void aCommandMayBeTypedInAnyUsualForm() {
        for (const char* line : {"get x --rev=2", "etcdctl  get x --rev 2", "raftariumctl get --rev=2 'x'"})
            QVERIFY2(mayTypeInstead(line, "etcdctl get x --rev=2"), line);
        for (const char* line : {"get x", "get x --rev=3", "get 2 --rev=x", "put x --rev=2"})
            QVERIFY2(!mayTypeInstead(line, "etcdctl get x --rev=2"), line);
        QVERIFY(mayTypeInstead("get x --write-out json", "etcdctl get x -w=json"));
        for (const char* line : {"put 1 x", "put list 1", "del status", "lock status", "elect list a"})
            QVERIFY2(!mayTypeInstead(line, "etcdctl put x 1"), line);
        QVERIFY(mayTypeInstead("get x", "etcdctl put x 1") && mayTypeInstead("alarm list", "etcdctl alarm disarm"));
    }

    void nextSkipsWhatTheStudentHasDone() {
        using enum observe::ProcessState;
        for (const auto& [verb, before, after] : {std::tuple("kill", running, stopped),
                                                  {"start --node", stopped, running},
                                                  {"pause", running, paused},
                                                  {"resume", paused, running}}) {
            const std::string remaining = verb + std::string(" n2");
            Run run = runOf(directedTask(verb + (" n1, " + remaining)));
            observe::ClusterState state = modelCluster();
            nodeOf(state, 1).process = after;
            nodeOf(state, 2).process = before;
            run.update(state, kSecondNs);
            run.showSolution();
            QVERIFY2(!run.takeCommand(), verb);
            QCOMPARE(run.takeCommand()->line, remaining);
        }
    }

    void mistakesInTheFileAreNamed_data() {
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("message");
        const auto row = [](const char* step, const char* message) { QTest::newRow(message) << step << message; };
        row("next: N", "are only allowed with \"task\"");
        row("task: T, next: N, solution: [heal], wait: calm", "needs \"done\"");
        row("task: T, next: N, type: get x, solution: [heal], done: calm", "but not both");
        row("ask: Q, choices: [{value: '1', right: true}, {value: '2'}]", "needs \"pick\"");
        row("ask: Q, pick: node, choices: [{en: A, right: true}, {en: B}]", "needs choices with a \"value\"");
        row("ask: Q, pick: node, choices: [{value: n1, right: true}, {value: n8}]", "there is no node \"n8\"");
        row("ask: Q, pick: message, choices: [{value: n1, right: true}, {en: B}]", "name a message by its link");
        row("ask: Q, pick: entry, choices: [{value: '1', right: true}, {en: B}], show: {picture: store}",
            "nothing of this kind to click");
        row("show: {workspace: wal, tab: keys}", "both a tab and a workspace");
    }
    void mistakesInTheFileAreNamed() {
        QFETCH(QString, step);
        QFETCH(QString, message);
        const QString error = QString::fromStdString(errorIn(step.toStdString()));
        QVERIFY2(error.contains(message), qPrintable(error));
    }
};

RAFTARIUM_TEST_CLASS(TestStudentTurns)
#include "test_student_turns.moc"
