// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the tape from left to right, through its places, with the verdicts below it.
#include "gui/disk/disk_sections.h"
#include "gui/disk/disk_text.h"
#include "gui/disk/tape_shapes.h"

#include <array>

namespace raftarium::gui::diskview {
namespace {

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

TapeStrips stripsOf(const Canvas& canvas, const QRectF& area) {
    const qreal line = area.height() / tapeLines(canvas.layers);
    TapeStrips strips;
    // A lesson step shows fewer records, so that they can be read from the back row.
    const qreal unitsAcross = (canvas.layers.restart ? 66 : 50) * (canvas.isLessonStep() ? 0.76 : 1);
    strips.unit = std::max(canvas.minPixels, std::min(line, area.width() / unitsAcross));
    strips.places = area;
    if (canvas.layers.restart) strips.places.setBottom(area.bottom() - 2.3 * line);
    strips.verdicts = {QPointF(area.left(), strips.places.bottom() + 0.45 * line), area.bottomRight()};
    strips.header = {area.left(), area.top() + 0.25 * line, area.width(), 2.6 * line};
    strips.commit = {area.left(), strips.header.bottom(), area.width(), canvas.layers.commit ? 1.6 * line : 0};
    strips.cells = {QPointF(area.left(), strips.commit.bottom() + 0.2 * line),
                    QPointF(area.right(), strips.places.bottom() - 0.4 * line)};
    return strips;
}

qreal itemWidth(const TapeItem& item, qreal unit) {
    if (item.kind == TapeItem::Kind::gap) return 1.5 * unit;
    const auto digits = static_cast<qreal>(std::to_string(item.last).size());
    if (item.kind == TapeItem::Kind::run) return std::clamp(1.4 * digits + 2.6, 6.0, 12.0) * unit;
    return (std::max(0.0, std::min(digits, 8.0) - 3) * 0.6 + (item.kind == TapeItem::Kind::hardState ? 8.2 : 6.4)) *
           unit;
}

qreal headingWidth(const Canvas& canvas) { return canvas.layers.restart ? 6.8 * canvas.minPixels : 0; }

// What each place needs for its items, and at least for its title.
std::array<qreal, 4> placeWidths(const Canvas& canvas, const DiskMoment& moment, const TapeItems& items,
                                 const TapeStrips& strips) {
    std::array<qreal, 4> widths{};
    bool beforeEntries = true;
    for (const TapeItem& item : items) {
        qreal& width = widths[static_cast<std::size_t>(item.place)];
        // The first verdict has to leave room for the heading of its row.
        if (item.hasEntries() && std::exchange(beforeEntries, false) && item.place == Place::disk)
            width = std::max(width, headingWidth(canvas));
        width += itemWidth(item, strips.unit);
    }
    for (qreal& width : widths)
        if (width > 0) width += 0.8 * strips.unit;
    const qreal total = strips.places.width();
    const auto reserve = [&](Place place, qreal width) {
        widths[static_cast<std::size_t>(place)] = std::max(widths[static_cast<std::size_t>(place)], width);
    };
    reserve(Place::disk, 0.3 * total);
    if (canvas.layers.cache && moment.disk->reported) {
        // The verdicts need more records in view, so the page cache then gets only the room for its subtitle.
        const qreal share = !canvas.layers.restart ? 0.27 : total < 80 * canvas.minPixels ? 0.2 : 0.225;
        reserve(Place::cache, (canvas.accents("cache") ? 0.36 : share) * total);
        reserve(Place::process, std::max(0.125 * total, std::min(10 * canvas.minPixels, 0.17 * total)));
    } else if (canvas.layers.cache) {
        reserve(Place::unsynced, 0.2 * total);
    }
    return widths;
}

qreal sumOf(const std::array<qreal, 4>& widths) { return widths[0] + widths[1] + widths[2] + widths[3]; }

// The oldest run takes the spare room, so that the WAL does not look as if it began with a hole.
void widenOldestRun(TapeItems& items, qreal left) {
    if (items.empty() || items.front().kind != TapeItem::Kind::run || items.front().place != Place::disk) return;
    items.front().rect.setLeft(std::min(items.front().rect.left(), left));
}

TapeLayout layOutTape(const Canvas& canvas, const DiskMoment& moment, const TapeStrips& strips) {
    const qreal total = strips.places.width();
    TapeLayout layout;
    layout.items = foldedTape(canvas, moment, [&](const TapeItems& items) {
        return sumOf(placeWidths(canvas, moment, items, strips)) <= total;
    });
    std::array<qreal, 4> widths = placeWidths(canvas, moment, layout.items, strips);
    const qreal squeeze = std::min(1.0, total / sumOf(widths));
    const qreal stretch = std::clamp(1 + (total - sumOf(widths)) / widths[0], 1.0, 1.25);
    widths[0] += std::max(0.0, total - sumOf(widths));
    qreal left = strips.places.left();
    for (std::size_t place = 0; place < widths.size(); ++place) {
        const qreal unit = strips.unit * squeeze * (place == 0 ? stretch : 1);
        QRectF& rect =
            layout.places[place] = {left, strips.places.top(), widths[place] * squeeze, strips.places.height()};
        left = rect.right();
        if (static_cast<Place>(place) == Place::process && !rect.isEmpty()) rect.setLeft(rect.left() + 0.4 * unit);
        qreal used = 0;
        for (const TapeItem& item : layout.items)
            if (static_cast<std::size_t>(item.place) == place) used += itemWidth(item, unit);
        // The records on both sides touch the fsync boundary.
        qreal x = place == 0 ? rect.right() - used - 0.4 * unit : rect.left() + 0.4 * unit;
        if (static_cast<Place>(place) == Place::process) x = rect.center().x() - used / 2;
        for (TapeItem& item : layout.items) {
            if (static_cast<std::size_t>(item.place) != place) continue;
            item.rect = inset({x, strips.cells.top(), itemWidth(item, unit), strips.cells.height()}, 0.2 * unit);
            x += itemWidth(item, unit);
        }
    }
    widenOldestRun(layout.items, strips.places.left() + std::max(0.6 * strips.unit, headingWidth(canvas)));
    const std::size_t committed = committedItems(layout.items);
    if (!layout.items.empty())
        layout.commitX = committed > 0 ? layout.items[committed - 1].rect.right() + 0.2 * strips.unit
                                       : layout.items.front().rect.left() - 0.2 * strips.unit;
    return layout;
}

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
    const TapeStrips strips = stripsOf(canvas, area);
    TapeLayout layout = layOutTape(canvas, moment, strips);
    std::vector<qreal> opacities(layout.items.size(), 1);
    if (motion.progress < 1) {
        const TapeLayout before = layOutTape(canvas, motion.before, strips);
        for (std::size_t i = 0; i < layout.items.size(); ++i) {
            TapeItem& item = layout.items[i];
            const auto earlier = std::find_if(before.items.begin(), before.items.end(),
                                              [&](const TapeItem& other) { return item.isSameAs(other); });
            const bool drops = item.first > motion.before.lastIndex;
            if (earlier == before.items.end()) opacities[i] = motion.progress * motion.progress;
            if (item.kind == TapeItem::Kind::gap || (earlier == before.items.end() && !drops)) continue;
            item.rect = mix(drops ? item.rect.translated(0, -strips.header.height()) : earlier->rect, item.rect,
                            eased(motion.progress));
        }
        for (std::size_t i = 0; i < layout.places.size(); ++i)
            layout.places[i] = mix(before.places[i], layout.places[i], eased(motion.progress));
        layout.commitX = mix(before.commitX, layout.commitX, eased(motion.progress));
    }
    drawPlaces(canvas, moment, strips, layout);
    canvas.shapes.beginPart();
    for (std::size_t i = 0; i < layout.items.size(); ++i) drawTapeItem(canvas, moment, layout.items[i], opacities[i]);
    if (canvas.layers.commit) drawCommitLine(canvas, moment, strips, layout);
    if (canvas.layers.restart) drawVerdictRow(canvas, moment, strips, layout.items);
    if (moment.replayProgress < 1 && !layout.items.empty()) drawReplayMarker(canvas, moment, strips, layout.items);
    return {std::move(layout.items), area.right() - 4 * canvas.minPixels};
}

}  // namespace raftarium::gui::diskview
