// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ring that drains: its arc is the share that is left, from twelve o'clock on.
#pragma once

#include "gui/kit/theme/shape_item.h"

#include <QColor>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class ShareRing : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(qreal share MEMBER m_share NOTIFY changed)  // 0 to 1
    Q_PROPERTY(qreal thickness MEMBER m_thickness NOTIFY changed)
    Q_PROPERTY(QColor ink MEMBER m_ink NOTIFY changed)
    Q_PROPERTY(QColor track MEMBER m_track NOTIFY changed)

public:
    explicit ShareRing(QQuickItem* parent = nullptr) : ShapeItem(parent) {
        connect(this, &ShareRing::changed, this, &ShareRing::redraw);
    }

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    qreal m_share = 1, m_thickness = 4;
    QColor m_ink, m_track;
};

}  // namespace raftarium::gui
