// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/link_faults.h"

#include <algorithm>
#include <numeric>

namespace raftarium::observe {

namespace {

void addEnd(LinkFaults& sum, const LinkFaults& end) {
    sum.cut = sum.cut || end.cut;
    sum.hold = sum.hold || end.hold;
    sum.delayNs = std::max(sum.delayNs, end.delayNs);
    sum.jitterNs = std::max(sum.jitterNs, end.jitterNs);
    sum.dropShare = std::max(sum.dropShare, end.dropShare);
    sum.duplicateShare = std::max(sum.duplicateShare, end.duplicateShare);
}

}  // namespace

LinkFaults faultsOf(const ClusterState& state, NodeId from, NodeId to) {
    LinkFaults sum{.from = from, .to = to};
    const auto add = [&sum](const std::map<NodeId, LinkFaults>& faults, NodeId peer) {
        if (const auto found = faults.find(peer); found != faults.end()) addEnd(sum, found->second);
    };
    if (const NodeState* sender = state.node(from)) add(sender->faults, to);
    if (const NodeState* receiver = state.node(to)) add(receiver->inboundFaults, from);
    return sum;
}

Links linksOf(const ClusterState& state) {
    Links links;
    for (const auto& [id, node] : state.nodes)
        for (const auto* faults : {&node.inboundFaults, &node.faults})
            for (const auto& [peer, link] : *faults) {
                if (link.none()) continue;
                LinkFaults& sum = links[{link.from, link.to}];
                sum.from = link.from;
                sum.to = link.to;
                addEnd(sum, link);
            }
    return links;
}

std::vector<std::vector<std::size_t>> groupsOf(const ClusterState& state, std::span<const NodeId> ids) {
    std::vector<std::size_t> group(ids.size());
    std::iota(group.begin(), group.end(), std::size_t{0});
    const auto isSilent = [&](std::size_t place) {
        const NodeState* node = state.node(ids[place]);
        return node == nullptr || node->process != ProcessState::running;
    };
    const auto hasRunningNode = [&](std::size_t place) {
        for (std::size_t other = 0; other < ids.size(); ++other)
            if (group[other] == group[place] && !isSilent(other)) return true;
        return false;
    };
    // Neither end reports the link between two nodes that are down, so that link must not join two sides.
    for (const bool unreported : {false, true})
        for (std::size_t a = 0; a < ids.size(); ++a)
            for (std::size_t b = a + 1; b < ids.size(); ++b) {
                if (unreported != (isSilent(a) && isSilent(b)) ||
                    (unreported && hasRunningNode(a) && hasRunningNode(b)))
                    continue;
                if (isCut(state, ids[a], ids[b]) && isCut(state, ids[b], ids[a])) continue;
                const std::size_t from = group[b], to = group[a];
                std::replace(group.begin(), group.end(), from, to);
            }
    std::map<std::size_t, std::vector<std::size_t>> byName;
    for (std::size_t i = 0; i < ids.size(); ++i) byName[group[i]].push_back(i);
    std::vector<std::vector<std::size_t>> groups;
    for (auto& [name, members] : byName) groups.push_back(std::move(members));
    return groups;
}

}  // namespace raftarium::observe
