// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/logs/matrix_frame.h"

#include "gui/kit/canvas/landmarks.h"
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/logs/matrix_text.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

// A name that is too long for its disc is written beside it, if the layout has room there.
void shortenRowNames(MatrixView& view, const MatrixLayout& layout) {
    std::vector<QString> names;
    for (const MatrixRow& row : view.rows) names.push_back(row.name);
    const Lettering look{.color = {}, .pixels = static_cast<int>(layout.metrics.body), .weight = QFont::DemiBold};
    names =
        shortNames(names, look, layout.rolesShown ? 7.2 * layout.metrics.body - 2 * layout.unit : 0.7 * layout.discs);
    for (std::size_t row = 0; row < names.size(); ++row) view.rows[row].shortName = names[row];
}

// The width grows in coarse steps, so that the columns do not move with every write.
qreal recentLabelWidth(const MatrixView& view, const MatrixMetrics& metrics) {
    constexpr std::uint64_t kEntriesMeasured = 8;
    const Lettering look{.color = {}, .pixels = static_cast<int>(metrics.small), .weight = QFont::DemiBold};
    const qreal step = 2 * metrics.small;
    qreal width = 2 * step;
    const observe::NodeState* node = view.rows.empty() ? nullptr : view.rows.front().node;
    for (std::uint64_t age = 0; node && age < std::min(kEntriesMeasured, node->log.lastIndex); ++age)
        if (const auto* entry = node->log.find(node->log.lastIndex - age); entry && changesKeys(entry->operation->kind))
            width = std::max(width, textWidth(entryLabel(view, *entry), look));
    return std::min(std::ceil(width / step + 0.45), 6.0) * step;
}

// Returns the write that each node had at this index before a leader overwrote it.
std::map<observe::NodeId, observe::LogEntry> replacedWrites(const ViewInput& input, std::uint64_t index) {
    std::map<observe::NodeId, observe::LogEntry> writes;
    for (const auto& [id, node] : input.state->nodes) {
        const observe::LogEntry* current = node.log.find(index);
        if (!current || node.overwrittenNs == 0 || node.lostUnsynced || node.overwritten.index < index) continue;
        const observe::LogEntry* old = &node.overwritten;  // the state keeps only the last one
        if (old->index != index) {
            const observe::NodeState* earlier = input.history->seek(node.overwrittenNs - 1).node(id);
            old = earlier ? earlier->log.find(index) : nullptr;
        }
        if (old && old->term != current->term && changesKeys(old->operation->kind)) writes.emplace(id, *old);
    }
    return writes;
}

}  // namespace

void MatrixFrame::read(const ViewInput& input, MatrixMetrics metrics) {
    palette = input.palette;
    view = matrixView(*input.state, input.nodes);
    if (input.options.values && !metrics.compact) metrics.labelWidth = recentLabelWidth(view, metrics);
    layout = layOutMatrix(input.size, view.rows.size() - view.learners(), view.learners(), metrics);
    selected = {};
    for (const observe::Subject& subject : input.selection)
        if (const auto* entry = std::get_if<observe::EntryRef>(&subject)) selected = *entry;
    pointedIndex = 0;
    for (const observe::Target& target : input.options.targets)
        if (const observe::LogEntry* entry =
                target.kind == observe::TargetKind::entry ? targetEntry(input, target) : nullptr)
            pointedIndex = pointedIndex == 0 ? entry->index : std::min(pointedIndex, entry->index);
    if (input.options.pointsAt(observe::TargetKind::entry) && selected.index != 0)
        pointedIndex = pointedIndex == 0 ? selected.index : std::min(pointedIndex, selected.index);
    replaced.clear();
    if (!input.options.targets.empty())
        replaced = replacedWrites(input, selected.index != 0 ? selected.index : pointedIndex);
    // Selecting one of the bootstrap entries unfolds them.
    const std::uint64_t bootstrap = input.options.values ? lastBootstrapIndex(view) : 0;
    if (bootstrap > 1 && (selected.index == 0 || selected.index > bootstrap) &&
        (pointedIndex == 0 || pointedIndex > bootstrap))
        view.firstIndex = view.foldedIndex = bootstrap;
    selectedRow = -1;
    rowTops.clear();
    shortenRowNames(view, layout);
    for (std::size_t row = 0; row < view.rows.size(); ++row) {
        rowTops.push_back(layout.rowTop(row));
        if (view.rows[row].id == (input.host ? input.host->markedNode : input.selectedNode))
            selectedRow = static_cast<int>(row);
    }
}

std::uint64_t MatrixFrame::maxFirstIndex() const {
    const auto others = static_cast<std::uint64_t>(std::max(layout.count, 1) - 1);
    return std::max(view.firstIndex, view.lastIndex - std::min(view.lastIndex, others));
}

IndexRange MatrixFrame::visibleFrom(std::uint64_t first) const {
    return {first, std::min(view.lastIndex, first + static_cast<std::uint64_t>(std::max(layout.count, 1)) - 1)};
}

std::uint64_t MatrixFrame::wideIndex(const IndexRange& visible, std::uint64_t hovered) const {
    if (visible.contains(hovered)) return hovered;
    if (visible.contains(selected.index)) return selected.index;
    return visible.contains(pointedIndex) ? pointedIndex : visible.last;
}

qreal MatrixFrame::rowMiddle(std::size_t row) const {
    return rowTops[row] + layout.cellTop + layout.cellHeight / 2 + 2 * layout.unit;
}

const MatrixColumn* MatrixFrame::column(std::uint64_t index) const {
    const auto found =
        std::find_if(columns.begin(), columns.end(), [index](const MatrixColumn& each) { return each.index == index; });
    return found == columns.end() ? nullptr : &*found;
}

QRectF MatrixFrame::cell(std::size_t row, const MatrixColumn& at) const {
    return {at.left, rowTops[row] + layout.cellTop, at.width, layout.cellHeight};
}

const observe::LogEntry* MatrixFrame::replacedEntry(const MatrixRow& row) const {
    const auto found = replaced.find(row.id);
    return found != replaced.end() && found->second.index == atHand && column(atHand) ? &found->second : nullptr;
}

bool MatrixFrame::edgeAfter(std::uint64_t index, qreal& x) const {
    if (const MatrixColumn* at = column(index)) {
        x = at->right();
        return true;
    }
    if (columns.empty() || columns.front().index != index + 1) return false;
    x = columns.front().left - layout.gap;
    return true;
}

}  // namespace raftarium::gui
