// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/watch/watch_scene.h"

#include "cluster/observe/store_events.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"

#include <QCoreApplication>

#include <cmath>
#include <set>

namespace raftarium::gui::watchview {
namespace {

constexpr std::size_t kMaxKeyColumns = 6;

std::vector<Label> revisionLines(const Revision& revision, std::size_t maxLines, qreal keyEm) {
    if (revision.changes.empty()) return {proseLabel(QCoreApplication::translate("WatchStage", "not recorded"))};
    const observe::StreamChange& last = revision.changes.back();
    if (last.sub == 0) return {shortKeyLabel(last.key.view(), keyEm), changeValueLabel(last, keyEm - 1.2)};
    const auto count = static_cast<std::size_t>(std::clamp<std::int64_t>(last.sub, 0, 1'000'000'000)) + 1;
    const bool allFit = count <= maxLines && revision.changes.size() >= count;
    const std::size_t listed = std::min(revision.changes.size(), allFit ? count : std::min(maxLines, count) - 1);
    std::vector<Label> lines;
    for (const observe::StreamChange& change : revision.changes.first(listed))
        lines.push_back(changeLabel(change, keyEm, 3));
    if (!allFit) lines.push_back(proseLabel(QCoreApplication::translate("WatchStage", "+%1 more").arg(count - listed)));
    return lines;
}

void addRevisions(Scene& scene) {
    const observe::WatchModel& model = *scene.node->storage.watch;
    const std::int64_t most = scene.revisionsUnfolded ? 10 : 5;
    for (std::int64_t main = std::max(scene.first, scene.head - most + 1); main <= scene.head; ++main) {
        const std::span found(std::ranges::lower_bound(model.changes, main, {}, &observe::StreamChange::main),
                              std::ranges::upper_bound(model.changes, main, {}, &observe::StreamChange::main));
        Revision& revision = scene.revisions.emplace_back();
        revision.main = main;
        revision.changes = found;
        revision.complete = !found.empty() && main > model.lossyThrough && found.back().sub == std::ssize(found) - 1;
        revision.number = numberLabel(main);
        revision.lines = revisionLines(revision, scene.accent == "stream" ? 3 : 2, scene.keyEm);
    }
}

void addTiming(const ViewInput& input, Scene& scene) {
    const observe::WatchModel& model = *scene.node->storage.watch;
    if (model.compactedNs != 0) scene.boundarySlide = animationProgress(input, model.compactedNs, 600);
    scene.moving = scene.boundarySlide < 1;
    if (model.changes.empty() || model.changes.back().atNs == 0) return;
    const observe::TimeNs changedNs = model.changes.back().atNs;
    const double rate = model.revisionsPerSecond();
    if (rate * input.speed > 5 && animationProgress(input, changedNs, 400) < 1) {
        // Two significant digits keep the number readable while it changes.
        const double unit = std::pow(10, std::max(0.0, std::floor(std::log10(rate)) - 1));
        const auto rounded = static_cast<std::int64_t>(std::min(1e15, std::round(rate / unit) * unit));
        scene.rate = proseLabel(QCoreApplication::translate("WatchStage", "%1 revisions/s").arg(rounded));
        scene.moving = true;
    } else if (model.changes.back().main == scene.head) {
        scene.appear = animationProgress(input, changedNs, kAppearMs);
        scene.drop = animationProgress(input, changedNs, kDropMs, kAppearMs);
        scene.moving = scene.moving || scene.drop < 1;
    }
}

void addKeyColumns(const ViewInput& input, Scene& scene) {
    if (!input.options.keys.empty())
        scene.litKeys = {input.options.keys.front()};
    else if (!scene.revisions.empty())
        for (const auto& change : scene.revisions.back().changes) scene.litKeys.emplace_back(change.key.view());
    const bool named = input.options.names("keys") || scene.accent == "keys";
    if (!named && (!input.options.layers.empty() || scene.isBusy() || input.size.width() < 1500)) return;
    std::set<std::string> keys(input.options.keys.begin(), input.options.keys.end());
    for (const Lane& lane : scene.lanes)
        if (lane.watcher->rangeEnd.empty()) keys.insert(lane.watcher->key);
    for (auto revision = scene.revisions.rbegin(); revision != scene.revisions.rend(); ++revision)
        for (const observe::StreamChange& change : revision->changes)
            if (keys.size() < kMaxKeyColumns - 2) keys.emplace(change.key.view());
    for (const Lane& lane : scene.lanes) {
        if (std::ranges::none_of(keys, [&](const auto& key) { return observe::isWatched(*lane.watcher, key); }))
            keys.insert(lane.watcher->key);
    }
    if (scene.lanes.empty() || keys.size() > kMaxKeyColumns || keys.size() < (named ? 1U : 2U)) return;
    scene.keys.assign(keys.begin(), keys.end());
    for (const std::string& key : keys) scene.keyLabels.push_back(shortKeyLabel(key, scene.keyEm));
}

void nameGroups(Scene& scene) {
    const auto name = [&](Group group, const QString& title, const QString& subtitle, const QString& explanation) {
        scene.groups[group].title = proseLabel(title);
        scene.groups[group].subtitle = proseLabel(subtitle);
        scene.groups[group].explanation = proseLabel(explanation);
    };
    name(kSynced, QCoreApplication::translate("WatchStage", "Synced"),
         QCoreApplication::translate("WatchStage", "up to date"),
         QCoreApplication::translate("WatchStage", "receives events as they happen"));
    name(kUnsynced, QCoreApplication::translate("WatchStage", "Unsynced"),
         QCoreApplication::translate("WatchStage", "catching up"),
         QCoreApplication::translate("WatchStage", "reads past events from the store"));
    name(kVictim, QCoreApplication::translate("WatchStage", "Victim"),
         QCoreApplication::translate("WatchStage", "client too slow"),
         QCoreApplication::translate("WatchStage", "is blocked because its client is too slow"));
    name(kCanceled, QCoreApplication::translate("WatchStage", "Canceled"),
         QCoreApplication::translate("WatchStage", "too far behind"),
         QCoreApplication::translate("WatchStage", "needed a revision that has been compacted"));
}

QString noticeText(const ViewInput& input, const Scene& scene) {
    if (isDown(scene.node))
        return QCoreApplication::translate("WatchStage", "This node is down, so its watchers are gone.");
    if (!scene.node->known)
        return QCoreApplication::translate("WatchStage", "This node is not reporting its watchers.");
    if (!scene.node->storage.watch->names->empty())
        return QCoreApplication::translate("WatchStage", "No watcher is in the groups shown here.");
    for (const auto& [id, other] : input.state->nodes)
        if (!other.storage.watch->names->empty())
            return QCoreApplication::translate("WatchStage", "No watchers here. Select another node.");
    return QCoreApplication::translate("WatchStage", "No client is watching this node yet.");
}

}  // namespace

const observe::StreamChange* Revision::match(const observe::Watcher& watcher) const {
    for (const observe::StreamChange& change : changes)
        if (observe::isWatched(watcher, std::string(change.key.view()))) return &change;
    return nullptr;
}

bool Scene::accents(Group group) const {
    constexpr std::array<std::string_view, kGroups.size()> kLayers{"synced", "unsynced", "victim", "compaction"};
    return accent == kLayers[group];
}

Scene buildScene(const ViewInput& input, const observe::NodeState& node, qreal keyEm) {
    const ViewOptions& options = input.options;
    const bool automatic = options.layers.empty();
    Scene scene;
    scene.node = &node;
    scene.accent = options.accent;
    // The upper limit leaves room for arithmetic on a damaged recording. Revision 1 is the empty store.
    scene.keyEm = keyEm;
    scene.head = std::clamp<std::int64_t>(node.revision, 1, std::int64_t{1} << 62);
    scene.first = std::clamp<std::int64_t>(node.compactRevision, 2, scene.head + 1);
    scene.showsStream = automatic || options.names("stream");
    scene.showsGroups = automatic || options.names("synced") || options.names("unsynced") || options.names("victim");
    scene.showsCompaction = node.compactRevision > 0 && (automatic || options.names("compaction"));
    scene.revisionsUnfolded = std::ranges::count(options.unfolded, kRevisionsFold) > 0;
    scene.lanesUnfolded = std::ranges::count(options.unfolded, kLanesFold) > 0;
    if (node.storage.holds.watchCatchUp && !isDown(&node))
        scene.hold = proseLabel(QCoreApplication::translate("WatchStage", "catch-up is stalled"));
    if (!options.pendingRequest.empty()) scene.request = shortKeyLabel(options.pendingRequest, 22);
    addTiming(input, scene);
    if (!scene.isBusy()) addRevisions(scene);
    nameGroups(scene);
    chooseLanes(input, scene);
    scene.showsQueues = options.names("queues");
    for (Lane& lane : scene.lanes) {
        describeLane(input, scene, lane);
        const auto& queue = lane.tracked->queue;
        if (automatic && (lane.queueFull || (queue && queue->blocked))) scene.showsQueues = true;
        scene.moving = scene.moving || lane.replaying || lane.stepProgress < 1 || lane.message.travel < 1;
    }
    addKeyColumns(input, scene);
    if (scene.lanes.empty()) scene.notice = proseLabel(noticeText(input, scene));
    scene.offersWatch = !isDown(&node) && node.known && node.storage.watch->names->empty();
    return scene;
}

}  // namespace raftarium::gui::watchview
