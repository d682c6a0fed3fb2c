// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <QPointF>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

// From a point to the nearest one on the straight line from `a` to `b`, ends included.
inline qreal distanceToLine(QPointF from, QPointF a, QPointF b) {
    const QPointF way = b - a;
    const qreal square = QPointF::dotProduct(way, way);
    const qreal share = square > 0 ? std::clamp(QPointF::dotProduct(from - a, way) / square, 0.0, 1.0) : 0;
    const QPointF away = a + way * share - from;
    return std::hypot(away.x(), away.y());
}

}  // namespace raftarium::gui
