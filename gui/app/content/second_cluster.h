// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A copy of the cluster that runs beside it, in the same window and on the same clock: what is done to the first is
// done to both, so that what differs between them (PreVote, for instance) can be seen. It can also be the recording of
// one of the cluster's branches, which is replayed or compared with the current run. GUI thread.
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
    // At most one of these three is not null: a running cluster, a replayed branch, or a compared branch.
    Q_PROPERTY(raftarium::gui::Session* session READ session NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Session* watched READ watched NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Session* compared READ compared NOTIFY changed)
    Q_PROPERTY(QString branchTitle READ branchTitle NOTIFY branchChanged)

public:
    // `first` must outlive this. Older events of the second go into `historyFolder`, if it has a name.
    SecondCluster(Session& first, Session::Clock clock, std::string historyFolder = {}, QObject* parent = nullptr);
    ~SecondCluster() override;

    Session* session() const { return sessionFor(Use::cluster); }
    Session* watched() const { return sessionFor(Use::replay); }
    Session* compared() const { return sessionFor(Use::comparison); }
    int branch() const { return m_branch; }  // 0 if none is open
    QString branchTitle() const { return m_first.branches()->titleOf(m_branch); }
    bool isBranchRead() const { return m_isBranchRead; }         // only set for a compared branch
    std::uint64_t sharedIndex() const { return m_sharedIndex; }  // the commit index at the fork, or 0
    Q_INVOKABLE void goToBranch();                               // closes the branch, and continues the cluster from it
    // Starts a cluster that is there already, in the place of the one before.
    void open(const QString& cluster);
    void openRequest(const OpenRequest& request);  // may also create the cluster
    // Its nodes end with it; its data stays.
    Q_INVOKABLE void close();
    void retranslate();  // the language has changed

signals:
    void changed();
    void branchChanged();  // its title, or what its session shows
    void opened();
    void failed(const QString& message);

private:
    enum class Use : std::uint8_t { cluster, replay, comparison };

    Session* sessionFor(Use use) const { return m_use == use ? m_session.get() : nullptr; }
    void openBranch(int number, Use use);
    void finishReading(const QString& error);
    void refreshBranch();
    std::unique_ptr<Session> createSession();
    void followFirstPlayhead();

    Session& m_first;
    const Session::Clock m_clock;
    const std::string m_historyFolder;
    QString m_of;  // the first cluster's name
    int m_branch = 0;
    Use m_use = Use::cluster;
    bool m_isBranchRead = false;
    std::uint64_t m_sharedIndex = 0;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<ClusterLink> m_link;
    std::unique_ptr<SharedClock> m_shared;
};

}  // namespace raftarium::gui
