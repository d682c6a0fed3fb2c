// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests play every built-in schedule on real processes. Without its rule, the schedule's safety check must fail;
// with the rule, all checks must pass. RAFTARIUM_LONG=1 plays each one 20 times.
#include "cluster/laboratory/find_schedule.h"
#include "cluster/laboratory/player.h"
#include "cluster/schedule/library.h"
#include "cluster/schedule/schedule_file.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using laboratory::PlayOptions;
using laboratory::PlayResult;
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
        QTest::addColumn<int>("number");
        int number = 0;
        for (const Schedule& one : schedule::schedules()) QTest::newRow(one.name.c_str()) << number++;
    }
    void each() {
        QFETCH(int, number);
        const Schedule& one = schedule::schedules()[static_cast<std::size_t>(number)];
        const int times = qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 20 : 1;
        for (int time = 0; time < times; ++time) {
            const auto without = play(one, false);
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
            const auto with = play(one, true);
            if (QTest::currentTestFailed()) return;
            QVERIFY2(!with.broken, with.broken ? with.broken->rule.english().c_str() : "");
            const auto differs = laboratory::firstDifference(without.steps, with.steps);
            QVERIFY2(differs.has_value(), "the rule changes something");
            const auto& [step, why] = m_differences.at(one.name);
            QVERIFY2(differs->step + 1 == step, ("step " + std::to_string(differs->step + 1) +
                                                 ", without the rule:" + actsOf(without.steps[differs->step]) +
                                                 "\nwith it:" + actsOf(with.steps[differs->step]))
                                                    .c_str());
            QCOMPARE(QString::fromStdString(differs->why.english()).left(why.size()), why);
        }
    }

    // Each step lasts longer than the interval of the leader's lease check.
    void noUnscheduledMessagesAreSent() {
        const auto slow = laboratory::playOnce(*schedule::builtInSchedule("leads-on"), {.messageMs = 600});
        QVERIFY(slow.ok());
        for (const auto& step : slow->steps)
            QVERIFY2(actsOf(step).find("heartbeat") == std::string::npos, actsOf(step).c_str());
    }

    // A teacher talks between two steps. Meanwhile, the nodes commit their backends, which is due within 100 ms.
    void aSlowPlayFailsAtTheSameStep_data() {
        QTest::addColumn<QString>("name");
        for (const Schedule& one : schedule::schedules())
            if (one.name == "counted-learners" || qEnvironmentVariableIsSet("RAFTARIUM_LONG"))
                QTest::newRow(one.name.c_str()) << QString::fromStdString(one.name);
    }
    void aSlowPlayFailsAtTheSameStep() {
        QFETCH(QString, name);
        const Schedule& one = *schedule::builtInSchedule(name.toStdString());
        const auto slow = laboratory::playOnce(one, {}, {}, [](const laboratory::StepReport&) {
            QTest::qSleep(300);  // the pause is the test's input, not a wait for a result
            return true;
        });
        QVERIFY(slow.ok());
        const PlayResult fast = play(one, false);
        QCOMPARE(slow->steps.size(), fast.steps.size());
        const auto ruleOf = [](const laboratory::StepReport& step) {
            return QString("step %1: %2")
                .arg(step.step + 1)
                .arg(step.broken ? step.broken->rule.english().c_str() : "");
        };
        for (std::size_t i = 0; i < fast.steps.size(); ++i) QCOMPARE(ruleOf(slow->steps[i]), ruleOf(fast.steps[i]));
    }

    void theOldVotersAreMissedAtOneStep() {
        const auto steps = play(*schedule::builtInSchedule("two-majorities"), false).steps;
        QCOMPARE(steps.size(), 6U);
        for (const auto& step : steps) QCOMPARE(step.objection.has_value(), step.step == 2);
        QCOMPARE(steps[2].objection->decision.comparison, "1 < 2");
    }

    void aVoteThatCountsIsDescribed() {
        const auto votes = schedule::parseSchedule(
            "members: 5\nleader: n1\nsteps:\n  - dies: n1\n  - timer: n2\n"
            "  - arrives: vote request from n2 to n3\n  - arrives: vote from n3 to n2\n",
            "votes", "votes");
        QVERIFY(votes.ok());
        const std::string said = play(*votes, false).steps.at(3).said.english();
        QVERIFY2(said.find("n2 now has 2 of the 3 votes that it needs") != std::string::npos, said.c_str());
    }

    void onlyALeaderChangesTheVoters() {
        const auto asked = schedule::parseSchedule("leader: n1\nsteps:\n  - voters: n2 at n2\n", "asked", "asked");
        QVERIFY(asked.ok());
        const auto steps = play(*asked, false).steps;
        QVERIFY(steps.size() == 1 && !steps[0].happened);
        QCOMPARE(steps[0].said.english(), "n2 is not the leader");
    }

    void recordsAScheduleInteractively() {
        const QString file = m_directory.filePath("typed.yaml");
        const QByteArray said = ctl({"record", file, "--without", "one-vote-a-term"},
                                    "timer: n1\r\ntimer: n9\n77\narrives: vote from n2 to n1\n timer: n2 \narrives: "
                                    "vote request from n1 to n3\n4\n"
                                    "arrives: vote request from n2 to n3\narrives: vote from n3 to n2");
        QVERIFY2(said.contains("no member \"n9\"") && said.contains("no held message with the number 77"), said);
        const auto read = laboratory::findSchedule(file.toStdString());
        auto expected = schedule::builtInSchedule("two-leaders")->steps;
        for (schedule::Step& step : expected) step.say = {};  // a recording has no captions
        QVERIFY2(read.ok() && read->steps == expected, said);
    }

    void finderMatchesTheBuiltInLength() {
        for (const char* name : {"two-leaders", "older-log", "leads-on", "two-majorities"}) {
            const Schedule& written = *schedule::builtInSchedule(name);
            const QByteArray text = ctl({"find", schedule::ruleInfo(written.without).name, "--tries", "1000"});
            const auto found = schedule::parseSchedule(text.toStdString(), "found", "found");
            QVERIFY2(found.ok(), text);
            QCOMPARE(found->steps.size(), written.steps.size());
            const auto broken = play(*found, false).broken;
            QVERIFY2(broken && broken->property == written.breaks, text);
        }
    }

private:
    static std::string actsOf(const laboratory::StepReport& step) {
        std::string out;
        for (const std::string& act : step.acts) out += "\n  " + act;
        return out;
    }
    static QByteArray ctl(const QStringList& arguments, const QByteArray& typed = {}) {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(qEnvironmentVariable("RAFTARIUM_BIN") + "/raftariumctl", QStringList{"schedule"} + arguments);
        process.write(typed);
        process.closeWriteChannel();
        process.waitForFinished(300'000);
        return process.readAll();
    }
    static PlayResult play(const Schedule& one, bool withRule) {
        PlayOptions options;
        options.withRule = withRule;
        auto result = laboratory::playOnce(one, options);
        if (result) return std::move(*result);
        QTest::qFail(result.error().text.c_str(), __FILE__, __LINE__);
        return {};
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
