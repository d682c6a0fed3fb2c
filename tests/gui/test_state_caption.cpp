// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the resting caption on made-up states. test_free_play.cpp checks it against real writes.
#include "cluster/common/base/rng.h"
#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/observe/caption/state_caption.h"
#include "gui/session/models/text/say.h"
#include "gui/views/ring/node_status_text.h"
#include "gui/views/ring/partition_shape.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <bit>
#include <set>

namespace state_caption_test {

using namespace raftarium;
using observe::NodeId;
using observe::ProcessState;

observe::ClusterState cluster(NodeId size, NodeId leader) {
    observe::ClusterState state;
    for (NodeId id = 1; id <= size; ++id) {
        observe::NodeState& node = state.nodes[id];
        node.id = id;
        node.name = "n" + std::to_string(id);
        node.process = ProcessState::running;
        node.known = true;
        node.term = 3;
        if (id == leader) node.role = observe::Role::leader;
        state.configuration.voters.push_back(id);
    }
    return state;
}

void separate(observe::ClusterState& state, const std::set<NodeId>& side) {
    for (auto& [from, node] : state.nodes)
        for (const auto& [to, peer] : state.nodes)
            if (side.contains(from) != side.contains(to)) node.faults[to].cut = true;
}

// The same faults as bit sets, from which the expected verdict is computed.
struct RandomFaults {
    observe::ClusterState state;
    unsigned voters = 0, outgoing = 0, working = 0;
    std::array<unsigned, 10> blocked{};

    explicit RandomFaults(base::Rng& rng) : state(cluster(1 + rng.below(7), rng.below(2))) {
        const double faultChance = 0.1 * static_cast<double>(rng.below(5));
        const bool joint = rng.chance(0.3);
        state.configuration.voters.clear();
        for (auto& [id, node] : state.nodes) {
            if (id == 1 || rng.chance(0.8)) state.configuration.voters.push_back(id), voters |= 1U << id;
            if (joint && rng.chance(0.6)) state.configuration.votersOutgoing.push_back(id), outgoing |= 1U << id;
            if (rng.chance(faultChance))
                node.process = rng.chance(0.5) ? ProcessState::stopped : ProcessState::paused;
            else if (id != 1 && rng.chance(faultChance / 2))
                node.disk.syncDelayNs = telemetry::kHangingNs;
            else
                working |= 1U << id;
            for (const auto& [to, peer] : state.nodes)
                if (to != id && rng.chance(faultChance)) block(id, to, rng.below(3));
        }
    }
    void block(NodeId from, NodeId to, std::uint64_t how) {
        state.nodes[from].faults[to] = {.cut = how == 0, .dropShare = how == 1 ? 1.0 : 0.2, .hold = how == 2};
        blocked[from] |= 1U << to;
        blocked[to] |= 1U << from;
    }
    bool couldLead(NodeId id) const {
        const auto wins = [&](unsigned half) {
            return std::popcount(half & working & ~blocked[id]) > std::popcount(half) / 2;
        };
        return (working & (voters | outgoing) & 1U << id) != 0 && wins(voters) && (outgoing == 0 || wins(outgoing));
    }
};

QString captionOf(const observe::ClusterState& state) { return gui::say(observe::stateCaption(state)); }

class TestStateCaption : public QObject {
    Q_OBJECT

private slots:
    void namesTheFaults() {
        auto state = cluster(5, 0);
        separate(state, {4, 5});
        state.nodes[2].process = ProcessState::stopped;
        QCOMPARE(captionOf(state), "No side has a majority: n1 and n3 cannot reach n4 and n5, and n2 is down.");

        state = cluster(3, 1);
        separate(state, {1});
        QCOMPARE(captionOf(state),
                 "n2 and n3 form a majority, but have no working leader: n1 cannot reach n2 and n3. n1 still acts as "
                 "leader, but cannot commit.");

        state = cluster(5, 1);
        for (observe::NodeId id = 1; id <= 5; ++id) state.nodes[id].leader = 1;
        for (observe::NodeId id = 2; id <= 5; ++id) state.nodes[id].faults[1].cut = true;
        QCOMPARE(captionOf(state),
                 "n2, n3, n4 and n5 form a majority, but have no working leader: n2, n3, n4 and n5 cannot send to n1. "
                 "n1 cannot commit, but its heartbeats prevent an election.");

        state = cluster(3, 0);
        state.nodes[1].faults[2].cut = true;
        QCOMPARE(captionOf(state),
                 "A majority can still communicate, but there is no working leader: n1 cannot send to n2.");

        state = cluster(5, 1);
        state.nodes[2].faults[1].cut = true;
        state.nodes[3].process = ProcessState::paused;
        state.nodes[4].disk.syncDelayNs = 500'000'000;
        QCOMPARE(
            captionOf(state),
            "n1 leads term 3 with a majority, although n2 cannot send to n1, n3 is frozen, and n4 has a slow disk.");
        state.nodes[1].alarms = {{5, observe::AlarmType::noSpace}};
        QVERIFY(captionOf(state).startsWith("Puts are rejected because n5 raised a NOSPACE alarm."));
        state.configuration.votersOutgoing = {1, 2, 3};
        QVERIFY(captionOf(state).contains("majorities of both (n1, n2 and n3) and"));
    }

