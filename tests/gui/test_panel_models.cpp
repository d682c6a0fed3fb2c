// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The models of the Watches and Rules tabs: rows change by the smallest steps, and say so rightly.
#include "cluster/observe/feed/feed.h"
#include "gui/panels/rules/rule_model.h"
#include "gui/panels/watches/watch_model.h"
#include "gui/session/models/feed_model.h"
#include "tests/runner/test_class.h"

#include <QAbstractItemModelTester>
#include <QSet>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>

using namespace raftarium;
using namespace raftarium::gui;

namespace {

client::KeyValue kv(const std::string& key, std::int64_t mod, std::int64_t version = 1,
                    const std::string& value = "v") {
    client::KeyValue pair;
    pair.key = key;
    pair.value = value;
    pair.modRevision = mod;
    pair.createRevision = mod - version + 1;
    pair.version = version;
    return pair;
}

QStringList column(const QAbstractItemModel& model, int role) {
    QStringList out;
    for (int row = 0; row < model.rowCount(); ++row) out << model.index(row, 0).data(role).toString();
    return out;
}

}  // namespace

class TestPanelModels : public QObject {
    Q_OBJECT
private slots:
    void watchKeepsTheNewest() {
        WatchModel model;
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        for (int i = 1; i <= 700; ++i) {
            client::WatchUpdate update;
            update.events.push_back({i % 2 == 0, kv("k", i), true, kv("k", i - 1)});
            model.add(7, update, i);
        }
        QCOMPARE(model.rowCount(), static_cast<int>(WatchModel::kEventsMax));
        QCOMPARE(model.received(), 700);
        QCOMPARE(model.index(0, 0).data(WatchModel::RevisionRole).toInt(), 700);
        QCOMPARE(model.index(499, 0).data(WatchModel::RevisionRole).toInt(), 201);
        client::WatchUpdate canceled;
        canceled.canceled = true;
        canceled.compactRevision = 9;
        model.add(7, canceled, 701);
        QVERIFY(!model.active());
        QVERIFY2(model.error().contains("compacted"), qPrintable(model.error()));
        QCOMPARE(model.oldest(), 9.0);
    }

    void sameEndpointsAreAnnouncedOnce() {
        ClusterApi api;
        QSignalSpy changed(&api, &ClusterApi::endpointsChanged);
        api.setEndpoints({"127.0.0.1:1"});
        api.setEndpoints({"127.0.0.1:1"});
        QCOMPARE(changed.count(), 1);
    }

    void watchWithoutClusterSaysSo() {
        WatchModel model;
        QVERIFY(!model.start("a", WatchModel::Prefix, "", 0));
        QVERIFY(!model.active());
        QVERIFY(!model.error().isEmpty());
    }

    // What a row shows differs for any two keys.
    void keysThatLookAlike() {
        const std::vector<std::string> keys{
            std::string("\0", 1), "\n",   " ",       "a",      "a ",   "aA",      "a\\x41",
            "a\\\\x41",           "a\tb", "e\u0301", "\u00e9", "\xff", "\xff\xfe"};
        WatchModel watch;
        client::WatchUpdate update;
        for (const std::string& key : keys) update.events.push_back({false, kv(key, 2), false, {}});
        watch.add(7, update, 1);
        const QStringList texts = column(watch, WatchModel::KeyRole);
        QCOMPARE(QSet<QString>(texts.begin(), texts.end()).size(), static_cast<qsizetype>(keys.size()));
    }

    // Keys are taken as they are typed.
    void aBackslashIsAByteOfAKey() {
        ClusterApi api;
        api.setEndpoints({"127.0.0.1:1"});
        WatchModel watch;
        watch.setApi(&api);
        QVERIFY(watch.start("a\\q", WatchModel::Key, "", 0));
        QVERIFY(watch.active());
        QCOMPARE(watch.error(), QString());
    }

