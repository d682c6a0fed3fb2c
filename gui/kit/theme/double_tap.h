// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// In Qt 6.4, a MouseArea never accepts a double tap, and so it misses the finger's release. An application's event
// filter corrects that for all controls with this function.
#pragma once

#include <QEvent>
#include <QObject>
#include <QVariant>

namespace raftarium::gui {

// Returns true if it has delivered the event.
inline bool deliverDoubleTap(QObject& receiver, QEvent& event) {
    if (event.type() != QEvent::MouseButtonDblClick || !receiver.inherits("QQuickMouseArea") ||
        !receiver.property("pressed").toBool())
        return false;
    receiver.event(&event);
    event.accept();
    return true;
}

}  // namespace raftarium::gui
