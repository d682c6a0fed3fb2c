// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ReportIcon draws the small icons of the post-mortem workspace, which not every font has.
#pragma once

#include "gui/kit/theme/shape_item.h"

#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class ReportIcon : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(Kind kind MEMBER m_kind NOTIFY changed)
    Q_PROPERTY(QColor color MEMBER m_color NOTIFY changed)

public:
    enum Kind { Check, Cross, Warning, Copy, Crown };
    Q_ENUM(Kind)

    explicit ReportIcon(QQuickItem* parent = nullptr);

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    Kind m_kind = Check;
    QColor m_color;
};

}  // namespace raftarium::gui
