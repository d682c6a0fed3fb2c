// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RemoteAccess controls writes to a remote cluster. The connection is read-only until the user allows writes.
#pragma once

#include "gui/session/models/session_model.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <algorithm>

namespace raftarium::gui {

class RemoteAccess : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool guest READ guest NOTIFY changed)  // the cluster is remote
    Q_PROPERTY(bool writes READ writes WRITE setWrites NOTIFY changed)

public:
    using SessionModel::SessionModel;

    bool guest() const {
        if (!session() || session()->phase() != Session::Live) return false;
        const auto& members = session()->roster()->endpoints();
        return std::any_of(members.begin(), members.end(),
                           [](const auto& member) { return !member.can().localProcess; });
    }
    bool writes() const { return guest() && !session()->api()->readOnly(); }
    void setWrites(bool writes) {
        if (!guest() || writes == this->writes() || !session()->controllable()) return;
        session()->actions()->cluster()->allowWrites(writes);
        session()->setEndpoints(session()->roster()->endpoints());  // reconnects in the new mode
        emit changed();
    }

signals:
    void changed();

private:
    void followSession() override {
        if (session()) {
            connect(session(), &Session::phaseChanged, this, &RemoteAccess::changed);
            connect(session()->api(), &ClusterApi::endpointsChanged, this, &RemoteAccess::changed);
            connect(session()->roster(), &Roster::changed, this, &RemoteAccess::changed);
        }
        emit changed();
    }
};

}  // namespace raftarium::gui
