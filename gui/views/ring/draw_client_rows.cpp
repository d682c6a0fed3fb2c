// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/draw_client_rows.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/views/ring/draw_clients.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {
namespace client_rows {
namespace {

constexpr qreal kLineHeight = 1.2;  // times the text size

void fillRows(ClientRows& rows, const QRectF& area, std::size_t count, std::size_t reserved, qreal maxPitch,
              qreal minPitch) {
    rows.heading = {area.left(), area.top(), area.width(), 1.5 * rows.smallText};
    const qreal room = area.height() - rows.heading.height();
    const qreal pitch =
        std::floor(std::clamp(room / static_cast<qreal>(std::max(count, reserved)), minPitch, maxPitch));
    const qreal gap = std::round(0.2 * rows.text);
    for (qreal top = 0; rows.rows.size() < count && top + pitch <= room + 1; top += pitch)
        rows.rows.emplace_back(area.left(), std::round(rows.heading.bottom() + top), area.width(), pitch - gap);
}

// Draws the outcome at the right end of `box`, with its detail beside or below it if there is room. Returns its width.
qreal drawOutcome(ShapeList& shapes, const ClientOutcome& outcome, const QRectF& box, int pixels, int smallPixels,
                  const Palette& palette) {
    const bool waits = outcome.tone == Tone::neutral;
    const Lettering look{.color = waits ? palette.text : toneColor(outcome.tone, palette),
                         .pixels = pixels,
                         .weight = QFont::Bold,
                         .across = Qt::AlignRight};
    const Lettering small{.color = palette.dim, .pixels = smallPixels, .across = Qt::AlignRight};
    const QString text = elidedLabel(outcome.text.toStdString(), look, box.width());
    const qreal width = textWidth(text, look), detailWidth = textWidth(outcome.detail, small), gap = 0.5 * pixels;
    const bool fitsBeside = !outcome.detail.isEmpty() && width + gap + detailWidth <= box.width();
    if (fitsBeside) {
        shapes.text(box.adjusted(box.width() - detailWidth, 0, 0, 0), outcome.detail, small);
        shapes.text(box.adjusted(0, 0, -detailWidth - gap / 2, 0), text, look);
        return width + gap + detailWidth;
    }
    // Two lines are smaller than one if they would otherwise touch the row's border.
    constexpr qreal kTightLine = 1.1, kBorderRoom = 0.2;
    const qreal room = (box.height() - kBorderRoom * smallPixels) / kTightLine;
    if (outcome.detail.isEmpty() || room < 2 * smallPixels) {
        shapes.text(box, text, look);
        return width;
    }
    Lettering upper = look;
    upper.pixels = std::min(pixels, static_cast<int>(room) - smallPixels);
    const qreal top = box.center().y() - kTightLine * (upper.pixels + smallPixels) / 2;
    const QRectF first(box.left(), top, box.width(), kTightLine * upper.pixels);
    shapes.text(first, text, upper);
    shapes.text({box.left(), first.bottom(), box.width(), kTightLine * smallPixels},
                elidedLabel(outcome.detail.toStdString(), small, box.width()), small);
    return std::max(width, std::min(detailWidth, box.width()));
}

void drawRow(ShapeList& shapes, const ShownClient& client, const QRectF& row, const ClientRows& rows,
             const Palette& palette) {
    const int pixels = std::min(rows.text, std::max(rows.smallText, static_cast<int>(row.height() / kLineHeight)));
    const qreal em = pixels;
    const QColor ink = toneColor(client.outcome.tone, palette);
    const bool isQuiet = client.outcome.tone == Tone::good;
    drawBox(shapes, row,
            {Qt::transparent, isQuiet ? palette.strongLine : ink, (isQuiet ? 0.06 : 0.1) * em, 0.35 * em,
             client.outcome.tone == Tone::neutral});
    if (client.leaseShare > 0)
        shapes.roundRect(
            {row.left() + em / 2, row.bottom() - 0.12 * em, (row.width() - em) * client.leaseShare, 0.2 * em},
            0.08 * em, ink);

    const QRectF inner = row.adjusted(0.5 * em, 0, -0.6 * em, 0);
    QRectF first = inner;
    if (rows.stacked) first.setHeight(0.48 * inner.height());
    drawCardIcon(shapes, clientCard(client, CardDetail::icon), {first.left() + 0.5 * em, first.center().y()}, 0.5 * em,
                 ink, palette);
    first.setLeft(first.left() + 1.4 * em);
    const Lettering name{.color = palette.text, .pixels = pixels, .weight = QFont::Bold, .across = Qt::AlignLeft};
    const qreal nameWidth = std::min(std::max(textWidth(client.name, name), 2.9 * em), 0.4 * first.width());
    shapes.text({first.left(), first.top(), nameWidth, first.height()},
                elidedLabel(client.name.toStdString(), name, nameWidth + 1), name);
    first.setLeft(first.left() + nameWidth + 0.3 * em);

    // The outcome matters most, so a long request gives way to it.
    const Lettering request{.color = palette.text, .pixels = pixels, .across = Qt::AlignLeft};
    const qreal requestWidth = textWidth(client.request, request) + em / 2;
    const qreal outcomeWidth = std::min(textWidth(client.outcome.text, name), 0.7 * first.width());
    const QRectF outcome = rows.stacked
                               ? inner.adjusted(0, first.height(), 0, 0)
                               : first.adjusted(std::min(requestWidth, first.width() - outcomeWidth - 1), 0, 0, 0);
    const qreal used = drawOutcome(shapes, client.outcome, outcome, pixels, rows.smallText, palette);
    if (!rows.stacked) first.setRight(first.right() - used - em / 2);
    if (!client.request.isEmpty() && first.width() > 2 * em)
        shapes.text(first, elidedLabel(client.request.toStdString(), request, first.width() + 1), request);
}

}  // namespace
}  // namespace client_rows

