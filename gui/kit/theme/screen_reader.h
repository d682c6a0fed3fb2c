// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScreenReader notifies assistive technology of changes that do not move the keyboard focus.
#pragma once

#include <QQuickItem>

namespace raftarium::gui {

class ScreenReader : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON

public:
    // Reads out a text if its item is visible. This needs Qt 6.8.
    Q_INVOKABLE void announce(QQuickItem* item, const QString& text) const;
    // Reports the current row of a list, while a search field has the keyboard.
    Q_INVOKABLE void pointAt(QQuickItem* item) const;
};

}  // namespace raftarium::gui
