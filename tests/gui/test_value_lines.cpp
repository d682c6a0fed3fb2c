// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how a value is split into lines, and how two values are compared by line and by JSON path.
#include "cluster/common/base/rng.h"
#include "cluster/inspect/values/compare_lines.h"
#include "gui/workspaces/keys/value/text_lines.h"
#include "gui/workspaces/keys/value/value_lines.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <string>
#include <vector>

using namespace raftarium;
using namespace raftarium::gui;

class TestValueLines : public QObject {
    Q_OBJECT

private slots:
    // The lines that are left and those that come make the new text; no shorter way is missed.
    void comparedLines() {
        base::Rng rng(3);
        for (int round = 0; round < 300; ++round) {
            std::vector<std::string> before, after;
            for (std::uint64_t i = rng.below(12); i > 0; --i)
                before.emplace_back(1, static_cast<char>('a' + rng.below(3)));
            for (std::uint64_t i = rng.below(12); i > 0; --i)
                after.emplace_back(1, static_cast<char>('a' + rng.below(3)));
            std::vector<std::string> old, now;
            std::size_t same = 0;
            for (const inspect::LineChange& line : inspect::compareLines(before, after)) {
                if (line.sign != '+') old.push_back(line.sign == ' ' ? after[line.line] : before[line.line]);
                if (line.sign != '-') now.push_back(after[line.line]);
                if (line.sign == ' ') ++same;
            }
            QCOMPARE(old, before);
            QCOMPARE(now, after);
            std::vector<std::vector<std::size_t>> longest(before.size() + 1,
                                                          std::vector<std::size_t>(after.size() + 1));
            for (std::size_t i = 1; i <= before.size(); ++i)
                for (std::size_t j = 1; j <= after.size(); ++j)
                    longest[i][j] = before[i - 1] == after[j - 1] ? longest[i - 1][j - 1] + 1
                                                                  : std::max(longest[i - 1][j], longest[i][j - 1]);
            QCOMPARE(same, longest[before.size()][after.size()]);
        }
    }

