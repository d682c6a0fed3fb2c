// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover expressions and the facts that they use.
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/observe/history.h"
#include "cluster/teaching/lesson/expression.h"
#include "cluster/teaching/lesson/facts.h"
#include "cluster/teaching/lesson/needed_facets.h"
#include "cluster/teaching/lesson/placeholders.h"
#include "tests/observe/store_script.h"
#include "tests/observe/watch_script.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/lesson/model_cluster.h"

#include <QTest>

#include <set>

using namespace raftarium;
using namespace raftarium::lesson;

class TestExpression : public QObject {
    Q_OBJECT
private slots:
    void values_data() {
        QTest::addColumn<QString>("expression");
        QTest::addColumn<QString>("value");
        for (const auto& [expression, value] : {std::pair("1 + 2 * 3", "7"),
                                                {"(1 + 2) * 3 - 1", "8"},
                                                {"7 / 2", "3"},
                                                {"7 / 0", "0"},
                                                {"9223372036854775807 + 1 < 0", "1"},
                                                {"(0 - 9223372036854775807 - 1) / (0 - 1) < 0", "1"},
                                                {"2 < 3 and not 3 < 2", "1"},
                                                {"1 == 2 or 1 == 1 and 0", "0"},
                                                {"not not 5", "5"},
                                                {"'a b' == 'a b'", "1"},
                                                {"1 == '1'", "0"},
                                                {"leader", "n1"},
                                                {"leader == n1 and leader(n3) == leader", "1"},
                                                {"follower", "n2"},
                                                {"follower(2)", "n3"},
                                                {"follower(3)", ""},
                                                {"role(n2)", "follower"},
                                                {"role(n9)", ""},
                                                {"majority", "2"},
                                                {"commit(n2) >= last(leader)", "1"},
                                                {"entry(n2, 'put x = 2')", "2"},
                                                {"entry(n2, 'put x = 9')", "0"},
                                                {"termat(n2, 3)", "2"},
                                                {"termat(n2, 4)", "0"},
                                                {"calm", "1"},
                                                {"old", "n7"},
                                                {"never_remembered", ""},
                                                {"process(old)", ""}})
            QTest::newRow(expression) << expression << value;
    }
    void values() {
        QFETCH(QString, expression);
        QFETCH(QString, value);
        const auto read = Expression::parse(expression.toStdString());
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        QCOMPARE(QString::fromStdString(textOf(read->of(modelCluster(), {{"old", std::string("n7")}}))), value);
    }

    void wrongExpressions_data() {
        QTest::addColumn<QString>("expression");
        QTest::addColumn<QString>("says");
        for (const auto& [expression, says] : {std::pair("", "ends unexpectedly"),
                                               {"1 +", "ends unexpectedly"},
                                               {"(1", "parenthesis"},
                                               {"1 2", "\"2\" is not expected here"},
                                               {"== 1", "before \"==\""},
                                               {"a = 1", "is not expected"},
                                               {"'abc", "closing quote"},
                                               {"role", "role(NODE)"},
                                               {"role(n1, n2)", "role(NODE)"},
                                               {"weather(n1)", "weather"},
                                               {"99999999999999999999", "not a number"},
                                               {"1 # 2", "position 3"}})
            QTest::newRow(expression) << expression << says;
        QTest::newRow("deep") << QString(1000, '(') << "parentheses are nested too deeply";
    }
    void wrongExpressions() {
        QFETCH(QString, expression);
        QFETCH(QString, says);
        const auto read = Expression::parse(expression.toStdString());
        QVERIFY(!read.ok());
        QVERIFY2(QString::fromStdString(read.error().text).contains(says), read.error().text.c_str());
    }

    void aNewClusterIsCalmOnlyWithItsVersion() {
        observe::ClusterState state = modelCluster();
        observe::LogView& log = nodeOf(state, 1).log;
        const auto calmWithLastEntry = [&](observe::OperationKind last) {
            log.entries.clear();
            for (std::uint64_t index = 1; index <= log.lastIndex; ++index) {
                observe::Operation operation;
                operation.kind = index == log.lastIndex ? last : observe::OperationKind::addMember;
                log.entries.pushBack({.index = index, .term = 1, .operation = operation});
            }
            return Expression::parse("calm")->holds(state, {});
        };
        QVERIFY(!calmWithLastEntry(observe::OperationKind::publish));
        QVERIFY(calmWithLastEntry(observe::OperationKind::clusterVersion));
    }

