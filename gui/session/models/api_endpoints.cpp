// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/api_endpoints.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

bool isServing(const Roster::Endpoint& member, const observe::ClusterState& live) {
    const observe::NodeState* node = live.node(member.id);
    return node == nullptr || node->process == observe::ProcessState::running;
}

// A member that is partitioned from the leader keeps responding, but with keys that get older and older.
bool isLeftBehind(const observe::NodeState& node, const observe::ClusterState& live) {
    return node.has(observe::Facet::role) && node.leader == 0 && live.leader != 0 && node.revision < live.revision;
}

QStringList remoteApiEndpoints(const std::vector<Roster::Endpoint>& members, const observe::ClusterState& live,
                               const QStringList& inUse) {
    QStringList preferred, fallback;
    for (const Roster::Endpoint& member : members) {
        // The only local node is our own learner.
        if (member.can().localProcess || member.address.isEmpty() || !isServing(member, live)) continue;
        const observe::NodeState* node = live.node(member.id);
        // A learner serves only serializable reads.
        const bool limited = node != nullptr && (node->role == observe::Role::learner || isLeftBehind(*node, live));
        (limited ? fallback : preferred).append(member.address);
    }
    const auto rank = [&](const QString& address) {
        return inUse.contains(address) ? inUse.indexOf(address) : inUse.size();
    };
    const auto byRank = [&](const QString& a, const QString& b) { return rank(a) < rank(b); };
    std::stable_sort(preferred.begin(), preferred.end(), byRank);
    std::stable_sort(fallback.begin(), fallback.end(), byRank);
    QStringList all = preferred + fallback;
    // The order of the others does not matter while the first endpoint serves the requests.
    const bool unchanged = all.value(0) == inUse.value(0) && std::ranges::is_permutation(all, inUse);
    return unchanged ? inUse : all;
}

}  // namespace

QStringList apiEndpoints(const std::vector<Roster::Endpoint>& members, const observe::ClusterState& live,
                         const QStringList& inUse) {
    if (std::ranges::any_of(members, [](const auto& member) { return !member.can().localProcess; }))
        return remoteApiEndpoints(members, live, inUse);
    QStringList running;
    for (const Roster::Endpoint& member : members)
        if (isServing(member, live)) running.insert(member.id == live.leader ? 0 : running.size(), member.address);
    return running;
}

}  // namespace raftarium::gui
