// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A copy of the cluster that runs beside it, in the same window and on the same clock: what is done to the first is
// done to both, so that what differs between them (PreVote, for instance) can be seen. GUI thread.
#pragma once

#include "gui/app/content/cluster_link.h"
#include "gui/session/models/time/shared_clock.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <string>

namespace raftarium::gui {

class SecondCluster : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("made by the application")
    Q_PROPERTY(raftarium::gui::Session* session READ session NOTIFY changed)  // null: there is none

public:
    // `first` must outlive this. Older events of the second go into `historyFolder`, if it has a name.
    SecondCluster(Session& first, Session::Clock clock, std::string historyFolder = {}, QObject* parent = nullptr);
    ~SecondCluster() override;

    Session* session() const { return m_session.get(); }
    // Starts a cluster that is there already, in the place of the one before.
    void open(const QString& cluster);
    void openRequest(const OpenRequest& request);  // may also create the cluster
    // Its nodes end with it; its data stays.
    Q_INVOKABLE void close();

signals:
    void changed();
    void opened();
    void failed(const QString& message);

private:
    Session& m_first;
    const Session::Clock m_clock;
    const std::string m_historyFolder;
    QString m_of;  // the first cluster's name
    std::unique_ptr<Session> m_session;
    std::unique_ptr<ClusterLink> m_link;
    std::unique_ptr<SharedClock> m_shared;
};

}  // namespace raftarium::gui