    void claimsAQuorumExactlyIfThereIsOne() {
        base::Rng rng(58);
        std::map<std::pair<bool, bool>, int> verdicts;
        for (int round = 0; round < 3000; ++round) {
            const RandomFaults faults(rng);
            const bool quorum =
                std::ranges::any_of(faults.state.nodes, [&](const auto& node) { return faults.couldLead(node.first); });
            const bool commits = faults.state.node(1)->role == observe::Role::leader && faults.couldLead(1);
            const QString caption = captionOf(faults.state);
            QVERIFY2(caption.startsWith("No ") != quorum, qPrintable(caption));
            QVERIFY2((caption.startsWith("n1 leads") || caption.startsWith("n1 is the leader")) == commits,
                     qPrintable(caption));
            QVERIFY2(!caption.contains(": ."), qPrintable(caption));
            ++verdicts[{quorum, commits}];
        }
        QCOMPARE(verdicts.size(), 3U);
    }

    void aNodeIsConnectingUntilItsFirstReport() {
        observe::ClusterState state = cluster(2, 1);
        state.nodes[1].pid = 100;
        observe::NodeState& node = state.nodes[2];
        node.known = false;
        QCOMPARE(gui::nodeStatusTexts(node, state, false).front(), "Connecting");
        node.pid = 101;
        QCOMPARE(gui::nodeStatusTexts(node, state, false).front(), "No telemetry");
    }

    void eachSideIsOneArcOfTheRing() {
        base::Rng rng(7);
        for (int round = 0; round < 500; ++round) {
            std::vector<std::size_t> sideOf(2 + rng.below(8));
            std::vector<std::vector<std::size_t>> groups(2 + rng.below(3));
            for (std::size_t place = 0; place < sideOf.size(); ++place) {
                sideOf[place] = rng.below(groups.size());
                groups[sideOf[place]].push_back(place);
            }
            std::erase(groups, std::vector<std::size_t>());
            const auto order = gui::placesBySide(groups);
            QCOMPARE(std::set(order.begin(), order.end()).size(), sideOf.size());
            std::size_t borders = 0, bordersBefore = 0;
            for (std::size_t i = 0; i < order.size(); ++i) {
                borders += sideOf[order[i]] != sideOf[order[(i + 1) % order.size()]];
                bordersBefore += sideOf[i] != sideOf[(i + 1) % order.size()];
            }
            QCOMPARE(borders, groups.size() == 1 ? 0 : groups.size());
            QCOMPARE(std::ranges::is_sorted(order), borders == bordersBefore);
        }
    }
};

}  // namespace state_caption_test

using state_caption_test::TestStateCaption;
RAFTARIUM_TEST_CLASS(TestStateCaption)
#include "test_state_caption.moc"
