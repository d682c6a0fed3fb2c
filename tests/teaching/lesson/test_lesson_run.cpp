// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests drive Run's state machine with a model cluster.
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/run.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/lesson/model_run.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::lesson;
using Phase = Run::Phase;

namespace {

const char* const kKill = R"(
  - remember: {old: leader}
    do: ["kill {old}", "put x 1"]
    wait: "leader != old and leader != ''"
    within: 5s
    otherwise: {en: "No {old}", zh_CN: "没有 {old}"}
    say: {en: "{leader} after {old}", zh_CN: "{old} 之后是 {leader}"}
  - say: {en: "Bye", zh_CN: "再见"}
)";
const char* const kAsk = R"(
  - remember: {old: leader}
    ask: {en: "Who after {old}?", zh_CN: "{old} 之后是谁？"}
    choices:
      - {en: n2, zh_CN: n2, right: "leader == n2"}
      - {en: n3, zh_CN: n3, right: "leader == n3"}
    do: ["kill {old}"]
    wait: "leader != old"
    say: {en: "{leader}", zh_CN: "{leader}"}
)";
const char* const kTask = R"(
  - task: {en: "Depose {leader}", zh_CN: "赶下 {leader}"}
    hints: [{en: H1, zh_CN: H1}, {en: H2, zh_CN: H2}]
    solution: ["kill n1", "put y 1"]
    wait: "leader != n1"
    say: {en: "Done", zh_CN: "完成"}
)";

void passOn(observe::ClusterState& state, int to) {
    nodeOf(state, 1).role = observe::Role::follower;
    nodeOf(state, 1).process = observe::ProcessState::stopped;
    nodeOf(state, to).role = observe::Role::leader;
    nodeOf(state, to).term = 3;
}

}  // namespace

