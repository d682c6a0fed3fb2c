// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Diagonal strokes over a rectangle: room that is free, data that was only in memory, what a compaction removed.
#pragma once

#include "gui/kit/theme/shape_item.h"

#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class HatchArea : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QColor color MEMBER m_color WRITE setColor NOTIFY changed)
    Q_PROPERTY(qreal spacing MEMBER m_spacing WRITE setSpacing NOTIFY changed)  // from one stroke to the next

public:
    using ShapeItem::ShapeItem;
    void setColor(const QColor& color) {
        if (keep(m_color, color)) emit changed();
    }
    void setSpacing(qreal spacing) {
        if (keep(m_spacing, spacing)) emit changed();
    }

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    QColor m_color;
    qreal m_spacing = 8;
};

}  // namespace raftarium::gui
