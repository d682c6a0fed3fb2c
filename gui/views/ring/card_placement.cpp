// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/card_placement.h"

#include "gui/kit/theme/theme.h"
#include "gui/views/ring/free_place.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

CardSizes measureCard(const QVariantMap& card, bool hasButtons) {
    const Theme& theme = *Theme::instance();
    const qreal em = theme.bodySize(), padding = 1.5 * theme.gapLarge();
    const auto widthOf = [&](const QString& text, int weight, bool fixed) {
        const QFont font = fontOf({.color = {}, .pixels = theme.bodySize(), .weight = weight, .fixed = fixed});
        return std::ceil(QFontMetricsF(font).horizontalAdvance(text) + padding) + 2;
    };
    const QStringList lines = card.value(QStringLiteral("lines")).toStringList();
    const QStringList inside = hasButtons ? card.value(QStringLiteral("inside")).toStringList() : QStringList();
    const qreal heading = widthOf(card.value(QStringLiteral("heading")).toString(), QFont::DemiBold, false);
    qreal width = std::max(heading, hasButtons ? 16 * em : 0);
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const bool isEntry = i < card.value(QStringLiteral("entries")).toInt();
        width = std::max(width, std::min(widthOf(lines[i], QFont::Normal, isEntry), 30 * em));
    }
    for (const QString& line : inside) width = std::max(width, widthOf(line, QFont::Normal, false));

    const qreal textRow = 1.46 * em + theme.gapSmall();  // Chinese needs taller lines than English
    const qreal buttonRow = hasButtons ? theme.controlHeight() + theme.gap() : 0;
    const bool hasMore = card.value(QStringLiteral("more")).toInt() > 0;
    const auto rows = static_cast<qreal>(1 + std::max(lines.size(), inside.size()) + (hasMore ? 1 : 0));
    const QString summary = card.value(QStringLiteral("summary")).toString();
    return {{width, padding + rows * textRow + 2 * buttonRow},
            {std::max({heading, widthOf(summary, QFont::Normal, false), hasButtons ? 19 * em : 0}),
             padding + (summary.isEmpty() ? 1 : 2) * textRow + buttonRow}};
}

std::vector<QRectF> cardObstacles(const StageFrame& frame, std::vector<QRectF> notes) {
    std::vector<QRectF> all = std::move(notes);
    for (const auto& [key, held] : frame.heldPlaces) all.push_back(held.rect);
    return all;
}

QRectF placeCard(const StageFrame& frame, const CardSizes& sizes, QPointF anchor, const std::vector<QRectF>& obstacles,
                 bool mayCover) {
    std::vector<QRectF> taken = transferPlaces(frame);
    taken.insert(taken.end(), obstacles.begin(), obstacles.end());
    for (const QSizeF& size : {sizes.whole, sizes.flat})
        if (const auto place = freePlace(*frame.layout, size, anchor, taken)) return {*place, size};
    if (!mayCover) return {};
    // It is better to cover text than a node.
    if (frame.board != nullptr)
        return {frame.board->clients.bottomLeft() - QPointF(0, sizes.flat.height()), sizes.flat};
    StageLayout fewer = *frame.layout;
    for (NodePlace& place : fewer.places) place.block = place.log;
    if (const auto place = freePlace(fewer, sizes.flat, anchor, {})) return {*place, sizes.flat};
    fewer.clients.clear();
    for (NodePlace& place : fewer.places) place.block = {};
    const auto place = freePlace(fewer, sizes.flat, anchor, {});
    return {place.value_or(QPointF(12, frame.layout->corner.bottom())), sizes.flat};
}

QRectF dockCard(const StageFrame& frame, QVariantMap& card) {
    const Theme& theme = *Theme::instance();
    const BoardLayout& board = *frame.board;
    const qreal row = std::ceil(1.4 * theme.bodySize());
    const bool hasButtons = card.value(QStringLiteral("resolvable")).toBool() && frame.canAct;
    const qreal rest = 1.5 * theme.gapLarge() + (hasButtons ? theme.controlHeight() + theme.gapSmall() : 0) +
                       row * static_cast<qreal>(1 + card.value(QStringLiteral("lines")).toStringList().size());
    QVariantList checks = card.value(QStringLiteral("checks")).toList();
    const auto height = [&] { return rest + row * static_cast<qreal>(checks.size()); };
    const auto beginsWithPassed = [&checks] {
        return checks.size() > 1 && checks.front().toMap().value(QStringLiteral("outcome")) == QLatin1String("passed");
    };
    while (height() > board.clients.height() + board.meterHeight() && beginsWithPassed()) checks.removeFirst();
    QRectF place = board.clients;
    if (height() > place.height())
        place.setTop(place.bottom() - std::max(height(), place.height() + board.meterHeight()));
    card.insert({{QStringLiteral("docked"), true},
                 {QStringLiteral("checks"), checks},
                 {QStringLiteral("rowHeight"), row},
                 {QStringLiteral("x"), place.x()},
                 {QStringLiteral("y"), place.y()},
                 {QStringLiteral("width"), place.width()},
                 {QStringLiteral("height"), place.height()}});
    return place;
}

}  // namespace raftarium::gui
