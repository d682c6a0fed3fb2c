// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_content.h"

#include <QCoreApplication>

namespace raftarium::gui::storeview {
namespace {

Layers namedLayers(const ViewOptions& options) {
    Layers layers{options.names("chart"),       options.names("versions"), options.names("transactions"),
                  options.names("generations"), options.names("leases"),   options.names("compaction"),
                  options.names("read"),        options.names("index"),    options.names("backend"),
                  options.names("size")};
    // These layers are drawn on the chart.
    layers.chart |= layers.versions || layers.generations || (layers.compaction && !layers.backend && !layers.size) ||
                    (layers.read && !layers.index && !layers.backend && !layers.size);
    return layers;
}

Layers layersWithContent(const observe::NodeState& node) {
    const observe::StoreModel& model = *node.storage.store;
    Layers layers{.chart = true, .transactions = true, .leases = true};
    for (const observe::StoreRow& row : model.store.rows) {
        layers.versions |= row.version > 1;
        layers.generations |= row.version == 1 && row.firstSeen != row.revision;
    }
    layers.compaction = node.compactRevision > 0;
    layers.index = layers.read = model.read.has_value();
    layers.backend = layers.read || layers.compaction;
    layers.size = node.storage.backend && (layers.compaction || !node.alarms.empty());
    return layers;
}

}  // namespace

bool Scene::isFound(const observe::StoreRow& row) const {
    return read && read->outcome == observe::ReadOutcome::found &&
           row.revision == observe::RevisionRef{read->main, read->sub};
}

Scene sceneOf(const ViewInput& input, const observe::NodeState& node) {
    const ViewOptions& options = input.options;
    Scene scene{node, *node.storage.store, options.layers.empty() ? layersWithContent(node) : namedLayers(options)};
    scene.revision = std::clamp(node.revision, scene.model.store.revision, observe::kStillCurrent - 2);
    // The chart would be wrong without its boundary, so only the removed cells depend on the layer.
    scene.compacted = std::clamp<std::int64_t>(node.compactRevision, 0, scene.revision);
    scene.showsRemoved = options.names("compaction") ||
                         (scene.layers.compaction && scene.model.compaction.storeRevision == scene.revision);
    if (!options.pendingRequest.empty())
        scene.layers.read = true;
    else if (scene.layers.read && scene.model.read)
        scene.read = &*scene.model.read;
    else
        scene.layers.read = false;
    return scene;
}

QString noKeysText(const Scene& scene) {
    if (scene.model.store.keys == 0) return QCoreApplication::translate("StoreView", "The store has no keys.");
    if (scene.node.evidence.sourceOf(observe::Facet::store) == observe::Source::watched)
        return QCoreApplication::translate("StoreView", "No key changes have been seen on this node.");
    return QCoreApplication::translate("StoreView", "This node’s changes were not recorded.");
}

KeyRow keyRowOf(const Scene& scene, std::string_view key) {
    KeyRow result{key, {}};
    const observe::StoreRows& store = scene.model.store;
    std::int64_t next = 2;
    const auto extendTo = [&](std::int64_t last, Cell::Kind kind) {
        const std::int64_t first = std::max(next, scene.compacted);
        if (first <= last) result.cells.push_back({kind, first, last});
        next = std::max(next, last + 1);
    };
    for (const observe::StoreRow& row : store.rows) {
        if (row.key.view() != key || row.revision.main < next) continue;
        const std::int64_t main = row.revision.main;
        const std::int64_t last = std::clamp(row.knownThrough, main, std::max(main, store.revision));
        extendTo((row.absentFrom != 0 ? row.absentFrom : main) - 1, Cell::Kind::unknown);
        extendTo(main - 1, Cell::Kind::absent);
        const std::int64_t end = row.deleted ? main : last;
        if (scene.shows(row))
            result.cells.push_back({row.deleted ? Cell::Kind::tombstone : Cell::Kind::value, main, end, &row});
        next = end + 1;
        extendTo(last, Cell::Kind::absent);
    }
    if (next == 2 && store.lookUp(key, store.revision).known) extendTo(store.revision, Cell::Kind::absent);
    extendTo(scene.revision, Cell::Kind::unknown);
    return result;
}

}  // namespace raftarium::gui::storeview