    void aClusterIsNotCalmWhileTheLeadersReportIsLate() {
        const auto calmWithExtraEntryOf = [](std::uint64_t termsAgo) {
            observe::ClusterState state = modelCluster();
            observe::LogView& log = nodeOf(state, 2).log;
            log.entries.clear();
            log.entries.pushBack({.index = ++log.lastIndex, .term = nodeOf(state, 1).term - termsAgo, .operation = {}});
            return Expression::parse("calm")->holds(state, {});
        };
        QVERIFY(!calmWithExtraEntryOf(0));
        QVERIFY(calmWithExtraEntryOf(1));
    }

    // One that died, stands still or lives in an older term leads nobody.
    void theLeaderIsOneThatRuns() {
        const auto leader = Expression::parse("leader");
        const auto calm = Expression::parse("calm");
        observe::ClusterState state = modelCluster();
        nodeOf(state, 1).process = observe::ProcessState::paused;
        QCOMPARE(textOf(leader->of(state, {})), std::string());
        QVERIFY(!calm->holds(state, {}));
        nodeOf(state, 2).role = observe::Role::leader;
        nodeOf(state, 2).term = nodeOf(state, 3).term = 3;
        nodeOf(state, 2).leader = nodeOf(state, 3).leader = 2;
        nodeOf(state, 1).process = observe::ProcessState::running;
        QCOMPARE(textOf(leader->of(state, {})), std::string("n2"));
        QVERIFY(!calm->holds(state, {}));  // n1 does not know it yet
        nodeOf(state, 1).process = observe::ProcessState::stopped;
        QVERIFY(calm->holds(state, {}));
        nodeOf(state, 3).log.appliedIndex = 2;
        QVERIFY(!calm->holds(state, {}));
    }

    void anUnknownValueSatisfiesNoComparison() {
        observe::ClusterState state = modelCluster();
        nodeOf(state, 2).evidence = observe::Evidence::none().set(observe::Facet::role, observe::Source::polled);
        nodeOf(state, 2).log = {};
        const auto holds = [&state](const char* text) { return Expression::parse(text)->holds(state, {}); };
        for (const char* text : {"last(n2) == 0", "last(n2) != 3", "not last(n2) > 0", "last(n2) + 1 < 2", "not calm",
                                 "logs_with('put x = 1') == 2", "term == 2 and last(n2) == 0", "waiting == 0"})
            QVERIFY2(!holds(text), text);
        for (const char* text : {"last(n2) == 0 or term(n2) == 2", "not (last(n2) == 0 and term == 1)", "last(n1) == 3",
                                 "roles('follower') == 2"})
            QVERIFY2(holds(text), text);
        QCOMPARE(fillIn("{last(n2)} {last(n1)}", state, {}), std::string("? 3"));
        QCOMPARE(Expression::parse("last(n2) > 0")->answers(state, {}), std::string("last('n2') = unknown"));

        nodeOf(state, 2).evidence = observe::Evidence::none();
        QVERIFY(!holds("roles('leader') == 1"));
        nodeOf(state, 2).process = observe::ProcessState::stopped;  // it was never started
        QVERIFY(holds("logs_with('put x = 1') == 2 and calm"));
    }

    void conditionsAndTextsListTheirFacets() {
        using observe::Facet;
        QVERIFY(facetsNeededBy(*Expression::parse("running == 3")).empty());
        QVERIFY(facetsNeededBy(*Expression::parse("durable(leader) > last(n1)")) ==
                std::vector({Facet::role, Facet::log, Facet::durableIndex}));
        QVERIFY(facetsNeededBy("{leases(n1)} in term {term}") == std::vector({Facet::role, Facet::internals}));
    }

    void textsAreFilledIn() {
        const Names names{{"old", std::string("n3")}};
        QCOMPARE(fillIn("{leader} leads in term {term + 1}, not {old}.", modelCluster(), names),
                 std::string("n1 leads in term 3, not n3."));
        QCOMPARE(placeholdersOf("{leader} {old}")->size(), std::size_t{2});
        QVERIFY(!placeholdersOf("{leader").ok());
        QVERIFY(!placeholdersOf("{1 +}").ok());
    }

