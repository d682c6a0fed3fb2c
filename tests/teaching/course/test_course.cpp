// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the course file against the built-in content, and how a course is assembled from both.
#include "cluster/teaching/course/built_in.h"
#include "cluster/teaching/course/course_file.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>

using namespace raftarium;

namespace {

const std::string kSmallOutline = R"(chapters:
  - {title: {en: One, zh_CN: 一}, summary: {en: First, zh_CN: 第一}, items: [lesson/intro]}
lessons:
  - name: intro
    core: true
    summary: {en: Hello, zh_CN: 你好}
    keywords: {en: start, zh_CN: 开始}
    thumbnail: "ring 80 L1 F1"
)";

}  // namespace

class TestCourse : public QObject {
    Q_OBJECT
private slots:
    void fileAgreesWithTheContent() {
        const auto& outline = course::builtInOutline();
        QVERIFY2(outline.ok(), outline.ok() ? "" : outline.error().text.c_str());
        std::string problems;
        for (const std::string& problem : course::findMismatches(*outline, course::builtInItems()))
            problems += problem + "\n";
        QVERIFY2(problems.empty(), problems.c_str());
        QCOMPARE(course::builtInCourse().items.front().id(), std::string("lesson/opener"));
    }

    void summariesAreShortAndThumbnailsDiffer() {
        const std::vector<course::Item>& items = course::builtInCourse().items;
        for (const course::Item& item : items) {
            QVERIFY2(QString::fromStdString(item.summary.en).size() <= 56, item.id().c_str());
            QVERIFY2(QString::fromStdString(item.summary.in(base::kChinese)).size() <= 28, item.id().c_str());
            QVERIFY2(std::ranges::count(items, item.thumbnail, &course::Item::thumbnail) == 1, item.id().c_str());
        }
    }

    void mismatchesAreNamed() {
        course::Item unlisted;
        unlisted.name = "far";
        QCOMPARE(course::findMismatches(*course::parseOutline(kSmallOutline, "small.yaml"), {unlisted}),
                 (std::vector<std::string>{"lesson/far is not listed in the course file",
                                           "lesson/intro is listed in the course file but does not exist"}));
    }

    void theCorePathTakesAtMostTwoHours() {
        int minutes = 0;
        for (const course::Item& item : course::builtInCourse().items) minutes += item.isCore ? item.minutes : 0;
        QVERIFY(minutes > 0 && minutes <= 120);
    }

    void aPuzzleComesAfterItsLesson() {
        const course::Course& all = course::builtInCourse();
        for (const exercise::Exercise& one : exercise::builtInExercises())
            if (one.puzzle)
                QVERIFY2(all.find("lesson/" + one.puzzle->lesson) < all.find("puzzle/" + one.name), one.name.c_str());
    }

    void errorsNameTheirLine_data() {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("error");
        const auto row = [](const char* from, const char* to, const char* error) {
            QTest::newRow(error) << from << to << error;
        };
        row(", zh_CN: 你好", "", "small.yaml:6: \"zh_CN\" is missing");
        row("    keywords: {en: start, zh_CN: 开始}\n", "", "small.yaml:4: \"keywords\" is missing");
        row("L1 F1", "L1 Q1", "small.yaml:8: invalid thumbnail command \"ring 80 L1 Q1\"");
        row("lesson/intro", "lesson/moon", "small.yaml:2: \"lesson/moon\" is unknown");
        row("lesson/intro", "", "lesson/intro is in no chapter");
    }
    void errorsNameTheirLine() {
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, error);
        const QString text = QString::fromStdString(kSmallOutline).replace(from, to);
        const auto outline = course::parseOutline(text.toStdString(), "small.yaml");
        QVERIFY(!outline.ok());
        QVERIFY2(QString::fromStdString(outline.error().text).contains(error), outline.error().text.c_str());
    }

    void invalidThumbnailsAreRejected() {
        for (const char* description :
             {"ring", "ring 80 L1", "logs", "logs L1", "logs L1:19", "link 1 2", "node F1 10 10 5; timer 0 50",
              "node F1 10 91 5", "node F1 10 10 5 5", "icon moon 10 10 5", "box 10 10 20 12", "circle 1 2 3", "bar 1"})
            QVERIFY2(!course::parseThumbnail(description).ok(), description);
    }
};

RAFTARIUM_TEST_CLASS(TestCourse)
#include "test_course.moc"
