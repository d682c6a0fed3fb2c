// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the tape from top to bottom for a phone, with each verdict beside its record.
#include "gui/views/disk/disk_sections.h"
#include "gui/views/disk/disk_text.h"
#include "gui/views/disk/tape_shapes.h"

namespace raftarium::gui::diskview {
namespace {

// In multiples of the text size.
constexpr qreal kColumnTitleLines = 1.9;
constexpr qreal kColumnRecordLines = 2.1;

qreal linesOf(const TapeItem& item) { return item.kind == TapeItem::Kind::gap ? 0.8 : kColumnRecordLines; }

std::vector<Place> columnPlaces(const Canvas& canvas, const DiskMoment& moment, const TapeItems& items) {
    if (canvas.layers.cache && moment.disk->reported) return {Place::disk, Place::cache, Place::process};
    if (!items.empty() && items.back().place == Place::unsynced) return {Place::disk, Place::unsynced};
    return {Place::disk};
}

qreal columnLines(const Canvas& canvas, const DiskMoment& moment, const TapeItems& items) {
    qreal lines = (kColumnTitleLines + 0.4) * static_cast<qreal>(columnPlaces(canvas, moment, items).size());
    for (const TapeItem& item : items) lines += linesOf(item);
    return lines + (canvas.layers.commit ? 1.3 : 0);
}

void drawColumnTitle(const Canvas& canvas, const DiskMoment& moment, Place place, const QRectF& box) {
    const PlaceText text = placeText(place);
    const SyncStatus status = place == Place::disk ? SyncStatus() : syncStatus(canvas, moment);
    QRectF rest = box;
    rest.setLeft(box.left() + canvas.minPixels / 2 +
                 canvas.label(box, {text.title}, {.color = canvas.palette.text, .bold = true, .align = Qt::AlignLeft}));
    if (place != Place::process && !status.text.isEmpty())
        canvas.label(rest, {status.text, status.shortText},
                     {.color = canvas.palette.danger, .bold = true, .align = Qt::AlignRight});
    else if (place == Place::disk && canvas.layers.restart)
        canvas.label(rest,
                     {moment.restarted ? QCoreApplication::translate("DiskView", "Last restart")
                                       : QCoreApplication::translate("DiskView", "On restart")},
                     {.color = canvas.inkOf("restart"), .bold = true, .align = Qt::AlignRight});
    else if (canvas.layers.cache)
        canvas.label(rest, {text.survival, text.shortSurvival}, {.color = canvas.palette.dim, .align = Qt::AlignRight});
}

void drawColumnCommit(const Canvas& canvas, const DiskMoment& moment, const QRectF& box) {
    const QColor color = canvas.inkOf("commit");
    const qreal width =
        canvas.label(box, {QCoreApplication::translate("DiskView", "Commit: %1").arg(moment.commitIndex)},
                     {.color = color, .bold = true, .align = Qt::AlignRight});
    canvas.shapes.line({box.left(), box.center().y()}, {box.right() - width - 4, box.center().y()},
                       1.4 * canvas.lineWidth(), color);
}

}  // namespace

void drawTapeColumn(const Canvas& canvas, const DiskMoment& moment, const QRectF& area) {
    TapeItems items = foldedTape(canvas, moment, [&](const TapeItems& candidate) {
        return columnLines(canvas, moment, candidate) * canvas.minPixels <= area.height();
    });
    const qreal line = std::min(1.5 * canvas.minPixels, area.height() / columnLines(canvas, moment, items));
    const std::size_t committed = committedItems(items);
    const QRectF inner = inset(area, 0.5 * canvas.minPixels);
    const qreal cellWidth = inner.width() * (canvas.layers.restart ? 0.66 : 1);
    qreal y = area.top();
    std::size_t next = 0;
    for (const Place place : columnPlaces(canvas, moment, items)) {
        const bool hasCommit = canvas.layers.commit && committed > 0 && items[committed - 1].place == place;
        qreal lines = kColumnTitleLines + 0.1 + (hasCommit ? 1.3 : 0);
        for (const TapeItem& item : items)
            if (item.place == place) lines += linesOf(item);
        const QRectF rect(area.left(), y, area.width(), lines * line);
        drawPlace(canvas, place, rect);
        if (place == Place::cache || place == Place::unsynced)
            canvas.shapes.line(rect.topLeft(), rect.topRight(), 3 * canvas.lineWidth(), canvas.palette.text);
        drawColumnTitle(canvas, moment, place, {inner.left(), y, inner.width(), kColumnTitleLines * line});
        y += kColumnTitleLines * line;
        for (; next < items.size() && items[next].place == place; ++next) {
            TapeItem& item = items[next];
            item.rect = {inner.left(), y, cellWidth, (linesOf(item) - 0.25) * line};
            y += linesOf(item) * line;
            drawTapeItem(canvas, moment, item);
            if (canvas.layers.restart && !verdictText(item).isEmpty())
                drawVerdict(canvas, item,
                            {QPointF(item.rect.right() + 0.4 * line, item.rect.top()),
                             QPointF(inner.right(), item.rect.bottom())});
            if (!hasCommit || next + 1 != committed) continue;
            drawColumnCommit(canvas, moment, {inner.left(), y - 0.1 * line, inner.width(), 1.3 * line});
            y += 1.3 * line;
        }
        y = rect.bottom() + 0.3 * line;
    }
}

}  // namespace raftarium::gui::diskview
