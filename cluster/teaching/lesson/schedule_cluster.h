// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScheduleCluster is a cluster while a schedule is played on it. It waits on the cluster's clock, so a pause never
// causes a timeout, and the result does not depend on the speed of the machine. It has no telemetry streams of its own.
#pragma once

#include "cluster/control/supervisor/node_calls.h"
#include "cluster/control/turns/turn_clients.h"

#include <chrono>
#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <vector>

namespace raftarium::lesson {

class ScheduleCluster {
public:
    // A request to stop ends all waits with Errc::aborted.
    ScheduleCluster(std::shared_ptr<control::LocalCluster> cluster, std::chrono::milliseconds timeout,
                    std::stop_token stop);

    // Whoever observes the cluster must pass on its events, from another thread.
    void noteEvents(const std::vector<observe::Event>& events);
    std::vector<observe::Event> takeEvents();  // in time order

    control::ClusterStatus status() const;
    const clock::ClusterClock& clock() const;
    const control::NodeCalls& nodeCalls() const;
    control::TurnClients& clients() { return m_clients; }
    base::Status apply(const control::Action& action);
    // Starts one node or, for "*", all of them. Returns once those that keep running are connected to each other.
    base::Status start(const std::string& node);
    // Slows the node's ticks, so that no heartbeat or timer fires for hours.
    base::Status stopTicks(const std::string& node);

    base::Status sleepUntil(observe::TimeNs timeNs);
    // Lets `advanceNs` pass at once. Returns when no message is in flight, the nodes and clients are idle, and all
    // their events have arrived.
    base::Status settle(observe::TimeNs advanceNs = 0);
    // Lets time pass in short leaps until the condition holds. Errc::timeout names `what`.
    base::Status runUntil(const std::string& what, const std::function<bool()>& condition);

private:
    using States = std::map<observe::NodeId, client::ControlState>;
    struct Stream {
        observe::TimeNs startedNs = 0;  // each process numbers its events from the beginning
        std::uint64_t lastSequence = 0;
    };

    base::Result<States> awaitIdle(observe::TimeNs advanceNs);
    base::Status awaitEvents(const States& states, observe::TimeNs idleNs);
    base::Result<bool> isConnected() const;
    base::Error whyGivenUp(const std::string& what) const;

    const std::shared_ptr<control::LocalCluster> m_cluster;
    const std::chrono::milliseconds m_timeout;
    const std::stop_token m_stop;
    control::TurnClients m_clients;
    std::mutex m_mutex;
    std::condition_variable_any m_arrived;
    std::vector<observe::Event> m_events;
    std::map<observe::NodeId, Stream> m_streams;
    observe::TimeNs m_clockChangedNs = 0;
};

}  // namespace raftarium::lesson
