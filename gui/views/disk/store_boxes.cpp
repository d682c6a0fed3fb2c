// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the two places where applied entries end up: the store in the process, and the backend on disk.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/disk/disk_sections.h"
#include "gui/views/disk/disk_text.h"
#include "gui/views/disk/tape_shapes.h"

#include <span>

namespace raftarium::gui::diskview {
namespace {

struct StoreBox {
    Place place = Place::disk;
    QString title, shortTitle, note;
    QString indexName, index;
    std::vector<const observe::KeyChanged*> changes;  // the newest first
    qreal opacity = 1;
    bool atRisk = false;  // the note is a warning
};

// Each key appears once in a box, with its newest change.
std::vector<const observe::KeyChanged*> changesIn(const DiskMoment& moment, Place place) {
    std::vector<const observe::KeyChanged*> found;
    const auto& backend = moment.node->storage.backend;
    for (auto change = moment.disk->changes.rbegin(); change != moment.disk->changes.rend(); ++change) {
        // The rows that a node reads from its backend have no index, so a replay cannot reveal them one by one.
        if (change->index > moment.appliedIndex || (change->index == 0 && moment.replayProgress < 1)) continue;
        const bool saved =
            backend && change->main <= backend->revision && change->index <= moment.consistentIndex.value_or(0);
        const auto sameKey = [&](const observe::KeyChanged* newer) { return newer->key == change->key; };
        if ((saved || place != Place::disk) && std::none_of(found.begin(), found.end(), sameKey))
            found.push_back(&*change);
    }
    return found;
}

QString backendNote(const DiskMoment& moment) {
    if (!moment.consistentIndex) return {};
    return *moment.consistentIndex < moment.writtenIndex
               ? QCoreApplication::translate("DiskView", "lags behind the WAL")
               : QCoreApplication::translate("DiskView", "has caught up with the WAL");
}

QString storeNote(const DiskMoment& moment) {
    if (moment.down) return QCoreApplication::translate("DiskView", "lost with the process");
    return moment.consistentIndex >= moment.appliedIndex ? QCoreApplication::translate("DiskView", "no unsaved changes")
                                                         : QCoreApplication::translate("DiskView", "in memory only");
}

void drawChanges(const Canvas& canvas, const StoreBox& store, const QRectF& area, qreal unit) {
    auto capacity = static_cast<std::size_t>(std::clamp(area.width() / (6.2 * unit), 1.0, 3.0));
    const auto isCut = [&](const observe::KeyChanged* change) {
        return keyWidth(canvas, change->key.view()) + unit > (area.width() + 0.4 * unit) / static_cast<qreal>(capacity);
    };
    while (capacity > 1 &&
           std::ranges::any_of(std::span(store.changes).first(std::min(capacity, store.changes.size())), isCut))
        --capacity;
    const std::size_t count = std::min(capacity, store.changes.size());
    const qreal pitch =
        (area.width() + 0.4 * unit) / static_cast<qreal>(std::max(count, std::min<std::size_t>(capacity, 2)));
    const QColor ink = withAlpha(canvas.palette.text, static_cast<float>(store.opacity));
    for (std::size_t i = 0; i < count && store.opacity > 0; ++i) {
        const observe::KeyChanged& change = *store.changes[count - 1 - i];
        const QRectF chip(area.left() + pitch * static_cast<qreal>(i), area.top(), pitch - 0.4 * unit, area.height());
        drawBox(canvas.shapes, chip,
                {.fill = canvas.palette.stage,
                 .edge = withAlpha(ink, 0.6F),
                 .edgeWidth = 0.8 * canvas.lineWidth(),
                 .radius = 0.35 * unit});
        const QRectF box = inset(chip, 0.3 * unit);
        canvas.label(box, {changeLabel(canvas, change, box.width())},
                     {.color = ink, .pixels = 1.3 * unit, .bold = true, .isData = true});
        canvas.addKeyLandmark(chip, change, change.main);
        const observe::RevisionRef subject{change.main, change.sub};
        if (canvas.input.isSelected(subject)) canvas.selectionFrame(chip);
        canvas.output.hitAreas.push_back(
            {.rect = chip,
             .subject = subject,
             .tooltip = QCoreApplication::translate("DiskView", "Revision %1").arg(change.main)});
    }
}

void drawStoreBox(const Canvas& canvas, const StoreBox& store, const QRectF& rect) {
    const Palette& palette = canvas.palette;
    const bool durable = store.place == Place::disk;
    drawBox(canvas.shapes, rect,
            {.fill = durable ? canvas.diskFill() : palette.stage,
             .edge = durable ? palette.line : palette.danger,
             .edgeWidth = canvas.lineWidth(),
             .radius = 0.45 * canvas.minPixels,
             .dashed = !durable});
    const bool tall = rect.height() >= 7.6 * canvas.minPixels;
    const qreal unit = std::max(canvas.minPixels, std::min(rect.height() / (tall ? 9.5 : 5.4), rect.width() / 15));
    const QRectF inner = inset(rect, 0.6 * unit, 0.05 * rect.height());
    const TextStyle title{.color = palette.text, .pixels = 1.15 * unit, .bold = true, .align = Qt::AlignLeft};
    canvas.label(band(inner, 0, tall ? 0.19 : 0.27), {store.title, store.shortTitle}, title);
    // On a phone, the name of the index needs a line of its own.
    const bool narrow = isNarrow(canvas.input);
    if (tall)
        canvas.label(
            band(inner, 0.19, 0.35), {narrow ? store.indexName : store.note},
            {.color = store.atRisk ? palette.danger : palette.dim, .pixels = 0.9 * unit, .align = Qt::AlignLeft});
    QRectF index = tall ? band(inner, 0.36, 0.7) : band(inner, 0.27, 0.66);
    const QColor ink = durable ? canvas.inkOf("stores") : palette.text;
    const qreal nameWidth =
        narrow ? 0
               : std::min(0.8 * index.width(),
                          canvas.widthOf(store.indexName, {.color = ink, .pixels = unit, .bold = true}));
    canvas.label({index.topLeft(), QSizeF(nameWidth, index.height())}, {store.indexName},
                 {.color = ink, .pixels = unit, .bold = true, .align = Qt::AlignLeft});
    index.setLeft(index.left() + nameWidth + 0.2 * unit);
    canvas.label(index, {store.index, QStringLiteral("?")},
                 {.color = ink, .pixels = 2.7 * unit, .bold = true, .align = Qt::AlignRight, .isData = true});
    drawChanges(canvas, store, band(inner, tall ? 0.73 : 0.68, 0.99), unit);
}

void drawSaveArrow(const Canvas& canvas, const DiskMotion& motion, const QRectF& gap) {
    const bool held = motion.now.node->storage.holds.backendCommit;
    const bool saving = motion.before.consistentIndex != motion.now.consistentIndex;
    const QColor ink = held ? canvas.palette.danger : saving ? canvas.palette.accent : canvas.palette.dim;
    const qreal unit =
                    std::clamp(std::min(gap.width() / 6, gap.height() / 9), canvas.minPixels, 1.5 * canvas.minPixels),
                y = gap.center().y();
    canvas.arrow({{gap.right(), y}, {gap.left(), y}}, ink, saving ? motion.progress : 1);
    if (held) drawCross(canvas.shapes, gap.center(), 0.35 * unit, ink);
    const TextStyle style{.color = ink, .pixels = unit, .bold = held};
    canvas.label({gap.left(), y - 1.8 * unit, gap.width(), 1.3 * unit},
                 {QCoreApplication::translate("DiskView", "saving")}, style);
    canvas.label({gap.left(), y + 0.5 * unit, gap.width(), 1.3 * unit},
                 {held ? QCoreApplication::translate("DiskView", "stalled")
                       : QCoreApplication::translate("DiskView", "in batches")},
                 style);
}

// The arrow starts below the last applied entry. It enters the store from above, or from the right if there is no room.
void drawApplyStep(const Canvas& canvas, const DiskMoment& moment, const DrawnTape& tape, qreal top,
                   const QRectF& store) {
    const qreal unit = canvas.minPixels;
    qreal source = tape.items.front().rect.center().x();
    for (const TapeItem& item : tape.items)
        if (item.committed && item.first <= moment.appliedIndex) source = item.rect.center().x();
    const qreal y = top - 0.25 * unit;
    const QColor ink = canvas.palette.text;
    QRectF label(0, top, 6 * unit, 1.6 * unit);
    if (store.top() > top) {
        const qreal x = std::clamp(source, store.left() + unit, store.right() - unit);
        canvas.arrow({{source, top - 0.6 * unit}, {source, y}, {x, y}, {x, store.top() - 1}}, ink);
        label.moveLeft(x > store.center().x() ? x - 6.5 * unit : x + 0.8 * unit);
    } else {
        const qreal x = store.right() + 1.5 * unit, endY = top + 2.4 * unit;
        canvas.arrow({{source, top - 0.6 * unit}, {source, y}, {x, y}, {x, endY}, {store.right() + 1, endY}}, ink);
        label.moveLeft(x + 0.5 * unit);
    }
    canvas.step(label, 5, QCoreApplication::translate("DiskView", "Apply"), {.color = ink, .pixels = 1.1 * unit});
}

// A copy of the entry travels from the tape to the store.
void drawAppliedCopy(const Canvas& canvas, const DiskMotion& motion, const DrawnTape& tape, const QRectF& store) {
    const DiskMoment& moment = motion.now;
    qreal progress = motion.before.appliedIndex < moment.appliedIndex ? motion.progress : 1;
    if (moment.replayProgress < 1 && moment.replay->commitIndex > moment.replay->consistentIndex) {
        const auto replayed = static_cast<qreal>(moment.replay->commitIndex - moment.replay->consistentIndex);
        const qreal position = replayed * (2 * moment.replayProgress - 0.5);
        if (position > 0 && position < replayed) progress = position - std::floor(position);
    }
    if (progress >= 1) return;
    for (const TapeItem& item : tape.items) {
        if (!item.committed || item.first > moment.appliedIndex || item.last < moment.appliedIndex) continue;
        const QRectF target = inset({store.center(), store.center()}, -item.rect.width() / 4, -item.rect.height() / 4);
        drawBox(canvas.shapes, mix(item.rect, target, eased(progress)),
                {.fill = withAlpha(canvas.palette.termFill(item.term), static_cast<float>(0.85 - 0.5 * progress)),
                 .edge = canvas.palette.termEdge(item.term),
                 .radius = 0.5 * canvas.minPixels});
    }
}

}  // namespace

void drawStores(const Canvas& canvas, const DiskMotion& motion, const QRectF& area, const DrawnTape& tape) {
    const DiskMoment& moment = motion.now;
    const qreal minPixels = canvas.minPixels;
    const bool showsStep = !tape.items.empty();
    const bool stepIsAbove = showsStep && area.height() >= 9.6 * minPixels;
    const qreal stepWidth = showsStep && !stepIsAbove ? 8 * minPixels : 0;
    const qreal width = std::min(area.width() - stepWidth, std::max(56 * minPixels, 4.6 * area.height()));
    QRectF boxes = inset(area, (area.width() - width) / 2);
    boxes.moveLeft(std::min(boxes.left(), area.right() - stepWidth - width));
    if (stepIsAbove) boxes.setTop(area.top() + 1.9 * minPixels);
    const qreal boxWidth = width * (isNarrow(canvas.input) ? 0.47 : 0.41);
    const QRectF backend(boxes.topLeft(), QSizeF(boxWidth, boxes.height()));
    const QRectF process(boxes.right() - boxWidth, boxes.top(), boxWidth, boxes.height());
    drawStoreBox(canvas,
                 {Place::disk, QCoreApplication::translate("DiskView", "Backend on disk"),
                  QCoreApplication::translate("DiskView", "Backend"), backendNote(moment),
                  QCoreApplication::translate("DiskView", "consistent index"),
                  moment.consistentIndex ? QString::number(*moment.consistentIndex) : notRecordedText(),
                  changesIn(moment, Place::disk)},
                 backend);
    drawStoreBox(
        canvas,
        {Place::process, QCoreApplication::translate("DiskView", "Store in the process"),
         QCoreApplication::translate("DiskView", "Store"), storeNote(moment),
         QCoreApplication::translate("DiskView", "applied index"),
         moment.memory > 0 ? QString::number(moment.appliedIndex) : QStringLiteral("–"),
         changesIn(moment, Place::process), moment.memory, moment.down || moment.consistentIndex < moment.appliedIndex},
        process);
    if (moment.down) return;
    drawSaveArrow(canvas, motion, inset({backend.topRight(), process.bottomLeft()}, 0.15 * minPixels));
    if (showsStep) drawApplyStep(canvas, moment, tape, area.top(), process);
    canvas.shapes.beginPart();
    drawAppliedCopy(canvas, motion, tape, process);
}

}  // namespace raftarium::gui::diskview
