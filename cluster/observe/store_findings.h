// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreFindings keeps what is known to be wrong with the nodes' data. A finding lasts until a comparison refutes it or
// its node leaves the cluster, so a node that stops or lags does not look healthy again.
#pragma once

#include "cluster/observe/history.h"
#include "cluster/observe/store_comparison.h"

#include <functional>
#include <set>
#include <vector>

namespace raftarium::observe {

class StoreFindings {
public:
    // Returns true for a comparison, a damaged store and a reset of the cluster. add() ignores all other events.
    static bool isRelevant(const Event& event);
    // Returns the relevant events up to `timeNs`, oldest first. `looks` limits the search, as in History::visitBack.
    static std::vector<Event> eventsIn(const History& history, TimeNs timeNs, std::size_t looks);
    // `events` are in the order of time, and `state` is the one at `timeNs`.
    static StoreFindings at(const std::vector<Event>& events, TimeNs timeNs, const ClusterState& state);

    void add(const Event& event);
    void add(const StoreComparison& comparison);
    void keepOnly(const std::function<bool(NodeId)>& isMember);

    const std::vector<StoreComparison>& differences() const { return m_differences; }
    // These stores were damaged on purpose, and have not had the hash of an undamaged store since.
    const std::set<NodeId>& damaged() const { return m_damaged; }
    const HashGap& gap() const { return m_gap; }
    friend bool operator==(const StoreFindings&, const StoreFindings&) = default;

private:
    void addMatch(const StoreComparison& comparison);
    bool isKnown(const StoreComparison& difference) const;

    std::vector<StoreComparison> m_differences;
    std::set<NodeId> m_damaged;
    HashGap m_gap;
};

// Returns the alarms of the node that has applied the most, because a node that is down or lags misses a disarm.
std::vector<Alarm> currentAlarms(const ClusterState& state);

}  // namespace raftarium::observe
