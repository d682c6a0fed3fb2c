// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/store/store_layout.h"

#include "gui/store/store_cells.h"
#include "gui/store/store_text.h"

#include <cmath>
#include <utility>

namespace raftarium::gui::storeview {
namespace {

constexpr qreal kMaxGrowth = 1.9;    // of all text, relative to the smallest size
constexpr qreal kAccentScale = 1.4;  // of the panel that the caption is about
constexpr qreal kLaneHeight = 1.2;   // above the backend, for the path of a read

constexpr qreal kRequestHeight = 3;  // between the index and the client
constexpr qreal kSizeWidth = 34;

// A layout in em, before it is scaled.
struct Plan {
    Layout layout;
    std::size_t maxKeys = 6, maxColumns = 10;
    qreal accentScale = kAccentScale;
    qreal indexWidth = 0, columnsWidth = 0;
};

qreal* accentedScale(const Canvas& canvas, Layout& layout) {
    if (canvas.accents("size") && layout.layers.size) return &layout.sizeScale;
    if (canvas.accents("read") && layout.layers.read && !layout.hasReadCircuit()) return &layout.readScale;
    if (canvas.accents("backend") && layout.layers.backend) return &layout.backendScale;
    const auto isAccented = [&](const Card& card) { return canvas.accents(card.layer); };
    return std::any_of(layout.cards.begin(), layout.cards.end(), isAccented) ? &layout.cardScale : nullptr;
}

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

void measure(const Canvas& canvas, const Scene& scene, Plan& plan) {
    Layout& layout = plan.layout;
    layout.readScale = layout.cardScale = layout.sizeScale = layout.backendScale = 1;
    if (qreal* scale = accentedScale(canvas, layout)) *scale = plan.accentScale;
    layout.rows = chooseRows(canvas.input, scene, plan.maxKeys);
    layout.columns = chooseColumns(canvas.input, scene, layout.rows, plan.maxColumns);
    for (Column& column : layout.columns) {
        column.width = widthInEm(columnText(column), 1.2) + 1.4;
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

qreal rowsHeight(const Layout& layout) {
    if (!layout.layers.chart && !layout.layers.index) return 0;
    const auto keys = static_cast<qreal>(std::max<std::size_t>(layout.rows.keys.size(), 1));
    const qreal firstGap = layout.spacious && layout.layers.index ? layout.rowGap : 0.5;
    return kHeaderHeight + firstGap + keys * (layout.cellHeight + layout.rowGap) +
           (layout.rows.folds.empty() ? 0 : kFoldHeight + 0.3);
}

// Gives the panels their heights in em, from the top down, and returns the total.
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
    layout.size = next(layout.layers.size, kSizeHeight * layout.sizeScale);
    layout.cardArea = next(!layout.cards.empty(), cardsSize(layout.cards).height() * layout.cardScale);
    return top;
}

qreal widthNeeded(const Plan& plan) {
    const Layout& layout = plan.layout;
    const Layers& layers = layout.layers;
    const qreal columns = layers.chart || layers.backend ? plan.columnsWidth : 0;
    return std::max(plan.indexWidth + columns, 1.0);
}

// The rest must not grow larger than the accented panel can, so that panel's width limits the scale.
qreal accentWidth(const Canvas& canvas, const Scene& scene, Layout& layout) {
    const qreal* scale = accentedScale(canvas, layout);
    if (scale == &layout.cardScale) return 1.15 * cardsSize(layout.cards).width();
    if (scale == &layout.readScale) return readLineWidth(canvas, scene);
    return scale == &layout.sizeScale ? 1.15 * kSizeWidth : 1;
}

// Gives up the least important thing that takes height, and returns false if nothing is left.
bool saveHeight(const Canvas& canvas, Plan& plan) {
    Layout& layout = plan.layout;
    const auto drop = [](bool& flag) { return std::exchange(flag, false); };
    const auto dropLayer = [&](bool& flag, std::string_view name) { return !canvas.accents(name) && drop(flag); };
    const auto dropRow = [&](std::size_t least) {
        if (layout.rows.keys.size() <= least) return false;
        plan.maxKeys = layout.rows.keys.size() - 1;
        return true;
    };
    const auto dropCards = [&] {
        return accentedScale(canvas, layout) != &layout.cardScale && !std::exchange(layout.cards, {}).empty();
    };
    const bool automatic = canvas.input.options.layers.empty();
    if (dropRow(4) || (automatic && (dropLayer(layout.layers.size, "size") || dropCards()))) return true;
    if (!canvas.accents("generations") && drop(layout.spacious)) return true;
    if (!canvas.accents("versions") && drop(layout.twoLines)) return true;
    if (!std::exchange(layout.tight, true)) return true;
    if (dropRow(3) || (automatic && dropLayer(layout.layers.backend, "backend"))) return true;
    if (plan.accentScale > 1) {
        plan.accentScale = std::max(1.0, plan.accentScale - 0.2);
        return true;
    }
    return dropRow(1) || dropCards() || dropLayer(layout.layers.size, "size") ||
           dropLayer(layout.layers.backend, "backend") || drop(layout.spacious) ||
           dropLayer(layout.layers.read, "read") || drop(layout.layers.index) || drop(layout.layers.chart);
}

bool saveWidth(const Canvas& canvas, Plan& plan) {
    constexpr std::size_t kMinColumns = 4;
    const std::size_t columns = std::min(plan.maxColumns, plan.layout.columns.size());
    if (columns > kMinColumns) {
        plan.maxColumns = columns - 1;
        return true;
    }
    return canvas.input.options.layers.empty() && std::exchange(plan.layout.layers.index, false);
}

Plan firstPlan(const Canvas& canvas, const Scene& scene, const QRectF& body) {
    Plan plan;
    Layout& layout = plan.layout;
    layout.layers = scene.layers;
    layout.cards =
        cardsOf(canvas.input, scene, static_cast<std::size_t>(std::clamp(body.width() / canvas.em / 20, 1.0, 3.0)));
    // A step about something that has not happened yet shows the chart instead of an empty stage.
    const Layers& layers = layout.layers;
    if (layout.cards.empty() && !layers.index && !layers.backend && !layers.size) layout.layers.chart = true;
    layout.spacious = (layers.chart && layers.generations) || (layers.index && scene.read);
    for (const KeyRow& row : chooseRows(canvas.input, scene, plan.maxKeys).keys)
        for (const Cell& cell : row.cells) {
            layout.twoLines |= layers.chart && !cellDetail(scene, cell).isEmpty();
            layout.spacious |= layers.chart && layers.transactions && cell.row && cell.row->revision.sub > 0;
        }
    return plan;
}

// The accented panel gets any height that is left, as far as its text still fits the width.
void growAccent(const Canvas& canvas, const Scene& scene, Layout& layout, const QRectF& body) {
    const qreal widthEm = body.width() / layout.em;
    qreal* scale = accentedScale(canvas, layout);
    if (scale && scale != &layout.backendScale) {
        const qreal limit = 1.25 * kMaxGrowth * canvas.em / layout.em;
        while (*scale < limit) {
            *scale += 0.05;
            if (stackPanels(layout) * layout.em <= body.height()) continue;
            *scale -= 0.05;
            break;
        }
        *scale = std::min(*scale, limit);
    }
    const qreal smallest = canvas.em / layout.em;
    if (!layout.cards.empty())
        layout.cardScale = std::max(smallest, std::min(layout.cardScale, widthEm / cardsSize(layout.cards).width()));
    layout.sizeScale = std::max(smallest, std::min(layout.sizeScale, widthEm / kSizeWidth));
    layout.readScale = std::max(smallest, std::min(layout.readScale, widthEm / readLineWidth(canvas, scene)));
}

void place(const Canvas& canvas, const Scene& scene, Plan& plan, const QRectF& body) {
    Layout& layout = plan.layout;
    const qreal em = layout.em;
    const qreal spare = std::max(0.0, body.height() / em - stackPanels(layout));
    if (layout.layers.chart)
        layout.cellHeight +=
            std::min(1.0, spare / static_cast<qreal>(std::max<std::size_t>(layout.rows.keys.size(), 1)));
    const qreal top = body.top() + std::max(0.0, body.height() - stackPanels(layout) * em) / 2;
    for (QRectF* rect : {&layout.chart, &layout.backend, &layout.read, &layout.size, &layout.cardArea})
        *rect = {body.left(), top + rect->top() * em, body.width(), rect->height() * em};
    for (qreal* length : {&layout.cellHeight, &layout.rowGap, &layout.keyWidth}) *length *= em;

    const qreal indexWidth = std::min(plan.indexWidth * em, 0.45 * body.width());
    layout.index = layout.chart;
    if (layout.layers.chart || layout.layers.backend) layout.index.setWidth(std::max(0.0, indexWidth - kPanelGap * em));
    layout.keyWidth = std::min(layout.keyWidth, 0.45 * layout.index.width());
    layout.chart.setLeft(body.left() + indexWidth);
    layout.backend.setLeft(layout.chart.left());

    const qreal opening = layout.columns.back().width * (1 - writeProgress(canvas, scene));
    if (layout.columns.size() > 1) layout.columns.back().width -= opening;
    const QRectF& span = layout.layers.chart ? layout.chart : layout.backend;
    const qreal factor = (span.width() - 0.3 * em) / (plan.columnsWidth - (layout.columns.size() > 1 ? opening : 0));
    qreal left = span.left();
    for (Column& column : layout.columns) {
        column.left = left;
        column.width *= factor;
        left += column.width;
    }
}

}  // namespace

qreal Layout::rowTop(std::size_t row) const {
    return chart.top() + kHeaderHeight * em + (spacious && layers.index ? rowGap : 0.5 * em) +
           static_cast<qreal>(row) * (cellHeight + rowGap);
}

const Column& Layout::columnOf(std::int64_t revision) const {
    return *std::find_if(columns.begin(), columns.end() - 1,
                         [revision](const Column& each) { return revision <= each.last; });
}

qreal Layout::leftOf(std::int64_t revision) const {
    const Column& column = columnOf(revision);
    return column.left + column.width * (revision > column.last                               ? 1
                                         : revision > std::max<std::int64_t>(column.first, 2) ? 0.5
                                                                                              : 0);
}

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

Layout layOut(const Canvas& canvas, const Scene& scene, const QRectF& body) {
    Plan plan = firstPlan(canvas, scene, body);
    for (;;) {
        measure(canvas, scene, plan);
        const qreal byHeight = body.height() / std::max(1.0, stackPanels(plan.layout));
        const qreal byWidth = body.width() / widthNeeded(plan);
        if (byHeight < canvas.em && saveHeight(canvas, plan)) continue;
        if (byWidth < canvas.em && saveWidth(canvas, plan)) continue;
        const qreal byAccent = body.width() / accentWidth(canvas, scene, plan.layout);
        plan.layout.em =
            std::floor(std::clamp(std::min({byHeight, byWidth, byAccent}), canvas.em, kMaxGrowth * canvas.em));
        break;
    }
    growAccent(canvas, scene, plan.layout, body);
    place(canvas, scene, plan, body);
    return std::move(plan.layout);
}

}  // namespace raftarium::gui::storeview