    void storageFactsLeaveTheirNamesFree() {
        observe::ClusterState state;
        observe::NodeState& node = state.nodes[1];
        node.name = "n1";
        node.process = observe::ProcessState::running;
        node.storage.backend = observe::BackendSaved{.consistentIndex = 7};
        node.storage.holds.compaction = true;
        const auto text = fillIn("{saved(n1) + saved} {stalled(n1, 'compaction')} {stalled(n1, 'backend')}", state,
                                 {{"saved", std::int64_t{30}}});
        QCOMPARE(text, std::string("37 1 0"));
    }

    void watchFactsIgnoreInternalWatches() {
        test::WatchScript script;
        const auto facts = [&script] {
            return fillIn("{watchers(n1)} {watchers(n1, 'canceled')} {delivered(n1)}", script.history().live(), {});
        };
        script.watch(telemetry::kAppWatchMark + 1, "b");
        script.watch(1, "a");
        script.put("b", "1");
        QCOMPARE(facts(), std::string("1 0 0"));
        script.put("a", "1");
        script.watch(2, "a", "", 2);
        script.move(2, observe::WatcherGroup::none, observe::WatcherCause::revisionCompacted);
        QCOMPARE(facts(), std::string("1 1 3"));
    }

    void keyFactsFollowEachKey() {
        test::StoreScript script;
        const auto facts = [&script] {
            observe::History history;
            history.append(script.events);
            return fillIn("{value(n1, 'x')} {deleted(n1, 'x')}, {value(n1, 'y')} {deleted(n1, 'y')}", history.live(),
                          {});
        };
        script.put("x", "a");
        QCOMPARE(facts(), std::string("a 0,  0"));
        script.put("y", "1");
        script.remove("y");
        QCOMPARE(facts(), std::string("a 0,  4"));
        script.remove("x");
        script.put("y", "2");
        QCOMPARE(facts(), std::string(" 5, 2 0"));
    }

    void keyFactsTellVersionsAndPrefixes() {
        test::StoreScript script;
        const auto facts = [&script](const char* text) {
            observe::History history;
            history.append(script.events);
            return fillIn(text, history.live(), {});
        };
        const char* const key =
            "{exists(n1, 'x')} {version(n1, 'x')} {create_revision(n1, 'x')} {mod_revision(n1, 'x')} {lease(n1, 'x')}";
        const char* const folder =
            "{changed(n1, 'd/*')} {last_put(n1, 'd/*')} {changed(n1, 'd/')} {keys_under(n1, 'd/')}";
        QCOMPARE(facts(key), std::string("0 0 0 0 "));
        script.put("x", "a");
        script.write({{"x", "b", 0xab}});
        script.fill("d/", 2);
        QCOMPARE(facts(key), std::string("1 2 2 3 ab"));
        QCOMPARE(facts(folder), std::string("5 5 0 2"));
        script.remove("d/1");
        script.remove("x");
        QCOMPARE(facts(key), std::string("0 0 0 0 "));
        QCOMPARE(facts(folder), std::string("6 5 0 1"));
        script.get("x", 2);
        QCOMPARE(facts("{read_revision(n1, 'x')} {read_revision(n1, 'y')} {exists(n9, 'x')}"), std::string("2 0 0"));
    }

    void watcherFactsFollowTheirKeys() {
        test::WatchScript script;
        const auto facts = [&script] {
            observe::ClusterState state = script.history().live();
            nodeOf(state, 1).process = observe::ProcessState::running;
            return fillIn(
                "{watching('*')} {watching('d/1')} {watching('d*')} {watching('y')}, {events('*')} {events('d/1')}, "
                "{newest_watcher_key} {newest_watcher_events}",
                state, {});
        };
        script.watch(telemetry::kAppWatchMark + 1, "y");
        QCOMPARE(facts(), std::string("0 0 0 0, 0 0,  0"));
        script.watch(2, "d/", "d0");
        script.watch(1, "x");
        script.put("d/2", "1");
        script.put("y", "1");
        QCOMPARE(facts(), std::string("2 1 1 0, 1 1, x 0"));
        script.put("x", "1");
        QCOMPARE(facts(), std::string("2 1 1 0, 2 1, x 1"));
    }

    void factsHaveNamesOfTheirOwn() {
        std::set<std::string> names;
        for (const Fact& fact : facts()) {
            QVERIFY2(names.insert(fact.name).second, fact.name);
            QVERIFY(std::string_view(fact.form).starts_with(fact.name));
            QVERIFY(fact.argumentsMin <= fact.argumentsMax);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestExpression)
#include "test_expression.moc"
