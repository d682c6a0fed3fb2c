// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions place the items of the tape from left to right, and move them from one moment to the next.
#pragma once

#include "gui/views/disk/tape_items.h"

#include <array>

namespace raftarium::gui::diskview {

// The horizontal strips of the section, from top to bottom.
struct TapeStrips {
    QRectF places, header, commit, cells, verdicts;
    qreal unit = 0;  // the size of ordinary text
};

struct TapeLayout {
    TapeItems items;
    std::array<QRectF, 4> places;  // by Place; empty if not shown
    qreal commitX = 0;
};

TapeStrips tapeStrips(const Canvas& canvas, const QRectF& area);
TapeLayout layOutTape(const Canvas& canvas, const DiskMoment& moment, const TapeStrips& strips);

// Moves `layout` part of the way back to `before`, and returns the opacity of each item. The items start in the same
// order as they end, and those that were folded start with no width, so no two of them overlap on the way.
std::vector<qreal> moveTape(const TapeLayout& before, const DiskMotion& motion, TapeLayout& layout);

}  // namespace raftarium::gui::diskview
