// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/capture/handout_sheets.h"

#include "cluster/web/page/sections.h"
#include "gui/kit/theme/theme.h"

#include <QFontMetrics>
#include <QPainter>
#include <QStringList>

namespace raftarium::gui {

namespace {

constexpr int kSheetScale = 2, kSheetMargin = 20, kSheetTextPixels = 22;

QString captionWithQuestion(const observe::Caption& caption, std::string_view language) {
    const auto text = [language](const observe::Said& words) { return QString::fromStdString(words.in(language)); };
    if (!page::hasQuestion(caption)) return text(caption.text);
    QStringList lines{text(caption.question)};
    for (std::size_t i = 0; i < caption.choices.size(); ++i) {
        const QChar letter(static_cast<char16_t>(u'A' + i));
        const QString check = i + 1 == caption.right ? QStringLiteral("  ✓") : QString();
        lines.append(QStringLiteral("   %1.  %2%3").arg(letter, text(caption.choices[i]), check));
    }
    lines.append(text(caption.text));
    return lines.join(u'\n');
}

}  // namespace

QImage captionedPicture(const observe::Caption& caption, std::string_view language, const ShapeList& shapes,
                        QSizeF size) {
    const Palette& palette = Palette::projector();
    const QString text = captionWithQuestion(caption, language);
    QFont font(Theme::instance()->sans());
    font.setPixelSize(kSheetTextPixels);
    font.setWeight(QFont::DemiBold);
    const QSize drawing = size.toSize();
    const QRect room(kSheetMargin, kSheetMargin, drawing.width() - 2 * kSheetMargin, drawing.height());
    const int textHeight = QFontMetrics(font).boundingRect(room, Qt::TextWordWrap, text).height();
    const int top = std::min(textHeight, room.height()) + 2 * kSheetMargin;
    QImage image(QSize(drawing.width(), top + drawing.height()) * kSheetScale, QImage::Format_RGB32);
    image.fill(palette.window);
    QPainter painter(&image);
    painter.scale(kSheetScale, kSheetScale);
    painter.setFont(font);
    painter.setPen(palette.text);
    painter.drawText(room, Qt::TextWordWrap, text);
    painter.translate(0, top);
    painter.setClipRect(QRect({}, drawing));
    painter.fillRect(QRect({}, drawing), palette.stage);
    shapes.paint(painter);
    painter.end();
    return image;
}

QString answerKeyText(const std::vector<observe::Caption>& captions, std::string_view language) {
    QStringList entries;
    for (const observe::Caption& caption : captions)
        if (page::hasQuestion(caption))
            entries.append(
                QStringLiteral("%1. %2\n").arg(entries.size() + 1).arg(captionWithQuestion(caption, language)));
    return entries.join(u'\n');
}

}  // namespace raftarium::gui
