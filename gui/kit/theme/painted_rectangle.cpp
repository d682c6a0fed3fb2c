// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/painted_rectangle.h"

#include <QPainter>
#include <QPainterPath>
#include <QQuickWindow>
#include <QSGImageNode>
#include <QSGRectangleNode>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

PaintedRectangle::PaintedRectangle(QQuickItem* parent) : QQuickItem(parent) {
    setFlag(ItemHasContents);
    connect(this, &PaintedRectangle::changed, this, &QQuickItem::update);
    connect(this, &QQuickItem::widthChanged, this, &QQuickItem::update);
    connect(this, &QQuickItem::heightChanged, this, &QQuickItem::update);
    connect(this, &QQuickItem::visibleChanged, this, &QQuickItem::update);
}

QImage PaintedRectangle::paint(qreal ratio) const {
    // The renderer rounds a clipping item's size before and after it scales it, and must not cut off the border.
    const auto pixels = [ratio](qreal length) { return static_cast<int>(std::floor(length) * ratio); };
    QImage image(pixels(width()), pixels(height()), QImage::Format_ARGB32_Premultiplied);
    if (image.isNull()) return image;
    image.fill(Qt::transparent);
    const qreal radius = std::min({m_radius * ratio, image.width() / 2.0, image.height() / 2.0});
    const qreal border = m_borderWidth > 0 ? std::max(1.0, std::round(m_borderWidth * ratio)) : 0;
    const auto addOutline = [&](QPainterPath& path, qreal inset) {
        const qreal left = std::max(0.0, radius - inset);
        path.addRoundedRect(QRectF(image.rect()).adjusted(inset, inset, -inset, -inset), left, left);
    };
    QPainter painter(&image);
    painter.setRenderHint(QPainter::Antialiasing);
    QPainterPath inside, frame;
    addOutline(inside, border / 2);  // the frame overlaps it, so that nothing shines through between them
    painter.fillPath(inside, m_color);
    addOutline(frame, 0);
    addOutline(frame, border);
    if (border > 0) painter.fillPath(frame, m_borderColor);
    return image;
}

QSGNode* PaintedRectangle::updatePaintNode(QSGNode* old, UpdatePaintNodeData*) {
    delete old;
    if (!isVisible()) return nullptr;  // Qt also asks hidden items, at every change of their size
    const qreal screenRatio = window()->effectiveDevicePixelRatio(), ratio = screenRatio * m_zoom;
    const QImage image = paint(ratio);
    if (image.isNull()) return nullptr;
    const QPointF origin = mapToScene({}) * screenRatio;
    const QRectF rect((origin.toPoint() - origin) / ratio, QSizeF(image.size()) / ratio);  // on whole device pixels
    auto* const parent = new QSGTransformNode;
    QSGImageNode* const picture = window()->createImageNode();
    picture->setOwnsTexture(true);
    picture->setTexture(window()->createTextureFromImage(image));
    picture->setRect(rect);
    parent->appendChildNode(picture);
    // The renderer skips what is under an opaque node, so it need not blend the image behind a moving stage.
    const qreal inset = std::max(m_radius, m_borderWidth) + 1;
    if (const QRectF core = rect.adjusted(inset, inset, -inset, -inset); core.isValid() && m_color.alpha() == 255) {
        QSGRectangleNode* const fill = window()->createRectangleNode();
        fill->setRect(core);
        fill->setColor(m_color);
        parent->appendChildNode(fill);
    }
    return parent;
}

}  // namespace raftarium::gui
