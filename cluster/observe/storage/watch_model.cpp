// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/watch_model.h"

#include "cluster/observe/storage/watch_updates.h"
#include "cluster/telemetry/app_watch.h"

#include <algorithm>
#include <tuple>

namespace raftarium::observe {

bool TrackedWatcher::wasSent(std::int64_t revision) const {
    const std::uint64_t age = static_cast<std::uint64_t>(lastBatch.lastRevision) - static_cast<std::uint64_t>(revision);
    return age < 64 && ((sentMask >> age) & 1) != 0;
}

bool operator==(const TrackedWatcher& a, const TrackedWatcher& b) {
    const auto fields = [](const TrackedWatcher& w) {
        return std::tie(w.name, w.activeNs, *w.steps, *w.canceled, w.lastBatch, w.firstSentRevision, w.sentMask,
                        w.sentEvents, w.countIsExact, w.queue);
    };
    return fields(a) == fields(b);
}

bool operator==(const WatchModel& a, const WatchModel& b) {
    const auto fields = [](const WatchModel& m) {
        return std::tie(m.changes, m.lossyThrough, m.rateSamples, *m.names, m.tracked, m.watchersNamed, m.clientsNamed,
                        m.incarnation, m.compactedNs);
    };
    return fields(a) == fields(b);
}

const WatcherName* WatchModel::findName(std::uint64_t stream, std::int64_t id) const {
    const auto found = std::partition_point(names->begin(), names->end(), [&](const WatcherName& name) {
        return std::pair(name.stream, name.id) < std::pair(stream, id);
    });
    return found != names->end() && found->stream == stream && found->id == id ? &*found : nullptr;
}

const TrackedWatcher* WatchModel::findTracked(std::uint64_t stream, std::int64_t id) const {
    for (const TrackedWatcher& each : tracked)
        if (each.name.stream == stream && each.name.id == id) return &each;
    return nullptr;
}

double WatchModel::revisionsPerSecond() const {
    if (changes.empty()) return 0;
    const double revisions = static_cast<double>(changes.back().main) - static_cast<double>(rateSamples[0].revision);
    const TimeNs elapsedNs = changes.back().atNs - rateSamples[0].atNs;
    return revisions < 5 || elapsedNs <= 0 ? 0 : revisions * 1e9 / static_cast<double>(elapsedNs);
}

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
