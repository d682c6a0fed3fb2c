// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/tape_shapes.h"

#include "cluster/common/telemetry/operation_text.h"
#include "gui/kit/glyphs/entry_cell.h"
#include "gui/views/disk/disk_text.h"

#include <array>

namespace raftarium::gui::diskview {
namespace {

struct CellText {
    QString title, shortTitle;
    QString main, shortMain;
    QString detail, shortDetail;
    bool mainIsData = false;
    bool titleIsData = false;
};

CellText cellText(const Canvas& canvas, const DiskMoment& moment, const TapeItem& item, qreal width) {
    CellText text;
    if (item.term != 0)
        text.detail = text.shortDetail = QCoreApplication::translate("DiskView", "term %1").arg(item.term);
    const observe::LogEntry* entry = item.kind == TapeItem::Kind::entry ? logEntryOf(moment, item) : nullptr;
    if (item.kind == TapeItem::Kind::entry && entry == nullptr) {
        text.title = QCoreApplication::translate("DiskView", "Entry");
        text.main = QString::number(item.first);
        return text;
    }
    if (item.kind == TapeItem::Kind::run) {
        const bool single = item.first == item.last;
        return {single ? QCoreApplication::translate("DiskView", "Entry")
                       : QCoreApplication::translate("DiskView", "Entries"),
                {},
                rangeText(item.first, item.last),
                QStringLiteral("…") + QString::number(item.last),
                {},
                {},
                true};
    }
    if (entry != nullptr) {
        text.title = QCoreApplication::translate("DiskView", "Entry %1").arg(item.first);
        text.shortTitle = QString::number(item.first);
        text.main = operationLabel(canvas, *entry->operation, width);
        text.mainIsData = true;
        return text;
    }
    text.shortMain = QString::number(item.record->index);
    if (item.kind == TapeItem::Kind::hardState) {
        text.title = QStringLiteral("HardState");  // etcd's name for the record, in every language
        text.titleIsData = true;
        text.main = QCoreApplication::translate("DiskView", "commit %1").arg(item.record->index);
        if (item.record->vote != 0)
            text.detail = QCoreApplication::translate("DiskView", "term %1, vote %2")
                              .arg(QString::number(item.term), nodeName(canvas, item.record->vote));
    } else if (item.kind == TapeItem::Kind::snapshot) {
        text.title = QCoreApplication::translate("DiskView", "Snapshot");
        text.main = QCoreApplication::translate("DiskView", "index %1").arg(item.record->index);
    } else {
        text.title = QCoreApplication::translate("DiskView", "Segment");
        text.main = QCoreApplication::translate("DiskView", "header");
    }
    return text;
}

// drawEntry() scales the outline with the cell, which at this size would hide the inner ring and crowd the text.
void drawLargeEntry(const Canvas& canvas, EntryState state, const TapeItem& item, float opacity) {
    const Palette& palette = canvas.palette;
    if (state == EntryState::committed) {
        drawEntry(canvas.shapes, {.state = state, .term = item.term}, item.rect, palette, opacity);
        return;
    }
    const qreal size = std::min(item.rect.width(), item.rect.height()), line = std::max(1.5, 0.028 * size);
    const QColor edge = withAlpha(palette.termEdge(item.term), opacity);
    drawBox(canvas.shapes, item.rect,
            {.fill = withAlpha(palette.stage, opacity), .edge = edge, .edgeWidth = line, .radius = 0.16 * size});
    BoxStyle inner{.edgeWidth = 0.7 * line, .radius = 0.16 * size - 2 * line};
    if (state == EntryState::onDisk) inner.edge = edge;
    if (state == EntryState::committedElsewhere) inner.fill = withAlpha(palette.termFill(item.term), opacity);
    drawBox(canvas.shapes, inset(item.rect, 2 * line, 2 * line), inner);
}

// Returns the color for the text on top.
QColor drawCellBody(const Canvas& canvas, const TapeItem& item, float opacity) {
    const Palette& palette = canvas.palette;
    const QRectF& rect = item.rect;
    const qreal line = 0.8 * canvas.lineWidth();
    if (item.kind == TapeItem::Kind::entry && !item.overwritten) {
        const bool durable = item.place == Place::disk;
        const EntryState state = item.committed ? (durable ? EntryState::committed : EntryState::committedElsewhere)
                                                : (durable ? EntryState::onDisk : EntryState::inLog);
        drawLargeEntry(canvas, state, item, opacity);
        return isFilled(state) ? palette.termText(item.term) : palette.text;
    }
    const bool snapshot = item.kind == TapeItem::Kind::snapshot;
    const bool accented = snapshot && canvas.accents("snapshot");
    drawBox(canvas.shapes, rect,
            {.fill = withAlpha(accented   ? palette.selection
                               : snapshot ? palette.stopped
                                          : palette.stage,
                               opacity),
             .edge = withAlpha(accented ? palette.accent : palette.strongLine, opacity),
             .edgeWidth = snapshot ? 2 * line : line,
             .radius = item.hasEntries() ? 0.4 * canvas.minPixels : 0,
             .dashed = item.overwritten});
    if (item.kind == TapeItem::Kind::run)
        drawHatching(canvas.shapes, inset(rect, line, line), 0.7 * canvas.minPixels,
                     withAlpha(palette.line, 0.6F * opacity));
    return item.overwritten ? palette.dim : palette.text;
}

void drawCellText(const Canvas& canvas, const CellText& text, const QRectF& box, const QColor& ink, bool large) {
    const qreal lines = box.height() / canvas.minPixels;
    const qreal unit = std::min(box.height() / (lines >= 3.4 ? 3.8 : 2.5), box.width() / 5);
    const TextStyle title{.color = ink, .pixels = 0.9 * unit, .bold = true, .isData = text.titleIsData};
    const TextStyle main{.color = ink, .pixels = (large ? 1.4 : 1.05) * unit, .bold = true, .isData = text.mainIsData};
    if (lines >= 3.4) {
        canvas.label(band(box, 0, 0.3), {text.title, text.shortTitle}, title);
        canvas.label(band(box, 0.3, 0.7), {text.main, text.shortMain}, main);
        canvas.label(band(box, 0.7, 1), {text.detail, text.shortDetail}, {.color = ink, .pixels = 0.9 * unit});
    } else if (lines >= 2.2) {
        canvas.label(band(box, 0, 0.46), {text.title, text.shortTitle}, title);
        canvas.label(band(box, 0.46, 1), {text.main, text.shortMain}, main);
    } else {
        const QString gap = QStringLiteral("  ");
        canvas.label(box, {text.title + gap + text.main, text.shortTitle + gap + text.main, text.main, text.shortTitle},
                     {.color = ink, .bold = true, .isData = text.mainIsData});
    }
}

QString tooltipOf(const Canvas& canvas, const DiskMoment& moment, const TapeItem& item) {
    QString text;
    if (item.kind == TapeItem::Kind::entry) {
        text = QCoreApplication::translate("DiskView", "Entry %1").arg(item.first);
        if (const observe::LogEntry* entry = logEntryOf(moment, item))
            text = QCoreApplication::translate("DiskView", "Entry %1: %2")
                       .arg(QString::number(item.first), QString::fromStdString(observe::summaryOf(*entry->operation)));
    } else if (item.kind == TapeItem::Kind::hardState) {
        text = QCoreApplication::translate("DiskView", "The term, vote and commit index that %1 restores on restart")
                   .arg(nodeName(canvas, moment.node->id));
    } else if (item.kind == TapeItem::Kind::snapshot) {
        text = QCoreApplication::translate(
            "DiskView", "A restart reads the WAL from this snapshot record. The keys are in the backend.");
    } else {
        text = QCoreApplication::translate("DiskView", "A record that starts a WAL segment");
    }
    if (item.record == nullptr || item.record->size == 0) return text;
    return text + QStringLiteral("\n") +
           QCoreApplication::translate("DiskView", "%1 bytes at offset 0x%2 of segment %3")
               .arg(QString::number(item.record->size), QString::number(item.record->offset, 16),
                    QString::number(item.record->segment));
}

void drawLostEntry(const Canvas& canvas, const DiskMoment& moment, const TapeItem& item) {
    const QRectF& rect = item.rect;
    const bool labeled = rect.height() >= 2.8 * canvas.minPixels;
    const QRectF cross = labeled ? band(rect, 0.1, 0.6) : rect;
    drawCross(canvas.shapes, cross.center(), 0.3 * std::min(cross.width(), cross.height()), canvas.palette.danger);
    if (labeled)
        canvas.label(band(rect, 0.6, 1), {cellText(canvas, moment, item, rect.width()).main},
                     {.color = canvas.palette.danger, .pixels = 0.26 * rect.height(), .bold = true, .isData = true});
    canvas.output.hitAreas.push_back({.rect = rect, .tooltip = verdictTooltip(observe::RestartVerdict::lost)});
}

// The lesson step is about writes to its first key, or about the HardState at which a replay stops.
bool isEmphasized(const Canvas& canvas, const DiskMoment& moment, const TapeItem& item) {
    const std::vector<std::string>& keys = canvas.input.options.keys;
    if (item.kind == TapeItem::Kind::hardState)
        return keys.empty() && canvas.accents("restart") && moment.replay &&
               item.record->index == moment.replay->commitIndex;
    const observe::LogEntry* entry = logEntryOf(moment, item);
    // Around an outlined entry, a frame would look like the inner ring that means "on disk".
    return entry != nullptr && item.committed && !keys.empty() && entry->operation->key == keys.front();
}

void addItemHitArea(const Canvas& canvas, const DiskMoment& moment, const TapeItem& item) {
    if (item.kind == TapeItem::Kind::run || item.kind == TapeItem::Kind::gap) {
        canvas.output.hitAreas.push_back({.rect = item.rect,
                                          .fold = foldName(item.last),
                                          .tooltip = QCoreApplication::translate("DiskView", "Show these records")});
        return;
    }
    observe::Subject entry, subject;
    if (item.hasEntries()) subject = entry.emplace<observe::EntryRef>(item.first, item.term);
    addEntryLandmark(canvas.input, canvas.output, item.rect, moment.node->id, logEntryOf(moment, item));
    if (item.record != nullptr && item.record->size > 0)
        subject = observe::WalRecordRef{moment.node->id, item.record->segment, item.record->offset};
    if (canvas.input.isSelected(subject) || canvas.input.isSelected(entry) || isEmphasized(canvas, moment, item))
        canvas.selectionFrame(item.rect,
                              item.hasEntries() ? 0.16 * std::min(item.rect.width(), item.rect.height()) : 0);
    canvas.output.hitAreas.push_back(
        {.rect = item.rect, .node = moment.node->id, .subject = subject, .tooltip = tooltipOf(canvas, moment, item)});
    if (!item.unfolded) return;
    const qreal radius = 0.42 * canvas.minPixels;
    const QPointF corner = item.rect.topLeft() + QPointF(0.4 * radius, 0);
    canvas.shapes.disc(corner, radius, canvas.palette.dim);
    canvas.shapes.line(corner - QPointF(0.55 * radius, 0), corner + QPointF(0.55 * radius, 0), canvas.lineWidth(),
                       canvas.palette.stage);
    canvas.output.hitAreas.push_back({.rect = inset({corner, corner}, -1.5 * radius, -1.5 * radius),
                                      .fold = openFoldName(canvas.input.options),
                                      .tooltip = QCoreApplication::translate("DiskView", "Fold these records")});
}

}  // namespace

PlaceText placeText(Place place) {
    switch (place) {
        case Place::disk:
            return {QCoreApplication::translate("DiskView", "WAL on disk"),
                    QCoreApplication::translate("DiskView", "on disk"),
                    QCoreApplication::translate("DiskView", "survives kill -9 and a power failure"),
                    QCoreApplication::translate("DiskView", "always survives")};
        case Place::cache:
            return {QCoreApplication::translate("DiskView", "In the page cache"),
                    QCoreApplication::translate("DiskView", "page cache"),
                    QCoreApplication::translate("DiskView", "survives kill -9, not a power failure"),
                    QCoreApplication::translate("DiskView", "survives only kill -9")};
        case Place::process:
            return {QCoreApplication::translate("DiskView", "In the process"),
                    QCoreApplication::translate("DiskView", "in process"),
                    QCoreApplication::translate("DiskView", "survives neither"),
                    QCoreApplication::translate("DiskView", "volatile")};
        case Place::unsynced:
            break;
    }
    return {QCoreApplication::translate("DiskView", "Not yet synced"),
            QCoreApplication::translate("DiskView", "not synced"),
            {},
            {}};
}

void drawPlace(const Canvas& canvas, Place place, const QRectF& rect) {
    const Palette& palette = canvas.palette;
    BoxStyle style{.edgeWidth = canvas.lineWidth(), .radius = 0.45 * canvas.minPixels};
    if (place == Place::disk) style.fill = canvas.diskFill();
    style.edge = place == Place::disk ? palette.line : place == Place::process ? palette.danger : palette.strongLine;
    style.dashed = place == Place::process;
    if ((place == Place::disk && canvas.accents("tape")) || (place == Place::cache && canvas.accents("cache"))) {
        style.edge = palette.accent;
        style.edgeWidth *= 2;
    }
    drawBox(canvas.shapes, rect, style);
}

void drawTapeItem(const Canvas& canvas, const DiskMoment& moment, const TapeItem& item, qreal opacity,
                  const QString& note) {
    const QRectF& rect = item.rect;
    if (item.kind == TapeItem::Kind::gap) {
        const qreal spacing = std::min(0.6 * canvas.minPixels, rect.width() / 3.4);
        for (const qreal side : {-1.0, 0.0, 1.0})
            canvas.shapes.disc(rect.center() + QPointF(side * spacing, 0), spacing / 3.2, canvas.palette.dim);
        addItemHitArea(canvas, moment, item);
        return;
    }
    if (moment.down && moment.disk->reported && item.hasEntries() && item.record == nullptr &&
        item.first > moment.writtenIndex) {
        opacity *= moment.memory;
        if (opacity <= 0) {
            drawLostEntry(canvas, moment, item);
            return;
        }
    }
    const QColor ink = withAlpha(drawCellBody(canvas, item, static_cast<float>(opacity)), static_cast<float>(opacity));
    const qreal border = 0.07 * std::min(rect.width(), rect.height());
    const QRectF box = inset(rect, 1.3 * border + 1, border);
    CellText text = cellText(canvas, moment, item, box.width());
    if (!note.isEmpty()) text.detail = text.shortDetail = note;
    drawCellText(canvas, text, box, ink, item.kind == TapeItem::Kind::entry);
    addItemHitArea(canvas, moment, item);
}

}  // namespace raftarium::gui::diskview
