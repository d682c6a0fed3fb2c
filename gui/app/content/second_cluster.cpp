// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/second_cluster.h"

#include <utility>

namespace raftarium::gui {

SecondCluster::SecondCluster(Session& first, Session::Clock clock, std::string historyFolder, QObject* parent)
    : QObject(parent), m_first(first), m_clock(std::move(clock)), m_historyFolder(std::move(historyFolder)) {
    connect(&m_first, &Session::phaseChanged, this, [this] {
        if (m_session && m_first.clusterName() != m_of) close();
    });
    connect(m_first.roster(), &Roster::selectionChanged, this, [this] {
        if (m_session) m_session->roster()->select(m_first.roster()->marked());
    });
}

SecondCluster::~SecondCluster() { close(); }

void SecondCluster::open(const QString& cluster) {
    OpenRequest request;
    request.name = cluster.toStdString();
    request.firstWrites = false;
    openRequest(request);
}

void SecondCluster::openRequest(const OpenRequest& request) {
    close();
    m_of = m_first.clusterName();
    auto session = std::make_unique<Session>(m_clock, m_first.settings());
    session->setHistoryFolder(m_historyFolder);
    // What it has to say is said where the window says everything.
    connect(session->actions(), &Actions::toast, m_first.actions(), &Actions::toast);
    m_link = std::make_unique<ClusterLink>(session.get());
    connect(m_link.get(), &ClusterLink::opened, this, [this] {
        m_shared = std::make_unique<SharedClock>(*m_first.player(), *m_session->player(), [this] {
            const auto aheadOfRealTime = [](const Session& of) {
                const clock::ClockState state = of.time()->clock()->state();
                return state.clusterNs - state.realNs;
            };
            return aheadOfRealTime(*m_session) - aheadOfRealTime(m_first);
        });
        m_first.actions()->setBoth(true);
        emit opened();
    });
    connect(m_link.get(), &ClusterLink::failed, this, &SecondCluster::failed);
    m_session = std::move(session);
    m_link->open(request);
    emit changed();
}

void SecondCluster::close() {
    if (!m_session) return;
    m_first.actions()->setBoth(false);
    m_shared.reset();
    // They go when nothing on the screen and no event that waits holds them any more.
    Session* const session = m_session.release();
    ClusterLink* const link = m_link.release();
    emit changed();
    link->close();
    session->opening({}, {});  // releases the cluster now, so that it can be deleted
    link->setParent(session);
    session->deleteLater();
}

}  // namespace raftarium::gui
