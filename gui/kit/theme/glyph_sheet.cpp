// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/glyph_sheet.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

constexpr int kWide = 1024, kHighAtFirst = 128, kHighMost = 2048;  // of the picture
constexpr int kQuarters = 4;                                       // places of a letter between two device pixels
constexpr std::uint32_t kWordsFrom = 0x10000, kWordsMost = 4000;
constexpr std::uint32_t kDots = u'…';

// Each letter stands for itself: no marks that join, no letters that change with their neighbours.
bool standsAlone(QChar letter) {
    const ushort code = letter.unicode();
    return code < 0x300 || (code >= 0x370 && code < 0x590) || (code >= 0x2010 && code < 0x2c00 && code != 0x20dd) ||
           (code >= 0x3000 && code < 0xa000);
}

}  // namespace

void GlyphSheet::setGrid(qreal ratio, QPointF shift) {
    m_shift = shift;
    if (ratio == m_ratio) return;
    m_ratio = ratio;
    clear();
}

void GlyphSheet::clear() {
    m_picture = {};
    m_letters.clear();
    m_words.clear();
    m_wordTexts.clear();
    m_pen = {};
    m_rowHeight = 0;
    m_full = false;
    ++m_version;
}

void GlyphSheet::write(const std::vector<LetteredText>& texts, std::vector<Placed>& placed) {
    for (const bool again : {false, true}) {
        placed.clear();
        for (const LetteredText& text : texts) write(text, placed);
        // Letters of colours and sizes that are gone filled the picture.
        if (!m_full || again) return;
        clear();
    }
}

GlyphSheet::Face& GlyphSheet::faceOf(const Lettering& look, int pixels) {
    const std::uint32_t key = static_cast<std::uint32_t>(pixels) << 12 | static_cast<std::uint32_t>(look.weight) << 1 |
                              static_cast<std::uint32_t>(look.fixed);
    const auto found = m_faces.find(key);
    if (found != m_faces.end()) return found->second;
    Lettering sized = look;
    sized.pixels = pixels;
    const QFont font = fontOf(sized);
    Face face{font, QFontMetricsF(font), static_cast<std::uint32_t>(m_faces.size()), {}};
    face.advances.fill(-1);
    return m_faces.emplace(key, std::move(face)).first->second;
}

QString GlyphSheet::textOf(std::uint32_t code) const {
    return code >= kWordsFrom ? m_wordTexts[code - kWordsFrom] : QString(QChar(static_cast<char16_t>(code)));
}

qreal GlyphSheet::advanceOf(Face& face, std::uint32_t code) {
    float& advance =
        code < face.advances.size() ? face.advances[code] : face.others.try_emplace(code, -1.0F).first->second;
    if (advance < 0) advance = static_cast<float>(face.metrics.horizontalAdvance(textOf(code)));
    return static_cast<qreal>(advance);
}

qreal GlyphSheet::widthOf(Face& face) {
    qreal width = 0;
    for (const std::uint32_t code : m_codes) width += advanceOf(face, code);
    return width;
}

void GlyphSheet::spell(const QString& text) {
    m_codes.clear();
    if (std::all_of(text.begin(), text.end(), standsAlone)) {
        for (const QChar letter : text) m_codes.push_back(letter.unicode());
        return;
    }
    const auto found = m_words.constFind(text);
    if (found != m_words.constEnd()) return m_codes.push_back(*found);
    const std::uint32_t code = kWordsFrom + static_cast<std::uint32_t>(m_wordTexts.size());
    m_full |= m_wordTexts.size() >= kWordsMost;
    m_wordTexts.push_back(text);
    m_words.insert(text, code);
    m_codes.push_back(code);
}

// As fitted() does it.
void GlyphSheet::fit(const LetteredText& text, Face*& face, qreal& width) {
    const qreal room = text.box.width() + 0.5;
    if (width <= room) return;
    if (text.look.shrinks) {
        const int pixels = static_cast<int>(std::floor(text.look.pixels * room / width));
        face = &faceOf(text.look, std::max(pixels, kLeastLetters));
    } else if (m_codes.front() >= kWordsFrom) {
        spell(face->metrics.elidedText(text.text, Qt::ElideRight, room));
    } else {
        const qreal dots = advanceOf(*face, kDots);
        for (; !m_codes.empty() && width + dots > room; m_codes.pop_back()) width -= advanceOf(*face, m_codes.back());
        m_codes.push_back(kDots);
    }
    width = widthOf(*face);
}

