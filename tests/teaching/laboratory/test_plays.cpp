// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests play every built-in schedule on real processes. Without its rule, the schedule's safety check must fail;
// with the rule, all checks must pass. RAFTARIUM_SCHEDULE=FILE tests only the schedule that is built from that file.
// RAFTARIUM_LONG=1 plays each one 20 times, and also slowly.
#include "cluster/teaching/lesson/headless_schedule.h"
#include "cluster/teaching/schedule/library.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/laboratory/playing.h"

#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <map>
#include <utility>

using namespace raftarium;
using lesson::PlayResult;
using schedule::Schedule;

class TestPlays : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory.path().toUtf8());
    }
    void cleanup() {
        const auto left = control::listClusters();
        QVERIFY(left.ok());
        QVERIFY2(left->empty(), "a play leaves no cluster");
    }

    void each_data() {
        QTest::addColumn<QString>("name");
        QStringList names;
        for (const Schedule& one : schedule::schedules()) names.append(QString::fromStdString(one.name));
        if (qEnvironmentVariableIsSet("RAFTARIUM_SCHEDULE"))
            names = QStringList(QFileInfo(qEnvironmentVariable("RAFTARIUM_SCHEDULE")).baseName());
        for (const QString& name : std::as_const(names)) QTest::newRow(qPrintable(name)) << name;
    }
    void each() {
        QFETCH(QString, name);
        const Schedule* const found = schedule::builtInSchedule(name.toStdString());
        QVERIFY(found != nullptr);
        const Schedule& one = *found;
        const bool isLong = qEnvironmentVariableIsSet("RAFTARIUM_LONG");
        for (int time = 0; time < (isLong ? 20 : 1); ++time) {
            const auto without = test::playSchedule(one, false);
            if (QTest::currentTestFailed()) return;
            for (const auto& step : without.steps)
                QVERIFY2(step.happened, (std::to_string(step.step + 1) + ": " + step.said.english()).c_str());
            QCOMPARE(without.broken.has_value(), one.breaks.has_value());
            if (one.breaks) QCOMPARE(static_cast<int>(without.broken->property), static_cast<int>(*one.breaks));
            const auto red = std::ranges::find_if(without.steps, [](const auto& step) { return !!step.broken; });
            if (red != without.steps.end()) {
                QCOMPARE(laboratory::stepOf(red->broken->later, without.steps), red->step + 1);
                QVERIFY2(red + 1 == without.steps.end() || !one.steps[red->step].say.empty(),
                         "a check that fails before the last step needs a caption that says why");
            }
            const auto with = test::playSchedule(one, true);
            if (QTest::currentTestFailed()) return;
            QVERIFY2(!with.broken, with.broken ? with.broken->rule.english().c_str() : "");
            const auto differs = laboratory::firstDifference(without.steps, with.steps);
            QVERIFY2(differs.has_value(), "the rule changes something");
            const auto& [step, why] = m_differences.at(one.name);
            QVERIFY2(differs->step + 1 == step, ("step " + std::to_string(differs->step + 1) +
                                                 ", without the rule:" + test::actsOf(without.steps[differs->step]) +
                                                 "\nwith it:" + test::actsOf(with.steps[differs->step]))
                                                    .c_str());
            QCOMPARE(QString::fromStdString(differs->why.english()).left(why.size()), why);
            if (one.name == "two-majorities") verifyOldVotersAreMissedAtOneStep(without);
            if (time == 0 && (isLong || one.name == "counted-learners")) verifySlowPlayFailsAtTheSameStep(one, without);
        }
    }

private:
    static void verifyOldVotersAreMissedAtOneStep(const PlayResult& result) {
        const auto& steps = result.steps;
        QCOMPARE(steps.size(), 6U);
        for (const auto& step : steps) QCOMPARE(step.objection.has_value(), step.step == 2);
        QCOMPARE(steps[2].objection->decision.comparison, "1 < 2");
    }

    // A teacher talks between two steps. Meanwhile, the nodes commit their backends, which is due within 100 ms.
    static void verifySlowPlayFailsAtTheSameStep(const Schedule& one, const PlayResult& fast) {
        const auto slow = lesson::playOnce(one, {}, {}, [](const laboratory::StepReport&) {
            QTest::qSleep(300);  // the pause is the test's input, not a wait for a result
            return true;
        });
        QVERIFY(slow.ok());
        QCOMPARE(slow->steps.size(), fast.steps.size());
        const auto ruleOf = [](const laboratory::StepReport& step) {
            return QString("step %1: %2")
                .arg(step.step + 1)
                .arg(step.broken ? step.broken->rule.english().c_str() : "");
        };
        for (std::size_t i = 0; i < fast.steps.size(); ++i) QCOMPARE(ruleOf(slow->steps[i]), ruleOf(fast.steps[i]));
    }

    QTemporaryDir m_directory;
    // The first step that differs with the rule, and the start of its description.
    const std::map<std::string, std::pair<std::size_t, QString>> m_differences{
        {"applied-too-early", {1, "n1 now has x = 1 in its log"}},
        {"check-quorum", {2, "n1 steps down"}},
        {"counted-learners", {3, "n1 follows the rule"}},
        {"figure-8", {16, "n1 follows the rule"}},
        {"first-entry", {7, "n2 wins a majority"}},
        {"forgotten-vote", {7, "n3 rejects n2"}},
        {"late-append", {7, "n2 leaves its log unchanged"}},
        {"leads-on", {4, "n1 steps down"}},
        {"lost-write", {3, "n2 now has x = 1 in its log"}},
        {"mixed-logs", {9, "n1 steps down, and rejects the append"}},
        {"new-leader-reads", {7, "n2 has not responded yet"}},
        {"older-log", {5, "n2 rejects n3"}},
        {"pre-vote", {3, "n3 first checks"}},
        {"read-from-yesterday", {9, "n1 has not responded yet"}},
        {"two-leaders", {5, "n3 rejects n2"}},
        {"two-majorities", {3, "n1 now has two sets of voters"}}};
};

RAFTARIUM_TEST_CLASS(TestPlays)
#include "test_plays.moc"
