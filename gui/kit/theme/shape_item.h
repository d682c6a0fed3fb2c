// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An item that draws a ShapeList: a few geometry nodes, or one picture under the software renderer.
#pragma once

#include "gui/kit/theme/shape_node.h"

#include <QQuickItem>

namespace raftarium::gui {

class ShapeItem : public QQuickItem {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("draws nothing by itself")

public:
    explicit ShapeItem(QQuickItem* parent = nullptr);
    const ShapeList& shapes() const { return m_shapes; }  // as drawn last
    // For a picture that is so many times larger than the item; 0: for the screen.
    void setPictureTimes(qreal times);

protected:
    // Says what to draw; called once a frame after update(), on the GUI thread.
    virtual void draw(ShapeList& shapes) = 0;
    void updatePolish() override;
    QSGNode* updatePaintNode(QSGNode* old, UpdatePaintNodeData*) override;
    void geometryChange(const QRectF& now, const QRectF& before) override;
    void itemChange(ItemChange change, const ItemChangeData& data) override;
    // Call instead of update(), which would ask for a second frame if it came while items are polished.
    void redraw() {
        polish();
        update();
    }
    // For what a subclass is drawn from: takes the value, and draws again if it is another one. Says whether it is.
    template <typename Value>
    bool keep(Value& member, const Value& value) {
        if (member == value) return false;
        member = value;
        redraw();
        return true;
    }

private:
    qreal pixelRatio() const;
    QSGNode* paintPicture(QSGNode* old) const;

    ShapeList m_shapes, m_before;
    ShapeRevisions m_revisions;
    qreal m_pictureTimes = 0;
};

}  // namespace raftarium::gui
