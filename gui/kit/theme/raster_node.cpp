// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/raster_node.h"

#include "gui/kit/theme/shape_raster.h"

#include <QQuickItem>
#include <QQuickWindow>
#include <QSGImageNode>

#include <cstdint>
#include <optional>
#include <utility>

namespace raftarium::gui {

class RasterNode::Layer : public QSGTransformNode {
public:
    struct Target {
        QQuickWindow* window = nullptr;
        QSize size;  // in device pixels
        qreal ratio = 0;
        QPointF shift;  // puts the tiles on whole device pixels, so that there are no seams between them
        friend bool operator==(const Target&, const Target&) = default;
    };

    void show(const ShapeList::Part& part, std::span<const LetteredText> texts, std::uint64_t revision,
              const Target& target) {
        if (m_revision == revision && m_target == target) return;
        m_revision = revision;
        m_target = target;
        m_raster.update(part, texts, target.size, target.ratio);
        const std::vector<ShapeRaster::Tile>& tiles = m_raster.tiles();
        for (std::size_t i = tiles.size(); i < m_tiles.size(); ++i) delete m_tiles[i];
        m_tiles.resize(tiles.size());
        for (std::size_t i = 0; i < tiles.size(); ++i) showTile(tiles[i], m_tiles[i]);
    }

private:
    void showTile(const ShapeRaster::Tile& tile, QSGImageNode*& node) {
        if (tile.image.isNull()) {
            delete std::exchange(node, nullptr);
            return;
        }
        const bool isNew = node == nullptr;
        if (isNew) {
            node = m_target.window->createImageNode();
            node->setOwnsTexture(true);
        }
        if (tile.changed) node->setTexture(m_target.window->createTextureFromImage(tile.image));
        const QRectF rect((tile.pixels.topLeft() + m_target.shift) / m_target.ratio,
                          QSizeF(tile.pixels.size()) / m_target.ratio);
        if (node->rect() != rect) node->setRect(rect);
        if (isNew) appendChildNode(node);
    }

    ShapeRaster m_raster;
    std::vector<QSGImageNode*> m_tiles;  // children; null where a tile is empty
    std::optional<std::uint64_t> m_revision;
    Target m_target;
};

void RasterNode::show(const ShapeList& shapes, const ShapeRevisions& revisions, const QQuickItem& item, qreal ratio) {
    const QPointF origin = item.mapToScene({}) * ratio / sceneScaleOf(item);
    // The scene graph rounds positions to float. If a tile then starts just past a whole pixel, QPainter skips it when
    // only its first column or row is dirty, which leaves a seam. So tiles start just before the pixel.
    constexpr QPointF kRoundingMargin(1.0 / 256, 1.0 / 256);
    const Layer::Target target{item.window(), (item.size() * ratio).toSize().expandedTo({0, 0}), ratio,
                               origin.toPoint() - origin - kRoundingMargin};
    if (m_texts == nullptr) appendChildNode(m_texts = new Layer);
    const auto parts = shapes.parts();
    for (; m_parts.size() > parts.size(); m_parts.pop_back()) delete m_parts.back();
    while (m_parts.size() < parts.size()) insertChildNodeBefore(m_parts.emplace_back(new Layer), m_texts);
    for (std::size_t i = 0; i < parts.size(); ++i)
        m_parts[i]->show(parts[i], {}, i < revisions.parts.size() ? revisions.parts[i] : 0, target);
    m_texts->show({}, shapes.texts(), revisions.texts, target);
}

qreal sceneScaleOf(const QQuickItem& item) {
    qreal scale = 1;
    for (const QQuickItem* each = &item; each != nullptr; each = each->parentItem()) scale *= each->scale();
    return scale > 0 ? scale : 1;
}

}  // namespace raftarium::gui
