// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SessionItem is the counterpart of SessionModel for an item that draws a session.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/session/models/followed_session.h"

namespace raftarium::gui {

class SessionItem : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ANONYMOUS
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged REQUIRED)
public:
    using ShapeItem::ShapeItem;

    Session* session() const { return m_session; }
    void setSession(Session* session) {
        if (!m_session.follow(session, this)) return;
        followSession();
        emit sessionChanged();
    }

signals:
    void sessionChanged();

private:
    virtual void followSession() = 0;  // connects to the new session(), which may be null

    FollowedSession m_session;
};

}  // namespace raftarium::gui
