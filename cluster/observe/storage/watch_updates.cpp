// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/watch_updates.h"

#include "cluster/common/telemetry/app_watch.h"

#include <algorithm>

namespace raftarium::observe {

void reduceWatchModel(NodeState& node, const Event& event) {
    CopyOnWrite<WatchModel>& model = node.storage.watch;
    if (const auto* change = std::get_if<KeyChanged>(&event.kind)) {
        watch_updates::addChange(model.edit(), *change, event.atNs);
    } else if (const auto* delivered = std::get_if<WatchDelivered>(&event.kind)) {
        watch_updates::addDelivery(node, *delivered, event.atNs);
    } else if (const auto* moved = std::get_if<WatcherMoved>(&event.kind)) {
        if (!isInternalWatch(moved->watcher.id)) watch_updates::moveWatcher(model.edit(), *moved, event.atNs);
    } else if (const auto* advanced = std::get_if<WatcherAdvanced>(&event.kind)) {
        watch_updates::advanceWatcher(node, *advanced, event.atNs);
    } else if (const auto* queue = std::get_if<WatchQueue>(&event.kind)) {
        watch_updates::setQueue(node, *queue);
    } else if (const auto* compacted = std::get_if<Compacted>(&event.kind)) {
        if (!compacted->finished) model.edit().compactedNs = event.atNs;
    } else if (std::holds_alternative<Lost>(event.kind)) {
        model.edit().lossyThrough = node.revision;
        for (TrackedWatcher& each : model.edit().tracked) each.countIsExact = false;
    } else if (const auto* full = std::get_if<Shared<FullState>>(&event.kind)) {
        watch_updates::restoreChanges(model.edit(), **full);
        watch_updates::restoreWatchers(node, **full);
        model.edit().incarnation = (*full)->incarnation;
    } else if (const auto* process = std::get_if<ProcessChanged>(&event.kind)) {
        const bool down = process->state == ProcessState::stopped || process->state == ProcessState::starting;
        if (!down || (model->tracked.empty() && model->names->empty())) return;
        model.edit().tracked.clear();
        model.edit().names.reset();
    }
}

// The store model adds the recent changes, because it keeps more of them.
void addWatchModel(const NodeState& node, FullState& full) {
    for (const TrackedWatcher& each : node.storage.watch->tracked) {
        if (each.queue && std::ranges::find(full.watchQueues, *each.queue) == full.watchQueues.end())
            full.watchQueues.push_back(*each.queue);
    }
}

}  // namespace raftarium::observe
