// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests crash the leader a hundred times, on links slowed to classroom speed, and expect one election per crash.
#include "tests/runner/test_class.h"
#include "tests/sim/faults.h"
#include "tests/sim/network.h"

#include <QTest>

#include <algorithm>
#include <set>

using namespace raftarium;
using namespace raftarium::sim;

namespace {

constexpr int kLeaderCrashes = 100;
constexpr base::Nanoseconds kLinkDelay = 300 * base::kMillisecond;

// Uses the timing of the classroom pace.
class SlowCluster {
public:
    SlowCluster(int members, bool apart, std::uint64_t seed = Options().seed)
        : m_world(optionsFor(members, seed)), m_network(m_world) {
        m_apart = apart;
        m_world.network = &m_network;
        m_network.setCalm(true);
        for (int i = 1; i <= members; ++i) {
            const node::Config config = configOf(m_world, "n" + std::to_string(i));
            m_world.members.push_back(std::make_unique<sim::Member>(m_world, config.name, config));
            m_world.members.back()->start();
        }
        for (const auto& member : m_world.members) setUp(*member);
    }

    // Returns the number of terms until there was a new leader, or 0 if there was none within a minute.
    std::uint64_t killLeader() {
        if (!runUntil([this] { return allFollow(); })) return 0;
        runFor(static_cast<base::Nanoseconds>(m_world.faultRng.below(2000)) * base::kMillisecond);
        sim::Member& old = *leader();
        const std::uint64_t term = old.status().term;
        old.crash(storage::CrashMode::dropUnsynced);
        if (!runUntil([this] { return leader() != nullptr; })) return 0;
        const std::uint64_t passed = leader()->status().term - term;
        old.start();
        setUp(old);
        return passed;
    }
    // Returns the leader's number, or 0 if there is none within a minute.
    int awaitLeader() {
        if (!runUntil([this] { return allFollow(); })) return 0;
        const auto found = std::ranges::find(m_world.members, leader(), [](const auto& one) { return one.get(); });
        return static_cast<int>(found - m_world.members.begin()) + 1;
    }
    std::string fault() const { return m_world.checks.fault() ? m_world.checks.fault()->text : std::string(); }

private:
    static Options optionsFor(int members, std::uint64_t seed) {
        Options options;
        options.seed = seed;
        options.members = members;
        options.heartbeatMs = 600;
        options.electionMs = 3000;
        return options;
    }
    void setUp(sim::Member& member) {
        member.call([this, self = member.id()](node::Loop& loop) {
            std::vector<node::LinkFaults> links;
            for (const auto& other : m_world.members) {
                if (other->id() == self || other->id() == 0) continue;
                node::LinkFaults link;
                link.from = self;
                link.to = other->id();
                link.delayNs = kLinkDelay;
                links.push_back(link);
            }
            // As in control, a member's link to itself represents its timers.
            node::LinkFaults timers;
            timers.from = timers.to = self;
            timers.delayNs = m_apart ? kLinkDelay : 0;
            links.push_back(timers);
            QVERIFY(loop.setLinkFaults(links).ok());
            QVERIFY(loop.setPace({100 * base::kMillisecond, 10, 30, true, true}).ok());
        });
    }
    void runFor(base::Nanoseconds length) {
        const base::Nanoseconds end = m_world.events.now() + length;
        while (!m_world.checks.fault() && m_world.events.runNext(end)) continue;
    }
    template <typename Condition>
    bool runUntil(Condition condition) {
        const base::Nanoseconds end = m_world.events.now() + 60 * base::kSecond;
        while (m_world.events.now() < end && !m_world.checks.fault()) {
            if (condition()) return true;
            runFor(20 * base::kMillisecond);
        }
        return condition();
    }
    sim::Member* leader() {
        for (const auto& member : m_world.members)
            if (member->up() && member->status().role == raft::Role::leader) return member.get();
        return nullptr;
    }
    bool allFollow() {
        const sim::Member* const one = leader();
        return one != nullptr && std::all_of(m_world.members.begin(), m_world.members.end(), [&](const auto& member) {
                   return member->up() && member->status().leader == one->id() &&
                          member->status().commit == one->status().lastIndex;
               });
    }

    World m_world;
    Network m_network;
    bool m_apart = false;
};

// Returns how many of a hundred crashes needed more than one term.
int splits(int members, bool apart) {
    SlowCluster cluster(members, apart);
    int split = 0;
    for (int i = 0; i < kLeaderCrashes; ++i) {
        const std::uint64_t terms = cluster.killLeader();
        if (terms == 0) return -1;
        if (terms > 1) ++split;
    }
    return cluster.fault().empty() ? split : -1;
}

}  // namespace

class TestOneElection : public QObject {
    Q_OBJECT
private slots:
    void theSameNodesWinInEveryRun() {
        std::set<std::vector<int>> runs;
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            SlowCluster cluster(5, true, seed);
            std::vector<int> leaders{cluster.awaitLeader()};
            QCOMPARE(leaders.front(), 1);
            while (leaders.size() < 5) {
                QCOMPARE(cluster.killLeader(), 1U);
                leaders.push_back(cluster.awaitLeader());
            }
            runs.insert(leaders);
        }
        QCOMPARE(runs.size(), 1U);
    }

    void noVoteIsSplit_data() {
        QTest::addColumn<int>("members");
        QTest::newRow("three") << 3;
        QTest::newRow("five") << 5;
    }
    void noVoteIsSplit() {
        QFETCH(int, members);
        QCOMPARE(splits(members, true), 0);
        // Without staggered timers, the outcome is random, as in the paper.
        const int free = splits(members, false);
        qInfo("%d members: %d of %d votes split with free draws", members, free, kLeaderCrashes);
        QVERIFY(free > 0);
    }
};

RAFTARIUM_TEST_CLASS(TestOneElection)
#include "test_one_election.moc"
