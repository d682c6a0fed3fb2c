// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Letters that drawings write: each is painted once for a typeface and colour, all into one picture. A text is then a
// few rectangles of it, which cost nothing to move or to replace.
#pragma once

#include "gui/kit/theme/lettering.h"

#include <QFontMetricsF>
#include <QHash>
#include <QImage>

#include <array>
#include <cstdint>
#include <unordered_map>
#include <vector>

namespace raftarium::gui {

class GlyphSheet {
public:
    struct Placed {
        std::array<QPointF, 4> to;  // the corners in the drawing: top left, top right, bottom left, bottom right
        QRectF from;                // pixels of the picture
    };

    // Device pixels a pixel; and how far the drawing's corner lies behind a whole one, in pixels: letters stand on
    // whole device pixels of the window, else they blur.
    void setGrid(qreal ratio, QPointF shift);
    // In the place of what `placed` held.
    void write(const std::vector<LetteredText>& texts, std::vector<Placed>& placed);
    const QImage& picture() const { return m_picture; }
    std::uint64_t version() const { return m_version; }  // changes with the picture

private:
    struct Face {
        QFont font;
        QFontMetricsF metrics;
        std::uint32_t number;
        std::array<float, 128> advances;  // of ASCII; negative: not measured yet
        std::unordered_map<std::uint32_t, float> others{};
    };
    struct Letter {
        QRect from;
        QPoint offset;  // from the whole device pixel of the pen
    };

    Face& faceOf(const Lettering& look, int pixels);
    qreal advanceOf(Face& face, std::uint32_t code);
    qreal widthOf(Face& face);
    QString textOf(std::uint32_t code) const;
    void spell(const QString& text);
    void fit(const LetteredText& text, Face*& face, qreal& width);
    const Letter& letter(Face& face, std::uint32_t code, QRgb color, int quarter, bool isHalo);
    void paint(const Letter& letter, const Face& face, const QString& text, QRgb color, int quarter, bool isHalo);
    QPoint takePlace(const QSize& size);
    void write(const LetteredText& text, std::vector<Placed>& placed);
    void clear();

    qreal m_ratio = 1;
    QPointF m_shift;
    QImage m_picture;
    std::uint64_t m_version = 0;
    std::unordered_map<std::uint32_t, Face> m_faces;
    std::unordered_map<std::uint64_t, Letter> m_letters;
    QHash<QString, std::uint32_t> m_words;  // that cannot be put together from letters
    std::vector<QString> m_wordTexts;
    std::vector<std::uint32_t> m_codes;  // of the text that is written now
    QPoint m_pen;                        // where the next letter finds room
    int m_rowHeight = 0;
    bool m_full = false;
};

}  // namespace raftarium::gui
