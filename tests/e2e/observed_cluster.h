// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An ObservedCluster runs members behind proxies, reduces and checks their telemetry as the app does, and compares the
// result with each member's Status and WAL. Functions that return a string return what went wrong, or nothing.
#pragma once

#include "cluster/common/base/rng.h"
#include "cluster/control/feed/event_order.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/control/temporary_cluster.h"
#include "cluster/observe/checks/checker.h"
#include "cluster/observe/cluster_state.h"
#include "tests/e2e/cluster_fixture.h"

namespace raftarium::e2e {

class ObservedCluster : public ClusterFixture {
public:
    enum class Fault : std::uint8_t { isolateLeader, pause, oneWayCut, hold, loss, partition, kill, killAll };
    static constexpr int kFaultCount = 8, kFaultsWithoutRestart = 6;

    ~ObservedCluster() {
        if (QTest::currentTestFailed()) showLogs();
        if (cluster) control::killNodes(*cluster);
    }

    std::string startObserved(control::CreateOptions options);
    std::string apply(const control::Action& action);

    // Injects the fault, writes, and heals the cluster. It compares the state both before and after the healing.
    std::string playRound(Fault fault, base::Rng& rng);
    // Waits until all members agree on a log that the telemetry shows too.
    std::string awaitQuiet();
    // Takes in events until the condition holds.
    bool await(const std::function<bool()>& condition);

    const observe::NodeState& observed(const std::string& name) { return observed(nodeOf(name).id); }
    const observe::NodeState& observed(observe::NodeId id) const;  // empty before the node's first event

    std::vector<observe::Event> events;

private:
    void takeEvents();
    void reduceAndCheck(const observe::Event& event);
    std::string awaitMatch(bool healthy);
    std::string compare(const control::NodeStatus& node, bool healthy);
    std::string inject(Fault fault, const std::string& victim, const std::string& other);

    observe::ClusterState m_state;
    observe::Checker m_checker;
    std::string m_regression;
    control::EventOrder m_order;
    std::unique_ptr<control::LiveFeed> m_feed;
};

}  // namespace raftarium::e2e
