// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/window/awake.h"

#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QGuiApplication>

#include <utility>

namespace raftarium::gui {

namespace {

const QString kApp = QStringLiteral("Raftarium");

bool hasScreen() { return QGuiApplication::platformName() != QLatin1String("offscreen"); }

QDBusMessage toDesktop(const char* method) {
    return QDBusMessage::createMethodCall(QStringLiteral("org.freedesktop.ScreenSaver"),
                                          QStringLiteral("/org/freedesktop/ScreenSaver"),
                                          QStringLiteral("org.freedesktop.ScreenSaver"), QString::fromLatin1(method));
}

}  // namespace

// Where there is no screen, there is none to keep on.
Awake::Awake(QObject* parent)
    : Awake(hasScreen() ? QDBusConnection::sessionBus() : QDBusConnection(QString()),
            hasScreen() ? QDBusConnection::systemBus() : QDBusConnection(QString()), parent) {}

Awake::Awake(const QDBusConnection& desktop, const QDBusConnection& system, QObject* parent)
    : QObject(parent), m_desktop(desktop), m_system(system) {}

Awake::~Awake() { leaveDesktop(); }

void Awake::setOn(bool on) {
    if (on == m_on) return;
    m_on = on;
    if (on) {
        askDesktop();
        askSystem();
    } else {
        leaveDesktop();
        m_lock = {};
    }
    emit changed();
}

// Nobody waits for the answers. One that comes when it is off again is given back at once.
void Awake::askDesktop() {
    if (!m_desktop.isConnected()) return;
    QDBusMessage call = toDesktop("Inhibit");
    call << kApp << tr("A presentation is running");
    auto* watcher = new QDBusPendingCallWatcher(m_desktop.asyncCall(call), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [this, watcher] {
        watcher->deleteLater();
        const QDBusPendingReply<uint> reply = *watcher;
        if (reply.isError()) return;
        leaveDesktop();
        m_cookie = reply.value();
        if (!m_on) leaveDesktop();
    });
}

void Awake::leaveDesktop() {
    if (!m_cookie) return;
    QDBusMessage call = toDesktop("UnInhibit");
    call << *std::exchange(m_cookie, std::nullopt);
    m_desktop.send(call);
}

void Awake::askSystem() {
    if (!m_system.isConnected()) return;
    QDBusMessage call = QDBusMessage::createMethodCall(
        QStringLiteral("org.freedesktop.login1"), QStringLiteral("/org/freedesktop/login1"),
        QStringLiteral("org.freedesktop.login1.Manager"), QStringLiteral("Inhibit"));
    call << QStringLiteral("idle") << kApp << tr("A presentation is running") << QStringLiteral("block");
    auto* watcher = new QDBusPendingCallWatcher(m_system.asyncCall(call), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [this, watcher] {
        watcher->deleteLater();
        const QDBusPendingReply<QDBusUnixFileDescriptor> reply = *watcher;
        if (!reply.isError() && m_on) m_lock = reply.value();
    });
}

}  // namespace raftarium::gui