ClientRows clientRowsOf(const BoardLayout& board, std::size_t clients) {
    ClientRows rows{.heading = {}, .rows = {}, .text = board.text, .smallText = board.smallText};
    client_rows::fillRows(rows, board.clients, clients, board.reservedClientRows, 2.6 * board.text,
                          1.5 * board.smallText);
    return rows;
}

void drawClientRows(ShapeList& shapes, std::span<const ShownClient> clients, const ClientRows& rows,
                    const Palette& palette) {
    QString heading = QCoreApplication::translate("Board", "Clients");
    if (clients.empty()) heading = QCoreApplication::translate("Board", "No clients yet");
    if (rows.rows.size() < clients.size())
        heading = QCoreApplication::translate("Board", "Clients (%1 of %2)").arg(rows.rows.size()).arg(clients.size());
    shapes.text(rows.heading.adjusted(0, 0, -rows.heading.width() / 2, 0), heading,
                {.color = palette.dim, .pixels = rows.smallText, .across = Qt::AlignLeft, .isData = false});
    for (std::size_t i = 0; i < rows.rows.size(); ++i)
        client_rows::drawRow(shapes, clients[i], rows.rows[i], rows, palette);
}

QRectF clientColumn(const ViewInput& input) {
    constexpr qreal kMinStageWidth = 1700, kShare = 0.22;
    if (!input.options.freePlay || input.state->clients.empty() || input.size.width() < kMinStageWidth * input.unit)
        return {};
    const qreal width = std::round(kShare * input.size.width());
    return {input.size.width() - width, 0, width, input.size.height()};
}

void drawClientColumn(ShapeList& shapes, const ViewInput& input, const QRectF& column, ViewOutput& output) {
    const std::vector<ShownClient> clients = shownClients(input, nullptr);
    const int text = minTextPixels(input);
    ClientRows rows{.heading = {}, .rows = {}, .text = text, .smallText = std::max(15, text * 4 / 5), .stacked = true};
    client_rows::fillRows(rows, column.adjusted(0, text / 2.0, -text, -text), clients.size(), 4, 4.4 * text,
                          3.2 * text);
    drawClientRows(shapes, clients, rows, *input.palette);
    for (std::size_t i = 0; i < rows.rows.size(); ++i)
        output.hitAreas.push_back({.rect = rows.rows[i], .tooltip = clients[i].description(*input.state)});
}

}  // namespace raftarium::gui
