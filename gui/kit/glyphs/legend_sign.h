// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One sign of the legend, drawn by the functions that draw the pictures.
#pragma once

#include "gui/kit/theme/shape_item.h"

#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class LegendSign : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString kind MEMBER m_kind NOTIFY changed)  // as Legend.qml names them; another one draws nothing
    Q_PROPERTY(double term MEMBER m_term NOTIFY changed)   // whose colour entries and members have

public:
    explicit LegendSign(QQuickItem* parent = nullptr);

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    QString m_kind;
    double m_term = 4;
};

}  // namespace raftarium::gui