    // A candidate's log is behind: the rule-book says so for the voter that is selected, at the playhead.
    void rulesOfTheSelectedMember() {
        using namespace observe;
        constexpr TimeNs second = 1'000'000'000;
        FullState full;
        full.name = "n3";
        full.pace = {100'000'000, 1, 10, true, false};
        full.configuration.voters = {3, 5};
        const Cause asked = Cause::ofMessage({5, 1, 7});
        Session session([] { return TimeNs(0); });
        session.startReplay("one vote", {{second, 3, 1, full},
                                         {2 * second, 3, 2, RuleFired{Rule::higherTermStepsDown, {3, 4, 5}}, asked},
                                         {2 * second, 3, 3, RuleFired{Rule::oneVotePerTerm, {4, 0, 5, 0, 4, 0}}, asked},
                                         {2 * second, 3, 4, RuleFired{Rule::logUpToDate, {2, 17, 3, 16, 5}}, asked},
                                         {4 * second, 3, 5, RuleFired{Rule::electionTimeout, {12, 12, 4}}}});
        session.player()->pause();
        session.player()->seek(3 * second);
        RuleModel model;
        QAbstractItemModelTester tester(model.list(), QAbstractItemModelTester::FailureReportingMode::QtTest);
        session.roster()->select("n3");
        model.setSession(&session);
        const auto state = [&model](Rule rule) {
            for (std::size_t row = 0; row < ruleBook().size(); ++row)
                if (ruleBook()[row].rule == rule) return model.rows()[row].state;
            return QString();
        };
        QCOMPARE(state(Rule::higherTermStepsDown), QString("passed"));
        QCOMPARE(state(Rule::oneVotePerTerm), QString("passed"));
        QCOMPARE(state(Rule::logUpToDate), QString("refused"));
        QCOMPARE(state(Rule::checkQuorum), QString("off"));
        QCOMPARE(state(Rule::electionTimeout), QString("never"));
        const RuleModel::Row& decides = model.rows()[static_cast<std::size_t>(model.decided())];
        QCOMPARE(decides.comparison, QString("2 < 3"));
        QCOMPARE(
            decides.said,
            QString(
                "rejected: the candidate's last entry has an older term, and terms are compared before log lengths"));
        QCOMPARE(decides.sides.size(), 2);

        session.player()->seek(5 * second);
        QCOMPARE(state(Rule::electionTimeout), QString("passed"));
        QCOMPARE(state(Rule::logUpToDate), QString("before"));
        for (int row = 0; row < model.list()->count(); ++row)
            if (ruleBook()[static_cast<std::size_t>(row)].rule == Rule::logUpToDate) model.goTo(row);
        QCOMPARE(session.player()->atNs(), 2 * second);
        QCOMPARE(state(Rule::logUpToDate), QString("refused"));
    }

    // Keys in sentences: whole values in their places, whatever they look like, and the end of long ones.
    void keysInTheFeed() {
        const observe::FeedLine line{
            0, 1, {{"Feed", "{0} responds to {1} at revision {2}"}, {"n1", "put {2} = %1 {0}", "7"}}, 0};
        QCOMPARE(FeedModel::translated(line.text), QString("n1 responds to put {2} = %1 {0} at revision 7"));
        const std::string prefix(60, 'p');
        const observe::FeedLine one{0, 1, {{"Feed", "{0}"}, {prefix + "1"}}, 0},
            two{0, 1, {{"Feed", "{0}"}, {prefix + "2"}}, 0};
        QVERIFY(FeedModel::translated(one.text) != FeedModel::translated(two.text));
        observe::ClusterState state;
        const auto watched = [&](const std::string& key) {
            observe::WatcherMoved moved;
            moved.watcher.key = key;
            moved.watcher.group = observe::WatcherGroup::synced;
            moved.from = observe::WatcherGroup::none;
            return FeedModel::translated(observe::describe({0, 1, 0, moved}, state)->text);
        };
        QVERIFY(watched("a\\x41") != watched("aA"));
        QVERIFY(watched("a ") != watched("a"));
        QVERIFY(watched("\xff") != watched("\xfe"));
        QVERIFY2(watched("\xff").contains("\\xff"), qPrintable(watched("\xff")));
    }
};

RAFTARIUM_TEST_CLASS(TestPanelModels)
#include "test_panel_models.moc"
