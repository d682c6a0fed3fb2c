// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FollowedSession refers to the session that a view or item shows. It is used like a pointer, and becomes null when the
// session is destroyed.
#pragma once

#include "gui/session/models/session.h"

#include <QPointer>

namespace raftarium::gui {

class FollowedSession {
public:
    // Disconnects `follower` from the previous session and its parts. Returns false if the session is unchanged.
    bool follow(Session* session, const QObject* follower) {
        if (session == m_session) return false;
        if (m_session) m_session->release(follower);
        m_session = session;
        return true;
    }

    operator Session*() const { return m_session; }  // NOLINT(google-explicit-constructor)
    Session* operator->() const { return m_session; }

private:
    QPointer<Session> m_session;
};

}  // namespace raftarium::gui
