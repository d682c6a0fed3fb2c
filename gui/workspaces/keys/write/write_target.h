// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WriteTarget is the cluster that a preview compares with and writes to. It is the open cluster, unless the user has
// chosen another one.
#pragma once

#include "gui/session/models/session_model.h"

#include <QObject>
#include <QQmlEngine>

#include <optional>

namespace raftarium::gui {

class WriteTarget : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString name READ name NOTIFY changed)  // empty if there is no target
    Q_PROPERTY(bool isOpenCluster READ isOpenCluster NOTIFY changed)

public:
    struct Connection {
        QString name;
        client::ClientOptions servers;
        // A local cluster is read at its leader without a quorum, which also works while it is paused.
        bool local = false;
    };

    using SessionModel::SessionModel;

    QString name() const;
    bool isOpenCluster() const;
    Connection connection() const;

    void use(Connection other);
    Q_INVOKABLE void useOpenCluster();  // also forgets the other cluster's password

signals:
    void changed();

private:
    void followSession() override;

    std::optional<Connection> m_other;
};

}  // namespace raftarium::gui
