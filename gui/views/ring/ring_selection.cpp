// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of RingScene that shows the card of the selected message or entry. The card covers nothing:
// it takes the clients' place on the board, and without a board, the ring makes room for it.
#include "gui/views/ring/ring_held_messages.h"
#include "gui/views/ring/ring_scene.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {
namespace ring_selection {
namespace {

PlacedCard onBoard(const Card& card, const BoardLayout& board) {
    QRectF rect = board.clients;
    for (int pixels = board.text; pixels > board.smallText; --pixels)
        if (CardLayout large(card, pixels, rect.width()); large.size().height() <= rect.height() && !large.isWrapped())
            return {0, std::move(large), rect};
    const QRectF withMeter = rect.adjusted(0, -board.meterHeight(), 0, 0);
    CardLayout layout = CardLayout::fitted(card, board.smallText, withMeter.size());
    if (layout.size().height() > rect.height()) rect = withMeter;
    return {0, std::move(layout), rect};
}

PlacedCard besideRing(const Card& card, const ViewInput& input, qreal bottomReserve) {
    constexpr qreal kMinStageWidth = 40, kMaxCardWidth = 32;  // in multiples of the text size
    constexpr qreal kColumnShare = 0.45, kRowShare = 0.5;
    const qreal em = input.textPixels, margin = em / 2;
    QRectF area(margin, margin, input.size.width() - 2 * margin, input.size.height() - bottomReserve - 2 * margin);
    const bool isColumn = input.size.width() >= kMinStageWidth * em && area.width() > area.height();
    if (isColumn)
        area.setLeft(area.right() - std::floor(std::min(kColumnShare * area.width(), kMaxCardWidth * em)));
    else
        area.setTop(area.bottom() - std::floor(kRowShare * area.height()));
    if (area.left() < input.corner.width()) area.setTop(std::max(area.top(), input.corner.height()));
    CardLayout layout = CardLayout::fitted(card, input.textPixels, area.size());
    area.setTop(area.bottom() - std::ceil(layout.size().height()));  // so the buttons stay in one place
    return {0, std::move(layout), area};
}

}  // namespace
}  // namespace ring_selection

// Returns the room that the ring must leave free, at its right and at its bottom.
QSizeF RingScene::updateSelection(const ViewInput& input, const RingStyle& style) {
    const StageLooks& looks = style.looks;
    m_card.reset();
    m_selection = looks.sheet || looks.scripted ? std::nullopt : m_describer.describe(input);
    // A lesson selects entries too, and its own cards say what matters about them.
    const bool hasCaptionCards = m_overlay.hidesView() || m_overlay.width() > 0 || m_overlay.height() > 0;
    if (m_selection && !m_selection->flight && hasCaptionCards) m_selection.reset();
    if (!m_selection) return {m_overlay.width(), m_overlay.height()};

    const std::optional<observe::Flight>& flight = m_selection->flight;
    const bool isHeld = flight && flight->held;
    // A handout has no buttons, and a second click does nothing there.
    if (flight && isHeld && style.buttonHeight > 0 &&
        heldOnSameLink(*input.history, flight->message, input.now).size() > 1)
        m_selection->card.lines.push_back(
            {.text = QCoreApplication::translate("StageCard", "Click it again for the next one held on this link."),
             .style = CardLine::Style::dim,
             .dropRank = 1});
    if (isHeld ? !looks.arranged : m_selection->isDelayed && style.isPaused)
        m_selection->card.footerHeight = style.buttonHeight;
    if (!flight && !looks.lesson) m_selection->card.footerHeight = style.buttonHeight;  // for its links
    m_overlay = {};
    if (m_board) {
        m_card = ring_selection::onBoard(m_selection->card, *m_board);
        return {0, 0};
    }
    m_card = ring_selection::besideRing(m_selection->card, input, style.bottomReserve);
    const QRectF& rect = m_card->rect;
    if (rect.left() > input.textPixels) return {input.size.width() - rect.left(), 0};
    return {0, input.size.height() - style.bottomReserve - rect.top()};
}

void RingScene::drawSelection(ViewOutput& output, ShapeList& shapes) const {
    if (!m_card || !m_selection) return;
    shapes.beginPart();
    m_card->layout.draw(*m_frame.palette, m_card->rect, shapes);
    output.description += QStringLiteral("\n") + m_selection->card.description();
    if (m_frame.matrix == nullptr) return;
    for (const observe::ComparedEntry& entry : m_selection->compared) drawComparedEntry(shapes, *m_frame.matrix, entry);
}

}  // namespace raftarium::gui
