// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ActionDetector infers from the nodes' events which actions were performed on a cluster, whatever tool was used:
// etcdctl, a client library or kill(1). It ignores what the cluster does on its own, such as expiring a lease or
// replaying its log after a restart. It performs no I/O.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <vector>

namespace raftarium::exercise {

struct DetectedAction {
    std::string_view verb;     // the `raftariumctl cluster` command with the same effect
    observe::TimeNs atNs = 0;  // when it began, which can be before the event that revealed it
    observe::NodeId node = 0;  // the node acted on (for a transfer, the old leader), or 0
};

class ActionDetector {
public:
    // Nothing that is already part of `start` will be reported.
    explicit ActionDetector(const observe::ClusterState& start);

    // Takes events in time order, each with the state that follows it.
    std::vector<DetectedAction> add(const observe::Event& event, const observe::ClusterState& after);

private:
    struct NodeHistory {
        bool down = false, stopping = false, removed = false;
        std::uint64_t incarnation = 0;
        observe::NodeId leader = 0;   // the last one that this node knew of
        std::uint64_t keptIndex = 0;  // committed and durable when the process last exited
        observe::TimeNs streamEndedNs = 0;
    };

    void onProcess(const observe::Event& event, const observe::ProcessChanged& process, const observe::NodeState& node);
    void onFullState(const observe::Event& event, const observe::FullState& state);
    void onEntry(const observe::Event& event, const observe::LogEntry& entry, const observe::ClusterState& after);
    void onRevokeEntry(const observe::Event& event, std::int64_t leaseId, const observe::NodeState& node);
    void onConfiguration(const observe::Event& event, const observe::ConfigurationChanged& change);
    void onStoreEvent(const observe::Event& event);
    void forgetData();

    std::vector<DetectedAction> m_detected;  // from the current event
    std::map<observe::NodeId, NodeHistory> m_nodes;
    std::uint64_t m_startCommitIndex = 0;
    std::map<std::uint64_t, std::uint64_t> m_lastIndexByTerm;  // so that each entry counts once
    std::map<std::uint64_t, observe::TimeNs> m_transactionNs;  // when each transaction was appended, by index
    std::set<std::int64_t> m_expiredLeases;
    std::int64_t m_compactRevision = 0;
};

}  // namespace raftarium::exercise
