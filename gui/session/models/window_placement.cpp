// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/window_placement.h"

#include <QGuiApplication>
#include <QScreen>

namespace raftarium::gui {

FirstPlace firstPlaceIn(const QRect& room, QSize size) {
    constexpr QMargins kFrame(8, 40, 8, 8);  // its real size is unknown until the window is shown
    const QRect inside = room - kFrame;
    QRect place(QPoint(), size.boundedTo(inside.size()));
    place.moveCenter(inside.center());
    return {place, place.size() != size};
}

QVariantMap WindowPlacement::initialProperties(const Settings& settings) {
    constexpr QSize kMinSize(900, 600);
    const bool isSaved = !settings.windowSize().isEmpty();
    const auto [place, filled] = firstPlaceIn(QGuiApplication::primaryScreen()->availableGeometry(),
                                              isSaved ? settings.windowSize().expandedTo(kMinSize) : kWindowSize);
    QVariantMap properties{{QStringLiteral("x"), place.x()},
                           {QStringLiteral("y"), place.y()},
                           {QStringLiteral("width"), place.width()},
                           {QStringLiteral("height"), place.height()}};
    if (settings.windowMaximized() || (filled && !isSaved))
        properties.insert(QStringLiteral("visibility"), int(QWindow::Maximized));
    return properties;
}

WindowPlacement::WindowPlacement(QWindow& window, Settings& settings)
    : QObject(&window), m_window(window), m_settings(settings) {
    // A window manager resizes a window before it reports that the window is maximized.
    m_settled.setInterval(300);
    m_settled.setSingleShot(true);
    m_settled.callOnTimeout(this, &WindowPlacement::save);
    window.installEventFilter(this);
    connect(qApp, &QCoreApplication::aboutToQuit, this, &WindowPlacement::save);
    connect(&window, &QWindow::screenChanged, this, &WindowPlacement::followScreen, Qt::QueuedConnection);
    followScreen();
}

bool WindowPlacement::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::WindowStateChange) m_settled.start();
    if (event->type() == QEvent::Close) save();
    return false;
}

void WindowPlacement::followScreen() {
    disconnect(m_screenConnection);
    if (m_window.screen() == nullptr) return;
    m_screenConnection = connect(m_window.screen(), &QScreen::availableGeometryChanged, this,
                                 &WindowPlacement::fitScreen, Qt::QueuedConnection);
    fitScreen();
}

void WindowPlacement::fitScreen() {
    if (m_window.visibility() != QWindow::Windowed || m_window.screen() == nullptr) return;
    const QRect room = m_window.screen()->availableGeometry();
    if (room.isEmpty() || m_window.size().boundedTo(room.size()) == m_window.size()) return;
    m_window.setGeometry(firstPlaceIn(room, m_window.size()).place);
}

void WindowPlacement::save() {
    if (m_window.visibility() == QWindow::Windowed) m_settings.setWindowState(m_window.size(), false);
    if (m_window.visibility() == QWindow::Maximized) m_settings.setWindowState(m_settings.windowSize(), true);
}

}  // namespace raftarium::gui
