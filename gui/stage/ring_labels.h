// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions produce the text on and next to each node of the ring. The app shows it in QML (NodeLabel.qml), and
// the ring view draws it with the shapes.
#pragma once

#include "gui/stage/stage_frame.h"

namespace raftarium::gui {

struct RingLabel {
    QString termText;    // on the disc: the term, or the node's value
    QString status;      // next to the disc, such as "Follower"
    QString stopReason;  // empty unless the node has stopped
    QColor ink;          // of the text on the disc
    bool dim = false, alarmed = false;
};
RingLabel ringLabel(const observe::ClusterState& state, observe::NodeId id, const StageLayout& layout,
                    const Palette& palette, const StageLooks& looks);

inline bool discHasRoomForValue(const StageLayout& layout) { return layout.discRadius >= 1.6 * layout.text; }

void drawRingLabels(ShapeList& shapes, const StageFrame& frame);

}  // namespace raftarium::gui
