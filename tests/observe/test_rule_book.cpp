// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The rule-book: complete, and its verdicts are those of the paper and of etcd.
#include "cluster/observe/rules/rule_book.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <set>

using namespace raftarium::observe;

using Values = std::vector<std::uint64_t>;
Q_DECLARE_METATYPE(Values)

class TestRuleBook : public QObject {
    Q_OBJECT
private slots:
    void everyRuleStandsInItOnce() {
        std::set<Rule> seen;
        RuleGroup group = RuleGroup::everyMessage;
        for (const RuleEntry& entry : ruleBook()) {
            QVERIFY(seen.insert(entry.rule).second);
            QVERIFY(entry.group >= group);
            group = entry.group;
        }
        QCOMPARE(static_cast<int>(seen.size()), static_cast<int>(Rule::successorHasAll));
        QVERIFY(!seen.contains(Rule::unknown));
    }

    void verdicts_data() {
        QTest::addColumn<int>("rule");
        QTest::addColumn<Values>("values");
        QTest::addColumn<int>("outcome");
        QTest::addColumn<QString>("comparison");
        const auto row = [](const char* name, Rule rule, Values values, RuleOutcome outcome, const char* comparison) {
            QTest::newRow(name) << static_cast<int>(rule) << values << static_cast<int>(outcome) << comparison;
        };
        using enum RuleOutcome;
        row("term is compared before length", Rule::logUpToDate, {2, 17, 3, 16, 5}, refused, "2 < 3");
        row("a shorter log of the same term", Rule::logUpToDate, {3, 15, 3, 16, 5}, refused, "15 < 16");
        row("equal logs", Rule::logUpToDate, {3, 16, 3, 16, 5}, passed, "16 = 16");
        row("not voted yet", Rule::oneVotePerTerm, {4, 0, 5, 0, 4, 0}, passed, "");
        row("asked twice", Rule::oneVotePerTerm, {4, 5, 5, 0, 4, 0}, passed, "");
        row("voted for another", Rule::oneVotePerTerm, {4, 2, 5, 0, 4, 0}, refused, "");
        row("a leader is known", Rule::oneVotePerTerm, {4, 0, 5, 2, 4, 0}, refused, "");
        row("a pre-vote for a later term", Rule::oneVotePerTerm, {5, 2, 5, 2, 4, 1}, passed, "");
        row("lease", Rule::leaderLease, {5, 3, 2, 4, 10}, refused, "4 < 10");
        row("lease is over", Rule::leaderLease, {5, 3, 2, 10, 10}, passed, "10 = 10");
        row("figure 8", Rule::commitOwnTermOnly, {3, 2, 4}, waits, "2 < 4");
        row("two of three", Rule::majorityCommits, {9, 2, 2}, passed, "2 = 2");
        row("one of three", Rule::majorityCommits, {9, 1, 2}, waits, "1 < 2");
        row("joint: the old voters lack it", Rule::majorityCommits, {9, 2, 2, 1, 2}, waits, "1 < 2");
        row("election pending", Rule::majorityElects, {4, 2, 1, 3, 5, 0}, waits, "2 < 3");
        row("election lost", Rule::majorityElects, {4, 2, 3, 3, 5, 0}, refused, "2 < 3");
        row("election won", Rule::majorityElects, {4, 3, 0, 3, 5, 0}, passed, "3 = 3");
        row("joint election", Rule::majorityElects, {4, 3, 0, 3, 5, 0, 1, 0, 3}, waits, "3 = 3");
        row("log matches", Rule::logMatching, {7, 2, 2, 9, 1}, passed, "2 = 2");
        row("log is shorter", Rule::logMatching, {7, 2, 0, 5, 1}, refused, "2 > 0");
    }
    void verdicts() {
        QFETCH(int, rule);
        QFETCH(Values, values);
        QFETCH(int, outcome);
        QFETCH(QString, comparison);
        const RuleDecision decision = decisionOf(static_cast<Rule>(rule), values, ClusterState());
        QCOMPARE(static_cast<int>(decision.outcome), outcome);
        QCOMPARE(QString::fromStdString(decision.comparison), comparison);
        QVERIFY(!decision.said.english().empty());
        QVERIFY2(decision.said.english().find('{') == std::string::npos, decision.said.english().c_str());
    }

    void rulesOfOneMessageBelongTogether() {
        ClusterState state;
        const Cause first = Cause::ofMessage({5, 1, 7}), second = Cause::ofMessage({5, 1, 8});
        reduce(state, {10, 3, 1, RuleFired{Rule::leaderLease, {4, 5, 0, 0, 10}}, first});
        reduce(state, {20, 3, 2, RuleFired{Rule::higherTermStepsDown, {3, 4, 5}}, second});
        reduce(state, {20, 3, 3, RuleFired{Rule::oneVotePerTerm, {4, 0, 5, 0, 4, 0}}, second});
        reduce(state, {20, 3, 4, RuleFired{Rule::logUpToDate, {2, 17, 3, 16, 5}}, second});
        QVERIFY(lastDecision(*state.node(3)) ==
                (std::vector{Rule::higherTermStepsDown, Rule::oneVotePerTerm, Rule::logUpToDate}));
        QVERIFY(lastDecision(NodeState()).empty());
    }
};

RAFTARIUM_TEST_CLASS(TestRuleBook)
#include "test_rule_book.moc"
