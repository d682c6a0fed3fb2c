// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/draw_object_card.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/views/ring/draw_clients.h"

#include <array>

namespace raftarium::gui {
namespace object_card {
namespace {

constexpr qreal kIndent = 2, kMargin = 0.5;  // multiples of the text size

Lettering lettering(int pixels, bool isTitle, const QColor& color = {}) {
    return {
        .color = color, .pixels = pixels, .weight = isTitle ? QFont::DemiBold : QFont::Normal, .across = Qt::AlignLeft};
}

// Returns the parts of a line that is too wide: those between its dots, or a flag and its long value.
std::vector<QString> phrasesOf(const QString& text, const Lettering& look, qreal width) {
    constexpr std::size_t kMinValueLength = 8;
    if (textWidth(text, look) <= width) return {text};
    const std::string bytes = text.toStdString(), dot = " · ";
    std::size_t end = bytes.rfind(dot), next = end + dot.size();
    if (const std::size_t equals = bytes.find('=');
        bytes.starts_with("--") && equals != std::string::npos && equals + kMinValueLength < bytes.size())
        end = next = equals + 1;
    if (end == std::string::npos || next >= bytes.size()) return {text};
    std::vector<QString> phrases = phrasesOf(QString::fromStdString(bytes.substr(0, end)), look, width);
    phrases.push_back(QString::fromStdString(bytes.substr(next)));
    return phrases;
}

void drawMark(ShapeList& shapes, const CardLine& line, int number, QPointF center, int pixels, const Palette& palette) {
    const qreal radius = 0.42 * pixels, pen = 0.15 * pixels;
    const auto at = [&](qreal x, qreal y) { return center + QPointF(x, y) * radius; };
    switch (line.mark) {
        case CardLine::Mark::none:
            return;
        case CardLine::Mark::check:
            return shapes.polyline(std::array{at(-0.9, 0), at(-0.25, 0.7), at(0.9, -0.7)}, pen, palette.accent);
        case CardLine::Mark::cross:
            shapes.line(at(-0.7, -0.7), at(0.7, 0.7), pen, palette.danger);
            return shapes.line(at(-0.7, 0.7), at(0.7, -0.7), pen, palette.danger);
        case CardLine::Mark::unknown:
        case CardLine::Mark::number:
            return shapes.text(centeredRect(center, pixels, kCardLine * pixels),
                               line.mark == CardLine::Mark::number ? QString::number(number) : QStringLiteral("?"),
                               {.color = line.mark == CardLine::Mark::number ? palette.accent : palette.warning,
                                .pixels = pixels,
                                .weight = QFont::Bold});
        case CardLine::Mark::timer:
            shapes.ring(center, radius, pen, palette.ringTrack);
            if (line.share > 0) shapes.arc(center, radius, pen, 360 * (1 - line.share), 360 * line.share, palette.ring);
    }
}

}  // namespace
}  // namespace object_card

void drawObjectIcon(ShapeList& shapes, ShownObject::Icon icon, QPointF center, qreal radius, const QColor& ink) {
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
        case ShownObject::Icon::entry:
            shapes.roundFrame({at(-1, -0.6), at(-0.1, 0.6)}, pen, pen, ink);
            return shapes.roundRect({at(0.1, -0.6), at(1, 0.6)}, pen, ink);
        case ShownObject::Icon::clock:
            shapes.ring(center, 0.85 * radius, pen, ink);
            return shapes.polyline(std::array{at(0, -0.5), center, at(0.4, 0.2)}, pen, ink);
        case ShownObject::Icon::settings:
            for (const qreal side : {-0.45, 0.45}) {
                shapes.line(at(-1, side), at(1, side), pen, ink);
                shapes.disc(at(side, side), 0.33 * radius, ink);
            }
    }
}

ObjectCard::ObjectCard(const ShownObject& object, int pixels, qreal maxWidth)
    : m_icon(object.icon), m_tone(object.tone), m_pixels(pixels) {
    const qreal padding = (object_card::kIndent + object_card::kMargin) * pixels + 2;
    qreal width = 0;
    const auto add = [&](CardLine line, bool isTitle) {
        const Lettering look = object_card::lettering(pixels, isTitle);
        std::vector<QString> rows;
        for (const QString& phrase : object_card::phrasesOf(line.text, look, maxWidth - padding)) {
            const std::vector<QString> wrapped = wrappedLines(phrase, look, maxWidth - padding);
            m_isWrapped |= wrapped.size() > 1;
            rows.insert(rows.end(), wrapped.begin(), wrapped.end());
        }
        for (const QString& text : rows) {
            width = std::max(width, textWidth(text, look));
            m_rows.push_back({{text, line.mark, line.share}, isTitle});
            line.mark = CardLine::Mark::none;
        }
    };
    add({object.title}, true);
    for (const CardLine& line : object.lines) add(line, false);
    m_isCut = width + padding > maxWidth;
    m_size = {std::min(width + padding, maxWidth),
              (static_cast<qreal>(m_rows.size()) * kCardLine + 2 * kCardPadding) * pixels};
}

void ObjectCard::draw(const ViewInput& input, const QRectF& rect, ShapeList& shapes) const {
    using object_card::kIndent;
    const Palette& palette = *input.palette;
    const QColor ink = m_tone == ClientTone::waiting ? palette.text : toneColor(m_tone, palette);
    drawBox(shapes, rect, {palette.stage, ink, std::max(2 * input.unit, 0.09 * m_pixels), 0.45 * m_pixels});
    QRectF box(rect.left() + kIndent * m_pixels, rect.center().y() - m_size.height() / 2 + kCardPadding * m_pixels,
               rect.width() - (kIndent + object_card::kMargin) * m_pixels, kCardLine * m_pixels);
    const auto iconCenter = [&] { return QPointF(rect.left() + 1.05 * m_pixels, box.center().y()); };
    drawObjectIcon(shapes, m_icon, iconCenter(), 0.54 * m_pixels, ink);
    int number = 0;
    for (const auto& [line, isTitle] : m_rows) {
        if (line.mark == CardLine::Mark::number) ++number;
        object_card::drawMark(shapes, line, number, iconCenter(), m_pixels, palette);
        const bool isAlarming = line.mark == CardLine::Mark::timer && line.share == 0;
        const Lettering look =
            object_card::lettering(m_pixels, isTitle, isTitle ? palette.text : (isAlarming ? palette.danger : ink));
        shapes.text(box, elidedLabel(line.text.toStdString(), look, box.width()), look);
        box.translate(0, box.height());
    }
}

}  // namespace raftarium::gui
