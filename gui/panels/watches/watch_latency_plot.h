// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How long changes took from their commit until a watcher had them: a row a stream, a dot a change, on an axis of
// factors of ten; a bar stands at the median. Hollow dots end at the member's queue, full ones at the client.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/panels/watches/watch_view.h"

#include <QPointer>
#include <QVariantList>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class WatchLatencyPlot : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WatchView* view READ view WRITE setView NOTIFY viewChanged REQUIRED)
    Q_PROPERTY(qreal rowHeight MEMBER m_rowHeight NOTIFY viewChanged)
    Q_PROPERTY(QVariantList ticks READ ticks CONSTANT)  // [{place: 0 to 1, text}]

public:
    explicit WatchLatencyPlot(QQuickItem* parent = nullptr);
    WatchView* view() const { return m_view; }
    void setView(WatchView* view);
    QVariantList ticks() const;
    static qreal placeOf(observe::TimeNs ns);  // 0: a tenth of a millisecond or less, 1: ten seconds or more

signals:
    void viewChanged();

protected:
    void draw(ShapeList& shapes) override;

private:
    QPointer<WatchView> m_view;
    qreal m_rowHeight = 20;
};

}  // namespace raftarium::gui
