// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws an event's way from the head of the stream, through a queue, to a client.
#include "gui/views/watch/watch_painter.h"

namespace raftarium::gui::watchview {
namespace {

bool carriesEvents(const Message& message) {
    return message.kind == MessageKind::oldEvents || message.kind == MessageKind::newEvents ||
           message.kind == MessageKind::catchUp;
}

// Watchers on one stream share a client, which shows the most urgent of their messages, or else the newest.
const Message& clientMessage(const Layout& layout, std::size_t owner) {
    const auto rank = [](const Lane& lane) {
        const MessageKind kind = lane.message.kind;
        return std::tuple(kind == MessageKind::blocked, kind > MessageKind::status, lane.tracked->activeNs);
    };
    const Lane* best = layout.rows[owner].lane;
    for (const Row& row : layout.rows)
        if (row.owner == owner && rank(*row.lane) > rank(*best)) best = row.lane;
    return best->message;
}

// The line from the head joins the lanes that received it, and leaves a gap in the lanes that it skips.
void drawDrop(const Painter& painter, const Layout& layout) {
    qreal bottom = layout.cellBottom;
    for (const Row& row : layout.rows)
        if (row.lane->receivedHead) bottom = std::max(bottom, row.y);
    if (layout.columns.empty() || bottom <= layout.cellBottom || painter.scene.drop <= 0) return;
    const qreal x = layout.headX();
    const qreal tip = mix(layout.cellBottom, bottom, painter.scene.drop);
    for (const Row& row : layout.rows)
        if (!row.lane->receivedHead && row.y < tip && row.lane->group == kSynced)
            painter.shapes.rect(centeredRect({x, row.y}, 0.8 * row.size, 0.2 * row.size),
                                painter.scene.showsGroups ? painter.palette.panel : painter.palette.stage);
    painter.shapes.line({x, layout.cellBottom}, {x, tip}, layout.size / 5, painter.palette.accent);
    for (const Row& row : layout.rows)
        if (row.lane->receivedHead && painter.scene.isBusy())
            painter.shapes.disc({x, row.y}, 0.33 * row.size, painter.palette.accent);
}

void drawPath(const Painter& painter, const Layout& layout, const Row& row) {
    const Lane& lane = *row.lane;
    const Row& owner = layout.rows[row.owner];
    const Message& message = lane.message;
    const bool active = message.kind == MessageKind::newEvents || message.kind == MessageKind::catchUp;
    const bool fromHead = lane.receivedHead && !layout.columns.empty();
    const qreal joinX = layout.queueLeft - (0.3 + 0.15 * static_cast<qreal>(row.owner % 3)) * layout.size;

    std::vector<QPointF> path{{fromHead ? layout.headX() : layout.nextLeft, row.y}};
    if (&owner != &row) path.insert(path.end(), {QPointF(joinX, row.y), QPointF(joinX, owner.y)});
    const bool open = carriesEvents(clientMessage(layout, row.owner));
    const qreal clientLeft = layout.clientX - clientEm(*owner.lane) * owner.size / 2 - 2;
    path.emplace_back(open ? clientLeft : layout.messageLeft, owner.y);
    if (lane.group != kCanceled || &owner != &row)
        painter.shapes.polyline(path, layout.size / 14, painter.palette.strongLine);
    if (!open || !carriesEvents(message) || message.travel <= 0) return;
    const qreal width = active ? row.size / 6 : layout.size / 12;
    drawArrow(painter.shapes, path, width, painter.messageColor(message), message.travel);
}

void drawMessage(const Painter& painter, const Layout& layout, const Row& row, const Message& message, qreal size) {
    if (message.lines.empty()) return;
    const Palette& palette = painter.palette;
    const QColor color = painter.messageColor(message);
    const qreal width = (widestEm(message.lines) + 1.1) * size;
    const qreal height = (0.45 + 1.15 * static_cast<qreal>(message.lines.size())) * size;
    // The events come into view for the second half of their trip, and stay next to the client.
    const qreal arrival = std::clamp(2 * message.travel - 1, 0.0, 1.0);
    const auto opacity = static_cast<float>(std::min(1.0, 3 * arrival));
    const qreal x = mix(layout.messageLeft + width / 2, layout.messageRight - width / 2, eased(arrival));
    const QRectF rect = centeredRect({x, row.y}, width, height);
    if (message.kind == MessageKind::blocked)
        painter.shapes.line({layout.messageLeft, row.y - 0.7 * size}, {layout.messageLeft, row.y + 0.7 * size},
                            size / 5, color);
    const bool filled = message.kind == MessageKind::newEvents;
    if (carriesEvents(message))
        drawBox(painter.shapes, rect,
                {.fill = withAlpha(filled ? color : palette.panel, opacity),
                 .edge = withAlpha(color, opacity),
                 .edgeWidth = size / 12,
                 .radius = 0.8 * size});
    const bool quiet = message.kind == MessageKind::status || message.kind == MessageKind::oldEvents;
    painter.lines(rect.center(), message.lines,
                  {size, withAlpha(filled ? palette.onAccent : color, opacity), quiet ? QFont::Normal : QFont::Bold});
    painter.target(rect, message.subject, laneTooltip(painter.scene, *row.lane));
}

}  // namespace

void drawEventPaths(const Painter& painter, const Layout& layout) {
    // Idle lines go first, so that they do not cover the events of another watcher on the same stream.
    for (const bool isNew : {false, true})
        for (const Row& row : layout.rows)
            if (row.lane->receivedHead == isNew) drawPath(painter, layout, row);
}

void drawClients(const Painter& painter, const Layout& layout) {
    drawDrop(painter, layout);
    for (std::size_t i = 0; i < layout.rows.size(); ++i) {
        const Row& row = layout.rows[i];
        if (row.owner != i) continue;
        const Lane& lane = *row.lane;
        const Message& message = clientMessage(layout, i);
        if (painter.scene.showsQueues) {
            const qreal size = layout.queueSize;
            const QRectF rect = centeredRect({(layout.queueLeft + layout.queueRight) / 2, row.y},
                                             layout.queueRight - layout.queueLeft, 1.5 * size);
            painter.queue(rect, lane, size);
            if (row.height >= 3.45 * size && (lane.queueFull || lane.tracked->queue))
                painter.text({rect.center().x(), row.y - 1.3 * size}, lane.queueCaption,
                             {size, lane.queueFull ? painter.palette.warning : painter.palette.text, QFont::DemiBold});
        }
        // Another lane's message has room here only at that lane's size.
        const qreal size = &message == &lane.message ? row.size * layout.messageScale : layout.size;
        drawMessage(painter, layout, row, message, size);
        painter.client({layout.clientX, row.y}, lane, row.size,
                       message.travel >= 1 ? painter.messageColor(message) : painter.palette.dim);
    }
}

}  // namespace raftarium::gui::watchview
