// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the key index, the backend and the size of the database file.
#include "cluster/observe/storage/disk_model.h"
#include "gui/views/store/store_cells.h"
#include "gui/views/store/store_parts.h"
#include "gui/views/store/store_text.h"

#include <array>

namespace raftarium::gui::storeview {
namespace {

void drawBackendColumn(const Canvas& canvas, const Scene& scene, const Column& column, QRectF area, ReadStops& stops) {
    const std::vector<const observe::StoreRow*> rows = backendRowsOf(scene, column);
    const Lettering look = canvas.label(canvas.palette.dim, 1.15);
    if (column.isFolded()) canvas.text(area, {QStringLiteral("…")}, look);
    if (!column.isFolded() && rows.empty() && column.first > std::max<std::int64_t>(1, scene.compacted))
        canvas.text(area, {QCoreApplication::translate("StoreView", "not recorded"), QStringLiteral("?")}, look);
    qreal total = 0;
    for (const observe::StoreRow* row : rows) total += backendRowWidth(*row);
    const qreal factor = std::min(area.width() / std::max(total, 1.0), 2 * canvas.em);
    for (const observe::StoreRow* row : rows) {
        area.setWidth(backendRowWidth(*row) * factor);
        const QRectF rect = area.adjusted(0.14 * canvas.em, 0, -0.14 * canvas.em, 0);
        if (rect.width() > 0) drawBackendRow(canvas, scene, *row, rect);
        if (scene.isFound(*row)) stops.backendRow = rect;
        area.translate(area.width(), 0);
    }
}

// Draws the title, and the NOSPACE alarm next to it if it is active.
void drawSizeHeading(const Canvas& canvas, const Scene& scene, QRectF line) {
    const auto& alarms = scene.node.alarms;
    const auto isNoSpace = [](const observe::Alarm& alarm) { return alarm.type == observe::AlarmType::noSpace; };
    if (std::any_of(alarms.begin(), alarms.end(), isNoSpace)) {
        const QString text = QCoreApplication::translate("StoreView", "NOSPACE alarm");
        const Lettering look = canvas.label(canvas.palette.onDanger, isNarrow(canvas.input) ? 1 : kLarge, QFont::Bold);
        const qreal width = tagSize(text, look).width();
        const QRectF tag(line.right() - width, line.top(), width, line.height());
        drawTag(canvas.shapes, tag, text, look, {.fill = canvas.palette.danger, .radius = 0.3 * canvas.em});
        canvas.addHitArea(
            {.rect = tag, .tooltip = QCoreApplication::translate("StoreView", "NOSPACE alarm: writes are rejected")});
        line.setRight(line.right() - width - 0.5 * canvas.em);
    }
    const auto& backend = scene.node.storage.backend;
    const QString title =
        backend ? QCoreApplication::translate("StoreView", "Database file: %1").arg(sizeText(backend->size))
                : QCoreApplication::translate("StoreView", "Database file: size not recorded");
    canvas.elidedText(line, title, leftAligned(canvas.label(canvas.palette.text, kLarge, QFont::Bold)));
}

}  // namespace

void drawIndex(const Canvas& canvas, const Scene& scene, const Layout& layout, ReadStops& stops) {
    const Palette& palette = canvas.palette;
    const qreal em = canvas.em;
    const QRectF inner = layout.index.adjusted(1.6 * em, 0, -0.5 * em, 0);
    canvas.addLayerLandmark("index", layout.index);
    canvas.panel(layout.index, canvas.accents("index"));
    canvas.heading({inner.left(), inner.top() + 0.3 * em, inner.width(), 1.7 * em},
                   QCoreApplication::translate("StoreView", "Key index"), {});
    const QRectF note(inner.left(), inner.top() + 1.9 * em, inner.width(), 1.4 * em);
    bool noteReplaced = false;
    canvas.shapes.rect({inner.left(), inner.top() + kHeaderHeight * em, inner.width(), 1}, palette.line);
    for (std::size_t i = 0; i < layout.rows.keys.size(); ++i) {
        const KeyRow& row = layout.rows.keys[i];
        const QRectF line(inner.left(), layout.rowTop(i) + layout.cellHeight / 2 - em, inner.width(), 2 * em);
        const QRectF key(line.left(), line.top(),
                         std::min(layout.keyWidth - 0.3 * em, (widthInEm(keyText(row.key), 1.15) + 0.9) * em),
                         line.height());
        const bool isRead = scene.read && scene.read->key.view() == row.key && !isRejected(*scene.read);
        const bool lit = isRead && readBeat(canvas, scene, 0) > 0.6;
        if (lit) canvas.shapes.roundRect(key, 0.3 * em, palette.accent);
        canvas.elidedText(key.adjusted(0.4 * em, 0, 0, 0), keyText(row.key),
                          leftAligned(canvas.data(lit ? palette.onAccent : palette.text, 1.15)));
        const QRectF chip = drawChips(canvas, scene, row, line.adjusted(layout.keyWidth, 0, 0, 0));
        if (!isRead) continue;
        stops.key = key;
        stops.chip = chip;
        if (!lit) continue;
        noteReplaced = !layout.spacious;
        const QRectF label = noteReplaced ? note : QRectF(line.left(), line.top() - 1.5 * em, line.width(), 1.4 * em);
        drawStepNumber(canvas.shapes, {label.left() + 0.7 * em, label.center().y()}, 1, static_cast<int>(em),
                       palette.accent, palette.onAccent);
        canvas.text(label.adjusted(1.7 * em, 0, 0, 0),
                    {QCoreApplication::translate("StoreView", "newest at or below %1").arg(revisionRead(*scene.read))},
                    leftAligned(canvas.label(palette.accent, 1, QFont::Bold)));
    }
    if (!noteReplaced)
        canvas.text(note,
                    {QCoreApplication::translate("StoreView", "in memory · key → revisions"),
                     QCoreApplication::translate("StoreView", "in memory")},
                    leftAligned(canvas.label(palette.dim)));
    if (!layout.layers.chart)
        drawFolds(canvas, layout.rows.folds,
                  {inner.left(), layout.rowTop(std::max<std::size_t>(layout.rows.keys.size(), 1)), inner.width(),
                   kFoldHeight * em});
}

void drawBackend(const Canvas& canvas, const Scene& scene, const Layout& layout, ReadStops& stops) {
    const qreal em = canvas.em;
    const QRectF& area = layout.backend;
    canvas.addLayerLandmark("backend", area);
    canvas.panel(area, canvas.accents("backend"));
    for (const Column& column : layout.columns)
        drawBackendColumn(canvas, scene, column,
                          {column.left, area.top() + 2.1 * em, column.width, area.height() - 2.5 * em}, stops);
    // The heading moves out of the way of the read's arrow.
    QRectF heading(area.left() + 0.7 * em, area.top() + 0.2 * em, area.width() - 1.4 * em, 1.7 * em);
    if (const qreal x = stops.backendRow.center().x(); layout.hasReadCircuit() && !stops.backendRow.isEmpty()) {
        if (x < std::min(heading.center().x(), heading.left() + 24 * em))
            heading.setLeft(x + em);
        else
            heading.setRight(x - em);
    }
    if (const auto& storage = scene.node.storage; storage.holds.backendCommit && storage.backend)
        canvas.heading(
            heading, QCoreApplication::translate("StoreView", "Backend (stalled)"),
            QCoreApplication::translate("StoreView", "on disk only up to revision %1").arg(storage.backend->revision));
    else
        canvas.heading(heading, QCoreApplication::translate("StoreView", "Backend"),
                       QCoreApplication::translate("StoreView", "on disk · revision → key and value"));
}

void drawIndexRebuild(const Canvas& canvas, const Scene& scene, const Layout& layout) {
    const auto& restart = scene.node.storage.disk->restart;
    if (!layout.isSideBySide() || !restart || restart->superseded || restart->replay.consistentIndex == 0) return;
    const qreal em = canvas.em, y = layout.backend.top() - 0.7 * em, progress = canvas.animate(restart->atNs, 2000);
    for (const Column& column : layout.columns) {
        const qreal x = column.left + column.width / 2;
        const std::array path{QPointF(x, layout.backend.top()), QPointF(x, y), QPointF(layout.index.right(), y)};
        if (!backendRowsOf(scene, column).empty())
            drawArrow(canvas.shapes, path, 0.14 * em, canvas.palette.accent, progress);
    }
    const QRectF label(layout.backend.left(), y - 1.6 * em, layout.backend.width(), 1.4 * em);
    if (canvas.text(label, {QCoreApplication::translate("StoreView", "rebuilt from these rows at startup")},
                    canvas.label(canvas.palette.accent, 1, QFont::Bold)) > 0)
        canvas.addLayerLandmark("rebuild", label);
}

void drawSize(const Canvas& canvas, const Scene& scene, const QRectF& area) {
    const Palette& palette = canvas.palette;
    const qreal em = canvas.em;
    drawSizeHeading(canvas, scene, {area.left(), area.top(), area.width(), 1.7 * em});
    if (!scene.node.storage.backend) return;
    const observe::BackendSaved& backend = *scene.node.storage.backend;
    const observe::BackendSizes& sizes = scene.model.sizes;
    // The scale is that of the largest file so far, so that defragmentation visibly shortens the bar. A quota that is
    // far larger would make the bar invisible, but a small quota is always in scale, or an empty store would look full.
    constexpr std::uint64_t kSmallQuotaBytes = 16 << 20;
    const std::uint64_t largest = std::max({sizes.largest, backend.size, std::uint64_t{1}});
    const bool quotaFits = backend.quota > 0 && (backend.quota <= kSmallQuotaBytes || backend.quota / 20 <= largest);
    const qreal perByte =
        (area.width() - 0.2 * em) / static_cast<qreal>(std::max(largest, quotaFits ? backend.quota : 0));
    const qreal share = sizes.previousSize == 0 ? 1 : eased(canvas.animate(sizes.changedNs, 600));
    const QRectF track(area.left(), area.top() + 2.1 * em, area.width() - 0.2 * em, area.height() - 3.8 * em);
    const auto bar = [&](std::uint64_t before, std::uint64_t now) {
        const qreal bytes = mix(static_cast<qreal>(before), static_cast<qreal>(now), share);
        return QRectF(track.left(), track.top(), std::clamp(bytes * perByte, 2.0, track.width()), track.height());
    };
    const QRectF file = bar(sizes.previousSize, backend.size), used = bar(sizes.previousInUse, backend.sizeInUse);
    const QColor color = canvas.accents("size") ? palette.accent : palette.dim;
    canvas.shapes.rect(track, palette.sunken);
    canvas.shapes.rect(file, palette.stage);
    drawHatching(canvas.shapes, file, 0.6 * em, palette.strongLine);
    canvas.shapes.rect(used, color);
    drawBox(canvas.shapes, file, {.edge = palette.text, .edgeWidth = 0.08 * em});
    if (largest > backend.size + backend.size / 4)
        canvas.text({QPointF(file.right() + 0.5 * em, track.top()),
                     QPointF(track.left() +
                                 static_cast<qreal>(std::min(largest, quotaFits ? backend.quota : largest)) * perByte -
                                 0.5 * em,
                             track.bottom())},
                    {QCoreApplication::translate("StoreView", "released: %1").arg(sizeText(largest - backend.size))},
                    canvas.label(palette.dim));

    QRectF legend(track.left(), track.bottom() + 0.3 * em, track.width(), 1.4 * em);
    const std::uint64_t free = backend.size - std::min(backend.size, backend.sizeInUse);
    legend.setLeft(
        legend.left() + em +
        canvas.text(legend, {QCoreApplication::translate("StoreView", "in use: %1").arg(sizeText(backend.sizeInUse))},
                    leftAligned(canvas.label(color, 1, QFont::Bold))));
    // A lesson leaves out a quota that is off the scale, because its label could be mistaken for the end of the bar.
    if (quotaFits || (backend.quota > 0 && canvas.input.options.layers.empty())) {
        Lettering look = canvas.label(quotaFits ? palette.danger : palette.dim, 1, QFont::Bold);
        look.across = Qt::AlignRight;
        const QString text = QCoreApplication::translate("StoreView", "quota: %1").arg(sizeText(backend.quota));
        const qreal x = quotaFits ? track.left() + static_cast<qreal>(backend.quota) * perByte : track.right();
        if (quotaFits)
            canvas.shapes.line({x, track.top() - 0.3 * em}, {x, track.bottom() + 0.3 * em}, 0.2 * em, palette.danger);
        legend.setRight(std::min(legend.right(), std::max(x, legend.left() + textWidth(text, look))));
        legend.setRight(legend.right() - em - canvas.text(legend, {text}, look));
    }
    // Zero only means that the free pages fit into the overhead, which these sizes leave out.
    if (free > 0)
        canvas.text(legend, {QCoreApplication::translate("StoreView", "free pages: %1").arg(sizeText(free))},
                    leftAligned(canvas.label(palette.text)));
    canvas.addLayerLandmark("size", file);
    canvas.addHitArea({.rect = track,
                       .tooltip = QCoreApplication::translate(
                           "StoreView",
                           "Compaction frees pages inside the file. Defragmentation shrinks the file. Like the quota, "
                           "these sizes leave out up to ten pages of overhead.")});
}

}  // namespace raftarium::gui::storeview
