// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file keeps the newest changes of the revision stream, and measures how fast they arrive.
#include "cluster/observe/storage/watch_updates.h"

#include <algorithm>

namespace raftarium::observe::watch_updates {
namespace {

constexpr TimeNs kRateSamplePeriodNs = 500'000'000;

void sampleRate(WatchModel& model, const RevisionSample& now) {
    auto& [older, newer] = model.rateSamples;
    const bool continues = !model.changes.empty() && model.changes.back().atNs != 0 &&
                           now.atNs - model.changes.back().atNs < kRateSamplePeriodNs;
    if (!continues) {
        older = newer = now;
    } else if (now.atNs - newer.atNs >= kRateSamplePeriodNs) {
        older = newer;
        newer = now;
    }
}

}  // namespace

void addChange(WatchModel& model, const KeyChanged& change, TimeNs atNs) {
    auto& changes = model.changes;
    // A node that replays its log reports the same revisions again.
    while (!changes.empty() && std::pair(changes.back().main, changes.back().sub) >= std::pair(change.main, change.sub))
        changes.pop_back();
    sampleRate(model, {atNs, change.main});
    constexpr std::size_t kPerRevision = WatchModel::kMaxChangesPerRevision;
    if (changes.size() >= kPerRevision && changes[changes.size() - kPerRevision].main == change.main)
        changes.pop_back();
    if (changes.size() >= WatchModel::kMaxChanges) changes.erase(changes.begin());
    changes.push_back({change.main, change.sub, change.key, change.value, change.valueSize, change.deleted, atNs});
}

void restoreChanges(WatchModel& model, const FullState& full) {
    if (full.incarnation != model.incarnation) model.changes.clear();
    std::erase_if(model.changes, [&](const StreamChange& change) { return change.main > full.revision; });
    model.lossyThrough = std::min(model.lossyThrough, full.revision);
    const bool isCurrent = !model.changes.empty() && model.changes.back().main == full.revision;
    if (isCurrent || !full.recentChanges) return;
    model.changes.clear();
    for (const KeyChanged& change : full.recentChanges->changes) addChange(model, change, 0);
    model.lossyThrough = std::max<std::int64_t>(full.recentChanges->completeFrom, 1) - 1;
}

}  // namespace raftarium::observe::watch_updates
