// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the bytes of one WAL record: its frame, and below that the fields of its data.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/disk/disk_sections.h"
#include "gui/views/disk/disk_text.h"
#include "gui/views/disk/record_groups.h"

#include <array>

namespace raftarium::gui::diskview {
namespace {

// In multiples of the text size.
constexpr qreal kBytePitch = 1.6;
constexpr qreal kByteLine = 1.7;
constexpr qreal kGroupLabelLine = 1.4;
constexpr qreal kPanelTitleLine = 2;
constexpr qreal kPanelMargin = 0.6;

struct PlacedGroup {
    const ByteGroup* group = nullptr;
    QRectF rect;  // with the label
    std::size_t bytesPerLine = 0;
};

struct GroupFlow {
    std::vector<PlacedGroup> groups;
    qreal bottom = 0, right = 0;
    bool wraps = false;
};

struct PanelLayout {
    GroupFlow frame, data;
    qreal unit = 0;
};

GroupFlow flowGroups(const Canvas& canvas, const std::vector<ByteGroup>& groups, const QRectF& area, qreal unit) {
    const auto fitting = static_cast<std::size_t>(std::max(1.0, (area.width() / unit - 0.4) / kBytePitch));
    const std::size_t bytesPerLine = isNarrow(canvas.input) ? std::min<std::size_t>(8, fitting) : fitting;
    GroupFlow flow{.groups = {}, .bottom = area.top()};
    QPointF next = area.topLeft();
    for (const ByteGroup& group : groups) {
        const qreal labelWidth =
            canvas.widthOf(group.name, {.color = {}, .pixels = unit, .bold = true}) +
            (group.value.isEmpty() ? 0
                                   : 0.35 * unit + canvas.widthOf(group.value, {.color = {}, .pixels = 0.9 * unit}));
        const qreal bytesWidth =
            (kBytePitch * static_cast<qreal>(std::min(bytesPerLine, group.bytes.size())) + 0.4) * unit;
        const qreal width = std::min(area.width(), std::max(labelWidth, bytesWidth));
        if (next.x() + width > area.right() + 0.01) {
            next = {area.left(), flow.bottom + 0.2 * unit};
            flow.wraps = true;
        }
        const std::size_t lines = (group.bytes.size() + bytesPerLine - 1) / bytesPerLine;
        const QRectF rect(next, QSizeF(width, (kGroupLabelLine + kByteLine * static_cast<qreal>(lines)) * unit));
        flow.groups.push_back({&group, rect, bytesPerLine});
        flow.bottom = std::max(flow.bottom, rect.bottom());
        flow.right = std::max(flow.right, rect.right());
        next.setX(rect.right() + 0.45 * unit);
    }
    return flow;
}

PanelLayout panelLayout(const Canvas& canvas, const RecordGroups& groups, const QRectF& area, qreal unit) {
    QRectF rest = inset(area, kPanelMargin * unit);
    rest.setTop(area.top() + kPanelTitleLine * unit);
    PanelLayout layout{flowGroups(canvas, groups.frame, rest, unit), {}, unit};
    rest = inset(rest, 0.4 * unit);
    rest.setTop(layout.frame.bottom + unit);
    layout.data = flowGroups(canvas, groups.data, rest, unit);
    return layout;
}

bool fitsPanel(const PanelLayout& layout, const QRectF& area) {
    return layout.data.bottom + 0.9 * layout.unit <= area.bottom();
}

// Prefers the largest text at which the frame and the data each stay on one line.
PanelLayout largestPanelLayout(const Canvas& canvas, const RecordGroups& groups, const QRectF& area) {
    const auto smallest = static_cast<int>(canvas.minPixels);
    for (auto pixels = static_cast<int>(std::min({2.3 * canvas.minPixels, area.height() / 10, area.width() / 30}));
         pixels > smallest; --pixels) {
        PanelLayout layout = panelLayout(canvas, groups, area, pixels);
        if (!layout.frame.wraps && !layout.data.wraps && fitsPanel(layout, area)) return layout;
    }
    return panelLayout(canvas, groups, area, smallest);
}

void drawGroup(const Canvas& canvas, const PlacedGroup& placed, std::uint64_t term, qreal unit) {
    const Palette& palette = canvas.palette;
    const ByteGroup& group = *placed.group;
    const bool damaged = group.style == ByteGroup::Style::damaged, colored = group.style == ByteGroup::Style::term;
    const QRectF box = placed.rect.adjusted(0, kGroupLabelLine * unit, 0, 0);
    canvas.labelPair({placed.rect.topLeft(), box.topRight()}, group.name, group.value,
                     {.color = damaged ? palette.danger : palette.text, .pixels = unit});
    BoxStyle style{
        .fill = colored ? palette.termFill(term) : canvas.diskFill(), .edgeWidth = unit / 11, .radius = 0.3 * unit};
    if (damaged || group.style == ByteGroup::Style::data)
        style.edge = damaged ? palette.danger : palette.termEdge(term);
    drawBox(canvas.shapes, box, style);
    if (damaged) drawCross(canvas.shapes, box.topRight(), 0.3 * unit, palette.danger);
    const qreal left = box.center().x() -
                       kBytePitch * unit * static_cast<qreal>(std::min(placed.bytesPerLine, group.bytes.size())) / 2;
    for (std::size_t i = 0; i < group.bytes.size(); ++i) {
        const ShownByte& byte = group.bytes[i];
        const std::size_t line = i / placed.bytesPerLine, column = i % placed.bytesPerLine;
        canvas.label({left + kBytePitch * unit * static_cast<qreal>(column),
                      box.top() + kByteLine * unit * static_cast<qreal>(line), kBytePitch * unit, kByteLine * unit},
                     {byte.text},
                     {.color = colored             ? palette.termText(term)
                               : byte.carriesValue ? palette.text
                                                   : palette.dim,
                      .pixels = unit,
                      .bold = byte.carriesValue,
                      .isData = true,
                      .fixed = true});
    }
}

QString panelTitle(const observe::WalRecord& record) {
    if (record.type == observe::WalRecordType::entry)
        return QCoreApplication::translate("DiskView", "Inside the record of entry %1").arg(record.index);
    if (record.type == observe::WalRecordType::hardState)
        return QCoreApplication::translate("DiskView", "Inside a HardState record");
    return record.type == observe::WalRecordType::snapshot
               ? QCoreApplication::translate("DiskView", "Inside a snapshot record")
               : QCoreApplication::translate("DiskView", "Inside a segment header");
}

void drawPanelBytes(const Canvas& canvas, const PanelLayout& layout, const QRectF& area, std::uint64_t term) {
    const qreal unit = layout.unit;
    const auto isVisible = [&](const PlacedGroup& placed) { return placed.rect.bottom() <= area.bottom(); };
    for (const PlacedGroup& placed : layout.frame.groups)
        if (isVisible(placed)) drawGroup(canvas, placed, term, unit);
    if (layout.data.groups.empty() || !isVisible(layout.data.groups.front())) return;
    const QColor edge = canvas.palette.termEdge(term);
    const QRectF dataBox(QPointF(area.left() + kPanelMargin * unit, layout.frame.bottom + 0.7 * unit),
                         QPointF(std::max(layout.frame.right, layout.data.right + 0.4 * unit),
                                 std::min(area.bottom(), layout.data.bottom + 0.4 * unit)));
    drawBox(canvas.shapes, dataBox, {.edge = edge, .edgeWidth = unit / 11, .radius = 0.4 * unit});
    for (const PlacedGroup& placed : layout.frame.groups) {
        const qreal x = placed.rect.center().x();
        if (placed.group->style == ByteGroup::Style::data && placed.rect.bottom() >= layout.frame.bottom)
            canvas.shapes.line({x, placed.rect.bottom()}, {x, dataBox.top()}, unit / 9, edge);
    }
    for (const PlacedGroup& placed : layout.data.groups)
        if (isVisible(placed)) drawGroup(canvas, placed, term, unit);
}

// A magnifying glass marks the record on the tape that the panel shows.
void markOpenedRecord(const Canvas& canvas, const QRectF& cell) {
    const qreal radius = 0.55 * canvas.minPixels;
    const QPointF center = cell.bottomRight() - QPointF(0.5, 0.4) * radius;
    canvas.shapes.disc(center, 1.25 * radius, canvas.palette.text);
    canvas.shapes.ring(center - QPointF(0.15, 0.15) * radius, 0.5 * radius, canvas.lineWidth(), canvas.palette.stage);
    canvas.shapes.line(center + QPointF(0.2, 0.2) * radius, center + QPointF(0.65, 0.65) * radius, canvas.lineWidth(),
                       canvas.palette.stage);
}

}  // namespace

void drawRecordPanel(const Canvas& canvas, const DiskMoment& moment, const QRectF& area, const DrawnTape& tape) {
    const Palette& palette = canvas.palette;
    BoxStyle frame{
        .edge = palette.strongLine, .edgeWidth = 0.8 * canvas.lineWidth(), .radius = 0.45 * canvas.minPixels};
    if (canvas.accents("record"))
        frame = {.edge = palette.accent, .edgeWidth = 2 * canvas.lineWidth(), .radius = frame.radius};
    const observe::WalRecord* record = focusedRecord(canvas.input, moment);
    if (record == nullptr || record->head.view().empty()) {
        const observe::LogEntry* entry = focusedEntry(canvas.input, moment);
        const bool unwritten =
            record == nullptr && moment.disk->reported && entry != nullptr && entry->index > moment.writtenIndex;
        drawBox(canvas.shapes, area, frame);
        canvas.label(inset(area, canvas.minPixels),
                     {unwritten ? QCoreApplication::translate("DiskView", "This entry has not been written yet.")
                                : QCoreApplication::translate("DiskView", "This record’s bytes were not recorded.")},
                     {.color = palette.dim, .pixels = 1.3 * canvas.minPixels});
        return;
    }
    RecordGroups groups = recordGroups(canvas, moment, *record, 16);
    if (!fitsPanel(panelLayout(canvas, groups, area, canvas.minPixels), area))
        groups = recordGroups(canvas, moment, *record, 11);
    const qreal unit = largestPanelLayout(canvas, groups, area).unit;
    const qreal spare = area.bottom() - panelLayout(canvas, groups, area, unit).data.bottom - 0.9 * unit;
    const QRectF panel = inset(area, 0, std::max(0.0, spare - 2 * unit) / 2);
    const qreal padding = std::clamp(spare, 0.0, 2 * unit) / 2;
    drawBox(canvas.shapes, panel, frame);
    drawPanelBytes(canvas, panelLayout(canvas, groups, panel.adjusted(0, padding, 0, 0), unit), panel, record->term);
    QRectF title(panel.left() + kPanelMargin * unit, panel.top() + 0.2 * unit + padding / 2,
                 panel.width() - 2 * kPanelMargin * unit, (kPanelTitleLine - 0.3) * unit);
    const TextStyle titleStyle{
        .color = canvas.inkOf("record"), .pixels = 1.15 * unit, .bold = true, .align = Qt::AlignLeft};
    const QString size = QCoreApplication::translate("DiskView", "%1 bytes").arg(record->size);
    canvas.labelPair(title, panelTitle(*record), size, titleStyle);
    title.setLeft(title.left() + canvas.widthOf(panelTitle(*record) + size, titleStyle) + unit);
    canvas.label(title, {groups.note}, {.color = palette.dim, .pixels = 0.9 * unit, .align = Qt::AlignRight});
    canvas.addLayerLandmark("record", panel);
    canvas.output.hitAreas.push_back(
        {.rect = panel,
         .node = moment.node->id,
         .subject = observe::WalRecordRef{moment.node->id, record->segment, record->offset},
         .tooltip = QCoreApplication::translate(
             "DiskView",
             "Bold bytes carry values. The CRC, a varint, covers the data and continues from the previous record.")});
    for (const TapeItem& item : tape.items)
        if (item.record == record) markOpenedRecord(canvas, item.rect);
}

}  // namespace raftarium::gui::diskview
