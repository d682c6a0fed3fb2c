// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/watcher_recovery.h"

#include "cluster/common/telemetry/app_watch.h"

namespace raftarium::exercise {
namespace {

// A client may also recover by watching the same keys again, starting no later than the first event it was not sent.
bool resumesWatch(const observe::Watcher& watcher, const observe::Watcher& victim) {
    const std::int64_t firstUnsent = victim.held.events > 0 ? victim.held.firstRevision : victim.nextRevision;
    return watcher.key == victim.key && watcher.rangeEnd == victim.rangeEnd && watcher.startRevision > 0 &&
           watcher.startRevision <= firstUnsent;
}

}  // namespace

void WatcherRecovery::add(const observe::Event& event, const observe::ClusterState& after) {
    const auto* const moved = std::get_if<observe::WatcherMoved>(&event.kind);
    const observe::NodeState* const node = after.node(event.node);
    if (moved == nullptr || node == nullptr || telemetry::isInternalWatch(moved->watcher.id)) return;
    const auto found = node->watchers.find({moved->watcher.stream, moved->watcher.id});
    if (found == node->watchers.end()) return;
    const observe::Watcher& watcher = found->second;  // unlike the event, this always has the keys
    const WatcherId id{node->id, node->incarnation, watcher.stream, watcher.id};
    if (watcher.group == observe::WatcherGroup::victim) m_victims.try_emplace(id, watcher);
    if (watcher.group != observe::WatcherGroup::synced) return;
    m_count += static_cast<std::int64_t>(std::erase_if(
        m_victims, [&](const auto& victim) { return victim.first == id || resumesWatch(watcher, victim.second); }));
}

}  // namespace raftarium::exercise
