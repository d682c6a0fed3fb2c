// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The proof of the lights on real processes: nodes with a seeded bug (cluster/server/raft/mutant.h) turn the light red that
// stands for the broken property, with the rule and two facts; sound nodes under the same faults keep all of them
// green.
#include "cluster/control/feed/event_order.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/observe/checks/checker.h"
#include "cluster/server/raft/mutant.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <QFile>

#include <functional>

using namespace raftarium;
using observe::LightState;
using observe::Property;
using raft::Mutant;

class ClusterLights : public QObject {
    Q_OBJECT

private slots:
    void cleanup() {
        if (QTest::currentTestFailed()) {
            if (m_fixture) m_fixture->showLogs();
            if (const auto& violation = m_checker.violation()) qWarning("%s", violation->rule.english().c_str());
        }
        m_feed.reset();
        m_joined.reset();
        m_fixture.reset();
    }

    void eachBugTurnsItsLightRed_data() {
        QTest::addColumn<int>("mutant");
        QTest::addColumn<int>("property");
        QTest::addColumn<QString>("rule");
        QTest::addColumn<int>("scene");
        const auto row = [](const char* name, Mutant mutant, Property property, const char* rule, int scene) {
            QTest::newRow(name) << static_cast<int>(mutant) << static_cast<int>(property) << QString(rule) << scene;
        };
        row("votes twice", Mutant::voteTwice, Property::electionSafety,
            "A node votes for at most one candidate per term.", 0);
        row("leads on in a higher term", Mutant::keepLeadingOnHigherTerm, Property::electionSafety,
            "A term has at most one leader.", 1);
        row("votes for an older log", Mutant::skipVoteLogCheck, Property::leaderCompleteness,
            "A node votes for a candidate only if the candidate’s log is at least as up to date as the node’s own log.",
            2);
        row("counts copies of an old term", Mutant::commitOldTermByCount, Property::leaderCompleteness,
            "A leader commits entries from earlier terms only by committing an entry from its own term.", 3);
        row("takes any entry before an append", Mutant::skipPrevTermCheck, Property::logMatching,
            "If two logs have an entry with the same index and term, the logs are identical up to that entry.", 4);
        row("applies before the commit", Mutant::applyBeforeCommit, Property::stateMachineSafety,
            "A node applies only committed entries.", 5);
        row("reads without a quorum", Mutant::readWithoutQuorum, Property::linearizability,
            "Each response reflects every request that completed before the corresponding request was sent.", 6);
    }
    void eachBugTurnsItsLightRed() {
        QFETCH(int, mutant);
        QFETCH(int, property);
        QFETCH(QString, rule);
        QFETCH(int, scene);
        start(e2e::ClusterFixture::binary("raftarium-node-mutant"), mutant);
        if (QTest::currentTestFailed()) return;
        // Which of two messages comes first is not in our hand, so a scene may have to be played again.
        const auto broken = [this] { return m_checker.violation().has_value(); };
        for (int times = 0; times < kTimesMax && !broken(); ++times) {
            if (times > 0) {
                act(control::HealAll{});
                act(control::StartAll{});
            }
            play(scene);
            if (QTest::currentTestFailed()) return;
            sees(broken, kSceneMs);
        }
        QVERIFY(broken());
        const observe::Violation& violation = *m_checker.violation();
        QCOMPARE(static_cast<int>(violation.property), property);
        QCOMPARE(QString::fromStdString(violation.rule.english()), rule);
        QVERIFY(violation.earlier.event.atNs <= violation.later.event.atNs);
        for (std::size_t one = 0; one < observe::kPropertyCount; ++one)
            QCOMPARE(m_checker.light(static_cast<Property>(one)).state == LightState::broken,
                     static_cast<int>(one) == property);
    }

