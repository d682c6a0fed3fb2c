// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunningNodes counts the nodes that are up at the playhead, and those that cannot be reached.
#pragma once

#include "gui/models/followed_session.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <utility>

namespace raftarium::gui {

class RunningNodes : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged)
    Q_PROPERTY(int count READ count NOTIFY countChanged)
    Q_PROPERTY(int unreachable READ unreachable NOTIFY countChanged)

public:
    using QObject::QObject;

    Session* session() const { return m_session; }
    void setSession(Session* session) {
        if (!m_session.follow(session, this)) return;
        if (session) {
            connect(session, &Session::frameAdvanced, this, &RunningNodes::update);
            update();
        }
        emit sessionChanged();
    }
    int count() const { return m_counts.first; }
    int unreachable() const { return m_counts.second; }

signals:
    void sessionChanged();
    void countChanged();

private:
    void update() {
        std::pair counts(0, 0);
        for (const Roster::Node& node : m_session->roster()->nodes()) {
            const observe::NodeState* state = m_session->view().node(node.id);
            if (state && state->process == observe::ProcessState::running) ++counts.first;
            if (state && state->process == observe::ProcessState::unreachable) ++counts.second;
        }
        if (std::exchange(m_counts, counts) != counts) emit countChanged();
    }

    FollowedSession m_session;
    std::pair<int, int> m_counts;  // running and unreachable
};

}  // namespace raftarium::gui
