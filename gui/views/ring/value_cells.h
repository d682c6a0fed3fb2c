// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions lay out the simplified log that beginners see. Each write gets a cell that shows its value, at the
// same position on every node. The cluster's own entries, and old writes that do not fit, fold into narrow "…" cells.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "gui/kit/theme/lettering.h"
#include "gui/views/ring/stage_layout.h"

#include <QRectF>
#include <QString>

#include <cstdint>
#include <vector>

namespace raftarium::gui {

struct ValueCell {
    std::uint64_t first = 0, last = 0;  // indexes
    qreal left = 0, width = 0;          // within a node's log strip
    bool folded = false;
    qreal unused = 0;          // spare width; a strip to the left of its node shifts by this much toward the node
    bool overwritten = false;  // shows NodeState::overwritten, which is no longer in the log
};
std::vector<ValueCell> valueCells(const observe::ClusterState& state, const StageLayout& layout);
// If only one write fits and this log ends before it, the log shows its own uncommitted write in that cell.
std::vector<ValueCell> cellsOfLog(std::vector<ValueCell> cells, const observe::LogView& log);
// Inserts a cell for `entry`, and leaves out as many of the oldest cells as necessary.
std::vector<ValueCell> withOverwritten(std::vector<ValueCell> cells, const observe::LogEntry& entry,
                                       const StageLayout& layout);
QRectF placeOf(const ValueCell& cell, const StageLayout& layout, std::size_t place);

// Returns "x = 8" for a put, or an empty string if the operation is not a write to keys.
QString valueLabel(const telemetry::Operation& operation);
// Returns the label of the last write that the node has applied, or an empty string if its log does not show one.
QString valueOf(const observe::LogView& log);
// These look up an append's entries in its sender's log. They return null if that log no longer has them.
const observe::LogEntry* carriedEntry(const observe::ClusterState& state, const observe::Message& message,
                                      std::uint64_t index);
const observe::LogEntry* carriedWrite(const observe::ClusterState& state, const observe::Message& message);  // the last
// Returns the label of that write.
QString valueOf(const observe::ClusterState& state, const observe::Message& message);

// What a cell says: the write, or less of it if that is too long. Any other entry shows its term.
QString valueCellLabel(const observe::LogEntry& entry, const StageLayout& layout);
// Returns the width of the term before the label, or 0 if the term is not shown there.
qreal valueCellTermWidth(const observe::LogEntry& entry, const StageLayout& layout);
Lettering valueCellLettering(const StageLayout& layout);

}  // namespace raftarium::gui
