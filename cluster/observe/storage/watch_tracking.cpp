// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file names watchers, chooses the ones to track in detail, and records their moves and deliveries.
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/observe/storage/watch_updates.h"
#include "cluster/observe/store_events.h"

#include <algorithm>

namespace raftarium::observe::watch_updates {
namespace {

// A delivery takes over the slot of a watcher only if that one has been idle this long, so busy lanes stay in place.
constexpr TimeNs kIdleWatcherNs = 5'000'000'000;
constexpr std::ptrdiff_t kMaxCanceledWatchers = 2;

auto isWatcher(std::uint64_t stream, std::int64_t id) {
    return [=](const TrackedWatcher& each) { return each.name.stream == stream && each.name.id == id; };
}

WatcherName nameWatcher(WatchModel& model, std::uint64_t stream, std::int64_t id) {
    if (const WatcherName* known = model.findName(stream, id)) return *known;
    auto& names = model.names.edit();
    const auto at = std::partition_point(names.begin(), names.end(), [&](const WatcherName& name) {
        return std::pair(name.stream, name.id) < std::pair(stream, id);
    });
    WatcherName name{stream, id, ++model.watchersNamed, 0};
    if (at != names.end() && at->stream == stream) name.client = at->client;
    if (at != names.begin() && std::prev(at)->stream == stream) name.client = std::prev(at)->client;
    for (const TrackedWatcher& each : model.tracked)
        if (each.name.stream == stream) name.client = each.name.client;
    if (name.client == 0) name.client = ++model.clientsNamed;
    names.insert(at, name);
    return name;
}

// Synced watchers give up their slots first, starting with the one that has been idle the longest.
std::pair<bool, TimeNs> trackingPriority(const TrackedWatcher& watcher) {
    return {!watcher.steps->empty() && watcher.steps->back().group != WatcherGroup::synced, watcher.activeNs};
}

auto leastImportant(const WatchModel& model) {
    return std::min_element(model.tracked.begin(), model.tracked.end(),
                            [](const auto& a, const auto& b) { return trackingPriority(a) < trackingPriority(b); });
}

TrackedWatcher& trackWatcher(WatchModel& model, std::uint64_t stream, std::int64_t id) {
    auto& tracked = model.tracked;
    if (const auto found = std::ranges::find_if(tracked, isWatcher(stream, id)); found != tracked.end()) return *found;
    TrackedWatcher added;
    added.name = nameWatcher(model, stream, id);
    for (const TrackedWatcher& each : tracked)
        if (each.name.stream == stream && each.queue) added.queue = each.queue;
    if (tracked.size() >= WatchModel::kMaxTracked) tracked.erase(leastImportant(model));
    return tracked.emplace_back(std::move(added));
}

void addWatcherStep(TrackedWatcher& watcher, const WatcherStep& step) {
    auto& steps = watcher.steps.edit();
    if (!steps.empty() && steps.back().provisional && !step.provisional) steps.pop_back();
    if (steps.size() >= WatchModel::kMaxSteps) steps.erase(steps.begin());
    steps.push_back(step);
    watcher.activeNs = step.atNs;
}

std::array<StreamChange, 2> changesOfBatch(const WatchModel& model, const Watcher& watcher,
                                           const WatchDelivered& batch) {
    std::array<StreamChange, 2> found{};
    if (batch.events > found.size()) return found;
    std::size_t count = 0;
    for (const StreamChange& change : model.changes) {
        if (change.main < batch.firstRevision || change.main > batch.lastRevision) continue;
        if (!isWatched(watcher, std::string(change.key.view()))) continue;
        if (count < found.size()) found[count] = change;
        ++count;
    }
    return count == batch.events ? found : std::array<StreamChange, 2>{};
}

void markSent(TrackedWatcher& watcher, const WatchDelivered& batch) {
    const auto distance = [](std::int64_t from, std::int64_t to) {
        return static_cast<std::uint64_t>(to) - static_cast<std::uint64_t>(from);
    };
    const std::uint64_t shift = distance(watcher.lastBatch.lastRevision, batch.lastRevision);
    const std::uint64_t span = distance(batch.firstRevision, batch.lastRevision);
    watcher.sentMask = shift < 64 ? watcher.sentMask << shift : 0;
    watcher.sentMask |= span < 63 ? (std::uint64_t{2} << span) - 1 : ~std::uint64_t{0};
    if (watcher.sentEvents == 0) watcher.firstSentRevision = batch.firstRevision;
    watcher.sentEvents += batch.events;
}

}  // namespace

void moveWatcher(WatchModel& model, const WatcherMoved& moved, TimeNs atNs) {
    const Watcher& watcher = moved.watcher;
    const auto isThisWatcher = isWatcher(watcher.stream, watcher.id);
    const bool leaves = watcher.group == WatcherGroup::none;
    const bool created = moved.cause == WatcherCause::created;
    if (!leaves || moved.cause == WatcherCause::revisionCompacted) {
        // A client may reuse the id of a canceled watch.
        std::erase_if(model.tracked, [&](const auto& each) { return isThisWatcher(each) && each.isCanceled(); });
        if (leaves && std::ranges::count_if(model.tracked, &TrackedWatcher::isCanceled) >= kMaxCanceledWatchers)
            model.tracked.erase(std::ranges::find_if(model.tracked, &TrackedWatcher::isCanceled));
        TrackedWatcher& tracked = trackWatcher(model, watcher.stream, watcher.id);
        if (created) tracked.countIsExact = true;
        addWatcherStep(tracked, {atNs, watcher.nextRevision, watcher.group});
        if (leaves) tracked.canceled.edit() = watcher;
    } else {
        std::erase_if(model.tracked, isThisWatcher);
    }
    if (leaves && model.findName(watcher.stream, watcher.id))
        std::erase_if(model.names.edit(),
                      [&](const WatcherName& name) { return name.stream == watcher.stream && name.id == watcher.id; });
}

void advanceWatcher(NodeState& node, const WatcherAdvanced& advanced, TimeNs atNs) {
    const auto found = node.watchers.find({advanced.stream, advanced.watcher});
    if (found == node.watchers.end() || !node.storage.watch->findTracked(advanced.stream, advanced.watcher)) return;
    if (found->second.group == WatcherGroup::none) return;
    addWatcherStep(trackWatcher(node.storage.watch.edit(), advanced.stream, advanced.watcher),
                   {atNs, advanced.nextRevision, found->second.group});
}

void addDelivery(NodeState& node, const WatchDelivered& delivered, TimeNs atNs) {
    if (delivered.events == 0 || isInternalWatch(delivered.watcher)) return;
    const WatchModel& before = *node.storage.watch;
    if (!before.findTracked(delivered.stream, delivered.watcher) && before.tracked.size() >= WatchModel::kMaxTracked) {
        const auto [behind, activeNs] = trackingPriority(*leastImportant(before));
        if (behind || atNs - activeNs < kIdleWatcherNs) return;
    }
    const auto found = node.watchers.find({delivered.stream, delivered.watcher});
    if (found == node.watchers.end()) return;
    const Watcher& watcher = found->second;
    WatchModel& model = node.storage.watch.edit();
    TrackedWatcher& tracked = trackWatcher(model, delivered.stream, delivered.watcher);
    markSent(tracked, delivered);
    tracked.lastBatch = {delivered.firstRevision,
                         delivered.lastRevision,
                         delivered.events,
                         watcher.group != WatcherGroup::synced,
                         atNs,
                         changesOfBatch(model, watcher, delivered)};
    tracked.activeNs = atNs;
    if (watcher.group == WatcherGroup::unsynced)
        addWatcherStep(tracked, {atNs, watcher.nextRevision, watcher.group, true});
}

void setQueue(NodeState& node, const WatchQueue& queue) {
    const auto isOnStream = [&](const TrackedWatcher& each) { return each.name.stream == queue.stream; };
    if (std::ranges::none_of(node.storage.watch->tracked, isOnStream)) return;
    for (TrackedWatcher& each : node.storage.watch.edit().tracked)
        if (isOnStream(each)) each.queue = queue;
}

void restoreWatchers(NodeState& node, const FullState& full) {
    WatchModel& model = node.storage.watch.edit();
    // Stream ids start over in a new process.
    const auto isGone = [&](const WatcherName& name) {
        return full.incarnation != model.incarnation || !node.watchers.contains({name.stream, name.id});
    };
    if (std::ranges::any_of(*model.names, isGone)) std::erase_if(model.names.edit(), isGone);
    std::erase_if(model.tracked, [&](const TrackedWatcher& each) {
        const bool staysCanceled = each.isCanceled() && full.incarnation == model.incarnation &&
                                   !node.watchers.contains({each.name.stream, each.name.id});
        return !staysCanceled && (each.isCanceled() || isGone(each.name));
    });
    for (TrackedWatcher& each : model.tracked) {
        each.countIsExact = false;
        each.queue.reset();
    }
    for (const auto& [key, watcher] : node.watchers) {
        if (isInternalWatch(watcher.id) || watcher.group == WatcherGroup::none) continue;
        nameWatcher(model, watcher.stream, watcher.id);
        const bool needsNoEviction =
            model.tracked.size() < WatchModel::kMaxTracked || model.findTracked(watcher.stream, watcher.id);
        if (!needsNoEviction && watcher.group == WatcherGroup::synced) continue;
        trackWatcher(model, watcher.stream, watcher.id).steps.edit() = {{0, watcher.nextRevision, watcher.group}};
    }
    for (const WatchQueue& queue : full.watchQueues) setQueue(node, queue);
}

}  // namespace raftarium::observe::watch_updates
