// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Partitions as seen: which nodes can still reach each other, where a wall between groups stands, and which groups a
// stroke across the stage separates.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "cluster/observe/link_faults.h"
#include "gui/views/ring/stage_layout.h"

#include <QPointF>

#include <span>
#include <vector>

namespace raftarium::gui {

using observe::groupsOf;

// Returns the order of places in which each group is one arc of the ring, with as few nodes moved as it can find. Two
// sides would otherwise look like three islands.
std::vector<std::size_t> placesBySide(const std::vector<std::vector<std::size_t>>& groups);

// The walls between the groups. They run among the links, between discs and blocks, from one border on the ellipse to
// another; three groups or more meet in the middle. Each group must be one arc (placesBySide).
// The shape follows from the groups and the layout alone.
std::vector<std::vector<QPointF>> wallsFor(const std::vector<std::vector<std::size_t>>& groups,
                                           const StageLayout& layout);

// The stroke, lengthened at both ends until it leaves the stage, splits the places in two; empty if one side is empty.
std::vector<std::vector<std::size_t>> split(std::span<const QPointF> stroke, const StageLayout& layout,
                                            const QSizeF& size);
// Divides the groups of `first` by `second`, the halves of `stroke`. If the stroke itself crosses a link within some
// groups, only those are divided, because its extension may run through another side by accident.
std::vector<std::vector<std::size_t>> refine(const std::vector<std::vector<std::size_t>>& first,
                                             const std::vector<std::vector<std::size_t>>& second,
                                             std::span<const QPointF> stroke, const StageLayout& layout);

// Share of the way along `path` where it meets a wall first; `none` if it does not.
qreal crossing(std::span<const QPointF> path, const std::vector<std::vector<QPointF>>& walls, qreal none);

}  // namespace raftarium::gui
