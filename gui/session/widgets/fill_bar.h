// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A bar of what fills a store: newest versions, old ones, the rest, and free pages, which are hatched.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/session/widgets/store_usage.h"

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class FillBar : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::StoreUsage bar MEMBER m_bar NOTIFY changed)
    Q_PROPERTY(qreal bytes MEMBER m_scale NOTIFY changed)   // bytes over the whole width
    Q_PROPERTY(bool framed MEMBER m_framed NOTIFY changed)  // shows how long it may become
    Q_PROPERTY(qreal limit MEMBER m_limit NOTIFY changed)   // a tick at this share of the width; 0: none

public:
    explicit FillBar(QQuickItem* parent = nullptr);

    // Returns a bar that has only one part, for a legend: latest, old, other or free.
    Q_INVOKABLE static raftarium::gui::StoreUsage sample(int part);

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    StoreUsage m_bar;
    qreal m_scale = 1, m_limit = 0;
    bool m_framed = true;
};

}  // namespace raftarium::gui
