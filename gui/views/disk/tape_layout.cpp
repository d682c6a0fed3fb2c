// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/tape_layout.h"

#include "gui/views/disk/disk_sections.h"

#include <utility>

namespace raftarium::gui::diskview {
namespace {

qreal itemWidth(const TapeItem& item, qreal unit) {
    if (item.kind == TapeItem::Kind::gap) return 1.5 * unit;
    const auto digits = static_cast<qreal>(std::to_string(item.last).size());
    if (item.kind == TapeItem::Kind::run) return std::clamp(1.4 * digits + 2.6, 6.0, 12.0) * unit;
    const qreal width =
        std::max(0.0, std::min(digits, 8.0) - 3) * 0.6 + (item.kind == TapeItem::Kind::hardState ? 8.2 : 6.4);
    return std::max(width, item.keyWidth + 1.8) * unit;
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

// Spare room on the disk goes to the open entries first, so that a fold is never the largest item.
std::vector<qreal> diskItemWidths(const TapeItems& items, qreal unit, qreal spare) {
    std::vector<qreal> widths;
    for (const TapeItem& item : items)
        if (item.place == Place::disk) widths.push_back(itemWidth(item, unit));
    for (const auto& [entries, maxGrowth] : {std::pair(true, 1.0), std::pair(false, 0.2)}) {
        const auto grows = [&, forEntries = entries](std::size_t i) {
            return items[i].kind != TapeItem::Kind::run && (items[i].kind == TapeItem::Kind::entry) == forEntries;
        };
        qreal total = 0;
        for (std::size_t i = 0; i < widths.size(); ++i) total += grows(i) ? widths[i] : 0;
        if (total <= 0) continue;
        const qreal growth = std::clamp(spare / total, 0.0, maxGrowth);
        for (std::size_t i = 0; i < widths.size(); ++i) widths[i] *= grows(i) ? 1 + growth : 1;
        spare -= growth * total;
    }
    return widths;
}

// The records start at the left, like the file, so any unused room is after the newest record.
void placeDiskItems(const Canvas& canvas, const DiskMoment& moment, TapeItems& items, const QRectF& cells, qreal unit) {
    qreal used = 0, indent = 0;
    bool beforeEntries = true;
    for (const TapeItem& item : items) {
        if (item.place != Place::disk) break;
        if (item.hasEntries() && std::exchange(beforeEntries, false)) indent = headingWidth(canvas) - used;
        used += itemWidth(item, unit);
    }
    indent = std::clamp(indent, 0.0, std::max(0.0, cells.width() - used));
    // If the lesson step is about an entry that is not durable yet, the durable ones must not outgrow it.
    const observe::LogEntry* focus = canvas.input.options.keys.empty() ? nullptr : focusedEntry(canvas.input, moment);
    const bool mayGrow = focus == nullptr || focus->index <= moment.durableIndex;
    const std::vector<qreal> widths = diskItemWidths(items, unit, mayGrow ? cells.width() - used - indent : 0);
    qreal x = cells.left() + indent;
    for (std::size_t i = 0; i < widths.size(); ++i) {
        items[i].rect = inset({x, cells.top(), widths[i], cells.height()}, 0.2 * unit);
        x += widths[i];
    }
}

}  // namespace

TapeStrips tapeStrips(const Canvas& canvas, const QRectF& area) {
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

TapeLayout layOutTape(const Canvas& canvas, const DiskMoment& moment, const TapeStrips& strips) {
    const qreal total = strips.places.width();
    TapeLayout layout;
    layout.items = foldedTape(canvas, moment, [&](const TapeItems& items) {
        return sumOf(placeWidths(canvas, moment, items, strips)) <= total;
    });
    std::array<qreal, 4> widths = placeWidths(canvas, moment, layout.items, strips);
    const qreal squeeze = std::min(1.0, total / sumOf(widths));
    widths[0] += std::max(0.0, total - sumOf(widths));
    qreal left = strips.places.left();
    const qreal unit = strips.unit * squeeze;
    for (std::size_t place = 0; place < widths.size(); ++place) {
        QRectF& rect =
            layout.places[place] = {left, strips.places.top(), widths[place] * squeeze, strips.places.height()};
        left = rect.right();
        if (static_cast<Place>(place) == Place::disk) {
            const QRectF cells(rect.left(), strips.cells.top(), rect.width(), strips.cells.height());
            placeDiskItems(canvas, moment, layout.items, inset(cells, 0.4 * unit), unit);
            continue;
        }
        if (static_cast<Place>(place) == Place::process && !rect.isEmpty()) rect.setLeft(rect.left() + 0.4 * unit);
        qreal used = 0;
        for (const TapeItem& item : layout.items)
            if (static_cast<std::size_t>(item.place) == place) used += itemWidth(item, unit);
        qreal x = rect.left() + 0.4 * unit;
        if (static_cast<Place>(place) == Place::process) x = rect.center().x() - used / 2;
        for (TapeItem& item : layout.items) {
            if (static_cast<std::size_t>(item.place) != place) continue;
            item.rect = inset({x, strips.cells.top(), itemWidth(item, unit), strips.cells.height()}, 0.2 * unit);
            x += itemWidth(item, unit);
        }
    }
    const std::size_t committed = committedItems(layout.items);
    if (!layout.items.empty())
        layout.commitX = committed > 0 ? layout.items[committed - 1].rect.right() + 0.2 * strips.unit
                                       : layout.items.front().rect.left() - 0.2 * strips.unit;
    return layout;
}

std::vector<qreal> moveTape(const TapeLayout& before, const DiskMotion& motion, TapeLayout& layout) {
    const qreal share = eased(motion.progress);
    std::vector<qreal> opacities;
    auto next = before.items.begin();
    qreal edge = before.places[0].left();
    for (TapeItem& item : layout.items) {
        const auto earlier = std::find_if(next, before.items.end(), [&](const TapeItem& other) {
            return item.isSameAs(other) && (item.kind != TapeItem::Kind::gap || &other == &*next);
        });
        const bool isNew = earlier == before.items.end();
        QRectF start(edge, item.rect.top(), 0, item.rect.height());
        if (!isNew) {
            start = earlier->rect;
            next = earlier + 1;
            // While an entry moves, its verdict would contradict the place that it is leaving.
            if ((earlier->place == Place::process) != (item.place == Place::process))
                item.verdict = observe::RestartVerdict::unknown;
        } else if (item.first > motion.before.lastIndex) {
            // A new entry drops in from above.
            start.moveLeft(std::max(edge, item.rect.left()));
            start.setRight(std::max(start.left(), item.rect.right()));
            start.translate(0, -0.3 * start.height());
        }
        edge = start.right();
        item.rect = mix(start, item.rect, share);
        opacities.push_back(isNew ? motion.progress * motion.progress : 1);
    }
    for (std::size_t i = 0; i < layout.places.size(); ++i)
        layout.places[i] = mix(before.places[i], layout.places[i], share);
    layout.commitX = mix(before.commitX, layout.commitX, share);
    return opacities;
}

}  // namespace raftarium::gui::diskview
