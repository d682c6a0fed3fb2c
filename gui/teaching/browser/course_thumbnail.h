// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CourseThumbnail draws the thumbnail of a lesson, schedule or exercise with the stage's glyphs and the current theme.
// The drawing keeps its proportions and is centered in the item.
#pragma once

#include "gui/kit/theme/shape_item.h"

#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

// The base class is fully qualified because the QML tools do not search namespaces.
class CourseThumbnail : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString key MEMBER m_key NOTIFY keyChanged)  // see CourseCatalog

public:
    explicit CourseThumbnail(QQuickItem* parent = nullptr);

signals:
    void keyChanged();

protected:
    void draw(ShapeList& shapes) override;

private:
    QString m_key;
};

}  // namespace raftarium::gui
