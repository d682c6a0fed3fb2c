// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/client_watchers.h"

#include "cluster/common/telemetry/app_watch.h"

#include <algorithm>

namespace raftarium::observe {

const Watcher* watcherOf(const ClusterState& state, const ClientStatus& client) {
    constexpr int kMaxWatchersVisited = 2000;  // this runs for every frame
    const auto hasKeys = [&client](const auto& other) {
        return other.key == client.operation.key && other.rangeEnd == client.operation.rangeEnd;
    };
    const auto isEqualWatch = [&](const ClientStatus& other) {
        return other.verb == ClientVerb::watch && other.phase == ClientPhase::answered && other.node == client.node &&
               hasKeys(other.operation);
    };
    const NodeState* node = state.node(client.node);
    if (node == nullptr || !node->known || !isEqualWatch(client)) return nullptr;
    auto earlier = std::count_if(state.clients.begin(), state.clients.end(), [&](const ClientStatus& other) {
        return isEqualWatch(other) && other.sentNs < client.sentNs;
    });
    int visited = 0;
    for (const auto& [id, watcher] : node->watchers) {
        if (++visited > kMaxWatchersVisited) break;
        if (!isAppWatch(watcher.id) && hasKeys(watcher) && earlier-- == 0) return &watcher;
    }
    return nullptr;
}

}  // namespace raftarium::observe
