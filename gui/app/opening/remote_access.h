// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RemoteAccess controls writes to a remote cluster. The connection is read-only until the user allows writes.
#pragma once

#include "gui/models/followed_session.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <algorithm>

namespace raftarium::gui {

class RemoteAccess : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY changed)
    Q_PROPERTY(bool guest READ guest NOTIFY changed)  // the cluster is remote
    Q_PROPERTY(bool writes READ writes WRITE setWrites NOTIFY changed)

public:
    using QObject::QObject;

    Session* session() const { return m_session; }
    void setSession(Session* session) {
        if (!m_session.follow(session, this)) return;
        if (session) {
            connect(session, &Session::phaseChanged, this, &RemoteAccess::changed);
            connect(session->api(), &ClusterApi::endpointsChanged, this, &RemoteAccess::changed);
            connect(session->roster(), &Roster::changed, this, &RemoteAccess::changed);
        }
        emit changed();
    }
    bool guest() const {
        if (!m_session || m_session->phase() != Session::Live) return false;
        const auto& members = m_session->roster()->endpoints();
        return std::any_of(members.begin(), members.end(),
                           [](const auto& member) { return !member.can().localProcess; });
    }
    bool writes() const { return guest() && !m_session->api()->readOnly(); }
    void setWrites(bool writes) {
        if (!guest() || writes == this->writes() || !m_session->controllable()) return;
        m_session->actions()->cluster()->allowWrites(writes);
        m_session->setEndpoints(m_session->roster()->endpoints());  // reconnects in the new mode
        emit changed();
    }

signals:
    void changed();

private:
    FollowedSession m_session;
};

}  // namespace raftarium::gui
