// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check on real processes that each lesson's tasks reject their mistakes, which plays the lesson up to each
// task. All but five lessons run on a fast clock. The layout tests (tests/gui/layout) play every lesson to its end and
// check its answers, so only some lessons are played to their end here.
//
// RAFTARIUM_LESSON=FILE tests only that file. RAFTARIUM_LONG=1 plays every lesson to its end, and
// RAFTARIUM_LESSONS_TALK=MS also pauses that long at each step, because captions must stay true while they are shown.
#include "cluster/control/etcd_program.h"
#include "cluster/teaching/lesson/etcd_support.h"
#include "cluster/teaching/lesson/headless_run.h"
#include "cluster/teaching/lesson/library.h"
#include "cluster/teaching/lesson/mistakes.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <future>
#include <vector>

using namespace raftarium;

class TestLessons : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        QVERIFY(m_directory.isValid());
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory.path().toUtf8());
        if (const std::string file = qEnvironmentVariable("RAFTARIUM_LESSON").toStdString(); !file.empty()) {
            const auto found = lesson::findLesson(file);
            QVERIFY2(found.ok(), found ? "" : found.error().text.c_str());
            m_lessons.push_back(*found);
        } else {
            auto all = lesson::allLessons();
            QVERIFY2(all.ok(), all ? "" : all.error().text.c_str());
            m_lessons = std::move(*all);
        }
    }

    void plays_data() {
        QTest::addColumn<int>("index");
        int index = 0;
        for (const lesson::Lesson& one : m_lessons) QTest::newRow(one.name.c_str()) << index++;
    }
    void plays() {
        QFETCH(int, index);
        const lesson::Lesson& one = m_lessons[static_cast<std::size_t>(index)];
        RAFTARIUM_SKIP_WITHOUT(!one.usesEtcd() || control::etcdVersion({}).ok(), "etcd is not installed");
        const lesson::HeadlessOptions options = optionsFor(one);
        // The mistakes run on their own clusters at the same time, so they add little to the duration of the test.
        auto mistakes = std::async(std::launch::async, lesson::playMistakes, one, options);
        if (needsWholePlay(one, options)) playToTheEnd(one, options);
        for (const lesson::MistakeResult& mistake : mistakes.get())
            QVERIFY2(mistake.status.ok(), mistake.status ? "" : mistake.status.error().text.c_str());
    }

    // RAFTARIUM_LONG plays every lesson that is offered on etcd.
    void runsOnEtcd() {
        for (lesson::Lesson one : m_lessons) {
            const bool required = one.name == "https";
            if (one.usesEtcd() || (!required && !qEnvironmentVariableIsSet("RAFTARIUM_LONG"))) continue;
            RAFTARIUM_SKIP_WITHOUT(control::etcdVersion({}).ok(), "etcd is not installed");
            const base::Status offered = lesson::useEtcd(one, {});
            if (!offered && !required) continue;
            QVERIFY2(offered.ok(), offered ? "" : offered.error().text.c_str());
            lesson::HeadlessOptions options;
            options.nodeProgram = nodeProgram();
            playToTheEnd(one, options);
        }
    }

private:
    static std::string nodeProgram() { return qEnvironmentVariable("RAFTARIUM_BIN").toStdString() + "/raftarium-node"; }

    static lesson::HeadlessOptions optionsFor(const lesson::Lesson& one) {
        lesson::HeadlessOptions options;
        options.onCommand = [](const std::string& line) { qInfo("    $ %s", line.c_str()); };
        options.onCaption = [](const lesson::Run& run) { qInfo("%zu %s", run.step() + 1, run.text().en.c_str()); };
        options.nodeProgram = nodeProgram();
        const QStringList answeredRight{"election",  "https",     "leader-dies",  "learner", "quota",    "replication",
                                        "revisions", "slow-disk", "transactions", "watch",   "why-agree"};
        options.wrongAnswers = !answeredRight.contains(QString::fromStdString(one.name));
        options.pauseMs = qEnvironmentVariableIntValue("RAFTARIUM_LESSONS_TALK");
        if (options.pauseMs == 0 && (one.name == "opener" || one.name == "split-vote")) {
            options.pace = {50, 500, 0};
            options.pauseMs = 1100;
        } else if (one.name != "election" && one.name != "leases" && one.name != "slow-disk") {
            options.pace = {200, 2000, 0};  // at this speed, a stall of half a second still causes no election
            options.speed = 4;
        }
        return options;
    }

    // The layout tests make no pauses, and a lesson without mistakes would otherwise never be played without a window.
    static bool needsWholePlay(const lesson::Lesson& one, const lesson::HeadlessOptions& options) {
        constexpr bool kHasLayoutTests = RAFTARIUM_HAS_LAYOUT_TESTS != 0;
        const auto hasMistakes = [](const lesson::Step& step) { return !step.mistakes.empty(); };
        return !kHasLayoutTests || qEnvironmentVariableIsSet("RAFTARIUM_LONG") || options.pauseMs > 0 ||
               std::none_of(one.steps.begin(), one.steps.end(), hasMistakes);
    }

    static void playToTheEnd(const lesson::Lesson& one, const lesson::HeadlessOptions& options) {
        const auto answers = lesson::runHeadless(one, options);
        QVERIFY2(answers.ok(), answers ? "" : answers.error().text.c_str());
        QCOMPARE(answers->size(), one.questions());
        QVERIFY(std::all_of(answers->begin(), answers->end(),
                            [](const lesson::Answer& answer) { return answer.chosen && answer.actual; }));
    }

    QTemporaryDir m_directory;
    std::vector<lesson::Lesson> m_lessons;
};

RAFTARIUM_TEST_CLASS(TestLessons)
#include "test_lessons.moc"
