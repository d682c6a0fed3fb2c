// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/value_cells.h"

#include "cluster/telemetry/operation_text.h"
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

constexpr std::size_t kEntriesScanned = 200;  // older writes are always folded
constexpr qreal kWide = 1.9, kNarrow = 0.66;  // as multiples of the cell height

// Nodes can lack the entry or have a different one at this index. It counts as a write if any node has a write there.
bool isWrite(const observe::ClusterState& state, std::uint64_t index) {
    return std::any_of(state.nodes.begin(), state.nodes.end(), [index](const auto& node) {
        const observe::LogEntry* entry = node.second.left ? nullptr : node.second.log.find(index);
        return entry != nullptr && changesKeys(entry->operation->kind);
    });
}

qreal stripWidth(const StageLayout& layout) { return layout.columns * (layout.cell + layout.cellGap) - layout.cellGap; }

qreal foldedCellWidth(const StageLayout& layout) {
    return std::max<qreal>(layout.cell * kNarrow, 1.1 * valueCellLettering(layout).pixels);
}

qreal labelCellWidth(const QString& label, const StageLayout& layout) {
    Lettering look = valueCellLettering(layout);
    look.pixels = layout.text;
    return std::max(layout.cell * kWide, textWidth(label, look) + 0.3 * layout.cell);
}

// The cells at one index are equally wide at all nodes, and wide enough for each label at the smallest text size.
qreal writeCellWidth(const observe::ClusterState& state, const StageLayout& layout, std::uint64_t index) {
    qreal width = 0;
    for (const auto& [id, node] : state.nodes)
        if (const observe::LogEntry* entry = node.left ? nullptr : node.log.find(index))
            width = std::max(
                width, labelCellWidth(valueCellLabel(*entry, layout), layout) + valueCellTermWidth(*entry, layout));
    return width;
}

void lineUpCells(std::vector<ValueCell>& cells, const StageLayout& layout) {
    qreal left = 0;
    for (ValueCell& cell : cells) {
        cell.left = left;
        left += cell.width + layout.cellGap;
    }
    for (ValueCell& cell : cells) cell.unused = stripWidth(layout) - (left - layout.cellGap);
}

}  // namespace

QString valueCellLabel(const observe::LogEntry& entry, const StageLayout& layout) {
    const auto fits = [&layout](const QString& label) {
        return !label.isEmpty() &&
               labelCellWidth(label, layout) <= stripWidth(layout) - foldedCellWidth(layout) - layout.cellGap;
    };
    if (QString write = valueLabel(*entry.operation); fits(write)) return write;
    if (entry.operation->kind == telemetry::OperationKind::put)
        if (QString key = QString::fromStdString(keyRangeText(*entry.operation)); fits(key)) return key;
    if (changesKeys(entry.operation->kind)) return QCoreApplication::translate("Ring", "write");
    return QCoreApplication::translate("StageModel", "term %1").arg(entry.term);
}

qreal valueCellTermWidth(const observe::LogEntry& entry, const StageLayout& layout) {
    if (!layout.showsTerms || !changesKeys(entry.operation->kind)) return 0;
    const qreal width = textWidth(cellTermText(entry.term), {.color = {}, .pixels = layout.text}) + 0.3 * layout.cell;
    const qreal room = stripWidth(layout) - foldedCellWidth(layout) - layout.cellGap;
    return labelCellWidth(valueCellLabel(entry, layout), layout) + width <= room ? width : 0;
}

Lettering valueCellLettering(const StageLayout& layout) {
    return {.color = {},
            .pixels = std::max(layout.text, static_cast<int>(std::lround(layout.cell * 0.47))),
            .weight = QFont::DemiBold};
}

QString valueLabel(const telemetry::Operation& operation) {
    switch (operation.kind) {
        case telemetry::OperationKind::put:
            return QString::fromStdString(assignmentText(operation));
        case telemetry::OperationKind::deleteRange:
            return QCoreApplication::translate("StageModel", "no %1")
                .arg(QString::fromStdString(keyRangeText(operation)));
        case telemetry::OperationKind::txn:
            if (const auto* put = lockPutOf(operation)) return QString::fromStdString(assignmentText(*put) + '?');
            return QCoreApplication::translate("StageModel", "transaction");
        default:
            return {};
    }
}

QString valueOf(const observe::LogView& log) {
    const std::uint64_t last = std::min(log.appliedIndex, log.lastIndex);
    for (std::uint64_t index = last; index > 0 && last - index < kEntriesScanned; --index) {
        const observe::LogEntry* entry = log.find(index);
        if (!entry) break;
        // The log does not show which branch of a transaction ran.
        if (entry->operation->kind == telemetry::OperationKind::txn) break;
        if (QString label = valueLabel(*entry->operation); !label.isEmpty()) return label;
    }
    return {};
}