    // The same scenes (but those that only stop nodes), one after the other, with the node that ships.
    void soundNodesStayGreen() {
        start(e2e::ClusterFixture::binary("raftarium-node"), 0);
        if (QTest::currentTestFailed()) return;
        for (const int scene : {0, 2, 4, 6}) {
            play(scene);
            if (QTest::currentTestFailed()) return;
            VERIFY_OK(m_fixture->cluster->apply(control::HealAll{}));
            VERIFY_OK(m_fixture->cluster->apply(control::StartAll{}));
            QVERIFY(!m_fixture->awaitLeader(m_fixture->names()).empty());
        }
        const std::string leader = m_fixture->awaitLeader(m_fixture->names());
        QVERIFY(m_fixture->put(leader));
        QVERIFY(sees([this] {
            if (m_checker.violation()) return true;
            for (std::size_t one = 0; one < observe::kPropertyCount; ++one)
                if (m_checker.light(static_cast<Property>(one)).state != LightState::kept) return false;
            return true;
        }));
        if (const auto& violation = m_checker.violation())
            QFAIL((violation->rule.english() + " " + violation->earlier.text.english() + " " +
                   violation->later.text.english())
                      .c_str());
    }

    // The bugs are compiled out of what is installed.
    void theShippedNodeHasNoBugs() {
        const auto names = [](const std::string& path) {
            QFile program(QString::fromStdString(path));
            return program.open(QIODevice::ReadOnly) && program.readAll().contains("RAFTARIUM_MUTANT");
        };
        QVERIFY(names(e2e::ClusterFixture::binary("raftarium-node-mutant")));
        QVERIFY(!names(e2e::ClusterFixture::binary("raftarium-node")));
        static_assert(!raft::mutated(Mutant::voteTwice));
    }

private:
    static constexpr int kTimesMax = 12;
    static constexpr int kSceneMs = 5000;  // what a scene brings about is seen within it

    void start(const std::string& program, int mutant) {
        m_sound = program != e2e::ClusterFixture::binary("raftarium-node-mutant");
        m_checker = {};
        m_seen = 0;
        qputenv("RAFTARIUM_MUTANT", QByteArray::number(mutant));
        m_fixture = std::make_unique<e2e::ClusterFixture>();
        // Without these two an election needs no patience, and a leader that was cut off does not notice.
        VERIFY_OK(control::createCluster(
            {.name = "demo", .nodes = 3, .pace = control::PacePreset::etcd, .preVote = false, .checkQuorum = false}));
        m_fixture->cluster = control::openCluster("demo", program).value();
        auto joined = control::joinCluster("demo");
        QVERIFY(joined.ok());
        m_joined = std::move(*joined);
        m_order = std::make_unique<control::EventOrder>();
        control::LiveFeed::Observer observer = m_order->observer();
        m_feed = std::make_unique<control::LiveFeed>(m_joined, std::move(observer));
        // A bug can strike in the first election, so the nodes are kept apart until the checker sees all of them.
        VERIFY_OK(m_fixture->cluster->apply(control::Partition{{{"n1"}, {"n2"}, {"n3"}}}));
        int started = 0;
        for (const std::string& name : m_fixture->names()) {
            VERIFY_OK(m_fixture->cluster->apply(control::StartNode{name}));
            ++started;
            QVERIFY(sees([&] { return m_seen >= started && std::cmp_equal(m_fixture->running(), started); }));
        }
        VERIFY_OK(m_fixture->cluster->apply(control::HealAll{}));
    }

    bool sees(const std::function<bool()>& condition, int withinMs = e2e::kWithinMs) {
        const auto look = [&] {
            for (const observe::Event& event : m_order->take(std::chrono::milliseconds(10))) {
                m_seen += std::holds_alternative<observe::Shared<observe::FullState>>(event.kind);
                m_checker.add(event);
            }
            return condition();
        };
        return e2e::waitUntil(look, withinMs);
    }

