// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/schedule/library.h"
#include "cluster/teaching/schedule/schedule_file.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <set>

using namespace raftarium;
using namespace raftarium::schedule;

class TestScheduleFile : public QObject {
    Q_OBJECT
private slots:
    void builtInSchedules() {
        QVERIFY(schedules().size() >= 10);
        std::set<MissingRule> rules;
        for (const Schedule& one : schedules()) {
            QVERIFY2(!one.title.en.empty() && !one.title.in("zh_CN").empty() && one.title.en != one.title.in("zh_CN"),
                     one.name.c_str());
            QCOMPARE(builtInSchedule(one.name), &one);
            if (one.breaks) rules.insert(one.without);
        }
        QVERIFY2(rules.size() >= 10, "at least ten rules are shown to be needed");
    }

    void roundTrips() {
        for (const Schedule& one : schedules()) {
            const auto again = parseSchedule(writeSchedule(one), "again", one.name);
            QVERIFY2(again.ok(), again ? "" : again.error().text.c_str());
            QCOMPARE(again->steps.size(), one.steps.size());
            for (std::size_t i = 0; i < one.steps.size(); ++i)
                QVERIFY2(again->steps[i] == one.steps[i], lineOf(one.steps[i]).c_str());
            QCOMPARE(writeSchedule(*again), writeSchedule(one));
            QVERIFY(again->title == one.title && again->about == one.about);
            QVERIFY(again->without == one.without && again->breaks == one.breaks && again->leader == one.leader);
        }
    }

    void clientValuesAreQuoted() {
        const auto read = parseSchedule(
            "leader: n1\nsteps:\n  - writes: \"a: b # c = 'd' \\\"e\\\" at 5 at n1\"\n  - writes: x = n1 at n2 at n1\n",
            "f", "f");
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        QCOMPARE(QString::fromStdString(read->steps[0].key), QString("a: b # c"));
        QCOMPARE(QString::fromStdString(read->steps[0].value), QString("'d' \"e\" at 5"));
        QCOMPARE(QString::fromStdString(read->steps[1].value), QString("n1 at n2"));
        const auto again = parseSchedule(writeSchedule(*read), "f", "f");
        QVERIFY(again.ok() && again->steps == read->steps);
    }

    void acceptsEditorVariations() {
        const std::string plain = "title: One text\nsteps:\n  - timer: n1\n";
        std::string windows;
        for (const char c : plain) windows += c == '\n' ? "\r\n" : std::string(1, c);
        const auto read = parseSchedule(windows, "f", "f");
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        QCOMPARE(writeSchedule(*read), writeSchedule(*parseSchedule(plain, "f", "f")));
    }

    void parsesVoterLists() {
        for (const std::string list : {"n1, n2", "n2,n1", "n1，n2", "n1、n2 n2", "[n1, n2]"}) {
            const auto read = parseSchedule("leader: n1\nvoters: " + list + "\nsteps:\n  - timer: n2\n", "f", "f");
            QVERIFY2(read.ok(), list.c_str());
            QCOMPARE(read->voters, (std::vector<std::string>{"n1", "n2"}));
            QCOMPARE(parseSchedule(writeSchedule(*read), "f", "f")->voters, read->voters);
        }
    }

    void mistakes_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("message");
        const auto row = [](const char* name, const char* text, const char* message) {
            QTest::newRow(name) << QString(text) << QString(message);
        };
        row("no steps", "title: x\n", "f:1: a schedule needs \"steps\"");
        row("an unknown key", "steps:\n  - timer: n1\nrule: x\n",
            "f:3: a schedule has an unknown key \"rule\"; allowed keys: title");
        row("an unknown rule", "without: votes\nsteps:\n  - timer: n1\n",
            "f:1: unknown rule \"votes\"; the rules are one-vote-a-term");
        row("an unknown light", "breaks: it\nsteps:\n  - timer: n1\n",
            "f:1: unknown safety check \"it\"; \"breaks\" must be one of nothing, one-leader-a-term");
        row("an unknown step", "steps:\n  - timer: n1\n  - explodes: n1\n",
            "f:3: a step must be one of: \"timer: n1\"");
        row("an unknown member", "steps:\n  - timer: n4\n", "f:2: there is no member \"n4\"; the members are n1 to n3");
        row("an unknown message", "steps:\n  - arrives: letter from n1 to n2\n",
            "f:2: unknown message type \"letter\"; the types are vote request");
        row("no way", "steps:\n  - arrives: vote to n2\n", "f:2: expected a message type, sender and receiver");
        row("to itself", "steps:\n  - arrives: vote from n2 to n2\n", "f:2: n2 cannot send a message to itself");
        row("a write without a member", "leader: n1\nsteps:\n  - writes: x = 1\n",
            "f:3: expected a key, a value and a node, as in: x = 1 at n1");
        row("a step of two", "steps:\n  - timer: n1\n    dies: n1\n",
            "f:3: this step has an unknown key \"dies\"; allowed keys: timer, say");
        row("nth of nothing", "steps:\n  - arrives: vote from n1 to n2\n    nth: 0\n",
            "f:3: \"nth\" must be a number from 1 to 100");
        row("voters without a leader", "voters: n1\nsteps:\n  - timer: n1\n", "f:1: \"voters\" needs a \"leader\"");
        row("an unknown voter", "steps:\n  - voters: n1, n4 at n1\n", "f:2: there is no member \"n4\"");
        row("nobody is asked", "steps:\n  - voters: n1, n2\n", "f:2: expected the new voters");
        row("the dead", "steps:\n  - dies: n2\n  - timer: n2\n", "f:3: n2 is down at this step: start it first");
        row("messages of the dead", "steps:\n  - timer: n1\n  - dies: n1\n  - arrives: vote request from n1 to n2\n",
            "f:4: n1 is down at this step, and its undelivered messages were lost with it");
        row("it lives", "steps:\n  - starts: n2\n", "f:2: n2 is already running");
        row("a death by luck", "steps:\n  - hangs: n2\n  - dies: n2\n", "f:3: the disk of n2 is frozen at this step");
        row("two of them", "members: 9\nsteps:\n  - timer: n7\n",
            "f:1: \"members\" must be a number from 1 to 5\nf:3: there is no member \"n7\"");
        row("a full-width colon", "steps：\n  - timer: n1\n", "f:1: ");
    }
    void mistakes() {
        QFETCH(QString, text);
        QFETCH(QString, message);
        const auto read = parseSchedule(text.toStdString(), "f", "f");
        QVERIFY(!read);
        const QString said = QString::fromStdString(read.error().text);
        QVERIFY2(said.startsWith(message), qPrintable(said));
    }
};

RAFTARIUM_TEST_CLASS(TestScheduleFile)
#include "test_schedule_file.moc"
