// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/gui/layout/text_boxes.h"

#include <algorithm>

namespace raftarium::test {

QString TextBox::quoted() const { return '"' + text.simplified().left(70) + '"'; }

QRectF inkOf(const QRectF& lines, int lineCount) {
    const qreal leading = 0.18 * lines.height() / std::max(lineCount, 1);
    return lines.adjusted(0.5, leading, -0.5, -leading);
}

std::optional<TextBox> textBoxOf(const gui::LetteredText& text, int minPixels) {
    if (text.text.isEmpty() || text.look.color.alpha() == 0) return std::nullopt;
    const gui::FittedText fitted = gui::fitted(text);
    return TextBox{text.text, inkOf(fitted.letters), fitted.font.pixelSize(), minPixels, fitted.text != text.text};
}

QStringList textFaults(std::span<const TextBox> texts) {
    QStringList faults;
    for (std::size_t i = 0; i < texts.size(); ++i) {
        const TextBox& text = texts[i];
        if (text.elided) faults.append(text.quoted() + " is elided");
        if (text.pixels < text.minPixels)
            faults.append(text.quoted() + QString(" is too small (%1 px)").arg(text.pixels));
        for (const TextBox& other : texts.first(i))
            if (other.ink.intersects(text.ink)) faults.append(text.quoted() + " overlaps " + other.quoted());
    }
    return faults;
}

}  // namespace raftarium::test
