// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws a node's snapshot file, the part of its log that it has compacted, and a snapshot in transit.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/disk/disk_sections.h"
#include "gui/views/disk/disk_text.h"

#include <array>

namespace raftarium::gui::diskview {
namespace {

using observe::SnapshotPhase;

// The sender knows the progress, and the receiver knows when the snapshot is installed.
const observe::SnapshotTransfer* shownTransfer(const Canvas& canvas, const observe::NodeState& shown) {
    const observe::SnapshotTransfer* newest = nullptr;
    for (const auto& [id, node] : canvas.input.state->nodes) {
        const auto& transfer = node.storage.disk->transfer;
        if (!transfer || (!canvas.layers.nodes && transfer->from != shown.id && transfer->to != shown.id)) continue;
        if (newest == nullptr || transfer->beganNs > newest->beganNs) newest = &*transfer;
    }
    return newest;
}

void drawFileShape(const Canvas& canvas, const QRectF& rect, const QColor& fill, const QColor& edge) {
    const qreal fold = 0.2 * std::min(rect.width(), rect.height());
    const std::array outline{rect.topLeft(),
                             rect.topRight() - QPointF(fold, 0),
                             rect.topRight() + QPointF(0, fold),
                             rect.bottomRight(),
                             rect.bottomLeft(),
                             rect.topLeft()};
    canvas.shapes.convex(std::span(outline).first(5), fill);
    canvas.shapes.polyline(outline, 1.5 * canvas.lineWidth(), edge);
    canvas.shapes.polyline(std::array{outline[1], outline[1] + QPointF(0, fold), outline[2]}, canvas.lineWidth(), edge);
}

void drawSnapshotFile(const Canvas& canvas, const DiskMoment& moment, const QRectF& rect, qreal unit) {
    const Palette& palette = canvas.palette;
    const std::optional<observe::WalRecord>& snapshot = moment.disk->snapshot;
    const QRectF box = inset(rect, 0.5 * unit, 0.06 * rect.height());
    if (!snapshot) {
        drawBox(canvas.shapes, rect, {.edge = palette.strongLine, .edgeWidth = canvas.lineWidth(), .dashed = true});
        canvas.label(
            box,
            {moment.disk->reported ? QCoreApplication::translate("DiskView", "No snapshot yet") : notRecordedText()},
            {.color = palette.dim, .pixels = 1.2 * unit});
        return;
    }
    const bool accented = canvas.accents("snapshot");
    drawFileShape(canvas, rect, accented ? palette.selection : palette.sunken,
                  accented ? palette.accent : palette.strongLine);
    canvas.label(inset(band(box, 0, 0.25), 0.12 * box.height()),
                 {QCoreApplication::translate("DiskView", "Snapshot file of %1").arg(nodeName(canvas, moment.node->id)),
                  QCoreApplication::translate("DiskView", "Snapshot")},
                 {.color = canvas.inkOf("snapshot"), .pixels = 1.15 * unit, .bold = true});
    canvas.label(
        band(box, 0.25, 0.6),
        {QCoreApplication::translate("DiskView", "index %1").arg(snapshot->index), QString::number(snapshot->index)},
        {.color = canvas.inkOf("snapshot"), .pixels = 2.1 * unit, .bold = true});
    canvas.label(band(box, 0.6, 0.8), {QCoreApplication::translate("DiskView", "term %1").arg(snapshot->term)},
                 {.color = palette.text, .pixels = unit});
    canvas.label(band(box, 0.8, 1), {QCoreApplication::translate("DiskView", "the keys are in the backend")},
                 {.color = palette.dim, .pixels = 0.9 * unit});
    HitArea area{.rect = rect,
                 .tooltip = hexText(snapshot->term, 16) + QStringLiteral("-") + hexText(snapshot->index, 16) +
                            QStringLiteral(".snap")};
    if (snapshot->size > 0) area.subject = observe::WalRecordRef{moment.node->id, snapshot->segment, snapshot->offset};
    canvas.addLayerLandmark("snapshot", rect);
    canvas.output.hitAreas.push_back(area);
}

void drawLogBar(const Canvas& canvas, const DiskMoment& moment, const QRectF& area, qreal unit) {
    const Palette& palette = canvas.palette;
    const observe::LogView& log = moment.node->log;
    const std::uint64_t first = std::max<std::uint64_t>(log.firstIndex, 1), last = std::max(log.lastIndex, first - 1);
    const QString title = moment.down ? QCoreApplication::translate("DiskView", "Log of %1 when it stopped")
                                      : QCoreApplication::translate("DiskView", "Log of %1 in memory");
    canvas.label(band(area, 0, 0.38), {title.arg(nodeName(canvas, moment.node->id))},
                 {.color = palette.text, .pixels = 1.1 * unit, .bold = true, .align = Qt::AlignLeft});
    QRectF kept = band(area, 0.42, 1);
    const TextStyle style{.color = palette.text, .pixels = 1.3 * unit, .bold = true};
    if (first > 1) {
        const qreal share = std::clamp(static_cast<qreal>(first - 1) / static_cast<qreal>(last), 0.4, 0.6);
        const QRectF compacted(kept.topLeft(), QSizeF(share * kept.width(), kept.height()));
        drawHatching(canvas.shapes, compacted, 0.7 * canvas.minPixels, palette.line);
        drawBox(canvas.shapes, compacted,
                {.edge = palette.strongLine, .edgeWidth = canvas.lineWidth(), .radius = 0.3 * unit, .dashed = true});
        canvas.label(
            inset(compacted, 0.3 * unit),
            {QCoreApplication::translate("DiskView", "compacted: %1").arg(rangeText<std::uint64_t>(1, first - 1)),
             QCoreApplication::translate("DiskView", "compacted")},
            style);
        kept.setLeft(compacted.right() + 0.3 * unit);
    }
    const std::uint64_t term = log.entries.empty() ? 0 : log.entries.back().term;
    drawBox(canvas.shapes, kept,
            {.fill = palette.termFill(term),
             .edge = palette.termEdge(term),
             .edgeWidth = canvas.lineWidth(),
             .radius = 0.3 * unit});
    const QString range = first <= last ? rangeText(first, last) : QString();
    canvas.label(inset(kept, 0.3 * unit),
                 {range.isEmpty() ? QCoreApplication::translate("DiskView", "no entries")
                  : first == last ? QCoreApplication::translate("DiskView", "Entry %1").arg(range)
                                  : QCoreApplication::translate("DiskView", "entries %1").arg(range),
                  range},
                 {.color = palette.termText(term), .pixels = style.pixels, .bold = true});
}

QString transferText(const observe::SnapshotProgress& progress, bool arrived) {
    if (progress.phase == SnapshotPhase::failed)
        return QCoreApplication::translate("DiskView", "Sending snapshot %1 failed").arg(progress.index);
    if (!arrived) return QCoreApplication::translate("DiskView", "Sending snapshot %1").arg(progress.index);
    return (progress.phase == SnapshotPhase::installed
                ? QCoreApplication::translate("DiskView", "Snapshot %1 installed")
                : QCoreApplication::translate("DiskView", "Snapshot %1 received"))
        .arg(progress.index);
}

void drawTransfer(const Canvas& canvas, const observe::SnapshotTransfer& transfer, const QRectF& area, qreal unit) {
    constexpr int kTransferMs = 1600;
    const observe::SnapshotProgress& progress = transfer.progress;
    const bool failed = progress.phase == SnapshotPhase::failed;
    qreal share = 1;
    if (progress.phase == SnapshotPhase::sending || failed)
        share = std::min(0.99, static_cast<qreal>(progress.bytesDone) /
                                   static_cast<qreal>(std::max<std::uint64_t>(progress.bytesTotal, 1)));
    share = std::min(share, canvas.animate(transfer.beganNs, kTransferMs));
    const QColor ink = failed ? canvas.palette.danger : canvas.inkOf("snapshot");
    const QRectF line = band(area, 0.42, 1);
    const QSizeF size(std::min(4.5 * unit, 0.2 * line.width()), line.height());
    const QRectF from(line.topLeft(), size), to(line.topRight() - QPointF(size.width(), 0), size);
    for (const auto& [id, rect] : {std::pair(transfer.from, from), std::pair(transfer.to, to)}) {
        drawBox(canvas.shapes, rect,
                {.fill = canvas.palette.sunken,
                 .edge = canvas.palette.strongLine,
                 .edgeWidth = canvas.lineWidth(),
                 .radius = size.height() / 2});
        canvas.label(inset(rect, 0.3 * unit), {id == 0 ? QString() : nodeName(canvas, id), QStringLiteral("…")},
                     {.color = canvas.palette.text, .pixels = 1.3 * unit, .bold = true, .isData = true});
        canvas.output.hitAreas.push_back({.rect = rect, .node = id});
    }
    canvas.label(band(area, 0, 0.38), {transferText(progress, share >= 1)},
                 {.color = ink, .pixels = 1.3 * unit, .bold = true});
    canvas.arrow({{from.right() + 0.3 * unit, line.center().y()}, {to.left() - 0.3 * unit, line.center().y()}}, ink);
    const qreal width = 0.8 * line.height();
    canvas.shapes.beginPart();
    drawFileShape(canvas,
                  {mix(from.right() + 0.6 * unit, to.left() - width - 1.6 * unit, eased(share)), line.top(), width,
                   line.height()},
                  canvas.palette.selection, ink);
}

}  // namespace

void drawSnapshotRow(const Canvas& canvas, const DiskMoment& moment, const QRectF& area, const DrawnTape& tape) {
    const bool narrow = isNarrow(canvas.input);
    const qreal unit = std::max(canvas.minPixels, std::min(area.height() / 7.6, area.width() / 44));
    const QRectF row = inset(area, 0, narrow ? 0 : std::max(0.0, area.height() - 10 * unit) / 2);
    const observe::SnapshotTransfer* transfer = shownTransfer(canvas, *moment.node);
    const QRectF file = narrow ? band(row, 0, 0.42) : QRectF(row.topLeft(), QSizeF(15.5 * unit, row.height()));
    const QRectF rest = narrow ? band(row, 0.44, 1) : row.adjusted(file.width() + 1.5 * unit, 0, 0, 0);
    drawSnapshotFile(canvas, moment, file, unit);
    drawLogBar(canvas, moment, transfer != nullptr ? band(rest, 0, 0.48) : band(rest, 0.15, 0.85), unit);
    if (transfer != nullptr) drawTransfer(canvas, *transfer, band(rest, 0.52, 1), unit);
    const auto record = std::find_if(tape.items.rbegin(), tape.items.rend(),
                                     [](const TapeItem& item) { return item.kind == TapeItem::Kind::snapshot; });
    if (record == tape.items.rend()) return;
    // The line runs along the tape's left edge, where it crosses no text.
    const qreal x = file.left() + 0.25 * canvas.minPixels, y = record->rect.top() - 0.22 * canvas.minPixels;
    const QPointF end(record->rect.center().x(), y);
    canvas.shapes.polyline(std::array{QPointF(x, file.bottom()), QPointF(x, y), end}, canvas.lineWidth(),
                           canvas.inkOf("snapshot"));
    canvas.shapes.disc(end, 0.25 * canvas.minPixels, canvas.inkOf("snapshot"));
}

}  // namespace raftarium::gui::diskview
