// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that cues in the form of a question's choices are found, and that the built-in course has none.
#include "cluster/teaching/lesson/guessing.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/library.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <cmath>

using namespace raftarium::lesson;

class TestGuessing : public QObject {
    Q_OBJECT
private slots:
    void theBuiltInCourseCannotBeGuessed() {
        const auto course = allLessons();
        QVERIFY(course.ok());
        for (const Lesson& lesson : *course)
            for (const Step& step : lesson.steps)
                QVERIFY2(step.ask.empty() || expectedChoice(step), step.ask.en.c_str());
        const std::vector<GuessingRate> rates = guessingRates(*course);
        QVERIFY(rates.size() >= 40);
        // This is stricter than the warning. With fewer than six questions, a single one moves a rate by 20 points.
        QStringList problems;
        for (const GuessingRate& rate : rates)
            if (rate.givesAwayAnswers() ||
                (rate.questions >= 6 && std::abs(rate.percent() - rate.percentByChance()) > 12))
                problems.append(rate.warning().c_str());
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join('\n')));
    }

    void cuesAreFound_data() {
        QTest::addColumn<QString>("question");  // the question, the correct choice and the wrong choices
        QTest::addColumn<QString>("cue");
        QTest::addColumn<int>("percent");  // or -1 if the cue does not apply
        const auto row = [](const char* question, const char* cue, int percent) {
            QTest::addRow("%s: %s", cue, question) << question << cue << percent;
        };
        row("Who?|A long one|Short|Tiny", "the longest choice", 100);
        row("Who?|A long one|Short|Tiny", "the shortest choice", 0);
        row("Who?|Short|A long one|Tiny", "a choice of medium length", 100);
        row("Who?|Four|Five|Two", "the longest choice", 50);
        row("Who?|One|Two|Six", "the longest choice", -1);
        row("Who?|{follower(1)}|Nobody|All", "the shortest choice", 100);
        row("谁？|领导者|n1 n2|n3", "the longest choice", 100);
        row("Is it?|Yes, so.|No, so.|No.", "the only Yes or the only No", 100);
        row("Is it?|No, so.|Yes, so.|No.", "the only Yes or the only No", 0);
        row("Is it?|Nobody|Nothing|Yesterday", "the only Yes or the only No", -1);
        row("Is it?|No, so.|Yes, so.|No.", "No rather than Yes", 50);
        row("找得到吗？|找不到，它没了。|找得到。|能：它还在。", "the only Yes or the only No", 100);
        row("会不会丢？|会。|不会。|不会，它还在。", "the only Yes or the only No", 100);
        row("谁不在？|没有人|甲|乙", "the only Yes or the only No", -1);
        row("谁？|甲：它在。|乙，它在。|丙", "the only choice with a colon", 100);
        row("Who?|A: so|B: so|C", "the only choice with a colon", -1);
        row("Who?|A, so|B|C", "a choice with a comma", 100);
        row("Who?|A because B|B|C", "a choice that says \"because\"", 100);
        row("Who?|A|B if so|Stiff", "a choice with a condition such as \"if\"", 0);
        row("Who?|It may|The mayor|C", "a choice with a hedge such as \"may\"", 100);
        row("谁？|甲|总是乙|丙", "a choice with an absolute such as \"always\"", 0);
        row("Is the leader up?|A leader|The node|C", "the choice that repeats most of the question", 100);
        row("谁是领导者？|旧领导者|是甲|乙", "the choice that repeats most of the question", 100);
        row("Who?|A|B|C", "the first choice", 100);
        row("Who?|A|B|C", "the last choice", 0);
    }
    void cuesAreFound() {
        QFETCH(QString, question);
        QFETCH(QString, cue);
        QFETCH(int, percent);
        const std::vector<GuessingRate> rates = ratesOf(question, 6, cue);
        QCOMPARE(rates.size(), percent < 0 ? 0U : 1U);
        if (rates.empty()) return;
        QCOMPARE(rates[0].percent(), percent);
        QCOMPARE(rates[0].percentByChance(), 33);
        QCOMPARE(rates[0].chinese, question.contains(u'？'));
        QVERIFY(rates[0].review);
    }

    void aWarningNeedsEnoughQuestions() {
        const auto warns = [](int times, const char* cue) {
            return ratesOf("Who?|A long one|Short|Tiny", times, cue).at(0).givesAwayAnswers();
        };
        QVERIFY(!warns(3, "the longest choice") && warns(4, "the longest choice"));
        QVERIFY(!warns(6, "the shortest choice") && warns(7, "the shortest choice"));
        QVERIFY((!GuessingRate{.cue = "", .questions = 100, .correct = 44, .byChance = 33}.givesAwayAnswers()));
        QVERIFY((GuessingRate{.cue = "", .questions = 100, .correct = 46, .byChance = 33}.givesAwayAnswers()));
    }

    void theExpectedChoiceIsCountedWhereItIsShown() {
        const auto expected = [](const std::string& choices) {
            const auto lesson = parse("steps: [{ask: Who, say: So, do: [heal], choices: [" + choices + "]}]");
            if (!lesson) return lesson.error().text;
            const auto choice = expectedChoice(lesson->steps[0]);
            return choice ? std::to_string(*choice) : "unknown";
        };
        QCOMPARE(expected("{en: A}, {en: B, right: calm}"), "1");
        QCOMPARE(expected("{en: A}, {en: B, right: true, position: 1}"), "0");
        QCOMPARE(expected("{en: A, right: not calm}, {en: B, right: calm}"), "unknown");
        QCOMPARE(expected("{en: A, right: not calm}, {en: B, right: calm, expected: true}"), "1");
        QVERIFY(expected("{en: A, expected: true}, {en: B, right: calm}").find("needs \"right\"") != std::string::npos);
        QVERIFY(
            expected("{en: A, right: calm, expected: true}, {en: B, right: calm, expected: true}").find("only one") !=
            std::string::npos);
    }

private:
    static raftarium::base::Result<Lesson> parse(const std::string& text) {
        return parseLesson("title: T\nabout: A\ncluster: {nodes: 3}\n" + text, "t.yaml", "t", Languages::oneIsEnough);
    }
    // Each of the lessons asks the question once.
    static std::vector<GuessingRate> ratesOf(const QString& question, int lessons, const QString& cue) {
        const QStringList parts = question.split('|');
        const QString text = QString(
                                 "steps: [{wait: calm}]\nreview: [{ask: '%1', say: So, choices: "
                                 "[{en: '%2', right: true}, {en: '%3'}, {en: '%4'}]}]")
                                 .arg(parts[0], parts[1], parts[2], parts[3]);
        const std::vector<Lesson> course(static_cast<std::size_t>(lessons), *parse(text.toStdString()));
        std::vector<GuessingRate> rates = guessingRates(course);
        std::erase_if(rates, [&](const GuessingRate& rate) { return rate.cue != cue.toStdString(); });
        return rates;
    }
};

RAFTARIUM_TEST_CLASS(TestGuessing)
#include "test_guessing.moc"
