// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the watching clients next to their nodes, and the events that travel to them.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/watch_glyphs.h"
#include "gui/views/ring/flight_path.h"
#include "gui/views/ring/stage_frame.h"
#include "gui/views/ring/watch_slots.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

int watchSlotTextSize(const StageFrame& frame, const WatchSlot& slot) {
    return std::max(frame.bodySize, static_cast<int>(slot.label.height() / kWatchLabelHeight));
}

void drawWatchSlotLabel(ShapeList& shapes, const StageFrame& frame, const RingWatchClient& client) {
    const WatchSlot& slot = frame.slotOf(client);
    const Palette& palette = *frame.palette;
    const int pixels = watchSlotTextSize(frame, slot);
    Lettering look{.color = palette.text, .pixels = pixels, .isData = false, .halo = palette.stage};
    if (slot.label.isNull()) return;
    look.across = slot.label.right() < slot.icon.left()   ? Qt::AlignRight
                  : slot.label.left() > slot.icon.right() ? Qt::AlignLeft
                                                          : Qt::AlignHCenter;
    const QRectF line(slot.label.topLeft(), QSizeF(slot.label.width(), slot.label.height() / 2));
    look.shrinks = pixels > frame.bodySize;
    shapes.text(line, ringWatchTitle(client), look);

    const auto arrived = std::find_if(client.events.begin(), client.events.end(),
                                      [](const RingWatchEvent& event) { return event.progress >= 1; });
    QString status;
    look.color = palette.dim;
    if (client.victims > 0) {
        status = client.watchers == 1 ? QCoreApplication::translate("Ring", "victim")
                                      : QCoreApplication::translate("Ring", "%n victims", nullptr, client.victims);
        look.color = palette.warning;
    } else if (client.watchers == 1 && client.watcher->group == observe::WatcherGroup::unsynced) {
        status = QCoreApplication::translate("Ring", "unsynced");
        look.color = palette.warning;
    } else if (client.busy) {
        status = QCoreApplication::translate("Ring", "revision %1").arg(client.events.front().ref.revision.main);
        look.shrinks = true;
    } else if (arrived != client.events.end()) {
        status = arrived->text;
        look.color = palette.accent;
        look.weight = QFont::DemiBold;
        look.isData = true;
    }
    if (!status.isEmpty()) shapes.text(line.translated(0, line.height()), status, look);
}

// The oldest event in flight carries its text if there is room. The others are diamonds.
void drawWatchSlotEvents(ShapeList& shapes, const StageFrame& frame, const RingWatchClient& client) {
    const WatchSlot& slot = frame.slotOf(client);
    const int pixels = watchSlotTextSize(frame, slot);
    const Lettering look{.color = frame.palette->onAccent, .pixels = pixels, .weight = QFont::DemiBold};
    for (std::size_t i = 0; i < client.events.size() && client.events[i].progress < 1; ++i) {
        const RingWatchEvent& event = client.events[i];
        const QPointF at = slot.from + (slot.to - slot.from) * event.progress;
        const bool isOldest = i + 1 == client.events.size() || client.events[i + 1].progress >= 1;
        const QSizeF size(textWidth(event.text, look) + 0.9 * pixels, slot.tag.height());
        if (!isOldest || size.width() > slot.tag.width()) {
            drawEventDiamond(shapes, at, 7 * frame.layout->unit, *frame.palette);
            continue;
        }
        const QRectF tag(at - QPointF(size.width(), size.height()) / 2, size);
        shapes.roundRect(tag, size.height() / 2, frame.palette->accent);
        shapes.text(tag, event.text, look);
    }
}

}  // namespace

void drawRingWatchers(ShapeList& shapes, const StageFrame& frame) {
    const Palette& palette = *frame.palette;
    const qreal u = frame.layout->unit;
    for (const RingWatchClient& client : frame.watchClients) {
        const qreal radius = frame.slotOf(client).icon.width() / 2;
        const QPointF icon = frame.slotOf(client).icon.center();
        const QPointF node =
            FlightPath::between(frame.layout->places[client.place].centre, icon, frame.layout->ringRadius, 0).from;
        const qreal scale = std::clamp(radius / frame.layout->clientRadius, 1.0, 2.5);
        const bool isVictim = client.victims > 0;
        if (client.busy)
            shapes.line(node, icon, 4 * u, palette.accent);
        else
            shapes.dashedLine(node, icon, 1.6 * u * scale, 4 * scale, 4 * scale,
                              isVictim ? palette.warning : palette.client);
        if (client.streams > 1) drawEyeBadge(shapes, icon - QPointF(4 * u, 4 * u), radius, isVictim, palette);
        drawEyeBadge(shapes, icon, radius, isVictim, palette);
        if (client.streams > 1 && frame.slotOf(client).label.isNull()) {
            // Without a label, the count replaces the symbol.
            const QRectF inside = frame.slotOf(client).icon.adjusted(3 * u, 3 * u, -3 * u, -3 * u);
            shapes.roundRect(inside, radius * 0.3, palette.stage);
            shapes.text(inside, QString::number(client.streams),
                        {.color = palette.text, .pixels = frame.bodySize, .weight = QFont::Bold, .shrinks = true});
        }
        drawWatchSlotLabel(shapes, frame, client);
        if (!client.busy) drawWatchSlotEvents(shapes, frame, client);
    }
}

}  // namespace raftarium::gui
