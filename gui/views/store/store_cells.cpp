// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_cells.h"

#include "gui/views/store/store_text.h"

#include <array>

namespace raftarium::gui::storeview {
namespace {

constexpr qreal kLeaseTagWidth = 8;

bool isCellLit(const Canvas& canvas, const Scene& scene, const Cell& cell) {
    const observe::StoreRow& row = *cell.row;
    const ViewOptions& options = canvas.input.options;
    const bool newest = row.revision.main == scene.revision;
    if (canvas.accents("transactions")) return newest;
    if (canvas.accents("leases")) return row.deleted ? newest : row.lease != 0 && cell.last == scene.revision;
    if (scene.read) return readLandsOn(scene, row) && readBeat(canvas, scene, 0) >= 1;
    if (canvas.accents("compaction") || canvas.accents("generations") || !options.pendingRequest.empty()) return false;
    if (options.keys.empty()) return newest && (canvas.accents("chart") || canvas.accents("versions"));
    return row.key.view() == options.keys.front() && cell.last == scene.revision;
}

const observe::Lease* leaseOf(const Scene& scene, const Cell& cell) {
    if (!scene.layers.leases || !cell.row || cell.last != scene.revision) return nullptr;
    const auto found = scene.node.leases.find(cell.row->lease);
    return found == scene.node.leases.end() ? nullptr : &found->second;
}

// A narrow tag has only the countdown ring.
void drawLeaseTag(const Canvas& canvas, const Scene& scene, const observe::Lease& lease, const QRectF& rect) {
    const LeaseTime time = leaseTime(canvas.input, scene.node, lease);
    canvas.output.moving |= time.counting && canvas.input.playing;
    drawBox(canvas.shapes, rect, {.fill = canvas.palette.sunken, .radius = rect.height() / 2});
    drawCountdown(canvas.shapes, {rect.left() + 0.95 * canvas.em, rect.center().y()}, 0.48 * canvas.em, time.share,
                  time.counting ? canvas.palette.text : canvas.palette.dim, canvas.palette);
    if (rect.width() < 3 * canvas.em) return;
    canvas.text(rect.adjusted(1.7 * canvas.em, 0, -0.4 * canvas.em, 0), {time.text},
                canvas.label(canvas.palette.text, 1, QFont::Bold));
}

// The cell of a key's current value points to the right, because the value lasts until the next change.
void drawPointedBox(const Canvas& canvas, const QRectF& rect, const BoxStyle& style) {
    const qreal neck = std::max(rect.center().x(), rect.right() - 0.8 * canvas.em);
    const QPointF start(rect.left(), rect.center().y());
    const std::array outline{start,
                             rect.topLeft(),
                             QPointF(neck, rect.top()),
                             QPointF(rect.right(), rect.center().y()),
                             QPointF(neck, rect.bottom()),
                             rect.bottomLeft(),
                             start};
    canvas.shapes.convex(std::span(outline).subspan(1, 5), style.fill);
    canvas.shapes.polyline(outline, style.edgeWidth, style.edge);
}

QString tombstoneText(std::string_view key) {
    return QCoreApplication::translate("StoreView", "%1 deleted").arg(keyText(key));
}

}  // namespace

bool sharesRevision(const Scene& scene, const observe::StoreRow& row) {
    const auto& rows = scene.model.store.rows;
    return row.revision.sub > 0 || (&row != &rows.back() && (&row + 1)->revision.main == row.revision.main);
}

QString cellDetail(const Scene& scene, const Cell& cell) {
    if (!cell.row) return {};
    const observe::StoreRow& row = *cell.row;
    QStringList parts;
    if (scene.layers.versions && row.version > 0) parts.append(QStringLiteral("v%1").arg(row.version));
    if (row.removed)
        parts.append(QCoreApplication::translate("StoreView", "removed"));
    else if (row.deleted)
        parts.append(QCoreApplication::translate("StoreView", "tombstone"));
    else if (scene.layers.compaction && scene.model.compaction.finished >= scene.compacted &&
             cell.first <= scene.compacted && cell.last >= scene.compacted)
        parts.append(QCoreApplication::translate("StoreView", "kept"));
    else if (scene.layers.leases && row.lease != 0)
        parts.append(leaseName(row.lease));
    else if (scene.layers.transactions && sharesRevision(scene, row))
        parts.append(QCoreApplication::translate("StoreView", "sub-revision %1").arg(row.revision.sub));
    return parts.join(QStringLiteral(" · "));
}

qreal cellWidth(const Scene& scene, std::string_view key, const Cell& cell, bool twoLines) {
    if (!cell.row) return cell.kind == Cell::Kind::unknown ? widthInEm(gapText(key, cell)) + 1 : 0;
    const qreal first =
        cell.row->deleted ? widthInEm(tombstoneText(key), 1.05) : widthInEm(assignmentText(*cell.row), kLarge);
    // A cell that starts a new generation has that generation's label under it.
    const bool labeled =
        scene.layers.generations && cell.row->version == 1 && cell.row->firstSeen != cell.row->revision;
    const qreal second = std::max(twoLines ? widthInEm(cellDetail(scene, cell)) : 0, labeled ? 6.6 : 0);
    return std::max(first, second) + 1.3 + (cell.last == scene.revision ? 0.6 : 0) +
           (leaseOf(scene, cell) ? kLeaseTagWidth + 0.4 : 0);
}

void drawCell(const Canvas& canvas, const Scene& scene, std::string_view key, const Cell& cell, const QRectF& rect,
              bool twoLines) {
    const qreal em = canvas.em;
    if (!cell.row) {
        const bool unknown = cell.kind == Cell::Kind::unknown;
        if (unknown) drawBox(canvas.shapes, rect, {.fill = canvas.palette.sunken, .radius = 0.35 * em});
        const QString absent = QCoreApplication::translate("StoreView", "%1 does not exist").arg(keyText(key));
        canvas.text(rect, {unknown ? gapText(key, cell) : absent, unknown ? QStringLiteral("?") : gapText(key, cell)},
                    canvas.label(canvas.palette.dim));
        if (unknown) canvas.addHitArea({.rect = rect, .tooltip = gapText(key, cell)});
        return;
    }
    const observe::StoreRow& row = *cell.row;
    const ChangeStyle style = changeStyle(canvas, scene, row, isCellLit(canvas, scene, cell));
    const bool pointed = !row.deleted && cell.last == scene.revision;
    if (pointed)
        drawPointedBox(canvas, rect, style.box);
    else
        drawBox(canvas.shapes, rect, style.box);
    QRectF inner = rect.adjusted(0.45 * em, 0, (pointed ? -0.9 : -0.35) * em, 0);
    if (const observe::Lease* lease = leaseOf(scene, cell); lease && inner.width() > 3.5 * em) {
        const qreal textWidth = std::min(4.0, widthInEm(assignmentText(row), kLarge));
        const qreal tagWidth = inner.width() > (kLeaseTagWidth + textWidth) * em ? kLeaseTagWidth : 1.9;
        inner.setRight(inner.right() - (tagWidth + 0.3) * em);
        drawLeaseTag(canvas, scene, *lease,
                     {inner.right() + 0.3 * em, rect.center().y() - 0.85 * em, tagWidth * em, 1.7 * em});
    }
    const QString detail = twoLines ? cellDetail(scene, cell) : QString();
    const QRectF first = inner.translated(0, detail.isEmpty() ? 0 : -0.6 * em);
    Lettering look = leftAligned(canvas.data(style.ink, kLarge));
    if (row.deleted) {
        look.isData = false;
        if (canvas.text(first, {tombstoneText(key)}, look) == 0)
            drawCross(canvas.shapes, first.center(), 0.35 * em, style.ink);
    } else {
        const QString value = valueText(row.value.view(), row.valueSize);
        const qreal width = canvas.text(first, {assignmentText(row), value}, look);
        if (width == 0) canvas.elidedText(first, value, look);
        if (style.box.dashed) strikeThrough(canvas, {first.left(), first.center().y()}, width);
    }
    const bool stressed = canvas.accents("versions") || canvas.accents("compaction");
    const bool onAccent = style.box.fill == style.box.edge;
    canvas.text(inner.translated(0, 0.75 * em), {detail},
                leftAligned(canvas.label(stressed && !onAccent ? canvas.palette.accent : style.dim, 1,
                                         stressed ? QFont::Bold : QFont::Normal)));
    canvas.addKeyLandmark(rect, row, row.revision.main);
    canvas.addHitArea({.rect = rect, .subject = row.revision, .tooltip = rowTooltip(row)});
}

}  // namespace raftarium::gui::storeview
