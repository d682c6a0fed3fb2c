// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws one short tape per node. Equal indexes share a column, so the disks can be compared at a glance.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/disk/disk_sections.h"
#include "gui/views/disk/disk_text.h"
#include "gui/views/disk/node_columns.h"
#include "gui/views/disk/tape_shapes.h"

namespace raftarium::gui::diskview {
namespace {

void drawNodeStatus(const Canvas& canvas, const DiskMoment& moment, const QRectF& box, qreal unit) {
    const Palette& palette = canvas.palette;
    const observe::NodeState& node = *moment.node;
    const bool twoLines = box.height() >= 2.8 * canvas.minPixels;
    const QRectF nameBox =
        twoLines ? band(box, 0.04, 0.52) : QRectF(box.topLeft(), QSizeF(0.42 * box.width(), box.height()));
    const QRectF statusBox = twoLines ? band(box, 0.54, 0.94) : QRectF(nameBox.topRight(), box.bottomRight());
    const bool leads = !moment.down && node.id == canvas.input.state->leader;
    canvas.labelPair(nameBox, clippedLabel(canvas, node.name, 0.9 * nameBox.width()),
                     leads ? QCoreApplication::translate("DiskView", "leader") : QString(),
                     {.color = moment.down ? palette.dim : palette.text,
                      .pixels = std::min(1.3 * unit, nameBox.height() / 1.2),
                      .align = Qt::AlignLeft,
                      .isData = true});
    addLandmark(canvas.input.options, canvas.output, {observe::TargetKind::log, box, node.id});
    canvas.output.hitAreas.push_back({.rect = box, .node = node.id, .tooltip = nodeName(canvas, node.id)});
    const SyncStatus status = moment.down ? SyncStatus{QCoreApplication::translate("DiskView", "not running"), {}}
                                          : syncStatus(canvas, moment);
    if (!status.text.isEmpty()) {
        drawBox(canvas.shapes, statusBox, {.fill = palette.danger, .radius = 0.25 * unit});
        canvas.label(inset(statusBox, 0.3 * unit), {status.text, status.shortText},
                     {.color = palette.onDanger, .pixels = 1.1 * unit, .bold = true});
    } else if (node.lastSyncNs != 0 && node.has(observe::Facet::internals)) {
        const QString milliseconds = QString::number(static_cast<double>(node.lastSync.durationNs) / 1e6, 'f', 1);
        canvas.label(statusBox, {QCoreApplication::translate("DiskView", "last fsync: %1 ms").arg(milliseconds)},
                     {.color = palette.dim, .pixels = unit, .align = Qt::AlignLeft});
    }
}

QRectF cellOfRange(const NodeColumns& columns, const QRectF& row, std::uint64_t first, std::uint64_t last) {
    return inset({QPointF(columns.rightOf(first - 1), row.top()), QPointF(columns.rightOf(last), row.bottom())},
                 0.4 * columns.unit, 0.07 * row.height());
}

// The range is left out if the box is low.
void drawRangeText(const Canvas& canvas, const QRectF& rect, const QString& title, const QString& range,
                   const QColor& ink) {
    const QRectF box = inset(rect, 0.3 * canvas.minPixels, 0.1 * rect.height());
    const bool twoLines = box.height() >= 2.6 * canvas.minPixels && !range.isEmpty();
    const TextStyle style{.color = ink, .pixels = 0.32 * box.height(), .bold = true};
    canvas.label(twoLines ? band(box, 0, 0.5) : box, {twoLines ? title : title + QStringLiteral(" ") + range, title},
                 style);
    if (twoLines) canvas.label(band(box, 0.5, 1), {range}, style);
}

void drawAbsentRange(const Canvas& canvas, const QRectF& rect, const QString& title, const QString& range,
                     const QColor& ink) {
    drawBox(canvas.shapes, rect,
            {.edge = ink, .edgeWidth = canvas.lineWidth(), .radius = 0.4 * canvas.minPixels, .dashed = true});
    drawRangeText(canvas, rect, title, range, ink);
}

// Draws what the node has discarded, and what it has and lacks of the entries before the single-entry columns.
void drawRanges(const Canvas& canvas, const DiskMoment& moment, const NodeColumns& columns, const QRectF& row) {
    const std::uint64_t first = std::max<std::uint64_t>(1, moment.node->log.firstIndex);
    const std::uint64_t end = columns.firstIndex - 1, last = std::min(moment.node->log.lastIndex, end);
    if (first > 1) {
        const QRectF rect = cellOfRange(columns, row, 1, first - 1);
        drawHatching(canvas.shapes, rect, 0.7 * canvas.minPixels, canvas.palette.line);
        drawAbsentRange(canvas, rect, QCoreApplication::translate("DiskView", "compacted"),
                        rangeText<std::uint64_t>(1, first - 1), canvas.inkOf("nodes"));
    }
    if (first <= last) {
        const QRectF rect = cellOfRange(columns, row, first, last);
        drawBox(canvas.shapes, rect,
                {.fill = canvas.palette.stage,
                 .edge = canvas.palette.strongLine,
                 .edgeWidth = canvas.lineWidth(),
                 .radius = 0.4 * canvas.minPixels});
        drawRangeText(canvas, rect,
                      first == last ? QCoreApplication::translate("DiskView", "Entry")
                                    : QCoreApplication::translate("DiskView", "Entries"),
                      rangeText(first, last), canvas.palette.text);
    }
    if (last < end)
        drawAbsentRange(canvas, cellOfRange(columns, row, last + 1, columns.lastIndex()),
                        last > 0 ? QCoreApplication::translate("DiskView", "missing") : notRecordedText(),
                        rangeText(last + 1, columns.lastIndex()),
                        last > 0 ? canvas.palette.danger : canvas.palette.dim);
}

void drawNodeTape(const Canvas& canvas, const DiskMotion& motion, const NodeColumns& columns, const QRectF& row) {
    const DiskMoment& moment = motion.now;
    const auto edge = [&](std::uint64_t DiskMoment::* index) {
        return mix(columns.rightOf(motion.before.*index), columns.rightOf(moment.*index), eased(motion.progress));
    };
    const auto between = [&](qreal left, qreal right) { return QRectF(left, row.top(), right - left, row.height()); };
    const qreal boundary = edge(&DiskMoment::durableIndex);
    const qreal written = std::max(boundary, edge(&DiskMoment::writtenIndex));
    drawPlace(canvas, Place::disk, between(columns.left, boundary));
    drawPlace(canvas, Place::cache, between(boundary, written));
    drawPlace(canvas, moment.disk->reported ? Place::process : Place::unsynced,
              between(written, edge(&DiskMoment::lastIndex)));
    drawRanges(canvas, moment, columns, row);
    const bool farBehind = moment.node->log.lastIndex + 1 < columns.firstIndex;
    for (std::uint64_t index = std::max(columns.firstIndex, moment.node->log.firstIndex);
         index <= columns.lastIndex() && !farBehind; ++index) {
        TapeItem item = entryItem(canvas, moment, index);
        item.rect = cellOfRange(columns, row, index, index);
        if (index > moment.lastIndex) {
            // A running node is about to receive the entry.
            drawAbsentRange(canvas, item.rect,
                            moment.down ? QCoreApplication::translate("DiskView", "missing") : QString(), {},
                            moment.down ? canvas.palette.danger : canvas.palette.strongLine);
        } else {
            const QString verdict = verdictText(item);
            drawTapeItem(canvas, moment, item, index > motion.before.lastIndex ? motion.progress : 1,
                         verdict.isEmpty() ? placeText(item.place).shortTitle : verdict);
        }
    }
    const bool slow = !syncStatus(canvas, moment).text.isEmpty();
    canvas.shapes.line({boundary, row.top()}, {boundary, row.bottom()}, 0.3 * columns.unit,
                       slow ? canvas.palette.danger : canvas.palette.text);
}

// The line marks the highest commit index that any node knows. Each node's cells show what that node knows.
void drawSharedCommitLine(const Canvas& canvas, const std::vector<DiskMotion>& motions, const NodeColumns& columns,
                          const QRectF& header, const std::vector<QRectF>& tapes) {
    std::uint64_t before = 0, now = 0;
    for (const DiskMotion& motion : motions) {
        before = std::max(before, motion.before.commitIndex);
        now = std::max(now, motion.now.commitIndex);
    }
    if (now == 0) return;
    const qreal x =
        mix(columns.rightOf(before), columns.rightOf(now), eased(motions.front().progress)) + 0.25 * columns.unit;
    const QColor color = canvas.accents("commit") ? canvas.palette.accent : canvas.palette.dim;
    const qreal width = 1.8 * canvas.lineWidth();
    for (const QRectF& tape : tapes)
        canvas.shapes.line({x, isNarrow(canvas.input) ? tape.top() : header.top()}, {x, tape.bottom()}, width, color);
    const bool toLeft = x > header.left() + 0.45 * header.width();
    const QRectF box = toLeft ? QRectF(header.topLeft(), QPointF(x, header.bottom()))
                              : QRectF(QPointF(x, header.top()), header.bottomRight());
    canvas.label(inset(box, 0.4 * columns.unit),
                 {QCoreApplication::translate("DiskView", "Commit index: %1").arg(now),
                  QCoreApplication::translate("DiskView", "Commit: %1").arg(now)},
                 {.color = color,
                  .pixels = 0.7 * header.height(),
                  .bold = true,
                  .align = toLeft ? Qt::AlignRight : Qt::AlignLeft});
}

}  // namespace

void drawNodeTapes(const Canvas& canvas, const QRectF& area) {
    const bool narrow = isNarrow(canvas.input);
    const qreal minPixels = canvas.minPixels;
    const auto maxRows =
        static_cast<std::size_t>(std::max(1.0, (area.height() / minPixels - 1.6) / (narrow ? 3.4 : 1.7)));
    std::vector<DiskMotion> motions;
    for (const ViewNode& each : canvas.input.nodes) {
        const observe::NodeState* node = canvas.input.state->node(each.id);
        if (node == nullptr || motions.size() == maxRows) continue;
        if (!node->has(observe::Facet::durableIndex) && !isDown(node)) continue;
        motions.push_back(diskMotion(canvas, *node));
    }
    if (motions.empty()) return;
    const auto rows = static_cast<qreal>(motions.size());
    const qreal unit = std::max(minPixels, std::min(area.height() / (1.6 + 5.6 * rows), area.width() / 56));
    const qreal statusWidth = narrow ? 0 : std::min(13 * unit, 0.28 * area.width());
    const NodeColumns columns = nodeColumns(motions, area.adjusted(statusWidth, 0, -0.4 * unit, 0), unit);
    const QRectF header(area.topLeft(), QSizeF(area.width(), (canvas.accents("commit") && !narrow ? 2.6 : 1.6) * unit));
    const qreal pitch = (area.height() - header.height()) / rows;
    std::vector<QRectF> tapes;
    for (const DiskMotion& motion : motions) {
        const QRectF row(area.left(), header.bottom() + pitch * (static_cast<qreal>(tapes.size()) + 0.06), area.width(),
                         0.9 * pitch);
        const qreal statusHeight = narrow ? 1.4 * minPixels : 0;
        drawNodeStatus(canvas, motion.now,
                       {row.topLeft(), narrow ? QSizeF(row.width(), statusHeight - 2)
                                              : QSizeF(statusWidth - 0.6 * unit, row.height())},
                       unit);
        tapes.push_back(row.adjusted(statusWidth, statusHeight, 0, 0));
        drawNodeTape(canvas, motion, columns, tapes.back());
        canvas.shapes.beginPart();
    }
    drawSharedCommitLine(canvas, motions, columns, header, tapes);
}

}  // namespace raftarium::gui::diskview
