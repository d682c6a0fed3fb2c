// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/shape_raster.h"

#include "gui/kit/theme/shape_footprint.h"
#include "gui/kit/theme/shape_paint.h"

#include <QHashFunctions>
#include <QPainter>
#include <QRegion>

#include <utility>

namespace raftarium::gui {

void ShapeRaster::update(const ShapeList::Part& part, std::span<const LetteredText> texts, QSize size, qreal ratio) {
    const bool resized = size != m_size || ratio != m_ratio;
    if (resized) resize(size, ratio);
    findChangedTiles(part, texts);
    QRegion changed;
    for (Tile& tile : m_tiles) {
        tile.changed |= resized;
        if (tile.hash == 0)
            tile.image = {};
        else if (tile.changed)
            changed += tile.pixels;
    }
    for (const QRect& pixels : changed) paint(part, texts, pixels);
}

void ShapeRaster::resize(QSize size, qreal ratio) {
    m_size = size;
    m_ratio = ratio;
    m_grid = {(size.width() + kTileSize - 1) / kTileSize, (size.height() + kTileSize - 1) / kTileSize};
    m_textSpans.clear();
    m_tiles.clear();
    for (int y = 0; y < size.height(); y += kTileSize)
        for (int x = 0; x < size.width(); x += kTileSize)
            m_tiles.push_back({.pixels = QRect(x, y, kTileSize, kTileSize) & QRect(QPoint(), size)});
}

QRect ShapeRaster::tilesUnder(const QRectF& bounds) const {
    const qreal scale = m_ratio / kTileSize;
    const QRectF inside = QRectF(bounds.topLeft() * scale, bounds.size() * scale) & QRectF(QPointF(), m_grid);
    return inside.isValid() ? inside.toAlignedRect() & QRect(QPoint(), m_grid) : QRect();
}

void ShapeRaster::findChangedTiles(const ShapeList::Part& part, std::span<const LetteredText> texts) {
    std::vector<std::size_t> hashes(m_tiles.size());
    m_spans.clear();
    const auto add = [&](const QRect& span, std::size_t hash, const ShapeList::Shape* arc) {
        m_spans.push_back(span);
        const qreal side = kTileSize / m_ratio;
        for (int row = span.top(); row <= span.bottom(); ++row)
            for (int column = span.left(); column <= span.right(); ++column) {
                const auto ends = arc ? arcEndsHash(*arc, {column * side, row * side, side, side}) : 0;
                std::size_t& tile = hashes[row * m_grid.width() + column];
                if (ends) tile = qHashMulti(tile, hash, *ends) | 1U;
            }
    };
    for (const ShapeList::Shape& shape : part.shapes)
        add(tilesUnder(paintedBounds(part, shape)), appearanceHash(part, shape),
            shape.kind == ShapeList::Kind::arc ? &shape : nullptr);
    const auto measured = std::exchange(m_textSpans, {});
    for (const LetteredText& text : texts) {
        const std::size_t hash = appearanceHash(text);
        const auto known = measured.find(hash);
        m_textSpans[hash] = known != measured.end() ? known->second : tilesUnder(paintedBounds(text));
        add(m_textSpans[hash], hash, nullptr);
    }
    for (std::size_t i = 0; i < m_tiles.size(); ++i)
        m_tiles[i].changed = std::exchange(m_tiles[i].hash, hashes[i]) != hashes[i];
}

// Painting into a small image is faster than clipping, because Qt rasterizes a shape before it clips it.
void ShapeRaster::paint(const ShapeList::Part& part, std::span<const LetteredText> texts, const QRect& pixels) {
    QImage area(pixels.size(), QImage::Format_ARGB32_Premultiplied);
    area.fill(Qt::transparent);
    QPainter painter(&area);
    painter.translate(-pixels.topLeft());
    painter.scale(m_ratio, m_ratio);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRect tiles(QPoint(pixels.left() / kTileSize, pixels.top() / kTileSize),
                      QPoint(pixels.right() / kTileSize, pixels.bottom() / kTileSize));
    auto span = m_spans.begin();
    for (const ShapeList::Shape& shape : part.shapes)
        if (tiles.intersects(*span++)) paintShape(painter, part, shape);
    for (const LetteredText& text : texts)
        if (tiles.intersects(*span++)) paintText(painter, text);
    painter.end();
    for (int row = tiles.top(); row <= tiles.bottom(); ++row)
        for (int column = tiles.left(); column <= tiles.right(); ++column) {
            Tile& tile = m_tiles[row * m_grid.width() + column];
            tile.image = area.copy(tile.pixels.translated(-pixels.topLeft()));
        }
}

}  // namespace raftarium::gui
