// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Lesson files: what is wrong is said with its line; the lessons that come with the programs are right.
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/library.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cstring>

using namespace raftarium;
using namespace raftarium::lesson;

namespace {

const char* const kGood = R"(minutes: 3
title: {en: "A title", zh_CN: "标题"}
about: {en: "What it is about", zh_CN: "内容"}
cluster: {nodes: 3, pre-vote: off}
steps:
  - remember: {old: leader}
    do: ["kill {old}"]
    wait: "leader != old"
    within: 5s
    say: {en: "{leader} leads.", zh_CN: "{leader} 领导。"}
  - ask: {en: "Who?", zh_CN: "谁？"}
    choices:
      - {en: "{old}", zh_CN: "{old}", right: "leader == old"}
      - {en: "Another", zh_CN: "别的", right: "leader != old"}
    say: {en: "Another one.", zh_CN: "另一个。"}
)";

// The good lesson with one line put in the place of another.
std::string with(const char* line, const char* instead) {
    std::string text = kGood;
    const std::size_t at = text.find(line);
    Q_ASSERT(at != std::string::npos);
    return text.replace(at, std::strlen(line), instead);
}

}  // namespace

class TestLessonFile : public QObject {
    Q_OBJECT
private slots:
    void aGoodLesson() {
        const auto lesson = parseLesson(kGood, "good.yaml", "good");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        QCOMPARE(lesson->minutes, 3);
        QCOMPARE(lesson->title.in("zh_CN"), std::string("标题"));
        QCOMPARE(lesson->cluster.nodes, 3);
        QVERIFY(!lesson->cluster.preVote);
        QVERIFY(lesson->cluster.checkQuorum);
        QCOMPARE(lesson->cluster.name, std::string("lesson-good"));
        QCOMPARE(lesson->steps.size(), std::size_t{2});
        QCOMPARE(lesson->questions(), std::size_t{1});
        QCOMPARE(lesson->steps[0].withinMs, std::int64_t{5000});
        QCOMPARE(lesson->steps[0].commands[0].line, std::string("kill {old}"));
        QCOMPARE(lesson->steps[0].commands[0].fileLine, 7);
    }

