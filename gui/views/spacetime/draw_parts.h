// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The parts of the space-time picture. Only draw_*.cpp use this.
#pragma once

#include "gui/views/spacetime/spacetime_frame.h"

#include <vector>

namespace raftarium::gui {

// Takes labels as long as they do not lie over each other.
class TextRoom {
public:
    TextRoom(std::vector<PictureWord>& labels, int letters, const QRectF& bounds)
        : m_labels(labels), m_letters(letters), m_bounds(bounds) {}
    bool add(PictureWord label);
    void addUpright(PictureWord label);  // always accepted
    void reserve(const QRectF& area) { m_taken.push_back(area); }

private:
    static constexpr std::size_t kLabelsMax = 60;
    std::vector<PictureWord>& m_labels;
    int m_letters;  // their height
    QRectF m_bounds;
    std::vector<QRectF> m_taken;
};

// `lit`: those on the chain of the selection, or all others.
void drawFlights(ShapeList& shapes, const SpaceTimeFrame& frame, SpaceTimeDrawing& out, bool lit);
void drawClients(ShapeList& shapes, const SpaceTimeFrame& frame, SpaceTimeDrawing& out, TextRoom& room);
// Draws the collected labels, the time axis and the names of the lanes.
void drawDiagramLabels(ShapeList& shapes, const SpaceTimeFrame& frame, const SpaceTimeDrawing& out);

}  // namespace raftarium::gui
