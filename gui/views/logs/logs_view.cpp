// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/logs/logs_view.h"

#include "gui/kit/canvas/landmarks.h"
#include "gui/kit/canvas/log_position.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/log_marks.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/logs/matrix_motion.h"
#include "gui/views/logs/matrix_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <utility>

namespace raftarium::gui {

namespace {

MatrixMetrics logsMetrics(const ViewInput& input) {
    if (const auto& host = input.host)
        return {.unit = input.unit,
                .body = qreal(input.textPixels),
                .small = qreal(host->smallPixels),
                .top = input.corner.height() + 4 * input.unit,
                .bottom = host->footerHeight,
                .title = qreal(host->titlePixels),
                .minText = qreal(host->smallPixels)};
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

// A lesson's few rows get larger text, as long as enough columns remain.
MatrixMetrics enlargedMetrics(const ViewInput& input, const MatrixMetrics& plain) {
    constexpr int kMinColumns = 5;
    constexpr qreal kMinRowHeight = 3.4;  // in multiples of the text size
    if (input.options.freePlay || !input.options.values || plain.compact) return plain;
    for (const qreal scale : {1.8, 1.6, 1.45, 1.3, 1.15}) {
        MatrixMetrics large = plain;
        for (qreal* size : {&large.body, &large.small, &large.title}) *size = std::round(*size * scale);
        large.unit *= 1 + (scale - 1) / 2;
        large.labelWidth = 4 * large.small;
        const MatrixLayout layout = layOutMatrix(input.size, input.nodes.size(), 0, large);
        large.labelWidth = 0;
        if (layout.count >= kMinColumns && layout.sides > 0 && layout.rowHeight >= kMinRowHeight * large.body)
            return large;
    }
    return plain;
}

IndexRange visibleIndexes(const MatrixFrame& frame, const std::optional<ViewHost>& host) {
    if (frame.pointedIndex != 0 && !(host && host->scroll)) {
        // The commit line just before an entry shows that the entry is not committed.
        const bool showsCommit = frame.view.commitIndex + 1 == frame.pointedIndex && frame.layout.count > 2;
        const std::uint64_t first = frame.pointedIndex - (showsCommit ? 1 : 0);
        return frame.visibleFrom(std::clamp(first, frame.view.firstIndex, frame.maxFirstIndex()));
    }
    if (host) {
        const auto wanted = static_cast<std::uint64_t>(host->scroll.value_or(frame.maxFirstIndex()));
        return frame.visibleFrom(std::clamp(wanted, frame.view.firstIndex, frame.maxFirstIndex()));
    }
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
            return QCoreApplication::translate("Legend", "trimmed");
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

void addRowHitAreas(const MatrixFrame& frame, std::size_t place, bool tooltips, ViewOutput& output) {
    const MatrixRow& row = frame.view.rows[place];
    output.hitAreas.push_back(
        {.rect = frame.rowRect(place), .node = row.id, .tooltip = rowDescription(frame.view, row)});
    if (!hasFacet(row.node, observe::Facet::log)) return;
    for (const MatrixColumn& column : frame.columns) {
        const observe::LogEntry* entry = row.node->log.find(column.index);
        if (!entry) {
            // An empty cell stands for the entry that belongs there, which is the one in the first row.
            const observe::NodeState* first = frame.view.rows.front().node;
            if (const observe::LogEntry* missing = first ? first->log.find(column.index) : nullptr)
                output.hitAreas.push_back({.rect = frame.cell(place, column),
                                           .node = row.id,
                                           .subject = observe::EntryRef{missing->index, missing->term}});
            continue;
        }
        const QString tooltip =
            !tooltips ? QString()
            : column.index == frame.view.foldedIndex
                ? QCoreApplication::translate("LogsView",
                                              "The cluster wrote these entries when it started. Click to show them.")
                : QCoreApplication::translate("LogsView", "Index %1, term %2: %3 (%4)")
                      .arg(QString::number(entry->index), QString::number(entry->term),
                           entrySummary(frame.view, *entry), entryStateText(entryLook(*row.node, entry->index).state));
        output.hitAreas.push_back({.rect = frame.cell(place, column),
                                   .node = row.id,
                                   .subject = observe::EntryRef{entry->index, entry->term},
                                   .tooltip = tooltip});
    }
}

void addRowLandmarks(const ViewInput& input, const MatrixFrame& frame, std::size_t place, ViewOutput& output) {
    const MatrixRow& row = frame.view.rows[place];
    const MatrixLayout& layout = frame.layout;
    const qreal u = layout.unit;
    addLandmark(input.options, output,
                {observe::TargetKind::node,
                 {12 * u, frame.rowTops[place] + 4 * u, layout.names - 24 * u, layout.rowHeight - 8 * u},
                 row.id});
    if (!hasFacet(row.node, observe::Facet::log) || frame.columns.empty()) return;
    addLandmark(input.options, output,
                {observe::TargetKind::log,
                 frame.cell(place, frame.columns.front()) | frame.cell(place, frame.columns.back()), row.id});
    // A narrow cell with only a term does not show what the entry is.
    for (const MatrixColumn& column : frame.columns)
        if (column.index != frame.view.foldedIndex && (column.index == frame.atHand || layout.metrics.labelWidth > 0))
            addEntryLandmark(input, output, frame.cell(place, column), row.id, row.node->log.find(column.index));
    if (const observe::LogEntry* replaced = frame.replacedEntry(row))
        addEntryLandmark(input, output, frame.cell(place, *frame.column(frame.atHand)), row.id, replaced);
}

std::uint64_t indexAt(const MatrixFrame& frame, QPointF point) {
    if (!frame.layout.columns.contains(point)) return 0;
    for (const MatrixColumn& column : frame.columns)
        if (point.x() >= column.left && point.x() < column.right() + frame.layout.gap) return column.index;
    return 0;
}

QStringList legendKinds(const MatrixFrame& frame) {
    QStringList kinds;
    const auto addIfAnyRow = [&](const char* kind, const auto& has) {
        if (std::any_of(frame.view.rows.begin(), frame.view.rows.end(), has))
            kinds.append(QString::fromStdString(kind));
    };
    const auto addIfAnyCell = [&](const char* kind, const auto& has) {
        addIfAnyRow(kind, [&](const MatrixRow& row) {
            return hasFacet(row.node, observe::Facet::log) &&
                   std::any_of(frame.columns.begin(), frame.columns.end(),
                               [&](const MatrixColumn& column) { return has(*row.node, column.index); });
        });
    };
    for (const char* kind : {"inLog", "onDisk", "committed", "applied"})
        if (!frame.view.polled) kinds.append(QString::fromStdString(kind));
    addIfAnyRow("position", [](const MatrixRow& row) { return hasOnlyLogPosition(row.node); });
    addIfAnyRow("unreachable", [](const MatrixRow& row) { return isUnreachable(row.node); });
    addIfAnyCell("committedElsewhere",
                 [](auto& node, auto index) { return entryLook(node, index).state == EntryState::committedElsewhere; });
    addIfAnyCell("missing",
                 [&](auto& node, auto index) { return index > node.log.lastIndex && frame.view.isWanted(index); });
    addIfAnyCell("compacted", [](auto& node, auto index) { return index < node.log.firstIndex; });
    addIfAnyRow("conflict", [](const MatrixRow& row) { return row.conflictFrom != 0; });
    for (const char* kind : {"match", "next"})
        addIfAnyRow(kind, [](const MatrixRow& row) { return row.progress != nullptr; });
    return kinds;
}

void describeToHost(const MatrixFrame& frame, double position, ViewOutput& output) {
    output.timeless = true;
    output.scroll = {static_cast<double>(frame.view.firstIndex), static_cast<double>(frame.maxFirstIndex()), position,
                     static_cast<double>(frame.layout.count)};
    output.legend = legendKinds(frame);
    if (frame.view.rows.empty()) return;
    if (const MatrixRow& top = frame.view.rows.front(); top.node)
        output.legendTerm = top.namedLeader ? frame.view.term : top.node->term;
    const observe::NodeState* node = frame.view.rows[static_cast<std::size_t>(std::max(frame.selectedRow, 0))].node;
    const auto subjectAt = [node](std::uint64_t index) {
        const observe::LogEntry* entry = node ? node->log.find(index) : nullptr;
        return entry ? observe::Subject(observe::EntryRef{entry->index, entry->term}) : observe::Subject();
    };
    const std::uint64_t index = frame.selected.index != 0 ? frame.selected.index : frame.atHand;
    output.previous = subjectAt(index - 1);
    output.next = subjectAt(index + 1);
}

class LogsView final : public StageView {
public:
    ViewOutput draw(const ViewInput& input, ShapeList& shapes) override {
        const MatrixMetrics metrics = enlargedMetrics(input, logsMetrics(input));
        MatrixFrame& frame = m_frame;
        const MatrixView before = std::exchange(frame.view, {});
        const std::uint64_t hovered = input.host ? indexAt(frame, input.host->pointer.value_or(QPointF(-1, -1))) : 0;
        frame.read(input, metrics);
        const IndexRange visible = visibleIndexes(frame, input.host);
        frame.atHand = frame.wideIndex(visible, hovered);

        ViewOutput output;
        const qreal seconds = input.host ? input.host->elapsedSeconds : 0;
        output.settling = m_motion.advance(frame, visible.first, seconds);
        if (seconds == 0) {
            frame.cuts.clear();
        } else if (!frame.columns.empty()) {
            output.settling |= frame.cuts.advance(before, frame.view, frame.columns.front().index,
                                                  frame.columns.back().index, seconds);
        }
        drawMatrix(shapes, frame);

        const QString range = indexRangeText(frame.view, visible);
        const qreal left = input.corner.width();
        const QRectF box(left, 0, input.size.width() - left - metrics.small, metrics.top);
        const Lettering look{.color = input.palette->dim,
                             .pixels = input.host ? input.textPixels : minTextPixels(input),
                             .across = Qt::AlignRight,
                             .isData = false};
        // Cards can leave too little room beside the view switch.
        if (input.objectsWidth == 0 || textWidth(range, look) <= box.width()) shapes.text(box, range, look);
        if (frame.view.lastIndex > 0 && !input.host) drawLogsLegend(input, frame, shapes);

        if (input.host) describeToHost(frame, m_motion.position(), output);
        output.description = QCoreApplication::translate("LogMatrix", "Logs, %1").arg(range);
        for (std::size_t place = 0; place < frame.view.rows.size(); ++place) {
            addRowHitAreas(frame, place, !input.host || input.host->needsTooltips, output);
            addRowLandmarks(input, frame, place, output);
            output.description += QStringLiteral("\n") + rowDescription(frame.view, frame.view.rows[place]);
        }
        return output;
    }

private:
    MatrixFrame m_frame;
    MatrixMotion m_motion;
};

}  // namespace

std::unique_ptr<StageView> makeLogsView() { return std::make_unique<LogsView>(); }

}  // namespace raftarium::gui
