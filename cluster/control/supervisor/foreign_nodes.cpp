// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/foreign_nodes.h"

#include "cluster/control/join/foreign_members.h"

#include <algorithm>

namespace raftarium::control {
namespace {

// The supervisor only needs to know who is reachable. A feed polls for the stage itself.
constexpr std::chrono::milliseconds kSupervisorPollInterval{1000};

void noteForeign(NodeTable& table, const std::vector<RemoteMember>& members) {
    const std::vector<NodeSpec> before = table.spec().nodes;
    const std::vector<NodeSpec> now = nodesWithMembers(before, members);
    // If the spec cannot be written, the next poll retries.
    if (!std::ranges::equal(now, before, isSameMember))
        (void)table.changeSpec([&](ClusterSpec& spec) { spec.nodes = now; });
    for (const RemoteMember& member : members)
        if (member.reachability != Reachability::pending)
            table.heard(member.info.id, member.reachability == Reachability::responding, member.problem);
}

}  // namespace

std::unique_ptr<MemberMonitor::Subscription> watchForeign(NodeTable& table) {
    const ClusterSpec spec = table.spec();
    if (!spec.joined) return nullptr;
    return std::make_unique<MemberMonitor::Subscription>(
        MemberMonitor::ofJoined(spec, kSupervisorPollInterval),
        [&table](const std::vector<RemoteMember>& members) { noteForeign(table, members); });
}

}  // namespace raftarium::control
