// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_cells.h"
#include "gui/views/store/store_parts.h"
#include "gui/views/store/store_text.h"

namespace raftarium::gui::storeview {
namespace {

constexpr qreal kNarrowGap = 0.5;  // in em, like the next one
constexpr qreal kNarrowCellHeight = 3.1, kNarrowPitch = kNarrowCellHeight + 0.3, kNarrowHeading = 1.8;

std::vector<Cell> historyOf(const KeyRow& row) {
    const bool startsAbsent = row.cells.size() > 1 && row.cells.front().kind == Cell::Kind::absent;
    return {row.cells.begin() + (startsAbsent ? 1 : 0), row.cells.end()};
}

// Lists as many of the key's newest cells as fit, and the one that the read found. Then the other keys' newest cells.
void drawKeyHistory(const Canvas& canvas, const Scene& scene, const KeyRow& row, const std::vector<KeyRow>& shown,
                    const QRectF& area) {
    const qreal em = canvas.em, pitch = kNarrowPitch * em;
    std::vector<Cell> cells = historyOf(row);
    const auto fitting = static_cast<std::size_t>(std::max(0.0, (area.height() - 1.6 * em) / pitch));
    while (cells.size() > fitting)
        cells.erase(cells.begin() +
                    (cells.size() > 1 && cells.front().row && scene.isFound(*cells.front().row) ? 1 : 0));
    std::vector<const KeyRow*> owners(cells.size(), &row);
    for (const KeyRow& other : shown)
        if (other.key != row.key && !other.cells.empty()) {
            cells.push_back(other.cells.back());
            owners.push_back(&other);
        }
    const QString note = scene.compacted > 0
                             ? QCoreApplication::translate("StoreView", "compacted at %1").arg(scene.compacted)
                             : QString();
    canvas.heading({area.left(), area.top(), area.width(), 1.5 * em},
                   QCoreApplication::translate("StoreView", "Revision %1").arg(scene.revision), note);
    qreal numberWidth = 2.5 * em;
    for (const Cell& cell : cells)
        numberWidth = std::max(numberWidth, (widthInEm(columnText({cell.first, cell.last})) + 0.5) * em);
    numberWidth = std::min(numberWidth, 0.35 * area.width());
    QRectF line(area.left(), area.top() + kNarrowHeading * em, area.width(), kNarrowCellHeight * em);
    for (std::size_t i = 0; i < cells.size(); ++i) {
        const Cell& cell = cells[i];
        canvas.text({line.left(), line.top(), numberWidth - 0.3 * em, line.height()},
                    {columnText({cell.first, cell.last}), QString::number(cell.first)},
                    canvas.data(canvas.palette.text));
        drawCell(canvas, scene, owners[i]->key, cell, line.adjusted(numberWidth, 0, 0, 0), true);
        line.translate(0, pitch);
    }
}

// Draws a panel with a title on its left, and returns the rest.
QRectF drawNarrowPanel(const Canvas& canvas, const QRectF& rect, std::string_view layer, const QString& title) {
    const qreal em = canvas.em;
    canvas.panel(rect, canvas.accents(layer));
    canvas.text({rect.left() + 0.5 * em, rect.top(), 5.5 * em, rect.height()}, {title},
                leftAligned(canvas.label(canvas.palette.text, 1, QFont::Bold)));
    return rect.adjusted(6.2 * em, 0.3 * em, -0.3 * em, -0.3 * em);
}

const observe::StoreRow* backendRowToShow(const Scene& scene, const KeyRow& row) {
    const observe::StoreRow* newest = nullptr;
    for (const Cell& cell : row.cells) {
        if (cell.row && scene.isFound(*cell.row)) return cell.row;
        if (cell.row) newest = cell.row;
    }
    return newest;
}

}  // namespace

void drawNarrow(const Canvas& smallest, const Scene& scene, const QRectF& body) {
    const Layers& layers = scene.layers;
    const Canvas canvas = smallest.scaled(layers.chart && (layers.index || layers.backend) ? 1 : 1.25);
    const qreal em = canvas.em;
    const Rows rows = chooseRows(canvas.input, scene, 1);
    const std::vector<StoreCard> cards = cardsOf(canvas.input, scene, 1);
    const bool showsChart = layers.chart || (cards.empty() && !layers.size && !layers.index && !layers.backend);
    // Under the key's history, which keeps room for at least one cell, the panels are stacked from the bottom up.
    QRectF rest = body;
    const auto take = [&](bool wanted, qreal height) {
        if (!wanted || rest.height() < (height + kNarrowGap + (showsChart ? 5.1 : 0)) * em) return QRectF();
        const QRectF rect(rest.left(), showsChart ? rest.bottom() - height * em : rest.top(), rest.width(),
                          height * em);
        rest = showsChart ? rest.adjusted(0, 0, 0, -(height + kNarrowGap) * em)
                          : rest.adjusted(0, (height + kNarrowGap) * em, 0, 0);
        return rect;
    };
    if (const QRectF rect = take(layers.read, 4.7); !rect.isEmpty()) {
        drawReadRequest(canvas, scene, {rect.left(), rect.top(), rect.width(), 2.1 * em});
        drawReadResponse(canvas, scene, rect.adjusted(0, 2.4 * em, 0, 0));
    }
    if (const QRectF rect = take(layers.size, kSizeHeight); !rect.isEmpty()) drawSize(canvas, scene, rect);
    if (const QRectF rect = take(!cards.empty(), cardsSize(cards).height()); !rect.isEmpty())
        drawCards(canvas, cards, rect);
    if (rows.keys.empty()) {
        if (showsChart) canvas.elidedText(rest, noKeysText(scene), canvas.label(canvas.palette.dim));
        return;
    }
    const KeyRow& row = rows.keys.front();
    const observe::StoreRow* change = backendRowToShow(scene, row);
    QRectF index = take(layers.index && !showsChart, 2.6);
    if (const QRectF rect = take(layers.backend && change, 5); change && !rect.isEmpty())
        drawBackendRow(canvas, scene, *change,
                       drawNarrowPanel(canvas, rect, "backend", QCoreApplication::translate("StoreView", "Backend")));
    if (showsChart) index = take(layers.index, 2.6);
    if (!index.isEmpty())
        drawChips(canvas, scene, row,
                  drawNarrowPanel(canvas, index, "index", QCoreApplication::translate("StoreView", "Key index")));
    if (!showsChart) return;
    // The room that this key's history leaves goes to the newest versions of other keys.
    const qreal spare = (rest.height() / em - kNarrowHeading - kFoldHeight - kNarrowGap) / kNarrowPitch -
                        static_cast<qreal>(historyOf(row).size());
    const Rows shown = spare < 1 ? rows : chooseRows(canvas.input, scene, 1 + static_cast<std::size_t>(spare));
    if (const QRectF rect = take(!shown.folds.empty(), kFoldHeight); !rect.isEmpty())
        drawFolds(canvas, {shown.folds.front()}, rect);
    drawKeyHistory(canvas, scene, row, shown.keys, rest);
}

}  // namespace raftarium::gui::storeview
