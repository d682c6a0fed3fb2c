// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is done to the messages between two members, as the stage shows it: in shapes, and in words.
#pragma once

#include "cluster/observe/link_faults.h"
#include "gui/kit/glyphs/link_lane.h"

#include <QString>
#include <QStringList>

#include <span>
#include <vector>

namespace raftarium::gui {

struct StageLink {
    std::size_t a = 0, b = 0;  // places, a < b
    LaneKind forth = LaneKind::plain, back = LaneKind::plain;
    QStringList words;  // a line for each direction, or one for both; empty if both are as all others
    bool isPlain() const { return forth == LaneKind::plain && back == LaneKind::plain; }
    friend bool operator==(const StageLink&, const StageLink&) = default;
};
// All pairs. A delay that all links have is the cluster's pace and no fault of a link.
std::vector<StageLink> stageLinks(const observe::ClusterState& state, std::span<const observe::NodeId> ids,
                                  const QStringList& names);
// For beginners: messages are seen to wait, and what holds them is not shown.
void hideHolds(std::vector<StageLink>& links);

}  // namespace raftarium::gui
