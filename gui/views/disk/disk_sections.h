// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Disk view is a stack of sections. This header decides which of them appear and where, and declares the function
// that draws each one.
#pragma once

#include "gui/views/disk/tape_items.h"

namespace raftarium::gui::diskview {

// A section that is not drawn has an empty rectangle.
struct Sections {
    QRectF request, snapshot, tape, nodes, stores, record;
};
// Also sets canvas.layers. Sections that do not fit are dropped, and the accented one receives the spare room.
Sections arrangeSections(Canvas& canvas, const observe::NodeState& node, const QRectF& body);

// The height of the tape section in multiples of its text size.
qreal tapeLines(const Layers& layers);

// Where the tape was drawn, so that other sections can point at it.
struct DrawnTape {
    TapeItems items;
    qreal entranceX = 0;  // where new entries arrive
};
DrawnTape drawTapeRow(const Canvas& canvas, const DiskMotion& motion, const QRectF& area);
// The tape runs downward on a phone.
void drawTapeColumn(const Canvas& canvas, const DiskMoment& moment, const QRectF& area);
void drawNodeTapes(const Canvas& canvas, const QRectF& area);
void drawRequestRow(const Canvas& canvas, const DiskMoment& moment, const QRectF& area, const DrawnTape& tape,
                    qreal tapeTop);
void drawSnapshotRow(const Canvas& canvas, const DiskMoment& moment, const QRectF& area, const DrawnTape& tape);
void drawStores(const Canvas& canvas, const DiskMotion& motion, const QRectF& area, const DrawnTape& tape);
void drawRecordPanel(const Canvas& canvas, const DiskMoment& moment, const QRectF& area, const DrawnTape& tape);

}  // namespace raftarium::gui::diskview
