// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LeaderCrown draws the small crown that marks the leader in the member switch.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/kit/theme/theme.h"

#include <array>

namespace raftarium::gui {

class LeaderCrown : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT

public:
    explicit LeaderCrown(QQuickItem* parent = nullptr) : ShapeItem(parent) {
        connect(Theme::instance(), &Theme::changed, this, [this] { redraw(); });
    }

protected:
    void draw(ShapeList& shapes) override {
        for (const QPointF& tip : {QPointF(0, 1), QPointF(width() / 2, 0), QPointF(width(), 1)})
            shapes.convex(std::array{tip, QPointF(width() - 1, height()), QPointF(1, height())},
                          Theme::instance()->color().text);
    }
};

}  // namespace raftarium::gui
