// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/lettering.h"

#include "gui/kit/theme/theme.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

QFont fontOf(const Lettering& look) {
    QFont font(look.fixed ? Theme::instance()->mono() : Theme::instance()->sans());
    font.setPixelSize(std::max(look.pixels, 1));
    font.setWeight(static_cast<QFont::Weight>(look.weight));
    font.setHintingPreference(QFont::PreferNoHinting);  // as the texts of QML
    return font;
}

FittedText fitted(const LetteredText& text) {
    FittedText out{text.text, fontOf(text.look), {}, {}};
    // Shaping would draw the x in "0x39" as a multiplication sign.
    if (out.text.contains(QLatin1String("0x"))) out.font.setStyleStrategy(QFont::PreferNoShaping);
    if (std::isinf(text.box.width())) return out;  // everything fits, and nothing can be aligned
    qreal width = QFontMetricsF(out.font).horizontalAdvance(out.text);
    const qreal room = text.box.width() + 0.5;
    if (width > room && text.look.shrinks) {
        const int pixels = static_cast<int>(std::floor(text.look.pixels * room / width));
        out.font.setPixelSize(std::max(pixels, kLeastLetters));
    } else if (width > room) {
        out.text = QFontMetricsF(out.font).elidedText(out.text, Qt::ElideRight, room);
    }
    const QFontMetricsF metrics(out.font);
    if (width > room) width = metrics.horizontalAdvance(out.text);  // the font or the text has changed
    const qreal rest = text.box.width() - width;
    const Qt::AlignmentFlag across = text.look.across;
    const qreal left = text.box.left() + (across == Qt::AlignHCenter ? rest / 2 : across == Qt::AlignRight ? rest : 0);
    const qreal top = text.box.center().y() - metrics.height() / 2;
    out.start = {left, top + metrics.ascent()};
    out.letters = {left, top, width, metrics.height()};
    if (text.look.upright) {
        const QPointF half(metrics.height() / 2, width / 2);
        out.letters = {text.box.center() - half, text.box.center() + half};
    }
    return out;
}

}  // namespace raftarium::gui