class TestLessonRun : public QObject {
    Q_OBJECT
private slots:
    void doesWaitsAndTells() {
        Run run = runOf(kKill);
        observe::ClusterState state = modelCluster();
        QVERIFY(!run.takeCommand());
        run.update(state, kSecondNs);
        QCOMPARE(run.phase(), Phase::executing);
        QCOMPARE(run.takeCommand()->line, std::string("kill n1"));
        QVERIFY(!run.takeCommand());  // one at a time
        run.finishCommand({});
        QCOMPARE(run.takeCommand()->line, std::string("put x 1"));
        run.finishCommand({});
        QCOMPARE(run.phase(), Phase::waiting);
        run.update(state, 2 * kSecondNs);
        QCOMPARE(run.phase(), Phase::waiting);
        run.next();  // too early
        passOn(state, 3);
        run.update(state, 3 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
        QCOMPARE(run.text().en, std::string("n3 after n1"));
        QCOMPARE(run.text().in("zh_CN"), std::string("n1 之后是 n3"));
        run.next();
        run.update(state, 4 * kSecondNs);
        run.update(state, 4 * kSecondNs);
        QCOMPARE(run.text().en, std::string("Bye"));
        run.next();
        QCOMPARE(run.phase(), Phase::ended);
    }

    // First the sentence, and time to read it; then the deed. What stands there stays until there is something to say.
    void theSentenceComesFirst() {
        Run run = runOf(
            "  - first: {en: \"n1 dies\", zh_CN: n1}\n    do: [\"kill n1\"]\n"
            "  - wait: \"leader == n3\"\n    say: {en: S, zh_CN: S}\n");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QCOMPARE(run.text().en, std::string("n1 dies"));
        QVERIFY(run.isAnnouncing() && !run.takeCommand());
        run.update(state, 10 * kSecondNs);
        QCOMPARE(run.takeCommand()->line, std::string("kill n1"));
        run.finishCommand({});
        state.nowNs = 11 * kSecondNs;
        run.update(state, 11 * kSecondNs);
        run.update(state, 12 * kSecondNs);
        QCOMPARE(run.step(), std::size_t{1});
        QVERIFY(run.isAnnouncing());
        QCOMPARE(run.text().en, std::string("n1 dies"));
        passOn(state, 3);
        run.update(state, 13 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
        QVERIFY(!run.isAnnouncing());
    }
    void setupStepsHaveNoText() {
        Run run =
            runOf("  - do: [\"put x 1\"]\n  - {wait: \"leader == n2\", say: {en: S, zh_CN: S}}\n  - wait: calm\n");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QVERIFY(run.takeCommand() && run.text().empty());
        run.finishCommand({base::Error{base::Errc::unavailable, "not now"}, {}});
        QVERIFY(!run.text().empty());  // a failure must be visible
        run.retry();
        QVERIFY(run.takeCommand() && run.text().empty());
        run.finishCommand({});
        for (int second = 2; second <= 3; ++second) run.update(state, state.nowNs = second * kSecondNs);
        QCOMPARE(run.step(), std::size_t{1});
        QVERIFY(run.text().empty());
        passOn(state, 2);
        run.update(state, 4 * kSecondNs);
        QVERIFY(!run.text().empty());
        run.next();
        run.update(state, 5 * kSecondNs);
        QVERIFY(!run.text().empty());  // a later step without a caption is not part of the setup
    }
    void nobodyReadsInAHurry() {
        Run run = runOf("  - {first: {en: F, zh_CN: F}, do: [\"kill n1\"], say: {en: S, zh_CN: S}}\n");
        run.setFastForward(true);
        run.update(modelCluster(), kSecondNs);
        QVERIFY(run.takeCommand());
    }

    void linesComeAfterWhatTheyWaitFor() {
        Run run = runOf(
            "  - do: [\"kill n1\", {until: \"leader == n3\"}, \"pause n3\", {until: \"term == 4\"}]\n    within: 5s\n"
            "    say: {en: S, zh_CN: S}\n");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        run.takeCommand();
        run.finishCommand({});
        run.update(state, 2 * kSecondNs);
        QVERIFY(!run.takeCommand());
        passOn(state, 3);
        state.nowNs = 3 * kSecondNs;
        run.update(state, 3 * kSecondNs);
        QCOMPARE(run.takeCommand()->line, std::string("pause n3"));
        run.finishCommand({});
        run.update(state, 4 * kSecondNs);
        QVERIFY(!run.takeCommand());
        QCOMPARE(run.phase(), Phase::executing);
        state.term = 4;
        state.nowNs = 5 * kSecondNs;
        run.update(state, 5 * kSecondNs);
        QVERIFY(!run.takeCommand());
        state.nowNs = 6 * kSecondNs;
        run.update(state, 6 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
    }
    void whatNeverComesIsNotWaitedForEver() {
        Run run = runOf("  - do: [{until: \"leader == n3\"}]\n    within: 5s\n    say: {en: S, zh_CN: S}\n");
        const observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QVERIFY(!run.takeCommand());
        run.update(state, 7 * kSecondNs);
        QVERIFY(!run.takeCommand());
        QCOMPARE(run.phase(), Phase::failed);
        QVERIFY2(run.problem().find("\"leader == n3\" did not become true: leader = n1") != std::string::npos,
                 run.problem().c_str());
    }

    void namesWaitUntilTheyStandForSomething() {
        Run run = runOf(kKill);
        observe::ClusterState state = modelCluster();
        nodeOf(state, 1).role = observe::Role::follower;
        run.update(state, kSecondNs);
        QCOMPARE(run.phase(), Phase::starting);
        nodeOf(state, 1).role = observe::Role::leader;
        run.update(state, 2 * kSecondNs);
        QCOMPARE(run.takeCommand()->line, std::string("kill n1"));
    }

    // "kill {leader}" during an election is about nobody yet.
    void linesWaitForWhomTheyAreAbout() {
        Run run = runOf("  - do: [\"put x 1\", \"kill {leader}\"]\n    within: 5s\n    say: {en: S, zh_CN: S}\n");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        run.takeCommand();
        run.finishCommand({});
        nodeOf(state, 1).role = observe::Role::follower;
        run.update(state, 2 * kSecondNs);
        QVERIFY(!run.takeCommand());
        passOn(state, 2);
        run.update(state, 3 * kSecondNs);
        QCOMPARE(run.takeCommand()->line, std::string("kill n2"));
    }
    void whoIsNotThereIsNotWaitedForEver() {
        Run run = runOf("  - do: [\"kill {follower(3)}\"]\n    within: 5s\n    say: {en: S, zh_CN: S}\n");
        const observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QVERIFY(!run.takeCommand());
        run.update(state, 7 * kSecondNs);
        QVERIFY(!run.takeCommand());
        QCOMPARE(run.phase(), Phase::failed);
        QVERIFY(run.problem().find("\"follower(3)\" has no value") != std::string::npos);
        run.retry();
        run.update(state, 8 * kSecondNs);
        QVERIFY(!run.takeCommand());
        QCOMPARE(run.phase(), Phase::executing);
    }

    void whatDoesNotComeIsSaid() {
        Run run = runOf(kKill);
        const observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        for (int i = 0; i < 2; ++i) {
            run.takeCommand();
            run.finishCommand({});
        }
        run.update(state, 2 * kSecondNs);
        run.update(state, 6 * kSecondNs);
        QCOMPARE(run.phase(), Phase::waiting);
        run.update(state, 8 * kSecondNs);
        QCOMPARE(run.phase(), Phase::failed);
        QCOMPARE(run.text().en, std::string("No n1"));
        QVERIFY(run.problem().find("step 1 (line 5)") != std::string::npos);
        QVERIFY2(run.problem().ends_with(": leader = n1, old = n1"), run.problem().c_str());
        run.retry();
        QCOMPARE(run.phase(), Phase::waiting);
        run.update(state, 9 * kSecondNs);
        QCOMPARE(run.phase(), Phase::waiting);
    }

    // What is known of the cluster may still be from before the deed.
    void oldNewsDoNotCount() {
        Run run = runOf("  - do: [\"put x 1\"]\n    wait: calm\n    say: {en: S, zh_CN: S}\n");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        run.takeCommand();
        run.finishCommand({});
        run.update(state, {2 * kSecondNs, 2 * kSecondNs, kSecondNs});
        state.nowNs = 3 * kSecondNs;  // another node's events may still be missing
        run.update(state, {9 * kSecondNs, 9 * kSecondNs, 2 * kSecondNs - 1});
        QCOMPARE(run.phase(), Phase::waiting);
        run.update(state, {9 * kSecondNs, 9 * kSecondNs, 2 * kSecondNs});
        QCOMPARE(run.phase(), Phase::caption);
    }

    // A busy machine tells late of what was written. Names remembered next must not stand for what was before.
    void whatWasWrittenIsWaitedFor() {
        lesson::Lesson onEtcd = runOf("  - do: [\"put x 1\"]\n    say: {en: S, zh_CN: S}\n").lesson();
        onEtcd.cluster.engine = control::EngineKind::etcd;
        Run run(onEtcd);
        observe::ClusterState state = modelCluster();
        state.revision = 4;
        run.update(state, kSecondNs);
        run.takeCommand();
        run.finishCommand({{}, {}, 5});
        run.update(state, 2 * kSecondNs);
        state.nowNs = 3 * kSecondNs;
        run.update(state, 3 * kSecondNs);
        QCOMPARE(run.phase(), Phase::waiting);
        state.revision = 5;
        run.update(state, 3 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
    }

    void whatIsRefusedCanBeTriedAgain() {
        Run run = runOf(kKill);
        run.update(modelCluster(), kSecondNs);
        run.takeCommand();
        run.finishCommand({base::Error{base::Errc::unavailable, "not now"}, {}});
        QCOMPARE(run.phase(), Phase::failed);
        QVERIFY(run.text().en.find("not now") != std::string::npos);
        QVERIFY(!run.takeCommand());
        run.retry();
        QCOMPARE(run.takeCommand()->line, std::string("kill n1"));
    }

    void whatMustBeRefusedMustBeRefused() {
        Run run = runOf("  - do: [{refused: \"put x 1\"}]\n    say: {en: S, zh_CN: S}\n");
        run.update(modelCluster(), kSecondNs);
        QVERIFY(run.takeCommand()->refused);
        run.finishCommand({});
        QCOMPARE(run.phase(), Phase::failed);
        run.retry();
        run.takeCommand();
        run.finishCommand({base::Error{base::Errc::noSpace, "full"}, {}});
        QCOMPARE(run.phase(), Phase::waiting);
    }

    void questionsComeBeforeTheReveal() {
        Run run = runOf(kAsk);
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QCOMPARE(run.phase(), Phase::question);
        QCOMPARE(run.text().en, std::string("Who after n1?"));
        run.reveal();  // nothing is chosen
        QCOMPARE(run.phase(), Phase::question);
        run.answer(7);
        QVERIFY(!run.currentAnswer()->chosen);
        run.answer(0);
        run.answer(1);
        run.setVotes(0, false, 14);
        run.setVotes(1, true, -3);
        run.reveal();
        run.answer(0);  // too late
        QCOMPARE(run.takeCommand()->line, std::string("kill n1"));
        run.finishCommand({});
        passOn(state, 2);
        state.nowNs = 2 * kSecondNs;
        run.update(state, 2 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
        const Answer& mark = run.answers().at(0);
        QCOMPARE(*mark.chosen, std::size_t{1});
        QCOMPARE(*mark.actual, std::size_t{0});
        QVERIFY(!mark.right());
        QCOMPARE(mark.before, (std::vector<int>{14, 0}));
        QCOMPARE(mark.after, (std::vector<int>{0, 0}));
    }

    void aRevealWithoutAnAnswer() {
        Run run = runOf(kAsk);
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        run.revealAnyway();
        run.takeCommand();
        run.finishCommand({});
        run.revealAnyway();  // only once
        passOn(state, 3);
        state.nowNs = 2 * kSecondNs;
        run.update(state, 2 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
        QVERIFY(!run.answers().at(0).chosen && !run.answers().at(0).right());
        QCOMPARE(*run.answers().at(0).actual, std::size_t{1});
    }

    // Whom a step is about is known when its lines are done.
    void theViewFollowsTheDeeds() {
        Run run = runOf(
            "  - do: [\"kill n1\"]\n    wait: \"leader == n3\"\n    say: {en: S, zh_CN: S}\n"
            "    show: {select: \"{leader}\", entry: \"term\"}\n");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QCOMPARE(run.view().select, std::string("n1"));
        run.takeCommand();
        run.finishCommand({});
        passOn(state, 3);
        state.term = 3;
        state.nowNs = 2 * kSecondNs;
        run.update(state, 2 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
        QCOMPARE(run.view().select, std::string("n3"));
        QCOMPARE(run.view().entry, std::int64_t{3});
    }

    // A question to which the cluster gives no answer is a fault of the lesson.
    void aQuestionHasOneAnswer() {
        Run run = runOf(kAsk);
        observe::ClusterState state = modelCluster(4);
        run.update(state, kSecondNs);
        run.answer(0);
        run.reveal();
        run.takeCommand();
        run.finishCommand({});
        passOn(state, 4);
        state.nowNs = 2 * kSecondNs;
        run.update(state, 2 * kSecondNs);
        QCOMPARE(run.phase(), Phase::failed);
        QVERIFY(run.problem().find("0 choices are correct") != std::string::npos);
    }

    // What a step has arranged stays as it is, until a later one is to move something.
    void timersAreHeldMeanwhile() {
        Run run = runOf(
            "  - {do: [\"kill n1\"], wait: \"leader == n2\", hold: timers, say: {en: S, zh_CN: S}}\n"
            "  - {say: {en: Still, zh_CN: Still}}\n"
            "  - {do: [\"put x 1\"], say: {en: T, zh_CN: T}}\n");
        observe::ClusterState state = modelCluster();
        auto look = [&, second = std::int64_t{1}]() mutable {
            state.nowNs = ++second * kSecondNs;
            run.update(state, second * kSecondNs);
        };
        look();
        run.takeCommand();
        run.finishCommand({});
        look();
        QVERIFY(!run.takeCommand());
        passOn(state, 2);
        look();
        QCOMPARE(run.takeCommand()->line, std::string("hold '*' timers"));
        run.finishCommand({});
        look();
        QCOMPARE(run.phase(), Phase::caption);
        run.next();
        look();
        QCOMPARE(run.text().en, std::string("Still"));
        QVERIFY(!run.takeCommand());
        run.next();
        look();
        QCOMPARE(run.takeCommand()->line, std::string("hold '*' timers --off"));
        run.finishCommand({});
        QCOMPARE(run.takeCommand()->line, std::string("put x 1"));
    }
    void aCaptionThatIsNotTrueAnyMoreIsFound() {
        Run run = runOf("  - {wait: \"running > 1\", say: {en: \"{leader} leads\", zh_CN: \"{leader}\"}}\n");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QCOMPARE(run.text().en, std::string("n1 leads"));
        run.update(state, 2 * kSecondNs);
        QCOMPARE(run.problem(), std::string());
        passOn(state, 2);
        run.update(state, 3 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
        QVERIFY2(run.problem().find("would now say \"n2 leads\"") != std::string::npos, run.problem().c_str());
    }

    // One sentence a step: it stands before anything moves.
    void aSheetSaysItFirst() {
        auto lesson = parseLesson(
            "title: {en: T, zh_CN: T}\nabout: {en: A, zh_CN: A}\nlooks: sheet\nsteps:\n"
            "  - {do: [\"kill n1\"], wait: \"leader == n2\", say: {en: S, zh_CN: S}}\n",
            "t.yaml", "t");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        Run run(std::move(*lesson));
        observe::ClusterState state = modelCluster();
        run.update(state, 10 * kSecondNs);
        QCOMPARE(run.text().en, std::string("S"));
        QVERIFY(run.isAnnouncing() && !run.takeCommand());
        run.update(state, 12 * kSecondNs);
        QCOMPARE(run.takeCommand()->line, std::string("kill n1"));
        run.finishCommand({});
        passOn(state, 2);
        state.nowNs = 14 * kSecondNs;
        run.update(state, 14 * kSecondNs);
        QCOMPARE(run.text().en, std::string("S"));
        QCOMPARE(run.phase(), Phase::caption);
    }

    void anyWayThatGetsThereIsAccepted() {
        Run run = runOf(kTask);
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QCOMPARE(run.phase(), Phase::task);
        QVERIFY(!run.takeCommand() && !run.hint());
        run.update(state, 30 * kSecondNs);
        QCOMPARE(run.hint()->en, std::string("H1"));
        run.update(state, 600 * kSecondNs);  // no limit
        QCOMPARE(run.hint()->en, std::string("H2"));
        passOn(state, 2);
        run.update(state, 601 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
    }

    // A slip is answered at once, and only for as long as it lasts or the answer takes to read.
    void aSlipLeadsBack() {
        Run run = runOf(
            "  - task: {en: T, zh_CN: T}\n    hints: [{en: H1, zh_CN: H1}, {when: \"running < 2\", en: Back, zh_CN: "
            "Back}]\n"
            "    solution: [\"kill n1\"]\n    wait: \"leader != n1\"\n    say: {en: S, zh_CN: S}\n");
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        QVERIFY(!run.hint());
        nodeOf(state, 2).process = nodeOf(state, 3).process = observe::ProcessState::stopped;
        run.update(state, 2 * kSecondNs);
        QCOMPARE(run.hint()->en, std::string("Back"));
        nodeOf(state, 2).process = observe::ProcessState::running;
        run.update(state, 3 * kSecondNs);
        QCOMPARE(run.hint()->en, std::string("Back"));
        run.update(state, 7 * kSecondNs);
        QVERIFY(!run.hint());
        run.update(state, 30 * kSecondNs);
        QCOMPARE(run.hint()->en, std::string("H1"));
        run.update(state, 90 * kSecondNs);
        QCOMPARE(run.hint()->en, std::string("H1"));
    }

    void theSolutionEndsWhereItHasGotThere() {
        Run run = runOf(kTask);
        observe::ClusterState state = modelCluster();
        run.update(state, kSecondNs);
        run.showSolution();
        QCOMPARE(run.takeCommand()->line, std::string("kill n1"));
        passOn(state, 2);
        run.update(state, 2 * kSecondNs);  // the line is not done yet
        QCOMPARE(run.phase(), Phase::task);
        run.finishCommand({});
        run.update(state, 3 * kSecondNs);
        QCOMPARE(run.phase(), Phase::caption);
        QVERIFY(!run.takeCommand());
    }
};

RAFTARIUM_TEST_CLASS(TestLessonRun)
#include "test_lesson_run.moc"
