// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A dashed outline with round corners: what is not there, or not known.
#pragma once

#include "gui/kit/theme/shape_item.h"

#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class DashedFrame : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QColor color MEMBER m_color WRITE setColor NOTIFY changed)
    Q_PROPERTY(qreal radius MEMBER m_radius WRITE setRadius NOTIFY changed)
    Q_PROPERTY(qreal lineWidth MEMBER m_lineWidth WRITE setLineWidth NOTIFY changed)

public:
    using ShapeItem::ShapeItem;
    void setColor(const QColor& color) {
        if (keep(m_color, color)) emit changed();
    }
    void setRadius(qreal radius) {
        if (keep(m_radius, radius)) emit changed();
    }
    void setLineWidth(qreal width) {
        if (keep(m_lineWidth, width)) emit changed();
    }

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    QColor m_color;
    qreal m_radius = 0, m_lineWidth = 1;
};

}  // namespace raftarium::gui
