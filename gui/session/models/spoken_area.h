// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A SpokenArea is a part of a drawing that a screen reader can find (see SpokenAreas.qml).
#pragma once

#include "gui/session/models/row_model.h"

#include <QRectF>

namespace raftarium::gui {

struct SpokenArea {
    Q_GADGET
    QML_VALUE_TYPE(spokenArea)
    Q_PROPERTY(QRectF box MEMBER box CONSTANT)
    Q_PROPERTY(QString spoken MEMBER spoken CONSTANT)
public:
    QRectF box;
    QString spoken;
    friend bool operator==(const SpokenArea&, const SpokenArea&) = default;
};

}  // namespace raftarium::gui
