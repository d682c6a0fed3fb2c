// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WindowPlacement saves a window's size and state in the settings, and keeps the window within its screen.
#pragma once

#include "gui/session/models/settings.h"

#include <QTimer>
#include <QWindow>

namespace raftarium::gui {

inline constexpr QSize kWindowSize(1600, 1000);

struct FirstPlace {
    QRect place;          // while it is not maximized
    bool filled = false;  // it starts maximized
};
// Centers a window in the available area of a screen, and maximizes it if it does not fit.
FirstPlace firstPlaceIn(const QRect& room, QSize size = kWindowSize);

class WindowPlacement : public QObject {
public:
    static QVariantMap initialProperties(const Settings& settings);

    WindowPlacement(QWindow& window, Settings& settings);  // the window owns this object

protected:
    bool eventFilter(QObject* object, QEvent* event) override;

private:
    void followScreen();
    void fitScreen();
    void save();

    QWindow& m_window;
    Settings& m_settings;
    QTimer m_settled;
    QMetaObject::Connection m_screenConnection;
};

}  // namespace raftarium::gui
