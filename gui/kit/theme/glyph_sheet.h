// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GlyphSheet is the texture atlas for the text in drawings. Qt shapes each string once and paints each glyph once, so
// a label is only a few rectangles of the atlas, which are cheap to move or replace.
#pragma once

#include "gui/kit/theme/lettering.h"

#include <QHash>
#include <QImage>
#include <QRawFont>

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

    // `ratio` is the number of device pixels per pixel, and `shift` is the drawing's offset from a whole device pixel.
    // Glyphs are aligned to the window's device pixels, because they would blur otherwise.
    void setGrid(qreal ratio, QPointF shift);
    void write(const std::vector<LetteredText>& texts, std::vector<Placed>& placed);  // replaces `placed`
    const QImage& picture() const { return m_picture; }
    std::uint64_t version() const { return m_version; }  // changes with the picture

private:
    struct Glyph {
        std::uint32_t font, index;  // in m_fonts, and in that font
        QPointF position;           // from the start of the baseline
    };
    struct Line {
        std::vector<Glyph> glyphs;
        qreal width = 0, baseline = 0;  // the baseline is this far below the middle of the box
    };
    struct Tile {
        QRect from;
        QPoint offset;  // from the whole device pixel of the pen
    };

    Line shape(const QString& text, const QFont& font);
    const Line& lineOf(const LetteredText& text);
    const Tile& tileOf(const Glyph& glyph, QRgb color, int quarter, bool isHalo);
    void paint(const Tile& tile, const Glyph& glyph, QRgb color, int quarter, bool isHalo);
    QPoint takePlace(const QSize& size);
    void write(const LetteredText& text, std::vector<Placed>& placed);
    void clear();

    qreal m_ratio = 1;
    QPointF m_shift;
    QImage m_picture;
    QSize m_maxSize{1024, 2048};
    std::uint64_t m_version = 0;
    QList<QRawFont> m_fonts;
    QHash<std::pair<QString, quint64>, Line> m_lines, m_olderLines;
    std::unordered_map<std::uint64_t, Tile> m_tiles;
    QPoint m_pen;  // where the next tile goes
    int m_rowHeight = 0;
    bool m_full = false;
};

}  // namespace raftarium::gui
