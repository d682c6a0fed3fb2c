// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The main window on a session, and pictures of it.
#pragma once

#include "cluster/common/base/result.h"
#include "gui/app/commands/key_places.h"
#include "gui/app/content/cluster_opener.h"
#include "gui/app/content/window_content.h"
#include "gui/session/models/window_placement.h"

#include <QJsonObject>
#include <QQmlEngine>
#include <QQuickWindow>
#include <QSize>

#include <memory>

namespace raftarium::gui {

// To be called before the QGuiApplication is made: without a display server the software renderer draws.
void chooseRenderer();
// Call this after that, before the first window. It selects the software renderer unless OpenGL is accelerated by a
// GPU.
void checkRenderer();
// True for a window that nobody sees. This is not the user's choice, so it is not saved.
bool forcesReducedMotion();

// Returns the engine of all main windows. As long as it is held, a new window need not load the QML types again.
std::shared_ptr<QQmlEngine> windowEngine();

class MainWindow : public QObject {
public:
    // Without a valid size it opens as the user left it.
    MainWindow(WindowContent& content, ClusterOpener* opener, const QSize& size);
    ~MainWindow() override;
    QQuickWindow* window() const { return m_window; }  // null if the QML failed to load; the reason is on stderr
    base::Status save(const QString& path) const;
    // Returns "workspace", "view", "theme" and, if a panel or the Keys or WAL workspace is shown, "tab" for
    // stateJson().
    QJsonObject shown() const;
    bool isLoading() const;  // the workspace is still reading files

protected:
    // When the language changes, all texts are read again. A press beside a text field ends the typing in it.
    bool eventFilter(QObject* object, QEvent* event) override;

private:
    WindowContent& m_content;
    KeyPlaces m_places;
    const std::shared_ptr<QQmlEngine> m_engine = windowEngine();
    QQuickWindow* m_window = nullptr;
};

}  // namespace raftarium::gui