    void valuesInFourForms() {
        const std::string json = "{\"b\":1.50,\"a\":[{},\"x:,\\\"{\"],\"c\":{\"d\":12345678901234567890}}";
        QCOMPARE(valueLines(json, ValueForm::json),
                 (std::vector<std::string>{"{", "  \"b\": 1.50,", "  \"a\": [", "    {},", "    \"x:,\\\"{\"", "  ],",
                                           "  \"c\": {", "    \"d\": 12345678901234567890", "  }", "}"}));
        QCOMPARE(valueLines("a\nb\n", ValueForm::text), (std::vector<std::string>{"a", "b", ""}));
        QCOMPARE(valueLines(std::string("\0A", 2), ValueForm::escaped), (std::vector<std::string>{"\\x00A"}));
        QCOMPARE(valueLines("0123456789", ValueForm::hex, 8).size(), std::size_t{2});
        QVERIFY(valueLines("0123456789", ValueForm::hex, 8)[1].starts_with("000008  38 39 "));
        QVERIFY(isPlainText("é\t键\n") && !isPlainText("\xc3") && !isPlainText("\xed\xa0\x80") && !isPlainText("\x01"));
        QVERIFY(isJson("[1]") && !isJson("12") && !isJson("{") && !isJson(std::string(100'000, '[')));
    }

    void changesByPath() {
        const auto changes = comparePaths(R"({"dark":false,"scale":1,"old":[1,2]})",
                                          R"({"dark":true,"scale":1,"font":"Inter","old":[1]})");
        const auto has = [&](char sign, const char* path, const char* before, const char* after) {
            return std::count(changes.begin(), changes.end(), PathChange{sign, path, before, after}) == 1;
        };
        QCOMPARE(changes.size(), std::size_t{3});
        QVERIFY(has(' ', "/dark", "false", "true"));
        QVERIFY(has('+', "/font", "", "\"Inter\""));
        QVERIFY(has('-', "/old/1", "2", ""));
        QVERIFY(comparePaths("1", "{}").empty());
    }

    // Each change is named, also where a processor's numbers or a list's places would hide it.
    void changesByPathAsWritten_data() {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QStringList>("changes");
        QTest::newRow("digits") << R"({"price": 1.10})"
                                << R"({"price": 1.1})" << QStringList{"/price 1.10 1.1"};
        QTest::newRow("large numbers") << "[12345678901234567890123]"
                                       << "[12345678901234567890124]"
                                       << QStringList{"/0 12345678901234567890123 12345678901234567890124"};
        QTest::newRow("a doubled name") << R"({"a":1,"a":2})"
                                        << R"({"a":1,"a":3})" << QStringList{"/a (2) 2 3"};
        QTest::newRow("one put into a list") << "[1,2,3]"
                                             << "[0,1,2,3]" << QStringList{"+/0  0"};
        QTest::newRow("one taken out of a list") << "[1,2,3]"
                                                 << "[2,3]" << QStringList{"-/0 1 "};
        QTest::newRow("deep in a list") << R"([{"n":"a"},{"n":"b"}])"
                                        << R"([{"n":"a"},{"n":"c"}])" << QStringList{"/1/n \"b\" \"c\""};
        QTest::newRow("order and blanks") << R"({"a":1,"b":[1, 2]})"
                                          << R"({ "b":[1,2],"a":1 })" << QStringList();
        QTest::newRow("signs in names") << R"({"a/b~":1})"
                                        << R"({"a/b~":2})" << QStringList{"/a~1b~0 1 2"};
        QTest::newRow("another kind") << R"({"a":[1]})"
                                      << R"({"a":{"b":1}})" << QStringList{"/a [1] {\"b\":1}"};
    }
    void changesByPathAsWritten() {
        QFETCH(QString, before);
        QFETCH(QString, after);
        QFETCH(QStringList, changes);
        QStringList found;
        for (const PathChange& one : comparePaths(before.toStdString(), after.toStdString()))
            found << QString::fromStdString((one.sign == ' ' ? "" : std::string(1, one.sign)) + one.path + " " +
                                            one.before + " " + one.after);
        QCOMPARE(found, changes);
    }
    void thousandsOfChangesByPath() {
        std::string before = "{", after = "{";
        for (int i = 0; i < 3000; ++i) {
            const std::string name = (i > 0 ? ",\"k" : "\"k") + std::to_string(i) + "\":";
            before += name + "1";
            after += name + "2";
        }
        QCOMPARE(comparePaths(before + "}", after + "}").size(), std::size_t{3000});
    }

    void whereJsonEnds() {
        QVERIFY(!jsonFault("plain").has_value() && !jsonFault("").has_value());
        QCOMPARE(jsonFault(R"({"a": 1.10, "b": [123456789012345678901234567890]})")->line, std::size_t{0});
        const auto fault = jsonFault("{\n  \"é\": 1,\n  \"键\": x\n}");
        QVERIFY(fault.has_value());
        QCOMPARE(fault->line, std::size_t{3});
        QCOMPARE(fault->column, std::size_t{8});
        QCOMPARE(jsonFault("{")->line, std::size_t{1});
    }

    void longValuesAreCutToTheWidth() {
        const std::string value(1000, 'x');
        const ValueLines::Shown shown = ValueLines::show(nullptr, value, ValueLines::Automatic, 64);
        QCOMPARE(shown.form, ValueLines::Text);
        QCOMPARE(shown.lines.size(), std::size_t{16});
        QVERIFY(!shown.lines[0].wrapped && shown.lines[1].wrapped);
        std::string before, after;
        for (int i = 0; i < 100; ++i) {
            before += "line " + std::to_string(i) + "\n";
            after += i == 50 ? "another\n" : "line " + std::to_string(i) + "\n";
        }
        const ValueLines::Shown differs = ValueLines::show(&before, after, ValueLines::Text, 64);
        QCOMPARE(differs.lines.front().folded, 47);
        QCOMPARE(std::count_if(differs.lines.begin(), differs.lines.end(),
                               [](const auto& line) { return line.sign != ' '; }),
                 2);
    }
};

RAFTARIUM_TEST_CLASS(TestValueLines)
#include "test_value_lines.moc"
