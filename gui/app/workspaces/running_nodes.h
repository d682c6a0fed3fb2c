// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunningNodes counts the nodes that are up at the playhead, and those that cannot be reached.
#pragma once

#include "gui/session/models/session_model.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <utility>

namespace raftarium::gui {

class RunningNodes : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(int count READ count NOTIFY countChanged)
    Q_PROPERTY(int unreachable READ unreachable NOTIFY countChanged)

public:
    using SessionModel::SessionModel;

    int count() const { return m_counts.first; }
    int unreachable() const { return m_counts.second; }

signals:
    void countChanged();

private:
    void followSession() override {
        if (session()) {
            connect(session(), &Session::frameAdvanced, this, &RunningNodes::update);
            update();
        }
    }
    void update() {
        std::pair counts(0, 0);
        for (const Roster::Node& node : session()->roster()->nodes()) {
            const observe::NodeState* state = session()->view().node(node.id);
            if (state && state->process == observe::ProcessState::running) ++counts.first;
            if (state && state->process == observe::ProcessState::unreachable) ++counts.second;
        }
        if (std::exchange(m_counts, counts) != counts) emit countChanged();
    }

    std::pair<int, int> m_counts;  // running and unreachable
};

}  // namespace raftarium::gui