void GlyphSheet::write(const LetteredText& text, std::vector<Placed>& placed) {
    Face* face = &faceOf(text.look, std::max(text.look.pixels, 1));
    spell(text.text);
    qreal width = widthOf(*face);
    fit(text, face, width);
    const qreal rest = text.box.width() - width;
    const Qt::AlignmentFlag across = text.look.across;
    qreal x = text.box.left() + (across == Qt::AlignHCenter ? rest / 2 : across == Qt::AlignRight ? rest : 0);
    const qreal line = text.box.center().y() - face->metrics.height() / 2 + face->metrics.ascent();
    const int y = static_cast<int>(std::lround((line + m_shift.y()) * m_ratio));
    // A text that is turned around a whole device pixel stands on whole ones.
    const QPointF turn = (text.box.center() + m_shift) * m_ratio;
    const QPointF middle = QPointF(std::round(turn.x()), std::round(turn.y())) / m_ratio - m_shift;
    const auto turned = [&](qreal toX, qreal toY) {
        return text.look.upright ? QPointF(middle.x() + toY - middle.y(), middle.y() - toX + middle.x())
                                 : QPointF(toX, toY);
    };
    const qreal start = x;
    // All halos first: none may lie over a letter.
    for (const bool isHalo : {true, false}) {
        if (isHalo && text.look.halo.alpha() == 0) continue;
        const QRgb color = (isHalo ? text.look.halo : text.look.color).rgba();
        x = start;
        for (const std::uint32_t code : m_codes) {
            const qreal at = (x + m_shift.x()) * m_ratio, whole = std::floor(at);
            const Letter& one = letter(*face, code, color, static_cast<int>((at - whole) * kQuarters), isHalo);
            x += advanceOf(*face, code);
            if (one.from.isEmpty()) continue;
            const qreal left = (whole + one.offset.x()) / m_ratio - m_shift.x();
            const qreal top = (y + one.offset.y()) / m_ratio - m_shift.y();
            const qreal right = left + one.from.width() / m_ratio, bottom = top + one.from.height() / m_ratio;
            placed.push_back(
                {{turned(left, top), turned(right, top), turned(left, bottom), turned(right, bottom)}, one.from});
        }
    }
}

QPoint GlyphSheet::takePlace(const QSize& size) {
    if (m_pen.x() + size.width() > kWide) {
        m_pen = {0, m_pen.y() + m_rowHeight + 1};
        m_rowHeight = 0;
    }
    if (size.width() > kWide || m_pen.y() + size.height() > kHighMost) {
        m_full = true;
        return {-1, -1};
    }
    int high = std::max(m_picture.height(), kHighAtFirst);
    while (high < m_pen.y() + size.height()) high *= 2;
    if (m_picture.isNull()) {
        m_picture = QImage(kWide, high, QImage::Format_ARGB32_Premultiplied);
        m_picture.fill(Qt::transparent);
    } else if (high > m_picture.height()) {
        m_picture = m_picture.copy(0, 0, kWide, high);  // what is new is transparent
    }
    const QPoint place = m_pen;
    m_pen.rx() += size.width() + 1;
    m_rowHeight = std::max(m_rowHeight, size.height());
    return place;
}

const GlyphSheet::Letter& GlyphSheet::letter(Face& face, std::uint32_t code, QRgb color, int quarter, bool isHalo) {
    const std::uint64_t key = static_cast<std::uint64_t>(color) << 32 | static_cast<std::uint64_t>(face.number) << 21 |
                              static_cast<std::uint64_t>(isHalo) << 20 | static_cast<std::uint64_t>(quarter) << 18 |
                              code;
    const auto [found, isNew] = m_letters.try_emplace(key);
    Letter& letter = found->second;
    if (!isNew) return letter;
    const QString text = textOf(code);
    const QRectF ink = face.metrics.boundingRect(text);
    if (text.trimmed().isEmpty() || ink.isEmpty()) return letter;
    // With room for soft edges and for the quarter.
    const int more = 1 + (isHalo ? static_cast<int>(std::ceil(kHaloWidth / 2 * m_ratio)) : 0);
    const QRect pixels =
        QRectF(ink.topLeft() * m_ratio, ink.size() * m_ratio).toAlignedRect().adjusted(-more, -more, more + 1, more);
    const QPoint place = takePlace(pixels.size());
    if (place.x() < 0) return letter;
    letter = {QRect(place, pixels.size()), pixels.topLeft()};
    paint(letter, face, text, color, quarter, isHalo);
    return letter;
}

void GlyphSheet::paint(const Letter& letter, const Face& face, const QString& text, QRgb color, int quarter,
                       bool isHalo) {
    QPainter painter(&m_picture);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    painter.translate(letter.from.topLeft() - letter.offset + QPointF(static_cast<qreal>(quarter) / kQuarters, 0));
    painter.scale(m_ratio, m_ratio);
    if (isHalo) {
        QPainterPath outline;
        outline.addText(QPointF(), face.font, text);
        painter.strokePath(outline,
                           QPen(QColor::fromRgba(color), kHaloWidth, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    } else {
        painter.setFont(face.font);
        painter.setPen(QColor::fromRgba(color));
        painter.drawText(QPointF(), text);
    }
    ++m_version;
}

}  // namespace raftarium::gui
