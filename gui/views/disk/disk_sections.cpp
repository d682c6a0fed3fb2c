// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/disk_sections.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_knowledge.h"

#include <array>

namespace raftarium::gui::diskview {
namespace {

// Heights are in multiples of the smallest text size.
struct SectionRow {
    QRectF* rect = nullptr;
    qreal height = 0, maxHeight = 0;
    bool accented = false;
};
constexpr qreal kSectionGap = 0.6;
constexpr qreal kSideBySideWidth = 76;

Layers requestedLayers(const ViewInput& input, const observe::NodeState& node) {
    const ViewOptions& options = input.options;
    const observe::DiskModel& disk = *node.storage.disk;
    if (options.layers.empty()) {
        return {.request = true,
                .entry = true,
                .tape = true,
                .commit = true,
                .cache = true,
                .restart = disk.reported,
                .stores = true,
                .record = disk.reported,
                .snapshot = disk.snapshot || disk.transfer};
    }
    Layers layers{options.names("request"),  options.names("entry"),   options.names("tape"),   options.names("commit"),
                  options.names("cache"),    options.names("restart"), options.names("stores"), options.names("record"),
                  options.names("snapshot"), options.names("nodes")};
    layers.tape = !layers.nodes && (layers.tape || layers.commit || layers.cache || layers.restart);
    if (layers.nodes) layers.commit = layers.cache = true;
    return layers;
}

// Without the backend's consistent index, neither the unsaved changes nor the replay after a restart can be known.
Layers knownLayers(Layers layers, const observe::NodeState& node) {
    if (!runsEtcd(&node)) return layers;
    layers.tape = layers.tape || (layers.stores && !layers.nodes);
    layers.stores = layers.restart = false;
    return layers;
}

std::vector<SectionRow> sectionRows(const Canvas& canvas, Sections& sections, qreal width) {
    const Layers& layers = canvas.layers;
    const bool narrow = isNarrow(canvas.input);
    const auto accents = [&](std::initializer_list<std::string_view> names) {
        return std::any_of(names.begin(), names.end(), [&](std::string_view name) { return canvas.accents(name); });
    };
    std::vector<SectionRow> rows;
    if (layers.request || layers.entry)
        rows.push_back({&sections.request, narrow ? 5.6 : 3.2, 13, accents({"request", "entry"})});
    if (layers.snapshot)
        rows.push_back({&sections.snapshot, narrow ? 12 : 7.6, narrow ? 22.0 : 18.0, accents({"snapshot"})});
    if (layers.tape) {
        const qreal lines = tapeLines(layers);
        rows.push_back({&sections.tape, narrow ? 16 : lines, narrow ? 40 : 2.6 * lines,
                        accents({"tape", "commit", "cache", "restart"})});
    }
    if (layers.nodes) {
        const auto count = static_cast<qreal>(canvas.input.nodes.size());
        rows.push_back({&sections.nodes, std::min(13.0, 2 + 3.5 * count), 3 + 10 * count,
                        accents({"nodes", "tape", "commit", "cache", "restart"})});
    }
    if (layers.record)
        rows.push_back({&sections.record,
                        narrow       ? 21
                        : width < 56 ? 13.5
                                     : 10.6,
                        32, accents({"record"}) || (layers.stores && accents({"stores"}))});
    else if (layers.stores)
        rows.push_back({&sections.stores, narrow ? 7.7 : 5.4, 20, accents({"stores"})});
    return rows;
}

qreal totalHeight(const std::vector<SectionRow>& rows) {
    qreal height = -kSectionGap;
    for (const SectionRow& row : rows) height += row.height + kSectionGap;
    return height;
}

// Returns false if only the most important section is left.
bool dropOneLayer(Canvas& canvas, bool recordIsWanted) {
    Layers& layers = canvas.layers;
    const auto drop = [&](bool& layer, bool isProtected) { return !isProtected && std::exchange(layer, false); };
    const bool flowIsAccented = canvas.accents("request") || canvas.accents("entry");
    const bool tapeIsAccented =
        canvas.accents("tape") || canvas.accents("commit") || canvas.accents("cache") || canvas.accents("restart");
    if (drop(layers.snapshot, canvas.isLessonStep()) || drop(layers.record, recordIsWanted)) return true;
    if (!flowIsAccented && (layers.request || layers.entry)) {
        layers.request = layers.entry = false;
        return true;
    }
    return drop(layers.stores, canvas.accents("stores")) || drop(layers.restart, canvas.accents("restart")) ||
           drop(layers.snapshot, canvas.accents("snapshot")) || drop(layers.commit, canvas.accents("commit")) ||
           drop(layers.tape, tapeIsAccented) || drop(layers.record, canvas.accents("record")) ||
           drop(layers.nodes, tapeIsAccented || canvas.accents("nodes"));
}

// The accented section grows first, and the others stay well below it.
void growRows(std::vector<SectionRow>& rows, qreal available) {
    const bool anyAccent = std::any_of(rows.begin(), rows.end(), [](const SectionRow& row) { return row.accented; });
    for (const bool accented : {true, false}) {
        const auto roomOf = [&](const SectionRow& row) {
            if (row.accented != accented) return 0.0;
            return anyAccent && !accented ? 0.6 * row.height : row.maxHeight - row.height;
        };
        qreal room = 0;
        for (const SectionRow& row : rows) room += roomOf(row);
        if (room <= 0) continue;
        const qreal spare = (available - totalHeight(rows)) * (accented && rows.size() > 1 ? 0.85 : 1);
        for (SectionRow& row : rows) row.height += roomOf(row) * std::clamp(spare / room, 0.0, 1.0);
    }
}

}  // namespace

qreal tapeLines(const Layers& layers) { return 7.6 + (layers.commit ? 1.6 : 0) + (layers.restart ? 2.3 : 0); }

Sections arrangeSections(Canvas& canvas, const observe::NodeState& node, const QRectF& body) {
    const ViewInput& input = canvas.input;
    Layers& layers = canvas.layers = knownLayers(requestedLayers(input, node), node);
    const qreal unit = canvas.minPixels;
    const qreal width = body.width() / unit, height = body.height() / unit;
    const bool recordIsSelected =
        std::any_of(input.selection.begin(), input.selection.end(), [&](const observe::Subject& subject) {
            const auto* record = std::get_if<observe::WalRecordRef>(&subject);
            return record != nullptr && record->node == node.id;
        });
    const bool recordIsWanted = input.options.layers.empty() ? recordIsSelected : layers.record;
    if (layers.record && layers.stores &&
        (width < kSideBySideWidth || canvas.accents("record") || canvas.accents("stores")))
        (recordIsWanted && !canvas.accents("stores") ? layers.stores : layers.record) = false;
    Sections sections;
    std::vector<SectionRow> rows = sectionRows(canvas, sections, width);
    while (rows.size() > 1 && totalHeight(rows) > height && dropOneLayer(canvas, recordIsWanted))
        rows = sectionRows(canvas, sections, width);
    growRows(rows, height);
    const qreal squeeze = std::min(1.0, height / std::max(1.0, totalHeight(rows)));
    const qreal spare = std::max(0.0, height - totalHeight(rows));
    const qreal extraGap = std::min(1.0, spare / static_cast<qreal>(rows.size() + 1));
    qreal top = body.top() + unit * (spare - extraGap * (static_cast<qreal>(rows.size()) - 1)) / 2;
    for (const SectionRow& row : rows) {
        *row.rect = {body.left(), top, body.width(), row.height * squeeze * unit};
        top += (row.height + kSectionGap + extraGap) * squeeze * unit;
    }
    if (layers.record && layers.stores) {
        sections.stores = sections.record;
        sections.stores.setWidth(0.43 * body.width());
        sections.record.setLeft(sections.stores.right() + unit);
    }
    return sections;
}

}  // namespace raftarium::gui::diskview
