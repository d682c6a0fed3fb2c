// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ShapeRaster paints one layer of a drawing for the software renderer. The layer is divided into tiles, and a tile is
// painted again only if the shapes and texts that touch it have changed.
#pragma once

#include "gui/kit/theme/shape_list.h"

#include <QImage>
#include <QRect>

#include <cstddef>
#include <span>
#include <unordered_map>
#include <vector>

namespace raftarium::gui {

class ShapeRaster {
public:
    static constexpr int kTileSize = 64;  // in device pixels

    struct Tile {
        QRect pixels;
        std::size_t hash = 0;  // of its content in painting order; 0 if the tile is empty
        bool changed = true;   // by the last update()
        QImage image{};        // null if the tile is empty
    };

    // `size` is in device pixels, and `ratio` is the number of device pixels per unit of the shapes.
    void update(const ShapeList::Part& part, std::span<const LetteredText> texts, QSize size, qreal ratio);

    const std::vector<Tile>& tiles() const { return m_tiles; }  // row by row

private:
    void resize(QSize size, qreal ratio);
    void findChangedTiles(const ShapeList::Part& part, std::span<const LetteredText> texts);
    QRect tilesUnder(const QRectF& bounds) const;
    void paint(const ShapeList::Part& part, std::span<const LetteredText> texts, const QRect& pixels);

    QSize m_size;
    qreal m_ratio = 0;
    QSize m_grid;  // columns and rows
    std::vector<Tile> m_tiles;
    std::vector<QRect> m_spans;                          // the columns and rows under each shape, then each text
    std::unordered_map<std::size_t, QRect> m_textSpans;  // by the text's hash, because measuring text is slow
};

}  // namespace raftarium::gui
