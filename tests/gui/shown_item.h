// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <QQuickItem>

namespace raftarium::gui {

// Returns the visible item with this name at or below `from`, or null if there is none.
inline QQuickItem* shownItem(QQuickItem* from, const char* name) {
    if (!from->isVisible()) return nullptr;
    if (from->objectName() == QLatin1String(name)) return from;
    for (QQuickItem* child : from->childItems())
        if (QQuickItem* found = shownItem(child, name)) return found;
    return nullptr;
}

}  // namespace raftarium::gui
