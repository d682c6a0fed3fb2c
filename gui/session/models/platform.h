// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Platform says how the user reaches the app: on a desktop, or through a browser tab (--browser), which has no other
// windows and shares its files through one folder. The answers do not change after startup.
#pragma once

#include <QObject>
#include <QQmlEngine>
#include <QString>

namespace raftarium::gui {

class Platform : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON
    Q_PROPERTY(bool inBrowser READ inBrowser CONSTANT)
    Q_PROPERTY(bool inContainer READ inContainer CONSTANT)

public:
    using QObject::QObject;

    static void useBrowser(const QString& sharedFolder);
    static bool inBrowser();
    static bool inContainer();      // the image of the Containerfile
    static QString sharedFolder();  // empty on a desktop
    // Explains where to paste a shell command when "Open terminal" cannot open one.
    Q_INVOKABLE static QString shellAdvice();
};

}  // namespace raftarium::gui
