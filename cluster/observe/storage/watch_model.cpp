// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/watch_model.h"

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

}  // namespace raftarium::observe
