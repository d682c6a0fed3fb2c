// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Keeps the screen on and the laptop awake while it is `on`: before a class nobody touches the mouse for minutes. Asks
// the desktop (org.freedesktop.ScreenSaver, which GNOME, KDE and others have) and systemd for it; both forget it by
// themselves when the app ends.
#pragma once

#include <QDBusConnection>
#include <QDBusUnixFileDescriptor>
#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <optional>

namespace raftarium::gui {

class Awake : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool on READ on WRITE setOn NOTIFY changed)

public:
    explicit Awake(QObject* parent = nullptr);
    Awake(const QDBusConnection& desktop, const QDBusConnection& system, QObject* parent = nullptr);
    ~Awake() override;

    bool on() const { return m_on; }
    void setOn(bool on);

signals:
    void changed();

private:
    void askDesktop();
    void askSystem();
    void leaveDesktop();

    QDBusConnection m_desktop, m_system;
    std::optional<uint> m_cookie;    // of the desktop's answer
    QDBusUnixFileDescriptor m_lock;  // the system is held awake while it is open
    bool m_on = false;
};

}  // namespace raftarium::gui
