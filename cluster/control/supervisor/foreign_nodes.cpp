// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/foreign_nodes.h"

#include <algorithm>
#include <utility>

namespace raftarium::control {
namespace {

bool sameNodes(const std::vector<NodeSpec>& a, const std::vector<NodeSpec>& b) {
    return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const NodeSpec& one, const NodeSpec& other) {
        return one.id == other.id && one.name == other.name && one.peerUrls == other.peerUrls &&
               one.clientUrls == other.clientUrls;
    });
}

// Returns our nodes, then the remote members. Known members keep their positions, and new ones are appended.
std::vector<NodeSpec> nodesWith(const std::vector<client::MemberInfo>& members, const std::vector<NodeSpec>& before) {
    std::vector<NodeSpec> nodes = before;
    std::erase_if(nodes, [](const NodeSpec& node) { return node.isForeign(); });
    std::vector<NodeSpec> others = foreignNodes(members, nodes);
    const auto place = [&](const NodeSpec& other) {
        return std::find_if(before.begin(), before.end(), [&](const NodeSpec& node) { return node.id == other.id; });
    };
    std::stable_sort(others.begin(), others.end(),
                     [&](const NodeSpec& a, const NodeSpec& b) { return place(a) < place(b); });
    for (NodeSpec& other : others)
        if (nodes.size() < kNodesMax) nodes.push_back(std::move(other));  // the app cannot show more
    return nodes;
}

}  // namespace

void noteForeign(NodeTable& table, const ForeignMembers& seen) {
    const std::vector<NodeSpec> before = table.spec().nodes;
    if (!seen.members.empty()) {
        const std::vector<NodeSpec> now = nodesWith(seen.members, before);
        // If the spec cannot be written, the next poll retries.
        if (!sameNodes(now, before)) (void)table.changeSpec([&](ClusterSpec& spec) { spec.nodes = now; });
    }
    for (const NodeSpec& node : table.spec().nodes) {
        if (!node.isForeign()) continue;
        const base::Text why = node.clientUrls.empty()
                                   ? base::Text{RAFTARIUM_TEXT("Control", "has not started yet"), {}}
                                   : base::Text{RAFTARIUM_TEXT("Control", "not responding at {0}"), {node.clientUrl()}};
        table.heard(node.id, seen.answering.contains(node.id), why);
    }
}

std::unique_ptr<ForeignWatch> watchForeign(NodeTable& table, const NodeAccess& access) {
    const ClusterSpec spec = table.spec();
    if (!spec.joined) return nullptr;
    std::vector<NodeSpec> others = spec.nodes;
    std::erase_if(others, [](const NodeSpec& node) { return !node.isForeign(); });
    return std::make_unique<ForeignWatch>(std::move(others), spec.credentials(), access.etcd,
                                          [&table](const ForeignMembers& seen) { noteForeign(table, seen); });
}

}  // namespace raftarium::control
