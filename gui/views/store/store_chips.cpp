// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the chips of the key index and the rows of the backend.
#include "gui/views/store/store_cells.h"
#include "gui/views/store/store_text.h"

namespace raftarium::gui::storeview {
namespace {

constexpr std::size_t kMaxChips = 5;

qreal chipWidth(const Cell& cell) {
    return cell.row ? widthInEm(revisionText(cell.row->revision), 1.15, true) + (cell.row->deleted ? 1.9 : 0.9) : 1.6;
}

std::vector<const Cell*> chipsOf(const KeyRow& row) {
    std::vector<const Cell*> chips;
    for (const Cell& cell : row.cells)
        if (cell.row ? !cell.row->removed : cell.kind == Cell::Kind::unknown) chips.push_back(&cell);
    return chips;
}

}  // namespace

qreal chipsWidth(const KeyRow& row) {
    const std::vector<const Cell*> chips = chipsOf(row);
    qreal width = chips.size() > kMaxChips ? 1.6 : 0;
    for (std::size_t i = chips.size() - std::min(chips.size(), kMaxChips); i < chips.size(); ++i)
        width += chipWidth(*chips[i]) + 0.4;
    return width;
}

QRectF drawChips(const Canvas& canvas, const Scene& scene, const KeyRow& row, const QRectF& area) {
    const qreal em = canvas.em;
    std::vector<const Cell*> chips = chipsOf(row);
    qreal width = -0.4;
    for (const Cell* chip : chips) width += chipWidth(*chip) + 0.4;
    // If the chips don't fit, the oldest go first, but the one that the read found stays.
    const bool cut = width * em > area.width();
    const Cell* dropped = nullptr;
    while (cut && !chips.empty() && (width + 1.6) * em > area.width()) {
        const bool keepsFirst = chips.size() > 1 && chips.front()->row && readLandsOn(scene, *chips.front()->row);
        const auto victim = chips.begin() + (keepsFirst ? 1 : 0);
        dropped = *victim;
        width -= chipWidth(*dropped) + 0.4;
        chips.erase(victim);
    }
    QRectF found;
    qreal left = area.left();
    for (const Cell* chip : chips) {
        if (dropped && chip > dropped) {
            canvas.text({left, area.top(), 1.3 * em, area.height()}, {QStringLiteral("…")},
                        canvas.data(canvas.palette.dim));
            left += 1.6 * em;
            dropped = nullptr;
        }
        const QRectF rect(left, area.top(), chipWidth(*chip) * em, area.height());
        left = rect.right() + 0.4 * em;
        if (!chip->row) {
            canvas.text(rect, {QStringLiteral("?")}, canvas.code(canvas.palette.dim, 1.15));
            canvas.addHitArea({.rect = rect, .tooltip = gapText(row.key, *chip)});
            continue;
        }
        const observe::StoreRow& change = *chip->row;
        if (readLandsOn(scene, change)) found = rect;
        const ChangeStyle style = changeStyle(canvas, scene, change, found == rect && readBeat(canvas, scene, 0) >= 1);
        drawBox(canvas.shapes, rect, style.box);
        canvas.text(rect.adjusted(0, 0, change.deleted ? -em : 0, 0), {revisionText(change.revision)},
                    canvas.code(style.ink, 1.15));
        if (change.deleted)
            drawCross(canvas.shapes, {rect.right() - 0.75 * em, rect.center().y()}, 0.3 * em, style.ink);
        if (change.deleted && chip != chips.back())  // a new generation follows
            canvas.shapes.rect({rect.right() + 0.14 * em, rect.top() - 0.2 * em, 0.12 * em, rect.height() + 0.4 * em},
                               canvas.palette.text);
        canvas.addKeyLandmark(rect, change, change.revision.main);
        canvas.addHitArea({.rect = rect, .subject = change.revision, .tooltip = rowTooltip(change)});
    }
    return found;
}

qreal backendRowWidth(const observe::StoreRow& row) {
    const QString last = row.removed   ? QCoreApplication::translate("StoreView", "removed")
                         : row.deleted ? QCoreApplication::translate("StoreView", "tombstone")
                                       : valueText(row.value.view(), row.valueSize);
    return std::max({widthInEm(revisionText(row.revision), 1.15, true), widthInEm(keyText(row.key.view())),
                     widthInEm(last), 2.8}) +
           0.9;
}

void drawBackendRow(const Canvas& canvas, const Scene& scene, const observe::StoreRow& row, const QRectF& rect) {
    const qreal em = canvas.em;
    const bool lit = scene.read ? !row.deleted && readLandsOn(scene, row) && readBeat(canvas, scene, 1) >= 1
                                : canvas.accents("backend") && row.revision.main == scene.revision;
    const ChangeStyle style = changeStyle(canvas, scene, row, lit);
    // A healthy backend saves so soon that a mark would only flicker.
    const auto& storage = scene.node.storage;
    const bool unsaved =
        storage.holds.backendCommit && storage.backend && row.revision.main > storage.backend->revision;
    drawBox(canvas.shapes, rect,
            unsaved ? BoxStyle{style.box.fill, canvas.palette.danger, 0.14 * em, style.box.radius, true} : style.box);
    const qreal third = rect.height() / 3;
    const QRectF line(rect.left() + 0.2 * em, rect.top(), rect.width() - 0.4 * em, third);
    const qreal width = canvas.text(line, {revisionText(row.revision)}, canvas.code(style.ink, 1.15));
    if (style.box.dashed) strikeThrough(canvas, line.center() - QPointF(0.54 * width, 0), 1.2 * width);
    canvas.shapes.line(line.bottomLeft() + QPointF(0.3 * em, 0), line.bottomRight() - QPointF(0.3 * em, 0), 0.05 * em,
                       withAlpha(style.dim, 0.4F));
    canvas.elidedText(line.translated(0, 1.02 * third), keyText(row.key.view()),
                      canvas.data(style.ink, 1, QFont::Normal));
    const QRectF last = line.translated(0, 1.92 * third);
    if (style.box.dashed || row.deleted)
        canvas.text(last,
                    {style.box.dashed ? QCoreApplication::translate("StoreView", "removed")
                                      : QCoreApplication::translate("StoreView", "tombstone"),
                     QStringLiteral("×")},
                    canvas.label(style.dim));
    else
        canvas.elidedText(last, valueText(row.value.view(), row.valueSize), canvas.data(style.ink, 1.15));
    const QString tooltip = unsaved
                                ? QCoreApplication::translate("StoreView", "%1 (in memory only)").arg(rowTooltip(row))
                                : rowTooltip(row);
    canvas.addKeyLandmark(rect, row, row.revision.main);
    canvas.addHitArea({.rect = rect, .subject = row.revision, .tooltip = tooltip});
}

}  // namespace raftarium::gui::storeview
