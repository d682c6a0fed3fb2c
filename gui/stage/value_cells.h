// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The logs for somebody who learns: a cell for each write, which says its value, the same places at all nodes. What the
// cluster wrote for itself is folded into narrow cells, "…"; so are old writes for which there is no room.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "gui/stage/stage_layout.h"

#include <QRectF>
#include <QString>

#include <cstdint>
#include <vector>

namespace raftarium::gui {

struct ValueCell {
    std::uint64_t first = 0, last = 0;  // indexes
    qreal left = 0, width = 0;          // in the strip of a node
    bool folded = false;
    qreal unused = 0;  // of the strip: left of their disc the cells stand so much nearer to it
};
std::vector<ValueCell> valueCells(const observe::ClusterState& state, const StageLayout& layout);
QRectF placeOf(const ValueCell& cell, const StageLayout& layout, std::size_t place);

// "x = 8", of the entry's "put x = 8"; empty for what no client wrote.
QString valueWords(const telemetry::Operation& operation);
// What a node's store says: the last write that it has applied, as far as its log tells; empty: none.
QString valueOf(const observe::LogView& log);
// What a message carries, from its sender's log.
QString valueOf(const observe::ClusterState& state, const observe::Message& message);

}  // namespace raftarium::gui
