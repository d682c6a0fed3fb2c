// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the tape from left to right, through its places, with the verdicts below it.
#include "gui/views/disk/disk_sections.h"
#include "gui/views/disk/disk_text.h"
#include "gui/views/disk/tape_layout.h"
#include "gui/views/disk/tape_shapes.h"

#include <array>

namespace raftarium::gui::diskview {
namespace {

// Returns the left edge of the tag, which sits on the disk's side of the boundary.
qreal drawFsyncBoundary(const Canvas& canvas, const DiskMoment& moment, const TapeStrips& strips, const QRectF& disk) {
    const SyncStatus status = syncStatus(canvas, moment);
    if (disk.right() > strips.places.right() - 1 && status.text.isEmpty()) return disk.right();
    const Palette& palette = canvas.palette;
    const bool slow = !status.text.isEmpty();
    const QColor color = slow ? palette.danger : palette.text;
    const QString text = slow ? status.text : QCoreApplication::translate("DiskView", "fsync boundary");
    const TextStyle style{.color = slow ? palette.onDanger : palette.stage, .pixels = strips.unit, .bold = true};
    const qreal width = std::min(canvas.widthOf(text, style) + strips.unit, 0.56 * disk.width());
    const QRectF tag(disk.right() - width, strips.header.top(), width, 0.56 * strips.header.height());
    drawBox(canvas.shapes, tag, {.fill = color, .radius = 0.2 * strips.unit});
    canvas.label(inset(tag, 0.3 * strips.unit),
                 {text, slow ? status.shortText : QCoreApplication::translate("DiskView", "fsync")}, style);
    canvas.shapes.line(disk.topRight() - QPointF(0, 2), disk.bottomRight() + QPointF(0, 2), 0.3 * strips.unit, color);
    canvas.output.hitAreas.push_back(
        {.rect = tag,
         .tooltip = QCoreApplication::translate("DiskView", "fsync has made every record before this line durable.")});
    return tag.left();
}

void drawPlaces(const Canvas& canvas, const DiskMoment& moment, const TapeStrips& strips, const TapeLayout& layout) {
    for (std::size_t i = 0; i < layout.places.size(); ++i)
        if (!layout.places[i].isEmpty()) drawPlace(canvas, static_cast<Place>(i), layout.places[i]);
    const qreal tagLeft = drawFsyncBoundary(canvas, moment, strips, layout.places[0]);
    for (std::size_t i = 0; i < layout.places.size(); ++i) {
        if (layout.places[i].isEmpty()) continue;
        const auto place = static_cast<Place>(i);
        PlaceText text = placeText(place);
        if (place == Place::process && moment.down)
            text.survival = text.shortSurvival = QCoreApplication::translate("DiskView", "not running");
        if (!moment.disk->reported && place == Place::disk)
            text.survival = text.shortSurvival = QCoreApplication::translate("DiskView", "only entries were recorded");
        const QRectF box =
            inset({layout.places[i].left(), strips.header.top(), layout.places[i].width(), strips.header.height()},
                  0.7 * canvas.minPixels);
        QRectF title = band(box, 0, 0.56);
        if (place == Place::disk) title.setRight(tagLeft - 0.3 * strips.unit);
        const QColor ink = place == Place::disk    ? canvas.inkOf("tape")
                           : place == Place::cache ? canvas.inkOf("cache")
                                                   : canvas.palette.text;
        canvas.label(title, {text.title, text.shortTitle},
                     {.color = ink, .pixels = 1.2 * strips.unit, .bold = true, .align = Qt::AlignLeft});
        // Which failures a place survives is the subject of the cache layer.
        if (!canvas.layers.cache && moment.disk->reported) continue;
        canvas.label(band(box, 0.56, 1), {text.survival, text.shortSurvival},
                     {.color = place == Place::process ? canvas.palette.danger : canvas.palette.dim,
                      .pixels = 0.9 * strips.unit,
                      .align = Qt::AlignLeft});
    }
}

void drawCommitLine(const Canvas& canvas, const DiskMoment& moment, const TapeStrips& strips,
                    const TapeLayout& layout) {
    if (layout.items.empty() || moment.commitIndex == 0) return;
    const TextStyle style{
        .color = canvas.inkOf("commit"), .pixels = strips.unit * (canvas.accents("commit") ? 1.3 : 1), .bold = true};
    const QString text = QCoreApplication::translate("DiskView", "Commit index: %1").arg(moment.commitIndex);
    const qreal x = layout.commitX, y = strips.commit.center().y();
    const qreal arm = 0.8 * strips.unit;
    // The label stays on the disk's side of the fsync boundary, even if the line is beyond it.
    const QRectF disk = inset(layout.places[0], 0.6 * strips.unit);
    const qreal roomLeft = std::min(x - arm, disk.right()) - disk.left(), roomRight = disk.right() - x - arm;
    const qreal number = canvas.layers.request && canvas.layers.entry ? 1.8 * style.pixels : 0;
    const bool toLeft = roomLeft >= std::min(roomRight, number + canvas.widthOf(text, style));
    const qreal room = toLeft ? roomLeft : roomRight;
    const QString shown = number + canvas.widthOf(text, style) <= room
                              ? text
                              : QCoreApplication::translate("DiskView", "Commit: %1").arg(moment.commitIndex);
    const qreal width = std::min(room, number + canvas.widthOf(shown, style));
    const QRectF box(toLeft ? disk.left() + roomLeft - width : x + arm, strips.commit.top(), width,
                     strips.commit.height());
    if (width > number) canvas.step(box, 4, shown, style);
    const qreal start = toLeft ? box.right() + 0.2 * arm : box.left() - 0.2 * arm;
    canvas.shapes.polyline(
        std::array{QPointF(start, y), QPointF(x, y), QPointF(x, strips.cells.bottom() + 0.25 * strips.unit)},
        canvas.lineWidth() * (canvas.accents("commit") ? 2.4 : 1.3), style.color);
}

void drawVerdictRow(const Canvas& canvas, const DiskMoment& moment, const TapeStrips& strips, const TapeItems& items) {
    std::vector<TapeItem> pills;
    for (const TapeItem& item : items) {
        if (!item.hasEntries()) continue;
        if (!pills.empty() && pills.back().verdict == item.verdict && pills.back().overwritten == item.overwritten)
            pills.back().rect.setRight(item.rect.right());
        else
            pills.push_back(item);
    }
    std::erase_if(pills, [](const TapeItem& pill) { return verdictText(pill).isEmpty(); });
    QRectF heading = strips.verdicts;
    if (!pills.empty()) heading.setRight(pills.front().rect.left() - 0.2 * canvas.minPixels);
    const bool unknown = pills.empty() && !moment.replay;
    canvas.labelPair(heading,
                     moment.restarted ? QCoreApplication::translate("DiskView", "Last restart")
                                      : QCoreApplication::translate("DiskView", "On restart"),
                     unknown ? notRecordedText() : QString(),
                     {.color = canvas.inkOf("restart"), .pixels = 1.1 * strips.unit, .align = Qt::AlignLeft});
    for (const TapeItem& pill : pills)
        drawVerdict(canvas, pill,
                    {pill.rect.left(), strips.verdicts.top(), pill.rect.width(), strips.verdicts.height()});
}

// The marker starts at the snapshot record, and is at an entry's right edge by the time that entry has its verdict.
void drawReplayMarker(const Canvas& canvas, const DiskMoment& moment, const TapeStrips& strips,
                      const TapeItems& items) {
    const observe::WalReplay& replay = *moment.replay;
    const auto edgeOf = [&](std::uint64_t index) {
        qreal x = items.front().rect.left();
        for (const TapeItem& item : items)
            if (item.hasEntries() && item.first <= index) x = item.rect.right();
        return x;
    };
    const std::uint64_t skipped = std::max(replay.consistentIndex, replay.snapshotIndex);
    const std::array stops{edgeOf(replay.snapshotIndex), edgeOf(skipped), edgeOf(std::max(skipped, replay.commitIndex)),
                           edgeOf(replay.lastIndex)};
    const qreal progress = moment.replayProgress;
    const qreal x = progress < 0.25   ? mix(stops[0], stops[1], eased(4 * progress))
                    : progress < 0.75 ? stops[1] + (stops[2] - stops[1]) * (2 * progress - 0.5)
                                      : mix(stops[2], stops[3], eased(4 * progress - 3));
    const qreal size = 0.6 * strips.unit, top = strips.cells.top();
    canvas.shapes.rect({QPointF(stops[0], top), QPointF(x, strips.cells.bottom())},
                       withAlpha(canvas.palette.accent, 0.18F));
    canvas.shapes.line({x, top}, {x, strips.cells.bottom()}, 0.3 * strips.unit, canvas.palette.accent);
    canvas.shapes.convex(
        std::array{QPointF(x - size, top - size), QPointF(x + size, top - size), QPointF(x, top + size / 2)},
        canvas.palette.accent);
}

}  // namespace

DrawnTape drawTapeRow(const Canvas& canvas, const DiskMotion& motion, const QRectF& area) {
    const DiskMoment& moment = motion.now;
    const TapeStrips strips = tapeStrips(canvas, area);
    TapeLayout layout = layOutTape(canvas, moment, strips);
    std::vector<qreal> opacities(layout.items.size(), 1);
    if (motion.progress < 1) opacities = moveTape(layOutTape(canvas, motion.before, strips), motion, layout);
    drawPlaces(canvas, moment, strips, layout);
    canvas.shapes.beginPart();
    for (std::size_t i = 0; i < layout.items.size(); ++i)
        if (layout.items[i].rect.width() >= 0.5 * canvas.minPixels)
            drawTapeItem(canvas, moment, layout.items[i], opacities[i]);
    if (canvas.layers.commit) drawCommitLine(canvas, moment, strips, layout);
    if (canvas.layers.restart) drawVerdictRow(canvas, moment, strips, layout.items);
    if (moment.replayProgress < 1 && !layout.items.empty()) drawReplayMarker(canvas, moment, strips, layout.items);
    return {std::move(layout.items), area.right() - 4 * canvas.minPixels};
}

}  // namespace raftarium::gui::diskview
