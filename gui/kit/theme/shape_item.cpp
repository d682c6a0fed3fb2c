// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/shape_item.h"

#include "gui/kit/theme/raster_node.h"

#include <QQuickWindow>
#include <QSGRendererInterface>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

ShapeItem::ShapeItem(QQuickItem* parent) : QQuickItem(parent) {
    setFlag(ItemHasContents);
    // In a ZoomedWindow, an item's size stays the same when its resolution changes.
    connect(this, &QQuickItem::windowChanged, this, [this](const QQuickWindow* window) {
        if (window != nullptr && window->metaObject()->indexOfSignal("zoomChanged()") >= 0)
            connect(window, SIGNAL(zoomChanged()), this, SLOT(update()), Qt::UniqueConnection);
    });
}

void ShapeItem::updatePolish() {
    std::swap(m_shapes, m_before);
    m_shapes.clear();
    if (width() > 0 && height() > 0) draw(m_shapes);
    const auto now = m_shapes.parts(), before = m_before.parts();
    m_revisions.parts.resize(std::max(m_revisions.parts.size(), now.size()));
    for (std::size_t i = 0; i < now.size(); ++i)
        if (i >= before.size() || !now[i].isLike(before[i])) ++m_revisions.parts[i];
    if (m_shapes.texts() != m_before.texts()) ++m_revisions.texts;
}

void ShapeItem::setPictureTimes(qreal times) {
    if (times == m_pictureTimes) return;
    m_pictureTimes = times;
    redraw();
}

void ShapeItem::geometryChange(const QRectF& now, const QRectF& before) {
    QQuickItem::geometryChange(now, before);
    redraw();
}

void ShapeItem::itemChange(ItemChange change, const ItemChangeData& data) {
    QQuickItem::itemChange(change, data);
    if (change == ItemDevicePixelRatioHasChanged) update();
}

// The audience window scales its items, and a drawing that was merely stretched would be jagged.
qreal ShapeItem::pixelRatio() const {
    return m_pictureTimes > 0 ? m_pictureTimes : window()->effectiveDevicePixelRatio() * sceneScaleOf(*this);
}

// The software renderer cannot draw meshes.
QSGNode* ShapeItem::paintPicture(QSGNode* old) const {
    auto* node = old ? static_cast<RasterNode*>(old) : new RasterNode;
    node->show(m_shapes, m_revisions, *this, pixelRatio());
    return node;
}

QSGNode* ShapeItem::updatePaintNode(QSGNode* old, UpdatePaintNodeData*) {
    if (window()->rendererInterface()->graphicsApi() == QSGRendererInterface::Software) return paintPicture(old);
    auto* node = old ? static_cast<ShapeNode*>(old) : new ShapeNode;
    node->show(m_shapes, m_revisions, *window(), pixelRatio(), mapToScene({}) / sceneScaleOf(*this));
    return node;
}

}  // namespace raftarium::gui
