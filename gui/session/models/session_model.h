// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SessionModel is the base of the objects that show a part of a session to QML. It holds the session, and disconnects
// from the previous one.
#pragma once

#include "gui/session/models/followed_session.h"

#include <utility>

namespace raftarium::gui {

class SessionModel : public QObject {
    Q_OBJECT
    QML_ANONYMOUS
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged)
    Q_PROPERTY(bool active READ active WRITE setActive NOTIFY activeChanged)  // a hidden panel does no work
public:
    explicit SessionModel(QObject* parent = nullptr, bool active = true) : QObject(parent), m_active(active) {}

    Session* session() const { return m_session; }
    void setSession(Session* session) {
        if (!m_session.follow(session, this)) return;
        followSession();
        emit sessionChanged();
    }
    bool active() const { return m_active; }
    void setActive(bool active) {
        if (std::exchange(m_active, active) == active) return;
        emit activeChanged();
        followActive();
    }

signals:
    void sessionChanged();
    void activeChanged();

private:
    virtual void followSession() = 0;  // connects to the new session(), which may be null
    virtual void followActive() {}

    FollowedSession m_session;
    bool m_active;
};

}  // namespace raftarium::gui
