// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that a student's progress survives edits of a lesson, and the merging of lessons.
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/library.h"
#include "cluster/teaching/lesson/progress.h"
#include "cluster/teaching/lesson/progress_migration.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium::lesson;

namespace {

const char* const kWho = "{ask: Who, choices: [{en: A, right: true}, {en: B}], say: First}";
const char* const kWhy = "{ask: Why, choices: [{en: C, right: true}, {en: D}], say: Second}";

Lesson lessonOf(const QStringList& steps) {
    const std::string text = "title: T\nabout: A\nsteps: [" + steps.join(", ").toStdString() + "]";
    return *parseLesson(text, "t.yaml", "t", Languages::oneIsEnough);
}

Position reopened(const Lesson& lesson, const std::string& savedName, const Progress& saved) {
    const auto stored = [&](const std::string& name) { return name == savedName ? saved : Progress(); };
    return positionIn(lesson, migrateProgress(lesson, stored));
}

// Returns each answer as its question and the text of the chosen choice.
QStringList answersIn(const Lesson& lesson, const Position& position) {
    QStringList out;
    auto answer = position.answers.begin();
    for (const Step& step : lesson.steps) {
        if (step.ask.empty() || answer == position.answers.end()) continue;
        if (const auto chosen = (answer++)->chosen)
            out.append(QString::fromStdString(step.ask.en + " " + step.choices.at(*chosen).text.en));
    }
    return out;
}

// The first edition saved only the step's number and the index of each chosen choice.
Progress unmarked(int step, std::size_t answers, std::size_t choice) {
    Progress progress{.step = step, .steps = std::nullopt, .marks = std::vector<Progress::Mark>(answers)};
    for (Progress::Mark& mark : progress.marks) mark.chosen = choice;
    return progress;
}

}  // namespace

class TestSavedProgress : public QObject {
    Q_OBJECT
private slots:
    void progressFollowsEdits_data() {
        QTest::addColumn<QStringList>("steps");
        QTest::addColumn<int>("step");
        QTest::addColumn<QStringList>("answers");
        const QString last = "{say: Third}";
        const QStringList both{"Who B", "Why D"};
        QTest::newRow("unchanged") << QStringList{kWho, kWhy, last} << 3 << both;
        QTest::newRow("a new step") << QStringList{"{say: New}", kWho, kWhy, last} << 4 << both;
        QTest::newRow("reordered") << QStringList{kWhy, kWho, last} << 3 << QStringList{"Why D", "Who B"};
        QTest::newRow("a moved choice") << QStringList{QString(kWho).replace("B", "B, position: 1"), kWhy, last} << 3
                                        << both;
        QTest::newRow("another choice") << QStringList{QString(kWho).replace("B", "E"), kWhy, last} << 3
                                        << QStringList{"Why D"};
        QTest::newRow("another question")
            << QStringList{QString(kWho).replace("Who", "When"), kWhy, last} << 3 << QStringList{"Why D"};
        QTest::newRow("the step is gone") << QStringList{kWho, "{say: New}", "{say: End}"} << 2 << QStringList{"Who B"};
        QTest::newRow("nothing is left") << QStringList{"{say: New}", "{say: End}"} << 0 << QStringList{};
    }
    void progressFollowsEdits() {
        QFETCH(QStringList, steps);
        QFETCH(int, step);
        QFETCH(QStringList, answers);
        // Both ways of saving lead to the same position while a user's file is unchanged.
        const Lesson before = lessonOf({kWho, kWhy, "{say: Third}"});
        const Progress saved = progressAt(before, reopened(before, "t", unmarked(3, 2, 1)));
        const Lesson after = lessonOf(steps);
        const Position position = reopened(after, "t", saved);
        QCOMPARE(position.step, step);
        QCOMPARE(answersIn(after, position), answers);
    }

    void theFirstEditionOfAnEditedLessonResumesAtTheSameCaption() {
        const Lesson lesson = *findLesson("follower-returns");
        const Position position = reopened(lesson, lesson.name, unmarked(5, 2, 1));
        QVERIFY(lesson.steps.at(static_cast<std::size_t>(position.step - 1)).say.en.starts_with("The leader sees"));
        // The second question has been replaced, so its answer is dropped.
        QCOMPARE(
            answersIn(lesson, position),
            QStringList{"We kill {away}. Will {boss} still accept writes? No, it has to wait for {away} to return."});
    }

    void aMergedLessonResumesInItsSuccessor() {
        const Lesson lesson = *findLesson("transactions");
        Progress saved = unmarked(5, 0, 0);
        saved.done = true;
        const Position position = reopened(lesson, "repeated-write", saved);
        QVERIFY(lesson.steps.at(static_cast<std::size_t>(position.step - 1)).ask.en.starts_with("Bob writes x = 2."));
        QVERIFY2(!position.done, "the student has not seen the rest of the new lesson");
    }

    void everyStepOfTheFirstEditionCanBeResumed() {
        QCOMPARE(firstEdition().size(), std::size_t{39});
        for (const EarlierLesson& earlier : firstEdition()) {
            const std::string name(earlier.name);
            const auto lesson = findLesson(std::string(earlier.successor));
            QVERIFY2(lesson.ok() && lesson->name == earlier.successor, name.c_str());
            const int steps = 1 + static_cast<int>(std::ranges::count(earlier.steps, ' '));
            for (int step = 3; step <= steps; ++step) {
                const int resumed = reopened(*lesson, name, unmarked(step, 0, 0)).step;
                QVERIFY2(resumed > 0 && resumed <= std::ssize(lesson->steps),
                         qPrintable(QString("%1, step %2").arg(name.c_str()).arg(step)));
            }
        }
    }
};

RAFTARIUM_TEST_CLASS(TestSavedProgress)
#include "test_saved_progress.moc"
