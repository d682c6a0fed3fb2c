// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/landmarks.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/operation_text.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace raftarium::gui {
namespace {

bool matchesTarget(const ViewInput& input, const observe::Target& target, const Landmark& landmark) {
    return landmark.kind == target.kind && (target.node.empty() || input.state->nameOf(landmark.node) == target.node) &&
           target.matchesName(landmark.name) && QRectF(QPointF(), input.size).contains(landmark.rect.center());
}

// The marks of log cells have only the narrow gap between two columns.
void drawCornerMarks(const ViewInput& input, const Landmark& mark, ShapeList& shapes) {
    const QRectF& around = mark.rect;
    const bool isCell = mark.kind == observe::TargetKind::entry;
    const qreal gap =
        std::clamp(0.06 * std::min(around.width(), around.height()), 2 * input.unit, (isCell ? 2 : 4) * input.unit);
    const QRectF rect = around.adjusted(-gap, -gap, gap, gap);
    const qreal arm = std::min(0.3 * std::min(rect.width(), rect.height()), 22 * input.unit);
    for (const QPointF corner : {rect.topLeft(), rect.topRight(), rect.bottomRight(), rect.bottomLeft()}) {
        const std::array path{corner + QPointF(corner.x() < rect.center().x() ? arm : -arm, 0), corner,
                              corner + QPointF(0, corner.y() < rect.center().y() ? arm : -arm)};
        shapes.polyline(path, gap + 0.6 * input.unit, input.palette->text);
    }
}

}  // namespace

std::string entryName(const observe::ClusterState& state, const observe::Operation& operation) {
    if (operation.kind == observe::OperationKind::put) return "put " + assignmentText(operation);
    std::string name = summaryOf(operation);
    const std::string id = base::hexId(operation.member);
    if (const std::size_t at = name.find(id); operation.member != 0 && at != std::string::npos)
        name.replace(at, id.size(), state.nameOf(operation.member));
    return name;
}

void addLandmark(const ViewOptions& options, ViewOutput& output, Landmark landmark) {
    if (options.pointsAt(landmark.kind) && !landmark.rect.isEmpty()) output.landmarks.push_back(std::move(landmark));
}

void addEntryLandmark(const ViewInput& input, ViewOutput& output, const QRectF& rect, observe::NodeId node,
                      const observe::LogEntry* entry) {
    if (entry != nullptr && input.options.pointsAt(observe::TargetKind::entry))
        addLandmark(input.options, output,
                    {observe::TargetKind::entry, rect, node, entryName(*input.state, *entry->operation), entry->index});
}

const observe::LogEntry* targetEntry(const ViewInput& input, const observe::Target& target) {
    constexpr std::uint64_t kMaxEntriesScanned = 50;
    const observe::LogEntry *newest = nullptr, *overwritten = nullptr;
    const auto matches = [&](const observe::LogEntry* entry) {
        return entry && target.matchesName(entryName(*input.state, *entry->operation));
    };
    for (const auto& [id, node] : input.state->nodes) {
        if (!target.node.empty() && node.name != target.node) continue;
        for (std::uint64_t index = node.log.lastIndex;
             index > (newest ? newest->index : 0) && node.log.lastIndex - index < kMaxEntriesScanned; --index)
            if (matches(node.log.find(index))) newest = node.log.find(index);
        if (node.overwrittenNs != 0 && matches(&node.overwritten)) overwritten = &node.overwritten;
    }
    return newest ? newest : overwritten;
}

bool addMarks(const ViewInput& input, const observe::Target& target, const ViewOutput& output,
              std::vector<Landmark>& marks) {
    std::vector<const Landmark*> found;
    for (const Landmark& landmark : output.landmarks) {
        if (!matchesTarget(input, target, landmark)) continue;
        if (!found.empty() && landmark.order > found.front()->order) found.clear();
        if (found.empty() || landmark.order == found.front()->order) found.push_back(&landmark);
    }
    // The view has already emphasized its accent.
    if (target.kind != observe::TargetKind::layer || target.name != input.options.accent)
        for (const Landmark* landmark : found) marks.push_back(*landmark);
    return !found.empty();
}

void drawMarks(const ViewInput& input, std::vector<Landmark> marks, ShapeList& shapes) {
    std::ranges::stable_sort(marks, {},
                             [](const Landmark& mark) { return std::pair(mark.rect.left(), mark.rect.top()); });
    // The marks of neighboring rows would run into each other, so those rows are marked together.
    for (std::size_t i = 0; i < marks.size(); ++i) {
        const Landmark& mark = marks[i];
        if (Landmark* const next = i + 1 < marks.size() ? &marks[i + 1] : nullptr;
            next != nullptr && next->kind == mark.kind && next->rect.left() == mark.rect.left() &&
            next->rect.top() - mark.rect.bottom() < 12 * input.unit)
            next->rect = next->rect | mark.rect;
        else
            drawCornerMarks(input, mark, shapes);
    }
}

}  // namespace raftarium::gui
