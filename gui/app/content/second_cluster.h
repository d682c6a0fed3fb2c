// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A copy of the cluster that runs beside it, in the same window and on the same clock: what is done to the first is
// done to both, so that what differs between them (PreVote, for instance) can be seen. It can also be the recording of
// one of the cluster's branches. GUI thread.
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
    Q_PROPERTY(int branch READ branch NOTIFY changed)                         // 0 for a running cluster
    Q_PROPERTY(bool hasEnded MEMBER m_hasEnded NOTIFY hasEndedChanged)        // the playhead is beyond the branch
    Q_PROPERTY(raftarium::gui::Session* watched READ watched NOTIFY changed)  // a branch that is shown alone, or null

public:
    // `first` must outlive this. Older events of the second go into `historyFolder`, if it has a name.
    SecondCluster(Session& first, Session::Clock clock, std::string historyFolder = {}, QObject* parent = nullptr);
    ~SecondCluster() override;

    Session* session() const { return m_alone ? nullptr : m_session.get(); }
    Session* watched() const { return m_alone ? m_session.get() : nullptr; }
    int branch() const { return m_branch; }
    // Starts a cluster that is there already, in the place of the one before.
    void open(const QString& cluster);
    void openRequest(const OpenRequest& request);  // may also create the cluster
    // Its nodes end with it; its data stays.
    Q_INVOKABLE void close();
    void retranslate();  // the language has changed

signals:
    void changed();
    void hasEndedChanged();
    void opened();
    void failed(const QString& message);

private:
    void openBranch(int number, bool beside);
    std::unique_ptr<Session> createSession();
    void followFirstPlayhead();

    Session& m_first;
    const Session::Clock m_clock;
    const std::string m_historyFolder;
    QString m_of;  // the first cluster's name
    int m_branch = 0;
    bool m_alone = false, m_hasEnded = false;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<ClusterLink> m_link;
    std::unique_ptr<SharedClock> m_shared;
};

}  // namespace raftarium::gui
