// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_plan.h"

#include "gui/views/store/store_cells.h"
#include "gui/views/store/store_text.h"

namespace raftarium::gui::storeview {
namespace {

constexpr qreal kLaneHeight = 1.2;   // above the backend, for the path of a read
constexpr qreal kRequestHeight = 3;  // between the index and the client

void widenForCells(const Scene& scene, Layout& layout) {
    for (const bool singleColumn : {true, false})
        for (const KeyRow& row : layout.rows.keys)
            for (const Cell& cell : row.cells) {
                const auto first = layout.columns.begin() + (&layout.columnOf(cell.first) - layout.columns.data());
                const auto last = layout.columns.begin() + (&layout.columnOf(cell.last) - layout.columns.data());
                if ((first == last) != singleColumn || (first == last && first->isFolded() && cell.row)) continue;
                qreal missing = cellWidth(scene, row.key, cell, layout.twoLines);
                for (auto column = first; column <= last; ++column)
                    missing -= column->width * (column->first < cell.first || column->last > cell.last ? 0.5 : 1);
                if (missing <= 0) continue;
                for (auto column = first; column <= last; ++column)
                    column->width += missing / static_cast<qreal>(last - first + 1);
            }
}

qreal rowsHeight(const Layout& layout) {
    if (!layout.layers.chart && !layout.layers.index) return 0;
    const auto keys = static_cast<qreal>(std::max<std::size_t>(layout.rows.keys.size(), 1));
    const qreal firstGap = layout.spacious && layout.layers.index ? layout.rowGap : 0.5;
    return kHeaderHeight + firstGap + keys * (layout.cellHeight + layout.rowGap) +
           (layout.rows.folds.empty() ? 0 : kFoldHeight + 0.3);
}

}  // namespace

std::vector<const observe::StoreRow*> backendRowsOf(const Scene& scene, const Column& column) {
    std::vector<const observe::StoreRow*> rows;
    for (const observe::StoreRow& row : scene.model.store.rows) {
        if (column.isFolded() || row.revision.main != column.first || !scene.shows(row)) continue;
        if (rows.size() < kMaxRowsPerRevision)
            rows.push_back(&row);
        else if (scene.isFound(row))
            rows.back() = &row;
    }
    return rows;
}

QString columnText(const Column& column) {
    return column.isFolded() ? QStringLiteral("%1–%2").arg(column.first).arg(column.last)
                             : QString::number(column.first);
}

qreal* accentedScale(const Canvas& canvas, Layout& layout) {
    if (canvas.accents("size") && layout.layers.size) return &layout.sizeScale;
    if (canvas.accents("read") && layout.layers.read && !layout.hasReadCircuit()) return &layout.readScale;
    if (canvas.accents("backend") && layout.layers.backend) return &layout.backendScale;
    const auto isAccented = [&](const StoreCard& card) { return canvas.accents(card.layer); };
    return std::any_of(layout.cards.begin(), layout.cards.end(), isAccented) ? &layout.cardScale : nullptr;
}

void measure(const Canvas& canvas, const Scene& scene, Plan& plan) {
    Layout& layout = plan.layout;
    layout.readScale = layout.cardScale = layout.sizeScale = layout.backendScale = 1;
    if (qreal* scale = accentedScale(canvas, layout)) *scale = plan.accentScale;
    layout.rows = chooseRows(canvas.input, scene, plan.maxKeys);
    layout.columns = chooseColumns(canvas.input, scene, layout.rows, plan.maxColumns);
    for (Column& column : layout.columns) {
        // Revision 1 has no backend row, so it needs room only in the chart.
        column.width = column.last == 1 && !layout.layers.chart ? 0.4 : widthInEm(columnText(column), 1.2) + 1.4;
        qreal rows = 0;
        if (layout.layers.backend)
            for (const observe::StoreRow* row : backendRowsOf(scene, column)) rows += backendRowWidth(*row);
        column.width = std::max(column.width, rows * layout.backendScale);
    }
    if (layout.layers.chart) widenForCells(scene, layout);
    plan.columnsWidth = 0;
    for (const Column& column : layout.columns) plan.columnsWidth += column.width;
    qreal chips = 0;
    layout.keyWidth = 2;
    for (const KeyRow& row : layout.rows.keys) {
        layout.keyWidth = std::max(layout.keyWidth, widthInEm(keyText(row.key), 1.15) + 0.9);
        chips = std::max(chips, chipsWidth(row));
    }
    plan.indexWidth = layout.layers.index
                          ? std::max(layout.hasReadCircuit() ? 16.0 : 11.0, layout.keyWidth + chips + 2.4) + kPanelGap
                          : 0;
    layout.cellHeight = layout.twoLines ? 3.1 : layout.tight ? 1.9 : 2.2;
    layout.rowGap = layout.spacious ? 1.5 : 0.4;
}

qreal stackPanels(Layout& layout) {
    qreal top = 0;
    const auto next = [&top](bool shown, qreal height, qreal extraGap = 0) {
        if (!shown) return QRectF(0, top, 1, 0);
        if (top > 0) top += kPanelGap + extraGap;
        top += height;
        return QRectF(0, top - height, 1, height);
    };
    const bool circuit = layout.hasReadCircuit();
    const qreal backendHeight = (layout.tight ? 6.4 : 6.9) * layout.backendScale;
    const qreal readHeight = (layout.tight ? 2.7 : 3) * layout.readScale;
    if (layout.isSideBySide()) {
        layout.chart = next(true, std::max(rowsHeight(layout), backendHeight + 2));
        layout.backend = {0, top - backendHeight, 1, backendHeight};
        layout.read = next(layout.layers.read, readHeight, kRequestHeight);
    } else {
        layout.chart = next(rowsHeight(layout) > 0, rowsHeight(layout));
        layout.backend = next(layout.layers.backend, backendHeight, circuit ? kLaneHeight : 0);
        layout.read = next(layout.layers.read, readHeight, circuit ? -0.5 : layout.layers.backend ? 0 : 0.7);
    }
    layout.size = next(layout.layers.size, layout.sizeHeight * layout.sizeScale);
    layout.cardArea = next(!layout.cards.empty(), cardsSize(layout.cards).height() * layout.cardScale);
    return top;
}

qreal widthNeeded(const Plan& plan) {
    const Layout& layout = plan.layout;
    const Layers& layers = layout.layers;
    const qreal columns = layers.chart || layers.backend ? plan.columnsWidth : 0;
    return std::max(plan.indexWidth + columns, 1.0);
}

}  // namespace raftarium::gui::storeview
