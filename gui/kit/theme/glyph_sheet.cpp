// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/glyph_sheet.h"

#include <QFontMetricsF>
#include <QGlyphRun>
#include <QPainter>
#include <QPainterPath>
#include <QTextLayout>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

constexpr int kFirstSheetHeight = 128, kMaxSheetSide = 8192;
constexpr int kQuarters = 4;  // positions of a glyph between two device pixels
constexpr qsizetype kMaxSheetFonts = 1 << 13, kSpareLines = 2000;

}  // namespace

void GlyphSheet::setGrid(qreal ratio, QPointF shift) {
    m_shift = shift;
    if (ratio == m_ratio) return;
    m_ratio = ratio;
    clear();
}

void GlyphSheet::clear() {
    m_picture = {};
    m_tiles.clear();
    m_lines.clear();
    m_olderLines.clear();
    m_fonts.clear();
    m_pen = {};
    m_rowHeight = 0;
    m_full = false;
    ++m_version;
}

void GlyphSheet::write(const std::vector<LetteredText>& texts, std::vector<Placed>& placed) {
    if (m_lines.size() > kSpareLines + 2 * std::ssize(texts)) m_olderLines = std::exchange(m_lines, {});
    // A full atlas first drops the glyphs that are no longer shown, and grows only if that is not enough.
    for (bool wasEmpty = m_tiles.empty();; wasEmpty = true) {
        placed.clear();
        for (const LetteredText& text : texts) write(text, placed);
        if (!m_full || (wasEmpty && m_maxSize.height() >= kMaxSheetSide)) return;
        if (wasEmpty) m_maxSize *= 2;
        clear();
    }
}

GlyphSheet::Line GlyphSheet::shape(const QString& text, const QFont& font) {
    QTextLayout layout(QString(text).replace(QChar::LineSeparator, u' '), font);
    QTextOption option;
    option.setTextDirection(Qt::LeftToRight);  // as in paintText()
    option.setFlags(QTextOption::IncludeTrailingSpaces);
    layout.setTextOption(option);
    layout.setCacheEnabled(true);
    layout.beginLayout();
    const QTextLine shaped = layout.createLine();
    layout.endLayout();
    const QFontMetricsF metrics(font);
    Line line{{}, shaped.horizontalAdvance(), metrics.ascent() - metrics.height() / 2};
    for (const QGlyphRun& run : shaped.glyphRuns()) {
        if (!m_fonts.contains(run.rawFont())) m_fonts.append(run.rawFont());
        m_full |= m_fonts.size() > kMaxSheetFonts;
        const auto number = static_cast<std::uint32_t>(m_fonts.indexOf(run.rawFont()));
        const QList<quint32> indexes = run.glyphIndexes();
        const QList<QPointF> positions = run.positions();
        for (qsizetype i = 0; i < indexes.size(); ++i)
            line.glyphs.push_back({number, indexes[i], positions[i] - QPointF(0, shaped.ascent())});
    }
    return line;
}

const GlyphSheet::Line& GlyphSheet::lineOf(const LetteredText& text) {
    const auto cached = [&](quint64 style, const auto& create) -> const Line& {
        const std::pair key(text.text, style);
        if (const auto found = m_lines.constFind(key); found != m_lines.constEnd()) return *found;
        return *m_lines.emplace(key, m_olderLines.contains(key) ? m_olderLines.take(key) : create());
    };
    const Lettering& look = text.look;
    const auto style =
        static_cast<quint64>(std::max(look.pixels, 1) << 12 | look.weight << 2 | look.fixed << 1 | int(look.shrinks));
    const auto shapeIn = [&](qreal width) {
        const FittedText fit = fitted({QRectF(0, 0, width, 1), text.text, look});
        return shape(fit.text, fit.font);
    };
    const Line& whole = cached(style, [&] { return shapeIn(qInf()); });
    if (whole.width <= text.box.width()) return whole;
    const auto room = static_cast<quint64>(1 + 64 * std::max(0.0, text.box.width()));
    return cached(room << 32 | style, [&] { return shapeIn(text.box.width()); });
}

