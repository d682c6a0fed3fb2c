// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A watcher that is in no group misses events, and one that is in two gets them twice. WatchHub::audit() checks both.
#include "cluster/common/base/audit.h"
#include "cluster/server/mvcc/watch/watch_hub.h"

#include <algorithm>
#include <utility>

namespace raftarium::mvcc {

base::Result<std::size_t> WatchHub::audit() const {
    // The groups may hold dangling pointers, so only the streams' own watchers are dereferenced.
    std::vector<std::pair<const Watcher*, WatcherGroup>> expected, actual;
    for (const Watcher* watcher : m_synced.all()) actual.emplace_back(watcher, WatcherGroup::synced);
    for (const auto& [position, watcher] : m_unsynced) actual.emplace_back(watcher, WatcherGroup::unsynced);
    for (const auto& [streamId, stream] : m_streams) {
        const auto broken = [id = streamId](const char* problem) {
            return base::brokenInvariant("watch stream " + std::to_string(id) + ": " + problem);
        };
        for (const auto& [serial, watcher] : stream->victims) actual.emplace_back(watcher, WatcherGroup::victim);
        std::size_t behind = 0;
        for (const auto& [id, watcher] : stream->watchers) {
            expected.emplace_back(watcher.get(), watcher->group);
            if (watcher->group != WatcherGroup::synced) ++behind;
            if (watcher->group == WatcherGroup::unsynced &&
                !m_unsynced.contains({watcher->nextRevision, watcher->serial}))
                return broken("an unsynced watcher is not listed under its next revision");
        }
        if (behind != stream->behind) return broken("the count of unsynced and victim watchers is wrong");
        if (!stream->victims.empty() && !m_withVictims.contains(streamId))
            return broken("its victims would never be retried");
    }
    std::ranges::sort(expected);
    std::ranges::sort(actual);
    if (expected != actual) return base::brokenInvariant("a watcher is not in exactly its own group");
    return expected.size();
}

}  // namespace raftarium::mvcc
