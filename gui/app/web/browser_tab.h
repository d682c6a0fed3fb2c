// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BrowserTab makes the app behave like part of the browser tab that shows it. It takes the place of a window manager,
// and exchanges what VNC cannot carry with the page (resources/web): the scale, text, the title and the cursor.
#pragma once

#include "cluster/web/vnc/gateway.h"
#include "cluster/web/vnc/virtual_display.h"
#include "gui/app/web/browser_options.h"

#include <QJsonObject>
#include <QObject>
#include <QStringList>
#include <QTimer>

class QWindow;

namespace raftarium::gui {

class BrowserTab : public QObject {
public:
    // `display` must outlive this object.
    BrowserTab(vnc::VirtualDisplay& display, BrowserOptions options);

    // Creates the shared folder and starts listening. Call this before the first window is created.
    base::Status start();
    // Prints the address on standard output, and advice on standard error.
    void announce() const;
    // `handler` gets the browser's preferred language, such as "zh-CN", whenever a page connects.
    void setLanguageHandler(std::function<void(const QString&)> handler) { m_onLanguage = std::move(handler); }

protected:
    bool eventFilter(QObject* object, QEvent* event) override;

private:
    void receive(const QJsonObject& message);
    void send(const QJsonObject& message);
    void sendState();
    void arrangeWindows();
    void insertText(QWindow& window);

    vnc::VirtualDisplay& m_display;
    const BrowserOptions m_options;
    std::function<void(const QString&)> m_onLanguage;
    QTimer m_stateTimer, m_arrangeTimer;
    QJsonObject m_sentState;
    QStringList m_pendingText;  // each item waits for its Paste key
    bool m_inserting = false;
    std::unique_ptr<vnc::Gateway> m_gateway;
};

}  // namespace raftarium::gui
