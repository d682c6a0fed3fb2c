// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check a step's view options and the node names in a lesson file.
#include "cluster/teaching/lesson/caption_log.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/library.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/lesson/model_cluster.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::lesson;

class TestLessonShow : public QObject {
    Q_OBJECT

    // The steps start on line 5.
    static base::Result<Lesson> parse(const std::string& steps) {
        return parseLesson("title: T\nabout: A\ncluster: {nodes: 3}\nsteps:\n" + steps, "t.yaml", "t",
                           Languages::oneIsEnough);
    }

private slots:
    void optionsLastUntilAViewIsNamed() {
        const auto lesson = parse(R"(
- {say: a}
- {say: b, show: {picture: store, layers: [chart, index], accent: index, keys: [x]}}
- {say: c}
- {say: d, show: {layers: [chart]}}
- {say: e, show: {picture: store}}
- {say: w, show: {picture: ring, accent: watchers}}
- {task: f, wait: "leader == n2", solution: [kill n1]})");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        const std::vector<observe::ViewChoice> expected{{"ring", "", {}, "", {}, ""},
                                                        {"store", "", {"chart", "index"}, "index", {"x"}, ""},
                                                        {"store", "", {"chart", "index"}, "index", {"x"}, ""},
                                                        {"store", "", {"chart"}, "", {"x"}, ""},
                                                        {"store", "", {}, "", {}, ""},
                                                        {"ring", "", {}, "watchers", {}, ""},
                                                        {"ring", "", {}, "", {}, ""}};
        for (std::size_t i = 0; i < expected.size(); ++i) QCOMPARE(lesson->steps[i].viewChoice, expected[i]);
    }

    void aReviewQuestionReplaysAStepOrHasNoPicture() {
        const std::string steps = "- {wait: calm}\n- {say: a}\nreview:\n";
        const auto review = [](const std::string& more) {
            return "- {ask: Q, choices: [{en: a, right: true}, {en: b}], say: S" + more + "}\n";
        };
        const auto lesson = parse(steps + review(", replay: 2") + review("") + review(", show: {picture: store}"));
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        QCOMPARE(lesson->steps[2].replay, std::optional<std::size_t>(1));
        for (std::size_t i = 0; i < lesson->steps.size(); ++i) QCOMPARE(lesson->steps[i].hasNoPicture(), i == 3);

        for (const auto& [text, cause] : std::vector<std::pair<std::string, std::string>>{
                 {steps + review(", replay: 1"), "has no \"say\""},
                 {steps + review(", replay: 3"), "1 to 2"},
                 {steps + review(", replay: 2, do: [put x 1]"), "only allowed in a review question"},
                 {"- {say: a}\n- {say: b, replay: 1}", "only allowed in a review question"}}) {
            const auto refused = parse(text);
            QVERIFY2(!refused && refused.error().text.find(cause) != std::string::npos,
                     refused ? text.c_str() : refused.error().text.c_str());
        }
    }

    void aReviewCaptionRecordsTheMomentThatItReplays() {
        const std::string question = "ask: Q, choices: [{en: a, right: true}, {en: b}], say: S";
        auto lesson = parse(
            "- {say: a, show: {picture: store}, point: [key x]}\n- {say: b, show: {picture: logs}}\n"
            "review:\n- {" +
            question + ", replay: 1}\n- {" + question + "}");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        Run run(std::move(*lesson));
        CaptionLog log;
        std::vector<observe::Caption> captions;
        for (observe::TimeNs now = 1; now < 20; ++now) {
            run.update(modelCluster(), now);
            if (auto caption = log.look(run, now)) captions.push_back(*caption);
            run.next();
            run.revealAnyway();
        }
        QCOMPARE(captions.size(), 4U);
        QCOMPARE(captions[2].replayNs, captions[0].atNs);
        QCOMPARE(captions[2].view, captions[0].view);
        QVERIFY(!captions[2].hasNoPicture && captions[3].hasNoPicture && captions[3].replayNs == 0);
    }

    void onlyAQuestionHasNoPicture() {
        const auto lesson =
            parse("- {say: a}\nreview:\n- {ask: Q, choices: [{en: a, right: true}, {en: b}], say: S}\n- {say: b}");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        QVERIFY(lesson->steps.at(1).hasNoPicture());
        QVERIFY(!lesson->steps.at(2).hasNoPicture());
    }

    void captionsRecordTheView() {
        auto lesson = parse(R"(
- ask: Q
  choices: [{en: a, right: true}, {en: b}]
  say: S
  show: {picture: store, select: "{leader}", keys: ["k{term}"], pending: "get x --rev={term}"}
- say: T)");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        Run run(std::move(*lesson));
        CaptionLog log;
        const auto look = [&](observe::TimeNs now) {
            run.update(modelCluster(), now);
            return log.look(run, now);
        };
        observe::ViewChoice expected{"store", "n1", {}, "", {"k2"}, "get x --rev=2"};
        QVERIFY(!look(1));
        QCOMPARE(run.viewChoice(), expected);  // while the question is open
        run.revealAnyway();
        QCOMPARE(look(2).value_or(observe::Caption{}).view, expected);
        run.next();
        expected.pendingRequest.clear();
        QCOMPARE(look(3).value_or(observe::Caption{}).view, expected);
    }

    void targetsAreReadAfterTheQuestionAndBeforeTheCaption() {
        auto lesson = parse(R"(
- {ask: Q, choices: [{en: a, right: true}, {en: b}], say: S, point: ["node  {leader}", "at {leader} stored k{term}"]}
- say: T)");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        Run run(std::move(*lesson));
        run.update(modelCluster(), 1);
        QVERIFY(!run.takeCommand());
        run.revealAnyway();
        run.update(modelCluster(), 2);
        QVERIFY(run.viewChoice().targets.empty());
        auto targets = std::get<ReadTargets>(run.takeCommand().value_or(Command(ReadTargets{})).body).targets;
        QCOMPARE(targets, (std::vector<observe::Target>{{observe::TargetKind::node, "n1"},
                                                        {observe::TargetKind::stored, "n1", "k2"}}));
        targets.back().facts = observe::StoredKeyFacts{"k2 = 5"};
        run.finishCommand({{}, {}, 0, targets});
        run.update(modelCluster(), 3);
        QCOMPARE(run.viewChoice().targets, targets);
        run.next();
        QVERIFY(run.viewChoice().targets.empty());
    }

    void anEntryMayBeWrittenAsItsCellShowsIt() {
        const auto lesson = parse("- {say: a, point: [entry put x = 5, entry x = 5, entry put x=5, entry x =5]}");
        QVERIFY(lesson.ok());
        QCOMPARE(lesson->steps.front().targets,
                 std::vector<observe::Target>(4, {observe::TargetKind::entry, "", "put x = 5"}));
    }

    void timersAreHeldAgainAfterACommandReleasedThem() {
        const auto lesson = parse("- do: ['hold * timers', 'hold * timers --off']\n- {hold: timers, say: a}");
        QVERIFY(lesson.ok());
        QCOMPARE(lesson->steps.back().commands.size(), 1U);
        QCOMPARE(lesson->steps.back().commands.front().line, "hold '*' timers");
    }

    void everyBuiltInCaptionPointsAtSomething() {
        const auto lessons = allLessons();
        QVERIFY2(lessons.ok(), lessons ? "" : lessons.error().text.c_str());
        for (const Lesson& lesson : *lessons)
            for (const Step& step : lesson.steps)
                QVERIFY2(step.review || step.say.empty() || !step.targets.empty(), step.say.en.c_str());
    }

    void mistakes_data() {
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("error");
        const auto row = [](const char* step, const char* error) { QTest::newRow(step) << step << error; };
        row("show:\n    picture: watch\n    layers:\n    - keys\n    - tape",
            "t.yaml:9: \"tape\" must be one of stream,");
        row("show: {picture: disk, accent: chart}", "t.yaml:5: \"chart\" must be one of request,");
        row("show: {picture: disk, layers: [tape], accent: cache}", "the accent \"cache\" is hidden");
        row("show: {picture: store, layers: chart}", "\"layers\" must be a list");
        row("show: {accent: chart}", "\"chart\" must be one of watchers");
        row("show: {keys: [x]}", "does not apply to the ring view: set \"picture\" to one of store, watch, disk");
        row("show: {picture: store, keys: ['{who}']}", "unknown name \"who\"");
        row("show: {picture: store, pending: get x}", "\"pending\" needs \"ask\"");
        row("show: {select: n4}", "t.yaml:5: there is no node \"n4\": the cluster has n1 to n3");
        row("point: [node n1]", "\"point\" needs \"say\"");
        row("{say: a, point: [Alice]}", "\"Alice\" must be one of node,");
        row("{say: a, point: client}", "write it as \"client NAME\"");
        row("{say: a, point: [node n4]}", "there is no node \"n4\"");
        row("{say: a, point: [key x]}", "the ring view cannot show it");
        row("{say: a, point: [at n1 message ping]}", "\"ping\" must be one of vote-request,");
        row("{say: a, point: [layer tape], show: {picture: store}}", "\"tape\" must be one of chart,");
        row("{say: a, point: [node leader]}", "a placeholder such as {leader}");
        row("{say: a, point: [client alice]}", "spelled Alice");
        row("do: [kill n7]", "there is no node \"n7\"");
        row("do: [at n4 put x 1]", "there is no node \"n4\"");
        row("do: ['partition n1 n2,n5']", "there is no node \"n5\"");
        row("do: [kill n4, add]", "there is no node \"n4\"");
    }
    void mistakes() {
        QFETCH(QString, step);
        QFETCH(QString, error);
        const auto lesson = parse("- " + step.toStdString());
        QVERIFY(!lesson.ok());
        QVERIFY2(QString::fromStdString(lesson.error().text).contains(error), lesson.error().text.c_str());
    }

    void addedAndRefusedNodesAreAccepted() {
        for (const char* steps : {"- do: [add, kill n4]", "- do: [{refused: kill n7}]", "- do: [put n7 n8]"}) {
            const auto lesson = parse(steps);
            QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        }
    }
};

RAFTARIUM_TEST_CLASS(TestLessonShow)
#include "test_lesson_show.moc"
