// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RasterNode shows a ShapeList under the software renderer, with one layer for each part and one for the texts. Each
// tile of a layer is a node of its own, because the renderer repaints the whole area of a node that has changed.
#pragma once

#include "gui/kit/theme/shape_node.h"

#include <QSGTransformNode>

#include <vector>

class QQuickItem;

namespace raftarium::gui {

// The renderer misplaces nodes that are added to a plain QSGNode later, so all parents here are transform nodes.
class RasterNode : public QSGTransformNode {
public:
    // `ratio` is the number of device pixels per pixel of the item.
    void show(const ShapeList& shapes, const ShapeRevisions& revisions, const QQuickItem& item, qreal ratio);

private:
    class Layer;

    std::vector<Layer*> m_parts;  // children, as is m_texts
    Layer* m_texts = nullptr;
};

// Returns the product of the scales of the item and its ancestors.
qreal sceneScaleOf(const QQuickItem& item);

}  // namespace raftarium::gui