    // A member with a bug may end, or not answer.
    void act(const control::Action& action) {
        const auto done = m_fixture->cluster->apply(action);
        if (m_sound) VERIFY_OK(done);
    }
    // Nobody may be able to answer.
    void tryPut(const std::string& node, const std::string& key, const std::string& value, std::int64_t timeoutMs) {
        static_cast<void>(m_fixture->clientOf(node, timeoutMs)->put(key, value));
    }

    void play(int scene) {
        QVERIFY(sees([this] {
            m_leader = m_fixture->leaderAmong(m_fixture->names());
            return !m_leader.empty() || m_checker.violation();
        }));
        if (m_leader.empty()) return;  // the bug struck in an ordinary election, and the nodes may never agree
        m_others = m_fixture->others({m_leader});
        const std::string &first = m_others[0], &second = m_others[1];
        switch (scene) {
            case 0:  // two candidates ask the third in the same term; they do not hear each other, nor the first its
                     // vote
                act(control::CutLink{first, second, true});
                act(control::CutLink{m_leader, first, false});
                act(control::Campaign{first});
                act(control::Campaign{second});
                break;
            case 1:  // a follower asks for votes in a new term, the leader hears of it
                act(control::Campaign{first});
                break;
            case 2:  // a candidate lacks what the others have
                act(control::CutLink{m_leader, first, true});
                QVERIFY(e2e::waitUntil([&] { return m_fixture->put(m_leader); }));
                act(control::Campaign{first});
                break;
            case 3:
                oldEntriesFirst();
                break;
            case 4:
                longerStaleLog();
                break;
            case 5:  // nobody can store a copy
                act(control::KillNode{first});
                act(control::KillNode{second});
                tryPut(m_leader, "x", "1", 300);
                break;
            case 6:  // a leader that was replaced is asked
                QVERIFY(e2e::waitUntil([&] { return m_fixture->put(m_leader); }));
                act(control::Partition{{{m_leader}, m_others}});
                QVERIFY(e2e::waitUntil([&] { return m_fixture->put(first, 1000); }));
                static_cast<void>(m_fixture->clientOf(m_leader, 1000)->range("key-0", {}));
                break;
            default:
                QFAIL("no such scene");
        }
    }

    // A leader whose followers lack two large entries of an earlier term, which go in messages of their own.
    void oldEntriesFirst() {
        for (const std::string& other : m_others) act(control::KillNode{other});
        const std::string large(900'000, 'x');
        for (const char* key : {"a", "b"}) tryPut(m_leader, key, large, 500);
        act(control::KillNode{m_leader});
        act(control::CutLink{m_others[0], m_others[1], true});
        act(control::StartAll{});
        QVERIFY(e2e::waitUntil([&] { return m_fixture->leaderAmong({m_leader, m_others[0]}) == m_leader; }));
    }

    // A member that was cut off has more entries of its own than the others have made since, when a new leader sends it
    // what comes behind them.
    void longerStaleLog() {
        act(control::Partition{{{m_leader}, m_others}});
        for (int i = 0; i < 8; ++i) tryPut(m_leader, "stale", std::to_string(i), 300);
        const std::string next = m_fixture->awaitLeader(m_others);
        QVERIFY(!next.empty());
        QVERIFY(e2e::waitUntil([&] { return m_fixture->put(next); }));
        const std::string other = next == m_others[0] ? m_others[1] : m_others[0];
        act(control::Campaign{other});
        QVERIFY(e2e::waitUntil([&] { return m_fixture->leaderAmong(m_others) == other; }));
        act(control::HealAll{});
    }

    std::unique_ptr<e2e::ClusterFixture> m_fixture;
    std::shared_ptr<control::Cluster> m_joined;
    std::unique_ptr<control::EventOrder> m_order;
    std::unique_ptr<control::LiveFeed> m_feed;
    observe::Checker m_checker;
    std::string m_leader;
    std::vector<std::string> m_others;
    int m_seen = 0;
    bool m_sound = true;  // without a bug
};

RAFTARIUM_TEST_CLASS(ClusterLights)
#include "cluster_lights.moc"
