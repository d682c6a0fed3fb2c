// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover the syntax of a lesson's commands, and how placeholders are resolved.
#include "cluster/teaching/lesson/command.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::lesson;

class TestCommand : public QObject {
    Q_OBJECT

    static Command resolve(const char* line, const std::vector<Value>& values) {
        const auto parsed = Command::parse(line);
        if (!parsed) qFatal("%s", parsed.error().text.c_str());
        const auto resolved = parsed->resolved(values);
        if (!resolved) qFatal("%s", resolved.error().text.c_str());
        return *resolved;
    }
    static control::Action actionOf(const char* line, const std::vector<Value>& values = {}) {
        return std::get<control::Action>(resolve(line, values).body);
    }

private slots:
    void syntax_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("says");  // empty: it can be read
        for (const auto& [line, says] : {std::pair("kill n2", ""),
                                         {"partition n1,n2 n3", ""},
                                         {"put x 5", ""},
                                         {"at n1 get x --serializable as seen", ""},
                                         {"at n1 txn x=6 y=7 if x@12 as done", ""},
                                         {"at n1 watch 'd/*' --from 3 as w", ""},
                                         {"at n1 fill d/ 300 1000", ""},
                                         {"at n1 role student readwrite notes/*", ""},
                                         {"at n1 user ada pen", ""},
                                         {"at n1 user ada pen student --user root:top", ""},
                                         {"at n1 auth on", ""},
                                         {"stall catch-up n1 --off", ""},
                                         {"catch-up n1 --batches 2", ""},
                                         {"unstall '*'", ""},
                                         {"at n1 del d/*", ""},
                                         {"at n1 compact 7", ""},
                                         {"at n1 cancel w", ""},
                                         {"at n1 compact 0", "missing or invalid"},
                                         {"stall lunch n1", "lunch"},
                                         {"at n1 get x --user ada:pen as seen", ""},
                                         {"at n1 role student eat notes/*", "missing or invalid"},
                                         {"at n1 auth maybe", "missing or invalid"},
                                         {"at n1 get x --user ada as seen", "NAME:PASSWORD"},
                                         {"", "is empty"},
                                         {"explode n2", "explode"},
                                         {"kill", "kill"},
                                         {"at n1 dance", "unknown client command \"dance\""},
                                         {"at", "unknown client command \"\""},
                                         {"at n1 get x", "needs a name"},
                                         {"at n1 put x 5 as y", "no result"},
                                         {"at n1 put x", "missing or invalid"},
                                         {"at n1 put x 5 6", "\"6\" is an unexpected argument"},
                                         {"at n1 grant soon as l", "missing or invalid"},
                                         {"at n1 txn x=6 if z@1 as done", "missing or invalid"},
                                         {"at n1 get x --revision as y", "missing or invalid"},
                                         {"kill {leader} {follower}", "unexpected argument \"{follower}\""},
                                         {"at n1 compact 1{term}", "{term} must be the entire number"},
                                         {"kill {leader", "no matching }"},
                                         {"play two-leaders 999", "usage: play two-leaders"},
                                         {"put x $HOME", "$"}})
            QTest::newRow(line) << line << says;
    }
    void syntax() {
        QFETCH(QString, line);
        QFETCH(QString, says);
        const auto read = Command::parse(line.toStdString());
        const QString problem = read ? QString() : QString::fromStdString(read.error().text);
        QCOMPARE(problem.isEmpty(), says.isEmpty());
        QVERIFY2(problem.contains(says), qPrintable(problem));
    }

    void placeholdersFillTheirFields() {
        QVERIFY(actionOf("partition {a},{b} n{c}", {"n1", "n2", 3}) == actionOf("partition n1,n2 n3"));
        QVERIFY(actionOf("delay {a} n2 {t}s --jitter {j}ms", {"n1", 4, 1}) == actionOf("delay n1 n2 4s --jitter 1ms"));
        QVERIFY(actionOf("drop n1 n2 {p}%", {50}) == actionOf("drop n1 n2 50%"));
        QVERIFY(actionOf("put-back --revision {r} '{r}/*'", {7, 7}) == actionOf("put-back --revision 7 '7/*'"));
        QCOMPARE(std::get<PlaySchedule>(resolve("play two-leaders {n}", {3}).body).steps, std::int64_t{3});

        // A number that was read from a key is a string.
        const Command txn = resolve("at {a} txn {k}=1 if {k}@{r} as done", {"n2", "x", "x", "12"});
        QCOMPARE(txn.line, std::string("at n2 txn x=1 if x@12 as done"));
        QCOMPARE(txn.request()->node, std::string("n2"));
        QCOMPARE(txn.request<control::requests::Txn>()->writes.at(0).first, std::string("x"));
        QVERIFY(txn.request<control::requests::Txn>()->compare == std::pair(std::string("x"), std::int64_t{12}));
        QVERIFY(txn.placeholders.empty() && txn.resultName == "done");
    }

    void aValueCannotChangeTheCommand() {
        for (const std::string value :
             {"two words", "it's", "\"", "--off", "a=b", "x as y", "d/*", "\\x41", "$x", "{1}"}) {
            QVERIFY2(actionOf("put {k} {v}", {value, "v"}) == control::Action(control::Put{value, "v"}), value.c_str());
            const Command del = resolve("at n1 del {k}", {value});
            QVERIFY2(del.request<control::requests::Delete>()->keys.range() == std::pair(value, std::string()),
                     value.c_str());
            QCOMPARE(resolve("at n1 txn {k}=1 as done", {value}).request<control::requests::Txn>()->writes.at(0).first,
                     value);
        }
        QVERIFY(resolve("at n1 del {k}/*", {"d"}).request<control::requests::Delete>()->keys.range() ==
                std::pair(std::string("d/"), std::string("d0")));
    }

    void aNumberFieldRejectsOtherValues() {
        const auto command = Command::parse("disk slow n1 {delay}h");
        QVERIFY(command.ok());
        for (const Value& value : std::vector<Value>{"n1", "1 --off", -1, INT64_MAX})
            QVERIFY2(!command->resolved({value}).ok(), textOf(value).c_str());
    }
};

RAFTARIUM_TEST_CLASS(TestCommand)
#include "test_command.moc"
