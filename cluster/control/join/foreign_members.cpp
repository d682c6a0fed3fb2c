// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/join/foreign_members.h"

#include "cluster/common/base/coding.h"
#include "cluster/control/spec/spec_file.h"

#include <algorithm>
#include <set>
#include <utility>

namespace raftarium::control {
namespace {

constexpr std::size_t kNameMax = 40;

}  // namespace

std::vector<NodeSpec> foreignNodes(const std::vector<client::MemberInfo>& members, const std::vector<NodeSpec>& ours) {
    std::set<std::string> names;
    for (const NodeSpec& node : ours) names.insert(node.name);
    std::vector<NodeSpec> nodes;
    for (const client::MemberInfo& member : members) {
        if (std::any_of(ours.begin(), ours.end(), [&](const NodeSpec& node) { return node.id == member.id; })) continue;
        NodeSpec node;
        node.engine = EngineKind::foreign;
        node.id = member.id;
        node.peerUrls = member.peerUrls;
        node.clientUrls = member.clientUrls;
        node.name = member.name;
        if (!isPlainName(node.name, kNameMax) || names.contains(node.name))
            node.name = "member-" + base::hexId(member.id);
        names.insert(node.name);
        nodes.push_back(std::move(node));
    }
    return nodes;
}

std::vector<NodeSpec> nodesWithMembers(const std::vector<NodeSpec>& before, const std::vector<RemoteMember>& members) {
    const auto position = [&](std::uint64_t id) { return std::ranges::find(before, id, &NodeSpec::id); };
    std::vector<client::MemberInfo> infos;
    for (const RemoteMember& member : members) {
        client::MemberInfo& info = infos.emplace_back(member.info);
        info.clientUrls.clear();
        if (!member.url.empty()) info.clientUrls = {member.url};
        const auto known = position(info.id);
        if (member.reachability == Reachability::pending && known != before.end()) info.clientUrls = known->clientUrls;
    }
    // If there are too many new members, those that respond come first.
    std::ranges::stable_sort(infos, {}, [&](const client::MemberInfo& info) {
        return std::pair(position(info.id), position(info.id) == before.end() && info.clientUrls.empty());
    });
    std::vector<NodeSpec> nodes = before;
    std::erase_if(nodes, [](const NodeSpec& node) { return node.isForeign(); });
    for (NodeSpec& other : foreignNodes(infos, nodes))
        if (nodes.size() < kNodesMax) nodes.push_back(std::move(other));  // the app cannot show more
    return nodes;
}

bool isSameMember(const NodeSpec& a, const NodeSpec& b) {
    return a.id == b.id && a.name == b.name && a.peerUrls == b.peerUrls && a.clientUrls == b.clientUrls;
}

base::Text remarkOn(const RemoteMember& member) {
    if (member.reachability == Reachability::pending) return {RAFTARIUM_TEXT("Connect", "has not responded yet"), {}};
    if (member.reachability == Reachability::unreachable || member.sample.status) return member.problem;
    return {RAFTARIUM_TEXT("Connect", "this user may not request its status, so its role and indexes are unknown"), {}};
}

}  // namespace raftarium::control
