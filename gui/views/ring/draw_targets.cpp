// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/draw_targets.h"

#include "gui/kit/canvas/landmarks.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/views/ring/draw_clients.h"

#include <array>

namespace raftarium::gui {
namespace object_cards {
namespace {

constexpr qreal kIndent = 2, kMargin = 0.5;  // multiples of the text size
constexpr qreal kMinViewHeight = 13;

Lettering lettering(int pixels, bool isTitle, const QColor& color = {}) {
    return {
        .color = color, .pixels = pixels, .weight = isTitle ? QFont::DemiBold : QFont::Normal, .across = Qt::AlignLeft};
}

QSizeF sizeOf(const ShownObject& object, int pixels) {
    qreal width = textWidth(object.title, lettering(pixels, true));
    for (const QString& line : object.lines) width = std::max(width, textWidth(line, lettering(pixels, false)));
    return {width + (kIndent + kMargin) * pixels + 2,
            (static_cast<qreal>(object.lines.size() + 1) * kCardLine + 2 * kCardPadding) * pixels};
}

void drawIcon(ShapeList& shapes, ShownObject::Icon icon, QPointF center, qreal radius, const QColor& ink) {
    const qreal pen = radius / 5;
    const auto at = [&](qreal x, qreal y) { return center + QPointF(x, y) * radius; };
    switch (icon) {
        case ShownObject::Icon::person:
            return drawPerson(shapes, center, radius, ink);
        case ShownObject::Icon::file:
            return shapes.polyline(std::array{at(0.2, -1), at(-0.75, -1), at(-0.75, 1), at(0.75, 1), at(0.75, -0.45),
                                              at(0.2, -1), at(0.2, -0.45), at(0.75, -0.45)},
                                   pen, ink);
        case ShownObject::Icon::certificate:
            shapes.disc(at(0, -0.35), 0.65 * radius, ink);
            return shapes.polyline(std::array{at(-0.4, 0), at(-0.5, 1), at(0, 0.65), at(0.5, 1), at(0.4, 0)}, pen, ink);
        case ShownObject::Icon::lock:
            shapes.roundFrame({at(-0.5, -1), at(0.5, 0.5)}, radius / 2, pen, ink);
            return shapes.roundRect({at(-0.8, -0.2), at(0.8, 1)}, pen, ink);
        case ShownObject::Icon::message:
            shapes.roundFrame({at(-1, -0.7), at(1, 0.7)}, pen, pen, ink);
            return shapes.polyline(std::array{at(-0.9, -0.6), at(0, 0.15), at(0.9, -0.6)}, pen, ink);
        case ShownObject::Icon::settings:
            for (const qreal side : {-0.45, 0.45}) {
                shapes.line(at(-1, side), at(1, side), pen, ink);
                shapes.disc(at(side, side), 0.33 * radius, ink);
            }
    }
}

void draw(const ViewInput& input, const ShownObject& object, const QRectF& rect, int pixels, ShapeList& shapes) {
    const Palette& palette = *input.palette;
    const QColor ink = object.tone == ClientTone::waiting ? palette.text : toneColor(object.tone, palette);
    drawBox(shapes, rect, {palette.stage, ink, 2 * input.unit, 0.45 * pixels});
    QRectF line(rect.left() + kIndent * pixels, rect.top() + kCardPadding * pixels,
                rect.width() - (kIndent + kMargin) * pixels, kCardLine * pixels);
    drawIcon(shapes, object.icon, {rect.left() + 1.05 * pixels, line.center().y()}, 0.54 * pixels, ink);
    const auto write = [&](const QString& text, const Lettering& look) {
        shapes.text(line, elidedLabel(text.toStdString(), look, line.width()), look);
        line.translate(0, line.height());
    };
    write(object.title, lettering(pixels, true, palette.text));
    for (const QString& text : object.lines) write(text, lettering(pixels, false, ink));
}

}  // namespace
}  // namespace object_cards

TargetOverlay::TargetOverlay(const ViewInput& input, bool viewDrawsClients)
    : m_pixels(std::max(minTextPixels(input), isNarrow(input) ? 0 : input.textPixels)) {
    const std::vector<observe::Target>& targets = input.options.targets;
    for (std::size_t i = 0; i < targets.size(); ++i) {
        if (viewDrawsClients && targets[i].kind == "client") continue;
        if (const auto object = shownObject(input, targets[i]))
            m_cards.push_back({i, *object, {QPointF(), object_cards::sizeOf(*object, m_pixels)}});
    }
    placeCards(input.size);
}

// The cards form centered rows. Rows that would leave too little of the view are dropped.
void TargetOverlay::placeCards(QSizeF stage) {
    const qreal gap = object_cards::kMargin * m_pixels;
    for (auto first = m_cards.begin(), end = first; first != m_cards.end(); first = end) {
        qreal right = gap, height = 0;
        for (; end != m_cards.end() && (end == first || right + end->rect.width() + gap <= stage.width()); ++end) {
            end->rect = {right, m_height + gap / 2, std::min(end->rect.width(), stage.width() - 2 * gap),
                         end->rect.height()};
            right = end->rect.right() + gap;
            height = std::max(height, end->rect.height());
        }
        if (stage.height() - (m_height + height + gap) < object_cards::kMinViewHeight * m_pixels) {
            m_cards.erase(first, m_cards.end());
            return;
        }
        for (auto card = first; card != end; ++card) card->rect.translate((stage.width() - right) / 2, 0);
        m_height += height + gap;
    }
}

void TargetOverlay::draw(const ViewInput& input, qreal bottom, ViewOutput& output, ShapeList& shapes) const {
    const std::vector<observe::Target>& targets = input.options.targets;
    if (!targets.empty()) shapes.beginPart();
    for (std::size_t i = 0; i < targets.size(); ++i) {
        const auto card = std::ranges::find(m_cards, i, &Card::target);
        if (card != m_cards.end()) {
            object_cards::draw(input, card->object, card->rect.translated(0, bottom - m_height), m_pixels, shapes);
            output.description += QStringLiteral("\n") + card->object.title + QStringLiteral(" ") +
                                  card->object.lines.join(QStringLiteral(", "));
        }
        const bool visible = card != m_cards.end() ? card->object.found : markTarget(input, targets[i], output, shapes);
        if (!visible) output.missingTargets.push_back(targets[i]);
    }
}

}  // namespace raftarium::gui
