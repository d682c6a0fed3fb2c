// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of RingScene that shows what a caption points at.
#include "gui/kit/canvas/landmarks.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/ring/flight_path.h"
#include "gui/views/ring/log_window.h"
#include "gui/views/ring/ring_scene.h"

#include <array>

namespace raftarium::gui {
namespace {

void addLogLandmarks(const ViewInput& input, const StageFrame& frame, std::size_t place, ViewOutput& output) {
    const observe::NodeState* node = frame.node(place);
    const StageLayout& layout = *frame.layout;
    if (frame.looks.ballots || layout.columns == 0 || !hasFacet(node, observe::Facet::log)) return;
    QRectF strip;
    const auto add = [&](const QRectF& cell, const observe::LogEntry* entry) {
        addEntryLandmark(input, output, cell, node->id, entry);
        strip = strip | cell;
    };
    for (const ValueCell& cell : frame.cellsOf(*node))
        add(placeOf(cell, layout, place), cell.overwritten ? &node->overwritten
                                          : cell.folded    ? nullptr
                                                           : node->log.find(cell.last));
    const LogWindow window = logWindow(*frame.state, layout.columns);
    for (int column = 0; column < layout.columns && !frame.looks.values; ++column)
        add(layout.cellRect(place, column), node->log.find(window.first + static_cast<std::uint64_t>(column)));
    addLandmark(input.options, output, {observe::TargetKind::log, strip, node->id});
}

void drawMessagePath(ShapeList& shapes, const StageFrame& frame, const observe::Message& message) {
    const int from = frame.placeOf(message.from), to = frame.placeOf(message.to);
    if (from < 0 || to < 0 || from == to) return;
    const StageLayout& layout = *frame.layout;
    const FlightPath path =
        FlightPath::between(layout.places[static_cast<std::size_t>(from)].centre,
                            layout.places[static_cast<std::size_t>(to)].centre, layout.ringRadius, 6 * layout.unit);
    // The arrow stops halfway, because the message may have been held or lost.
    drawArrow(shapes, std::array{path.from, path.to}, 3.6 * layout.unit, frame.palette->text, 0.55);
}

}  // namespace

void RingScene::drawTargets(ViewOutput& output, ShapeList& shapes) const {
    const ViewOptions& options = m_input.options;
    if (options.targets.empty()) return;
    const StageLayout& layout = *m_frame.layout;
    const qreal side = 2 * layout.ringRadius;
    for (std::size_t place = 0; place < m_frame.ids.size(); ++place) {
        addLandmark(
            options, output,
            {observe::TargetKind::node, centeredRect(layout.places[place].centre, side, side), m_frame.ids[place]});
        addLogLandmarks(m_input, m_frame, place, output);
    }
    for (std::size_t i = 0; i < layout.clients.size(); ++i)
        if (const observe::ClientStatus& client = m_frame.clients[i].status;
            layout.clients[i].detail != CardDetail::icon)
            addLandmark(options, output,
                        {observe::TargetKind::client, layout.clients[i].card, client.node, client.name});
    for (const observe::Message& message : m_targetMessages) drawMessagePath(shapes, m_frame, message);
    m_overlay.draw(m_input, 0, output, shapes);
}

}  // namespace raftarium::gui
