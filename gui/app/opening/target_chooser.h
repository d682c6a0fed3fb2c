// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TargetChooser connects to the cluster that a restore or a copy should write to, while something else stays open.
#pragma once

#include "gui/app/opening/cluster_connector.h"
#include "gui/app/opening/remote_form.h"
#include "gui/workspaces/keys/write/write_target.h"

namespace raftarium::gui {

class TargetChooser : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::RemoteForm* form READ form CONSTANT)
    Q_PROPERTY(QStringList localClusters MEMBER m_localClusters NOTIFY changed)  // those that are running
    Q_PROPERTY(bool connecting READ connecting NOTIFY changed)
    Q_PROPERTY(QString error READ error NOTIFY changed)

public:
    using QObject::QObject;

    RemoteForm* form() { return &m_form; }
    bool connecting() const { return m_connector.pending(); }
    QString error() const { return m_error; }

    // An empty form starts with the newest address among the recent items.
    Q_INVOKABLE void begin(raftarium::gui::WriteTarget* target, const QList<raftarium::gui::RecentItem>& recent);
    Q_INVOKABLE void useLocal(const QString& name);
    Q_INVOKABLE void useRemote();  // the cluster in the form
    Q_INVOKABLE void end();        // cancels a connection attempt, and clears the password

signals:
    void changed();
    void chosen();
    void inputNeeded(int input);  // a RemoteForm::Input

private:
    void finish(base::Result<WriteTarget::Connection> connection);

    QPointer<WriteTarget> m_target;
    RemoteForm m_form{this};
    ClusterConnector m_connector;
    LatestTask m_listing, m_joining;
    QStringList m_localClusters;
    QString m_error;
};

}  // namespace raftarium::gui
