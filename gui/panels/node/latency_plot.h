// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Draws the bars of a LatencyView, and the line that 99 % of what they stand for does not pass.
#pragma once

#include "gui/kit/theme/shape_item.h"

#include <QVariantMap>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class LatencyPlot : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QVariantMap plot READ plot WRITE setPlot NOTIFY plotChanged)  // as LatencyView makes it

public:
    explicit LatencyPlot(QQuickItem* parent = nullptr);

    QVariantMap plot() const { return m_plot; }
    void setPlot(const QVariantMap& plot);

signals:
    void plotChanged();

protected:
    void draw(ShapeList& shapes) override;

private:
    QVariantMap m_plot;
};

}  // namespace raftarium::gui
