// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/logs/logs_view.h"

#include "gui/glyphs/log_marks.h"
#include "gui/glyphs/node_disc.h"
#include "gui/logs/matrix_text.h"
#include "gui/view/view_metrics.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

MatrixMetrics logsMetrics(const ViewInput& input) {
    const qreal small = minTextPixels(input);
    const qreal body = isNarrow(input) ? small : std::max<qreal>(input.textPixels, std::round(1.1 * small));
    return {.unit = isNarrow(input) ? 0.85 : std::max(input.unit, body / 18),
            .body = body,
            .small = small,
            .top = std::max(input.corner.height(), 2 * small),
            .bottom = 2.2 * small,
            .title = 1.12 * body,
            .minText = small,
            .compact = isNarrow(input)};
}

IndexRange visibleIndexes(const MatrixFrame& frame) {
    const std::uint64_t selected = frame.selected.index;
    if (selected < frame.view.firstIndex || selected >= frame.maxFirstIndex())
        return frame.visibleFrom(frame.maxFirstIndex());
    const std::uint64_t before =
        std::min<std::uint64_t>(static_cast<std::uint64_t>(frame.layout.count) / 2, selected - frame.view.firstIndex);
    return frame.visibleFrom(selected - before);
}

QString entryStateText(EntryState state) {
    switch (state) {
        case EntryState::missing:
            return QCoreApplication::translate("Legend", "missing");
        case EntryState::compacted:
            return QCoreApplication::translate("Legend", "compacted");
        case EntryState::inLog:
            return QCoreApplication::translate("Legend", "in the log");
        case EntryState::onDisk:
            return QCoreApplication::translate("Legend", "on disk");
        case EntryState::committed:
            return QCoreApplication::translate("Legend", "committed");
        case EntryState::committedElsewhere:
            return QCoreApplication::translate("Legend", "committed, not on this disk");
    }
    return {};
}

// Draws as many items as fit on one line.
void drawLogsLegend(const ViewInput& input, const MatrixFrame& frame, ShapeList& shapes) {
    const qreal size = frame.layout.metrics.small, y = input.size.height() - 1.1 * size;
    const Lettering look{
        .color = input.palette->dim, .pixels = minTextPixels(input), .across = Qt::AlignLeft, .isData = false};
    const observe::NodeState* first = frame.view.rows.front().node;
    const std::uint64_t term = first ? std::max<std::uint64_t>(first->term, 1) : 1;
    qreal x = size;
    const auto add = [&](const EntryLook& entry, const QString& text, bool conflicts = false) {
        const QRectF box(x + 1.7 * size, y - size, textWidth(text, look), 2 * size);
        if (box.right() > input.size.width()) return;
        const QRectF icon(x, y - 0.55 * size, 1.3 * size, 1.1 * size);
        drawEntry(shapes, entry, icon, *input.palette);
        if (conflicts) drawConflict(shapes, icon, entry.term, *input.palette, 1);
        shapes.text(box, text, look);
        x = box.right() + size;
    };
    for (const EntryState state : {EntryState::inLog, EntryState::onDisk, EntryState::committed})
        add({state, false, term}, entryStateText(state));
    const auto& rows = frame.view.rows;
    const auto conflicting =
        std::find_if(rows.begin(), rows.end(), [](const auto& row) { return row.conflictFrom != 0; });
    if (conflicting != rows.end())
        add(entryLook(conflicting->node->log, conflicting->conflictFrom),
            QCoreApplication::translate("Legend", "conflicting"), true);
    add({EntryState::committed, true, term}, QCoreApplication::translate("Legend", "applied"));
    add({}, entryStateText(EntryState::missing));
}

void addRowHitAreas(const MatrixFrame& frame, std::size_t place, ViewOutput& output) {
    const MatrixRow& row = frame.view.rows[place];
    output.hitAreas.push_back(
        {.rect = frame.rowRect(place), .node = row.id, .tooltip = rowDescription(frame.view, row)});
    if (!hasFacet(row.node, observe::Facet::log)) return;
    for (const MatrixColumn& column : frame.columns) {
        const observe::LogEntry* entry = row.node->log.find(column.index);
        if (!entry) continue;
        const QString tooltip =
            QCoreApplication::translate("LogsView", "Index %1, term %2: %3 (%4)")
                .arg(QString::number(entry->index), QString::number(entry->term), entrySummary(frame.view, *entry),
                     entryStateText(entryLook(*row.node, entry->index).state));
        output.hitAreas.push_back({.rect = frame.cell(place, column),
                                   .node = row.id,
                                   .subject = observe::EntryRef{entry->index, entry->term},
                                   .tooltip = tooltip});
    }
}

class LogsView final : public StageView {
public:
    ViewOutput draw(const ViewInput& input, ShapeList& shapes) override {
        const MatrixMetrics metrics = logsMetrics(input);
        MatrixFrame frame;
        frame.read(input, metrics);
        const IndexRange visible = visibleIndexes(frame);
        frame.atHand = frame.wideIndex(visible);
        frame.columns =
            columnsOf(frame.layout, {.first = static_cast<double>(visible.first), .wide = frame.atHand}, visible.last);
        drawMatrix(shapes, frame);

        const QString range = indexRangeText(frame.view, visible);
        const qreal left = input.corner.width();
        shapes.text(
            {left, 0, input.size.width() - left - metrics.small, metrics.top}, range,
            {.color = input.palette->dim, .pixels = minTextPixels(input), .across = Qt::AlignRight, .isData = false});
        if (frame.view.lastIndex > 0) drawLogsLegend(input, frame, shapes);

        ViewOutput output;
        output.description = QCoreApplication::translate("LogMatrix", "Logs, %1").arg(range);
        for (std::size_t place = 0; place < frame.view.rows.size(); ++place) {
            addRowHitAreas(frame, place, output);
            output.description += QStringLiteral("\n") + rowDescription(frame.view, frame.view.rows[place]);
        }
        return output;
    }
};

}  // namespace

std::unique_ptr<StageView> makeLogsView() { return std::make_unique<LogsView>(); }

}  // namespace raftarium::gui
