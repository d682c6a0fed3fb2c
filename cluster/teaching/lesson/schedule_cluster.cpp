// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/schedule_cluster.h"

#include "cluster/control/supervisor/local_cluster.h"

#include <algorithm>
#include <thread>
#include <utility>

namespace raftarium::lesson {
namespace schedule_cluster {
namespace {

// This is the longest tick that a node accepts (node/control_limits.h).
constexpr client::PaceSettings kSlowestTicks{60 * base::kSecond, 1000, 2000, -1, -1};
constexpr observe::TimeNs kLeapNs = 100 * base::kMillisecond;
constexpr int kMaxHops = 100;  // of a millisecond each, before others may use the clock
constexpr std::chrono::milliseconds kConnectionPollInterval{10};  // no event announces a connection

}  // namespace
}  // namespace schedule_cluster

ScheduleCluster::ScheduleCluster(std::shared_ptr<control::LocalCluster> cluster, std::chrono::milliseconds timeout,
                                 std::stop_token stop)
    : m_cluster(std::move(cluster)), m_timeout(timeout), m_stop(std::move(stop)), m_clients(m_cluster) {}

control::ClusterStatus ScheduleCluster::status() const { return m_cluster->status(); }

const clock::ClusterClock& ScheduleCluster::clock() const { return *m_cluster->clock(); }

const control::NodeCalls& ScheduleCluster::nodeCalls() const { return m_cluster->nodeCalls(); }

base::Error ScheduleCluster::whyGivenUp(const std::string& what) const {
    if (m_stop.stop_requested()) return {base::Errc::aborted, "playback was stopped"};
    return {base::Errc::timeout,
            "timed out after " + std::to_string(m_timeout.count() / 1000) + " s waiting for " + what};
}

// --- Events --------------------------------------------------------------------------------------------------------

void ScheduleCluster::noteEvents(const std::vector<observe::Event>& events) {
    {
        const std::lock_guard lock(m_mutex);
        for (const observe::Event& event : events) {
            Stream& stream = m_streams[event.node];
            if (event.atNs >= stream.startedNs) stream.lastSequence = std::max(stream.lastSequence, event.sequence);
            if (std::holds_alternative<observe::ClockChanged>(event.kind))
                m_clockChangedNs = std::max(m_clockChangedNs, event.atNs);
        }
        m_events.insert(m_events.end(), events.begin(), events.end());
    }
    m_arrived.notify_all();
    for (const observe::Event& event : events) m_clients.noteEvent(event);
}

std::vector<observe::Event> ScheduleCluster::takeEvents() {
    const std::lock_guard lock(m_mutex);
    std::ranges::stable_sort(m_events, {}, &observe::Event::atNs);
    return std::exchange(m_events, {});
}

// The supervisor's events have no numbers. But they arrive in order, and awaitIdle() ends with a clock event.
base::Status ScheduleCluster::awaitEvents(const States& states, observe::TimeNs idleNs) {
    const auto hasArrived = [this](const auto& node) {
        return m_streams[node.first].lastSequence >= node.second.lastEvent;
    };
    std::unique_lock lock(m_mutex);
    if (m_arrived.wait_for(lock, m_stop, m_timeout,
                           [&] { return m_clockChangedNs > idleNs && std::ranges::all_of(states, hasArrived); }))
        return {};
    return whyGivenUp("the nodes' events");
}

// --- Actions -------------------------------------------------------------------------------------------------------

base::Status ScheduleCluster::apply(const control::Action& action) {
    if (m_stop.stop_requested()) return whyGivenUp({});
    const auto applied = m_cluster->apply(action);
    return applied ? base::Status() : base::Status(applied.error());
}

base::Result<bool> ScheduleCluster::isConnected() const {
    const std::vector<control::NodeStatus> nodes = status().nodes;
    if (std::ranges::count(nodes, observe::ProcessState::starting, &control::NodeStatus::process) > 0) return false;
    const auto states = nodeCalls().states();
    if (!states) return states.error();
    for (const auto& [id, state] : *states)
        for (const auto& [other, unused] : *states)
            if (other != id && std::ranges::count(state.connected, other) == 0) return false;
    return true;
}

base::Status ScheduleCluster::start(const std::string& node) {
    for (const control::NodeStatus& one : status().nodes) {
        if (one.process != observe::ProcessState::stopped || (node != "*" && one.spec.name != node)) continue;
        const std::lock_guard lock(m_mutex);
        m_streams[one.spec.id] = {clock().stamp()};
    }
    if (auto started = node == "*" ? apply(control::StartAll{}) : apply(control::StartNode{node}); !started)
        return started;
    const auto deadline = std::chrono::steady_clock::now() + m_timeout;
    while (!m_stop.stop_requested() && std::chrono::steady_clock::now() < deadline) {
        // An error means that a node is exiting.
        if (const base::Result<bool> connected = isConnected(); connected && *connected) return {};
        std::this_thread::sleep_for(schedule_cluster::kConnectionPollInterval);
    }
    return whyGivenUp("the nodes to connect");
}

base::Status ScheduleCluster::stopTicks(const std::string& node) {
    return nodeCalls().setPace(node, schedule_cluster::kSlowestTicks);
}

// --- Time ----------------------------------------------------------------------------------------------------------

base::Status ScheduleCluster::sleepUntil(observe::TimeNs timeNs) {
    return clock().sleepUntil(timeNs, m_stop) ? base::Status() : base::Status(whyGivenUp({}));
}

base::Result<ScheduleCluster::States> ScheduleCluster::awaitIdle(observe::TimeNs advanceNs) {
    // A leader waits a moment before it announces a commit.
    const auto needsTime = [](const auto& node) { return !node.second.still || !node.second.delayed.empty(); };
    base::Result<States> states = States();
    const base::Status idle = m_cluster->clockDriver().whilePaused([&](const control::ClockDriver::Advance& advance) {
        for (int hop = 0; hop < schedule_cluster::kMaxHops; ++hop) {
            if (auto advanced = advance(hop == 0 ? advanceNs : base::kMillisecond); !advanced) return advanced;
            states = nodeCalls().states();
            if (!states || std::ranges::none_of(*states, needsTime)) return base::Status();
        }
        return base::Status(base::Error{base::Errc::timeout, "the nodes are busy"});
    });
    if (!idle) return idle.error();
    return states;
}

base::Status ScheduleCluster::settle(observe::TimeNs advanceNs) {
    const auto deadline = std::chrono::steady_clock::now() + m_timeout;
    while (!m_stop.stop_requested() && std::chrono::steady_clock::now() < deadline) {
        const observe::TimeNs beforeNs = clock().stamp();
        const auto states = awaitIdle(std::exchange(advanceNs, 0));
        // The clock gives up on a busy node after 2 seconds, but a schedule has its own time limit.
        if (!states && states.error().code == base::Errc::timeout) continue;
        if (!states) return states.error();
        if (auto arrived = awaitEvents(*states, beforeNs); !arrived) return arrived;
        return m_clients.awaitResponses();
    }
    return whyGivenUp("the nodes to become idle");
}

base::Status ScheduleCluster::runUntil(const std::string& what, const std::function<bool()>& condition) {
    const auto deadline = std::chrono::steady_clock::now() + m_timeout;
    for (observe::TimeNs leapNs = 0; std::chrono::steady_clock::now() < deadline; leapNs = schedule_cluster::kLeapNs) {
        if (auto settled = settle(leapNs); !settled) return settled;
        if (condition()) return {};
    }
    return whyGivenUp(what);
}

}  // namespace raftarium::lesson