    void badLessons_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* name, const std::string& text, const char* says) {
            QTest::newRow(name) << QByteArray::fromStdString(text) << says;
        };
        row("empty", "", "bad.yaml:1: a lesson must be a map with these keys");
        row("no YAML", "title: {", "invalid YAML");
        row("unknown key", with("minutes: 3", "nummer: 3"), "bad.yaml:1: a lesson has an unknown key \"nummer\"");
        row("twice", with("minutes: 3", "minutes: 3\nminutes: 4"), "bad.yaml:2: \"minutes\" appears twice");
        row("a task says it itself",
            with("within: 5s", "first: {en: \"a\", zh_CN: \"b\"}\n    task: {en: \"Do it\", zh_CN: \"做\"}"),
            "bad.yaml:9: \"first\" is not allowed in a task");
        row("until what", with("[\"kill {old}\"]", "[{until: \"leader =\"}]"), "bad.yaml:7: in \"leader =\"");
        row("no number", with("minutes: 3", "minutes: three"),
            "bad.yaml:1: \"minutes\" must be a number from 1 to 180");
        row("no Chinese", with(", zh_CN: \"标题\"", ""), "bad.yaml:2: the zh_CN text is missing");
        row("empty text", with("\"标题\"", "\"\""), "bad.yaml:2: expected a string");
        row("long title", with("A title", std::string(80, 'a').c_str()),
            "too long: it needs 80 columns, and the limit is 60");
        row("nodes", with("nodes: 3", "nodes: 10"), "bad.yaml:4: \"nodes\" must be a number from 1 to 9");
        row("switch", with("pre-vote: off", "pre-vote: maybe"), "bad.yaml:4: \"pre-vote\" must be on or off");
        row("pace", with("pre-vote: off", "pace: fast"), "bad.yaml:4: \"pace\" must be classroom, paper or etcd");
        row("tls", with("pre-vote: off", "tls: some"), "bad.yaml:4: \"tls\" must be off, server or mutual");
        row("snapshots", with("pre-vote: off", "snapshot-count: -1"), "\"snapshot-count\" must be a number from 0");
        row("entry", with("within: 5s", "show: {entry: \"entry(nobody, 1)\"}"), "unknown name \"nobody\"");
        row("no steps", std::string(kGood).substr(0, std::string(kGood).find("steps:")), "a lesson needs \"steps\"");
        row("steps are no list", std::string(kGood).substr(0, std::string(kGood).find("steps:")) + "steps: none\n",
            "bad.yaml:5: \"steps\" must be a list");
        row("bad deed", with("kill {old}", "explode {old}"), "bad.yaml:7:");
        row("unknown name", with("kill {old}", "kill {who}"), "bad.yaml:7: unknown name \"who\"");
        row("name too late", with("{old: leader}", "{young: leader}"), "unknown name \"old\"");
        row("bad name", with("{old: leader}", "{term: leader}"), "bad.yaml:6: \"term\" is not a valid name");
        row("bad condition", with("leader != old\"\n", "leader != \"\n"), "bad.yaml:8: in \"leader != \"");
        row("bad time", with("within: 5s", "within: soon"), "bad.yaml:9: \"within\" must be a duration");
        row("placeholders differ", with("{leader} 领导", "领导"), "must have the same {...}");
        row("one choice", with("      - {en: \"Another\", zh_CN: \"别的\", right: \"leader != old\"}\n", ""),
            "two to four choices");
        row("nothing right",
            with(", right: \"leader == old\"}\n      - {en: \"Another\", zh_CN: \"别的\", right: \"leader != old\"}",
                 "}\n      - {en: \"Another\", zh_CN: \"别的\"}"),
            "no choice is marked as correct");
        row("no reason", with("    say: {en: \"Another one.\", zh_CN: \"另一个。\"}\n", ""),
            "a question needs \"say\"");
        row("new word", with("within: 5s", "term: {en: \"crown\", zh_CN: \"王冠\"}"), "must appear in the caption");
        row("picture", with("within: 5s", "show: {picture: cake}"), "\"cake\" must be one of ring, logs, space-time");
        row("disc", with("within: 5s", "show: {disc: cake}"), "\"cake\" must be one of value, term");
        row("looks", with("minutes: 3", "looks: fine"), "bad.yaml:1: \"fine\" must be one of cells, sheet");
        const auto task = [](const std::string& mistakes) {
            return with("within: 5s",
                        ("task: {en: T, zh_CN: T}\n    solution: [heal]\n    mistakes: " + mistakes).c_str());
        };
        row("mistakes without a task", with("within: 5s", "mistakes: [[heal]]"),
            "\"mistakes\" is only allowed with \"task\"");
        row("mistakes are no list", task("heal"), "bad.yaml:11: \"mistakes\" must be a list");
        row("a mistake is no list", task("[heal]"), "bad.yaml:11: each mistake must be a list of commands");
        row("bad command in a mistake", task("[[explode n1]]"), "bad.yaml:11: unknown action");
        row("a name from another mistake", task("[[at n1 get x as seen], ['put y {seen}']]"), "unknown name \"seen\"");
        row("a member from another mistake", task("[[add], [kill n4]]"), "there is no node \"n4\"");
        row("task without an end", with("within: 5s", "task: {en: \"Do it\", zh_CN: \"做\"}"), "a task needs \"wait\"");
    }
    void badLessons() {
        QFETCH(QByteArray, text);
        QFETCH(QString, says);
        const auto lesson = parseLesson(text.toStdString(), "bad.yaml", "bad");
        QVERIFY(!lesson.ok());
        QVERIFY2(QString::fromStdString(lesson.error().text).contains(says), lesson.error().text.c_str());
    }

    // What YAML makes of them shows as another fault, often elsewhere.
    void wrongCharactersAreNamed_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* name, const std::string& text, const char* says) {
            QTest::newRow(name) << QByteArray::fromStdString(text) << says;
        };
        row("tab", with("  - remember", "\t- remember"), "bad.yaml:6: a tab ");
        row("colon", with("minutes: 3", "minutes\uFF1A3"), "bad.yaml:1: a full-width colon (\uFF1A) ");
        row("colon in a list", with("    within: 5s", "    within\uFF1A5s"),
            "bad.yaml:9: a full-width colon (\uFF1A) ");
        row("colon in braces", with("{en: \"A title\"", "{en\uFF1A\"A title\""), "bad.yaml:2: a full-width colon ");
        row("comma", with("\"A title\",", "\"A title\"\uFF0C"), "bad.yaml:2: a full-width comma (\uFF0C) ");
        row("comma behind a number", with("nodes: 3,", "nodes: 3\uFF0C"), "bad.yaml:4: a full-width comma (\uFF0C) ");
        row("no-break space", with("minutes: 3", "minutes:\u00A03"), "bad.yaml:1: a no-break space (U+00A0) ");
        row("indent", with("    within: 5s", "  \u00A0 within: 5s"), "bad.yaml:9: a no-break space (U+00A0) ");
        row("wide indent", with("    within: 5s", "\u3000\u3000within: 5s"),
            "bad.yaml:9: a full-width space (U+3000) ");
    }
    void wrongCharactersAreNamed() {
        QFETCH(QByteArray, text);
        QFETCH(QString, says);
        const auto lesson = parseLesson(text.toStdString(), "bad.yaml", "bad");
        QVERIFY(!lesson.ok());
        QVERIFY2(QString::fromStdString(lesson.error().text).startsWith(says), lesson.error().text.c_str());
        QCOMPARE(QString::fromStdString(lesson.error().text).count(" is not allowed here; use plain "), 1);
    }

    // Texts may hold all of them, and are not to blame for another fault.
    void textsHoldAnyCharacter() {
        const std::string odd = "\u201CA\u201D\uFF1A\u00A0\u3000\tb\uFF0C";
        const auto good = parseLesson(with("What it is about", odd.c_str()), "good.yaml", "good");
        QVERIFY2(good.ok(), good ? "" : good.error().text.c_str());
        QCOMPARE(good->about.en, odd);
        std::string text = with("What it is about", odd.c_str());
        text.replace(text.find("minutes: 3"), 10, "minutes: x");
        const auto bad = parseLesson(text, "bad.yaml", "bad");
        QVERIFY(!bad.ok());
        QVERIFY2(bad.error().text.find("is not allowed here") == std::string::npos, bad.error().text.c_str());
    }

    void rightMaySayYes() {
        std::string text = with("\"leader == old\"", "no");
        text.replace(text.find("\"leader != old\"}"), 15, "yes");
        const auto lesson = parseLesson(text, "good.yaml", "good");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
        QCOMPARE(lesson->steps[1].choices[0].right.text(), Expression::constant(false).text());
        QCOMPARE(lesson->steps[1].choices[1].right.text(), Expression::constant(true).text());
    }

    void oneLanguageIsEnoughForOnesOwn() {
        const char* const english =
            "title: My lesson\nabout: {en: What it is about}\nsteps:\n  - say: \"{leader} leads.\"\n";
        QVERIFY(!parseLesson(english, "a.yaml", "a").ok());
        const auto own = parseLesson(english, "a.yaml", "a", Languages::oneIsEnough);
        QVERIFY2(own.ok(), own ? "" : own.error().text.c_str());
        QCOMPARE(own->title.in("zh_CN"), std::string("My lesson"));
        QCOMPARE(own->about.in("zh_CN"), std::string("What it is about"));
        QCOMPARE(own->steps[0].say.en, std::string("{leader} leads."));
        // Whose title is in both is checked for both.
        const auto half = parseLesson(with(", zh_CN: \"内容\"", ""), "a.yaml", "a", Languages::oneIsEnough);
        QVERIFY(!half.ok());
        QCOMPARE(half.error().text, std::string("a.yaml:3: the zh_CN text is missing"));
    }

    void aThirdLanguageIsOptional() {
        const auto german = parseLesson(with("zh_CN: \"标题\"", "zh_CN: \"标题\", de: \"Ein Titel\""), "a.yaml", "a");
        QVERIFY2(german.ok(), german ? "" : german.error().text.c_str());
        QCOMPARE(german->title.in("de"), std::string("Ein Titel"));
        QCOMPARE(german->about.in("de"), german->about.en);
        const auto noPlaceholder =
            parseLesson(with("{en: \"{leader} leads.\"", "{de: Er führt, en: \"{leader} leads.\""), "a.yaml", "a");
        QVERIFY(!noPlaceholder.ok());
        QVERIFY(noPlaceholder.error().text.find("the de text") != std::string::npos);
        QVERIFY(!parseLesson(with("zh_CN: \"标题\"", "zh_CN: \"标题\", german: Titel"), "a.yaml", "a").ok());
    }

    // All that is wrong is said at once, by line.
    void severalProblems() {
        std::string text = with("minutes: 3", "minutes: x");
        text.replace(text.find("within: 5s"), 10, "within: soon");
        const auto lesson = parseLesson(text, "bad.yaml", "bad");
        QVERIFY(!lesson.ok());
        const QStringList lines = QString::fromStdString(lesson.error().text).split('\n');
        QCOMPARE(lines.size(), 2);
        QVERIFY(lines[0].startsWith("bad.yaml:1: ") && lines[1].startsWith("bad.yaml:9: "));
    }

    void lessonsFromFiles() {
        const QTemporaryDir directory;
        QFile file(directory.filePath("mine.yaml"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(kGood) > 0);
        file.close();
        const auto mine = findLesson(directory.filePath("mine.yaml").toStdString());
        QVERIFY2(mine.ok(), mine ? "" : mine.error().text.c_str());
        QCOMPARE(mine->name, std::string("mine"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(QByteArray(kGood).replace('\n', '\r')) > 0);
        file.close();
        QVERIFY(findLesson(directory.filePath("mine.yaml").toStdString()).ok());
        QVERIFY(file.rename(directory.filePath("My Lesson.yaml")));
        QVERIFY(!findLesson(directory.filePath("My Lesson.yaml").toStdString()).ok());
        QCOMPARE(findLesson("./nowhere.yaml").error().code, base::Errc::notFound);
        QVERIFY(findLesson("nothing").error().text.find("election") != std::string::npos);
    }

    void earlierNamesAndNumbersAreUnknown() {
        for (const char* const wanted : {"one-minute", "repeated-write", "1", "2.3", "2.10"}) {
            const auto found = findLesson(wanted);
            QVERIFY2(!found.ok() && found.error().text.starts_with("unknown lesson"), wanted);
        }
        QVERIFY(!findLesson("").ok());
    }

    void filesWithAPlaceOrNumberAreMigrated() {
        for (const char* const keys : {"place: 2.10\n", "number: 7\n", "place: 2.3\nnumber: 7\n"}) {
            const auto lesson = parseLesson(std::string(keys) + kGood, "old.yaml", "old");
            QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text.c_str());
            QCOMPARE(lesson->warnings, std::string());
            QCOMPARE(lesson->steps.size(), std::size_t{2});
        }
    }

    void theLessonsOfTheCourse() {
        const auto all = allLessons();
        QVERIFY2(all.ok(), all ? "" : all.error().text.c_str());
        QVERIFY(all->size() >= 8);
        QCOMPARE(findLesson("opener")->steps.size(), std::size_t{15});
        for (const Lesson& lesson : *all) {
            if (lesson.looks == "sheet") continue;  // it is shown before the course
            const char* const name = lesson.name.c_str();
            const auto review = static_cast<std::size_t>(
                std::count_if(lesson.steps.begin(), lesson.steps.end(), [](const Step& step) { return step.review; }));
            QVERIFY2(review == 3, name);                       // questions at the end
            QVERIFY2(lesson.questions() >= review + 2, name);  // predictions
            for (const Step& step : lesson.steps)
                QVERIFY2(step.task.empty() || step.isDirected() || !step.mistakes.empty(), name);
            // The plan has a warm-up, the lesson with its review, and an activity.
            QVERIFY2(lesson.plan.size() == 3 && lesson.plan[1].minutes == lesson.minutes, name);
            QVERIFY2(!lesson.misconceptions.empty(), name);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestLessonFile)
#include "test_lesson_file.moc"
