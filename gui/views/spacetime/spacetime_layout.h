// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SpaceTimeLayout positions the lanes of the space-time diagram: one per node, with writing clients above them and
// watchers below.
#pragma once

#include "gui/kit/canvas/stage_view.h"
#include "gui/views/spacetime/folded_scale.h"

#include <map>
#include <vector>

namespace raftarium::gui {

struct SpaceTimeMetrics {
    qreal unit = 1;
    int labelPixels = 13, namePixels = 17;
    qreal top = 0, bottom = 0;  // kept free
    bool compact = false;       // for phones: names are under the discs, and folds are narrower
};

// Nodes with the same name share a lane, because a wiped node comes back with a new ID.
struct SpaceTimeLane {
    QString name;
    std::vector<observe::NodeId> ids;
    QString shortName;  // fits the room at the left
};

struct SpaceTimeLayout {
    SpaceTimeMetrics metrics;
    qreal left = 0, top = 0, pitch = 0, unit = 1;  // of the plot; pixels
    qreal width = 0, height = 0;                   // of the view
    std::vector<SpaceTimeLane> lanes;              // of all nodes in the history
    std::map<observe::NodeId, int> laneOf;
    QString note;  // below the lanes; it says which events cannot be observed

    qreal y(int lane) const { return top + pitch * (lane + 1); }  // -1: writers, lanes.size(): watchers
    qreal writersY() const { return y(-1); }
    qreal watchersY() const { return y(static_cast<int>(lanes.size())); }
    qreal discX() const { return metrics.compact ? left / 2 : 30 * unit; }
    qreal discRadius() const { return std::min((metrics.compact ? 12 : 18) * unit, pitch * 0.36); }
    QString nameOf(observe::NodeId id) const;
    // Sets the widths in `view`, and keeps its anchor and zoom.
    void applyTo(FoldedScale::View& view) const;
};

SpaceTimeLayout layOutSpaceTime(const ViewInput& input, const SpaceTimeMetrics& metrics);

// The state of the lane's current node, or null if the node has not joined yet.
const observe::NodeState* nodeOfLane(const SpaceTimeLane& lane, const observe::ClusterState& state);

}  // namespace raftarium::gui