const observe::LogEntry* carriedEntry(const observe::ClusterState& state, const observe::Message& message,
                                      std::uint64_t index) {
    const observe::NodeState* const sender = state.node(message.from);
    const observe::LogEntry* const entry = sender != nullptr ? sender->log.find(index) : nullptr;
    // An entry of a later term has overwritten the one that was sent.
    return entry != nullptr && entry->term <= message.term ? entry : nullptr;
}

const observe::LogEntry* carriedWrite(const observe::ClusterState& state, const observe::Message& message) {
    if (message.kind != observe::MessageKind::append) return nullptr;
    for (std::uint64_t index = message.firstEntry + message.entryCount; index-- > message.firstEntry;)
        if (const observe::LogEntry* entry = carriedEntry(state, message, index))
            if (!valueLabel(*entry->operation).isEmpty()) return entry;
    return nullptr;
}

QString valueOf(const observe::ClusterState& state, const observe::Message& message) {
    const observe::LogEntry* const write = carriedWrite(state, message);
    return write != nullptr ? valueLabel(*write->operation) : QString();
}

std::vector<ValueCell> valueCells(const observe::ClusterState& state, const StageLayout& layout) {
    std::uint64_t highest = 0;
    for (const auto& [id, node] : state.nodes)
        if (!node.left) highest = std::max(highest, node.log.lastIndex);
    if (highest == 0 || layout.columns == 0) return {};
    const qreal room = stripWidth(layout);
    const qreal narrow = foldedCellWidth(layout), gap = layout.cellGap;
    // Work backward from the newest entry until there is only room for one folded cell with all older entries.
    std::vector<ValueCell> cells;
    qreal used = 0;
    std::uint64_t index = highest;
    for (; index > 0 && highest - index < kEntriesScanned; --index) {
        if (isWrite(state, index)) {
            const qreal rest = index > 1 ? narrow + gap : 0;
            const qreal wide = std::min(writeCellWidth(state, layout, index), room - rest);
            if (used + wide + rest > room + 0.01) break;
            cells.push_back({index, index, 0, wide, false});
            used += wide + gap;
        } else if (!cells.empty() && cells.back().folded) {
            cells.back().first = index;
        } else {
            if (used + narrow > room) break;
            cells.push_back({index, index, 0, narrow, true});
            used += narrow + gap;
        }
    }
    if (index > 0 && !cells.empty() && cells.back().folded)
        cells.back().first = 1;
    else if (index > 0)
        cells.push_back({1, index, 0, narrow, true});
    std::reverse(cells.begin(), cells.end());
    lineUpCells(cells, layout);
    return cells;
}

std::vector<ValueCell> withOverwritten(std::vector<ValueCell> cells, const observe::LogEntry& entry,
                                       const StageLayout& layout) {
    const qreal width = std::min(labelCellWidth(valueCellLabel(entry, layout), layout), stripWidth(layout));
    const auto isNewer = [&entry](const ValueCell& cell) { return cell.last >= entry.index && cell.first > 1; };
    cells.insert(std::find_if(cells.begin(), cells.end(), isNewer),
                 {.first = entry.index, .last = entry.index, .width = width, .overwritten = true});
    // The leading "…" takes in the cells that give way, or the log would seem to have lost them.
    for (lineUpCells(cells, layout); cells.size() > 2 && cells.front().unused < 0; lineUpCells(cells, layout)) {
        if (!cells[1].overwritten && cells.front().folded) cells.front().last = cells[1].last;
        cells.erase(cells.begin() + (cells[1].overwritten ? 2 : 1));
    }
    return cells;
}

std::vector<ValueCell> cellsOfLog(std::vector<ValueCell> cells, const observe::LogView& log) {
    if (cells.size() != 2 || !cells.front().folded || log.lastIndex >= cells.back().first) return cells;
    const observe::LogEntry* newest = log.find(log.lastIndex);
    if (!newest || newest->index <= std::max<std::uint64_t>(log.commitIndex, 1)) return cells;
    if (valueLabel(*newest->operation).isEmpty()) return cells;
    cells.front().last = newest->index - 1;
    cells.back().first = cells.back().last = newest->index;
    return cells;
}

QRectF placeOf(const ValueCell& cell, const StageLayout& layout, std::size_t place) {
    const NodePlace& at = layout.places[place];
    const QRectF used = at.nearDisc(at.strip, at.strip.width() - cell.unused);
    return {used.left() + cell.left, used.top(), cell.width, layout.cell};
}

}  // namespace raftarium::gui
