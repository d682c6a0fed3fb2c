// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/store_findings.h"

#include "cluster/observe/cluster_reset.h"

#include <algorithm>
#include <utility>

namespace raftarium::observe {
namespace store_findings {
namespace {

using Basis = StoreComparison::Basis;
using Group = StoreComparison::Group;

bool isDamage(const ActionTaken& action) {
    return action.outcome == ActionOutcome::done && isAction(action, ActionKind::damageStore);
}

// Equal revisions say nothing about the values. Equal hashes say nothing about later revisions.
bool covers(const StoreComparison& later, const StoreComparison& difference) {
    if (later.basis == Basis::revisions) return difference.basis == Basis::revisions;
    if (difference.basis == Basis::hashes) return true;
    return later.at >= std::ranges::max(difference.groups, {}, &Group::value).value;
}

}  // namespace
}  // namespace store_findings

bool StoreFindings::isRelevant(const Event& event) {
    const auto* const action = std::get_if<ActionTaken>(&event.kind);
    return action != nullptr &&
           (isAction(*action, ActionKind::compareStores) || store_findings::isDamage(*action) || isClusterReset(event));
}

std::vector<Event> StoreFindings::eventsIn(const History& history, TimeNs timeNs, std::size_t looks) {
    std::vector<Event> events;
    history.visitBack(timeNs, kindSet<ActionTaken>(), looks, [&events](const Event& event) {
        if (isRelevant(event)) events.push_back(event);
        return true;
    });
    std::ranges::reverse(events);
    return events;
}

StoreFindings StoreFindings::at(const std::vector<Event>& events, TimeNs timeNs, const ClusterState& state) {
    StoreFindings findings;
    for (const Event& event : events) {
        if (event.atNs > timeNs) break;
        findings.add(event);
        if (!state.configuration.voters.empty()) findings.keepOnly([&state](NodeId id) { return state.isMember(id); });
    }
    return findings;
}

void StoreFindings::add(const Event& event) {
    const auto* const action = std::get_if<ActionTaken>(&event.kind);
    if (action == nullptr) return;
    if (isClusterReset(event)) *this = StoreFindings();
    if (store_findings::isDamage(*action)) m_damaged.insert(event.node);
    if (const auto comparison = storeComparisonIn(*action)) add(*comparison);
    if (auto recorded = hashGapIn(*action)) m_gap = std::move(*recorded);
}

void StoreFindings::add(const StoreComparison& comparison) {
    addMatch(comparison);
    if (!comparison.differs() || isKnown(comparison)) return;
    std::erase_if(m_differences, [&comparison](const StoreComparison& earlier) {
        return store_findings::covers(comparison, earlier) &&
               std::ranges::includes(comparison.nodes(), earlier.suspects());
    });
    m_differences.push_back(comparison);
}

// Suspects that only agree with each other can all be wrong, so a match needs a node that is not one of them.
void StoreFindings::addMatch(const StoreComparison& comparison) {
    const std::vector<NodeId>& largest = comparison.groups.front().nodes;
    const std::set<NodeId> matching(largest.begin(), largest.end());
    std::erase_if(m_differences, [&](const StoreComparison& difference) {
        const std::set<NodeId> suspects = difference.suspects();
        return store_findings::covers(comparison, difference) && std::ranges::includes(matching, suspects) &&
               (!difference.hasMajority || matching.size() > suspects.size());
    });
    if (comparison.basis == StoreComparison::Basis::hashes && !std::ranges::includes(m_damaged, matching))
        for (const NodeId node : matching) m_damaged.erase(node);
}

// The same fault looks different when fewer nodes respond, or when the other basis shows it. That is no news.
bool StoreFindings::isKnown(const StoreComparison& difference) const {
    return std::ranges::any_of(m_differences, [&difference](const StoreComparison& known) {
        std::set<NodeId> suspects = known.suspects();
        if (difference.hasMajority) {
            const std::set<NodeId> compared = difference.nodes();
            std::erase_if(suspects, [&compared](NodeId node) { return !compared.contains(node); });
            return known.hasMajority && suspects == difference.suspects();
        }
        const auto hasOtherNode = [&suspects](const StoreComparison::Group& group) {
            return std::ranges::any_of(group.nodes, [&suspects](NodeId node) { return !suspects.contains(node); });
        };
        return std::ranges::count_if(difference.groups, hasOtherNode) <= 1;
    });
}

void StoreFindings::keepOnly(const std::function<bool(NodeId)>& isMember) {
    const auto hasLeft = [&isMember](NodeId node) { return !isMember(node); };
    std::erase_if(m_damaged, hasLeft);
    for (StoreComparison& difference : m_differences) {
        for (StoreComparison::Group& group : difference.groups) std::erase_if(group.nodes, hasLeft);
        if (difference.groups.front().nodes.empty()) difference.hasMajority = false;
        std::erase_if(difference.groups, [](const StoreComparison::Group& group) { return group.nodes.empty(); });
    }
    std::erase_if(m_differences, [](const StoreComparison& difference) { return !difference.differs(); });
}

std::vector<Alarm> currentAlarms(const ClusterState& state) {
    const auto rank = [](const NodeState& node) { return std::pair(node.log.appliedIndex, node.known); };
    const NodeState* newest = nullptr;
    for (const auto& [id, node] : state.nodes)
        if (!node.left && (newest == nullptr || rank(node) > rank(*newest))) newest = &node;
    return newest == nullptr ? std::vector<Alarm>() : newest->alarms;
}

}  // namespace raftarium::observe
