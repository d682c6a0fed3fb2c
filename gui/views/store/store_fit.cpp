// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_fit.h"

#include "gui/views/store/store_cells.h"
#include "gui/views/store/store_plan.h"

#include <cmath>
#include <utility>

namespace raftarium::gui::storeview {
namespace {

constexpr qreal kMaxGrowth = 2.4;  // of all text, relative to the smallest size
constexpr qreal kSizeWidth = 34;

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
    layout.spacious = (layers.chart && layers.generations) || (layers.index && scene.read && !layout.isSideBySide());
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
    else if (canvas.accents("size"))
        layout.sizeHeight += std::min(2.0, spare / layout.sizeScale);
    const qreal top = body.top() + std::max(0.0, body.height() - stackPanels(layout) * em) / 2;
    for (QRectF* rect : {&layout.chart, &layout.backend, &layout.read, &layout.size, &layout.cardArea})
        *rect = {body.left(), top + rect->top() * em, body.width(), rect->height() * em};
    for (qreal* length : {&layout.cellHeight, &layout.rowGap, &layout.keyWidth}) *length *= em;

    const qreal indexWidth = std::min(plan.indexWidth * em, (layout.isSideBySide() ? 0.55 : 0.45) * body.width());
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
