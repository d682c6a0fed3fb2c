// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file decides which watchers get a lane, and which step of its recent moves each lane shows.
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/observe/store_events.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/watch/watch_scene.h"

#include <tuple>

namespace raftarium::gui::watchview {
namespace {

constexpr int kStepHoldMs = 600, kStepSlideMs = 400;
constexpr observe::TimeNs kCanceledVisibleNs = 60'000'000'000;

Group groupOf(observe::WatcherGroup group) {
    if (group == observe::WatcherGroup::synced) return kSynced;
    if (group == observe::WatcherGroup::unsynced) return kUnsynced;
    return group == observe::WatcherGroup::victim ? kVictim : kCanceled;
}

// Each step starts when it happened, or once the step before it has been on screen for kStepHoldMs.
void replaySteps(const ViewInput& input, Lane& lane) {
    const std::vector<observe::WatcherStep>& steps = *lane.tracked->steps;
    const auto holdNs = static_cast<observe::TimeNs>(kStepHoldMs * 1e6 * input.speed);
    observe::TimeNs startNs = steps.empty() ? 0 : steps.front().atNs;
    for (std::size_t i = 1; i < steps.size(); ++i) {
        const observe::TimeNs nextStartNs = std::max(steps[i].atNs, startNs + holdNs);
        if (animationProgress(input, startNs, kStepHoldMs) < 1 && nextStartNs > input.now) {
            lane.replaying = true;
            lane.group = groupOf(steps[i - 1].group);
            lane.cursor = steps[i - 1].nextRevision;
            break;
        }
        startNs = nextStartNs;
        lane.previousGroup = groupOf(steps[i - 1].group);
        lane.previousCursor = steps[i - 1].nextRevision;
        lane.stepProgress = animationProgress(input, startNs, kStepSlideMs);
    }
}

Lane makeLane(const ViewInput& input, const Scene& scene, const observe::Watcher& watcher,
              const observe::WatcherName& name, const observe::TrackedWatcher& tracked) {
    Lane lane;
    lane.watcher = &watcher;
    lane.tracked = &tracked;
    lane.name = name;
    lane.group = groupOf(watcher.group);
    lane.cursor = watcher.nextRevision;
    replaySteps(input, lane);
    if (lane.group == kSynced) lane.cursor = std::max(lane.cursor, scene.head + 1);
    if (lane.previousGroup == kSynced) lane.previousCursor = lane.cursor;
    if (lane.stepProgress >= 1) {
        lane.previousGroup = lane.group;
        lane.previousCursor = lane.cursor;
    }
    return lane;
}

bool coversNamedKey(const ViewInput& input, const observe::Watcher& watcher) {
    return std::ranges::any_of(input.options.keys, [&](const auto& key) { return observe::isWatched(watcher, key); });
}

// Returns the tracked watchers and a few others, and counts all of them.
std::vector<Lane> laneCandidates(const ViewInput& input, Scene& scene, std::size_t limit) {
    static const observe::TrackedWatcher kUntracked;
    const observe::WatchModel& model = *scene.node->storage.watch;
    std::vector<Lane> lanes;
    std::size_t named = 0;
    for (const auto& [key, watcher] : scene.node->watchers) {
        if (telemetry::isInternalWatch(watcher.id) || watcher.group == observe::WatcherGroup::none) continue;
        const bool isEarly = scene.groups[groupOf(watcher.group)].count++ < limit;
        if (!isEarly && (named >= limit || !coversNamedKey(input, watcher))) continue;
        if (!isEarly) ++named;
        const observe::WatcherName* name = model.findName(watcher.stream, watcher.id);
        if (name && !model.findTracked(watcher.stream, watcher.id))
            lanes.push_back(makeLane(input, scene, watcher, *name, kUntracked));
    }
    for (const observe::TrackedWatcher& tracked : model.tracked) {
        const auto found = scene.node->watchers.find({tracked.name.stream, tracked.name.id});
        if (tracked.isCanceled()) {
            if (!input.options.names("compaction") && input.now - tracked.activeNs > kCanceledVisibleNs) continue;
            lanes.push_back(makeLane(input, scene, *tracked.canceled, tracked.name, tracked));
        } else if (found != scene.node->watchers.end() && found->second.group != observe::WatcherGroup::none) {
            lanes.push_back(makeLane(input, scene, found->second, tracked.name, tracked));
            --scene.groups[groupOf(found->second.group)].count;
        } else {
            continue;
        }
        ++scene.groups[lanes.back().group].count;
    }
    return lanes;
}

void chooseGroups(const ViewOptions& options, Scene& scene) {
    const std::array named{options.names("synced"), options.names("unsynced"), options.names("victim"), false};
    const bool showsAll = options.layers.empty() || !scene.showsGroups;
    // An empty group would give away the answer to an open question.
    const bool showsEmpty = scene.request.empty();
    for (const Group group : kGroups)
        scene.groups[group].visible =
            scene.groups[group].count > 0 ? named[group] || showsAll : named[group] && showsEmpty;
    scene.groups[kCanceled].visible =
        scene.groups[kCanceled].count > 0 && (options.layers.empty() || options.names("compaction"));
}

}  // namespace

void chooseLanes(const ViewInput& input, Scene& scene) {
    const std::size_t limit = scene.lanesUnfolded ? observe::WatchModel::kMaxTracked : 6;
    std::vector<Lane> lanes = laneCandidates(input, scene, limit);
    chooseGroups(input.options, scene);
    // A lane that is passing through a hidden group on its way to a visible one makes that group visible meanwhile.
    for (const Lane& lane : lanes)
        if (lane.replaying && scene.groups[groupOf(lane.watcher->group)].visible)
            scene.groups[lane.group].visible = true;
    std::erase_if(lanes, [&](const Lane& lane) { return !scene.groups[lane.group].visible; });

    const auto importance = [&](const Lane* lane) {
        const bool isTracked = lane->tracked->name.number != 0;
        return std::tuple(scene.accents(lane->group), coversNamedKey(input, *lane->watcher), isTracked,
                          scene.isBusy() ? 0 : lane->tracked->activeNs, ~lane->name.number);
    };
    std::vector<Lane*> order;
    for (Lane& lane : lanes) order.push_back(&lane);
    std::ranges::sort(order, [&](const Lane* a, const Lane* b) { return importance(a) > importance(b); });
    // Every group gets one lane before any group gets a second.
    std::array<bool, kGroups.size()> hasLane{};
    std::vector<Lane*> rest;
    for (Lane* lane : order) {
        if (std::exchange(hasLane[lane->group], true))
            rest.push_back(lane);
        else
            scene.lanes.push_back(*lane);
    }
    for (const Lane* lane : rest)
        if (scene.lanes.size() < limit) scene.lanes.push_back(*lane);
}

}  // namespace raftarium::gui::watchview
