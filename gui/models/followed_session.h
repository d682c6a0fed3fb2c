// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The session that a view or an item shows. It is used like a pointer, and is null once the session is gone.
#pragma once

#include "gui/models/session.h"

#include <QPointer>

namespace raftarium::gui {

class FollowedSession {
public:
    // Ends all connections from the session before, and from its parts, to `follower`. False: it is the same session.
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
