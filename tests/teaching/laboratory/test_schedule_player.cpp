// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the schedule player and the commands that record and find schedules, on real processes.
#include "cluster/teaching/laboratory/find_schedule.h"
#include "cluster/teaching/lesson/headless_schedule.h"
#include "cluster/teaching/schedule/library.h"
#include "cluster/teaching/schedule/schedule_file.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/laboratory/playing.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using schedule::Schedule;

class TestSchedulePlayer : public QObject {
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

    // Each step lasts longer than the interval of the leader's lease check.
    void noUnscheduledMessagesAreSent() {
        const auto slow = lesson::playOnce(*schedule::builtInSchedule("leads-on"), {.messageMs = 600});
        QVERIFY(slow.ok());
        for (const auto& step : slow->steps)
            QVERIFY2(test::actsOf(step).find("heartbeat") == std::string::npos, test::actsOf(step).c_str());
    }

    void aVoteThatCountsIsDescribed() {
        const auto votes = schedule::parseSchedule(
            "members: 5\nleader: n1\nsteps:\n  - dies: n1\n  - timer: n2\n"
            "  - arrives: vote request from n2 to n3\n  - arrives: vote from n3 to n2\n",
            "votes", "votes");
        QVERIFY(votes.ok());
        const std::string said = test::playSchedule(*votes, false).steps.at(3).said.english();
        QVERIFY2(said.find("n2 now has 2 of the 3 votes that it needs") != std::string::npos, said.c_str());
    }

    void onlyALeaderChangesTheVoters() {
        const auto asked = schedule::parseSchedule("leader: n1\nsteps:\n  - voters: n2 at n2\n", "asked", "asked");
        QVERIFY(asked.ok());
        const auto steps = test::playSchedule(*asked, false).steps;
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
            const auto broken = test::playSchedule(*found, false).broken;
            QVERIFY2(broken && broken->property == written.breaks, text);
        }
    }

private:
    static QByteArray ctl(const QStringList& arguments, const QByteArray& typed = {}) {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(qEnvironmentVariable("RAFTARIUM_BIN") + "/raftariumctl", QStringList{"schedule"} + arguments);
        process.write(typed);
        process.closeWriteChannel();
        process.waitForFinished(300'000);
        return process.readAll();
    }
    QTemporaryDir m_directory;
};

RAFTARIUM_TEST_CLASS(TestSchedulePlayer)
#include "test_schedule_player.moc"