void GlyphSheet::write(const LetteredText& text, std::vector<Placed>& placed) {
    const Line& line = lineOf(text);
    const qreal rest = text.box.width() - line.width;
    const Qt::AlignmentFlag across = text.look.across;
    const qreal x = text.box.left() + (across == Qt::AlignHCenter ? rest / 2 : across == Qt::AlignRight ? rest : 0);
    const qreal y = std::round((text.box.center().y() + line.baseline + m_shift.y()) * m_ratio);
    // A text that is turned around a whole device pixel stands on whole ones.
    const QPointF turn = (text.box.center() + m_shift) * m_ratio;
    const QPointF middle = QPointF(std::round(turn.x()), std::round(turn.y())) / m_ratio - m_shift;
    const auto turned = [&](qreal toX, qreal toY) {
        return text.look.upright ? QPointF(middle.x() + toY - middle.y(), middle.y() - toX + middle.x())
                                 : QPointF(toX, toY);
    };
    // All halos first: none may lie over a letter.
    for (const bool isHalo : {true, false}) {
        if (isHalo && text.look.halo.alpha() == 0) continue;
        const QRgb color = (isHalo ? text.look.halo : text.look.color).rgba();
        for (const Glyph& glyph : line.glyphs) {
            const qreal at = (x + glyph.position.x() + m_shift.x()) * m_ratio, whole = std::floor(at);
            const Tile& one = tileOf(glyph, color, static_cast<int>((at - whole) * kQuarters), isHalo);
            if (one.from.isEmpty()) continue;
            const qreal left = (whole + one.offset.x()) / m_ratio - m_shift.x();
            const qreal top = (y + std::round(glyph.position.y() * m_ratio) + one.offset.y()) / m_ratio - m_shift.y();
            const qreal right = left + one.from.width() / m_ratio, bottom = top + one.from.height() / m_ratio;
            placed.push_back(
                {{turned(left, top), turned(right, top), turned(left, bottom), turned(right, bottom)}, one.from});
        }
    }
}

QPoint GlyphSheet::takePlace(const QSize& size) {
    if (m_pen.x() + size.width() > m_maxSize.width()) {
        m_pen = {0, m_pen.y() + m_rowHeight + 1};
        m_rowHeight = 0;
    }
    if (size.width() > m_maxSize.width() || m_pen.y() + size.height() > m_maxSize.height()) {
        m_full = true;
        return {-1, -1};
    }
    int high = std::max(m_picture.height(), kFirstSheetHeight);
    while (high < m_pen.y() + size.height()) high *= 2;
    if (m_picture.isNull()) {
        m_picture = QImage(m_maxSize.width(), high, QImage::Format_ARGB32_Premultiplied);
        m_picture.fill(Qt::transparent);
    } else if (high > m_picture.height()) {
        m_picture = m_picture.copy(0, 0, m_maxSize.width(), high);  // what is new is transparent
    }
    const QPoint place = m_pen;
    m_pen.rx() += size.width() + 1;
    m_rowHeight = std::max(m_rowHeight, size.height());
    return place;
}

const GlyphSheet::Tile& GlyphSheet::tileOf(const Glyph& glyph, QRgb color, int quarter, bool isHalo) {
    const std::uint64_t key = static_cast<std::uint64_t>(color) << 32 | glyph.font << 19 |
                              static_cast<std::uint64_t>(isHalo) << 18 | static_cast<std::uint64_t>(quarter) << 16 |
                              glyph.index;
    const auto [found, isNew] = m_tiles.try_emplace(key);
    Tile& tile = found->second;
    if (!isNew) return tile;
    const QRectF ink = m_fonts[glyph.font].boundingRect(glyph.index);
    if (ink.isEmpty()) return tile;
    // With room for soft edges and for the quarter.
    const int more = 1 + (isHalo ? static_cast<int>(std::ceil(kHaloWidth / 2 * m_ratio)) : 0);
    const QRect pixels =
        QRectF(ink.topLeft() * m_ratio, ink.size() * m_ratio).toAlignedRect().adjusted(-more, -more, more + 1, more);
    const QPoint place = takePlace(pixels.size());
    if (place.x() < 0) return tile;
    tile = {QRect(place, pixels.size()), pixels.topLeft()};
    paint(tile, glyph, color, quarter, isHalo);
    return tile;
}

void GlyphSheet::paint(const Tile& tile, const Glyph& glyph, QRgb color, int quarter, bool isHalo) {
    QPainter painter(&m_picture);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    painter.setClipRect(tile.from);
    painter.translate(tile.from.topLeft() - tile.offset + QPointF(static_cast<qreal>(quarter) / kQuarters, 0));
    painter.scale(m_ratio, m_ratio);
    if (isHalo) {
        painter.strokePath(m_fonts[glyph.font].pathForGlyph(glyph.index),
                           QPen(QColor::fromRgba(color), kHaloWidth, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    } else {
        QGlyphRun run;
        run.setRawFont(m_fonts[glyph.font]);
        run.setGlyphIndexes({glyph.index});
        run.setPositions({QPointF()});
        painter.setPen(QColor::fromRgba(color));
        painter.drawGlyphRun({}, run);
    }
    ++m_version;
}

}  // namespace raftarium::gui
