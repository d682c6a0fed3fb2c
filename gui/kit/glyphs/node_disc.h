// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How a member looks in every picture: the body's colour says its term, the outline its role (leader: two rings and a
// crown; candidate: dashed; learner: hollow), hatching a paused process, a cross a stopped one, and a question
// mark an unreachable one.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "gui/kit/glyphs/node_knowledge.h"
#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"

#include <QPointF>

namespace raftarium::gui {

struct DiscSize {
    qreal body = 0, ring = 0;  // radii: of the disc, of the ring around it
    qreal unit = 1;            // one scaled pixel
    bool named = false;        // a name is written on it: a stopped one's cross stands below that
};

// The node is not known to be down, and yet nothing has ever been learned about it.
bool isSilent(const observe::NodeState& node);
bool isDown(const observe::NodeState* node);       // stopped, starting, or not known at all (null)
bool hasDeadline(const observe::NodeState* node);  // it has an election timer, and reports it
// Returns the part of the node's election timeout that is left, from 0 to 1. The timer must be set.
qreal timerShare(const observe::NodeState& node, observe::TimeNs now);

void drawNodeDisc(ShapeList& shapes, const observe::NodeState* node, QPointF centre, const DiscSize& size,
                  const Palette& palette);

// Draws the rings and the crown of the leader of `term`. drawNodeDisc() includes them if the node's state is current.
void drawLeaderMark(ShapeList& shapes, std::uint64_t term, QPointF centre, const DiscSize& size,
                    const Palette& palette);
// What the store of this member raised, as far as any member knows.
observe::AlarmType alarmOf(const observe::ClusterState& state, observe::NodeId member);
// Goes on the disc of a member that refuses writes for such an alarm.
void drawAlarm(ShapeList& shapes, QPointF centre, const DiscSize& size, const Palette& palette);

}  // namespace raftarium::gui
