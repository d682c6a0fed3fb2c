// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/second_cluster.h"

#include "gui/session/models/text/say.h"

#include <utility>

namespace raftarium::gui {

SecondCluster::SecondCluster(Session& first, Session::Clock clock, std::string historyFolder, QObject* parent)
    : QObject(parent), m_first(first), m_clock(std::move(clock)), m_historyFolder(std::move(historyFolder)) {
    connect(&m_first, &Session::phaseChanged, this, [this] {
        if (m_session && m_first.clusterName() != m_of) close();
    });
    connect(m_first.rewind(), &RewindControl::showRequested, this, &SecondCluster::openBranch);
    connect(m_first.rewind(), &RewindControl::changed, this, [this] {
        if (m_branch != 0 && m_first.rewind()->branch(m_branch) == nullptr) close();
    });
    connect(m_first.player(), &Player::moved, this, &SecondCluster::followFirstPlayhead);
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

std::unique_ptr<Session> SecondCluster::createSession() {
    close();
    m_of = m_first.clusterName();
    auto session = std::make_unique<Session>(m_clock, m_first.settings());
    session->setHistoryFolder(m_historyFolder);
    // What it has to say is said where the window says everything.
    connect(session->actions(), &Actions::toast, m_first.actions(), &Actions::toast);
    return session;
}

void SecondCluster::retranslate() {
    if (!m_session) return;
    if (m_branch != 0) m_session->setClusterName(m_first.rewind()->titleOf(m_branch));
    m_session->retranslate();
}

void SecondCluster::openBranch(int number, bool beside) {
    const control::Branch* const branch = m_first.rewind()->branch(number);
    if (branch == nullptr) return;
    auto recording = observe::TraceReader::open(control::recordingOf(branch->directory));
    if (!recording) return m_first.actions()->say(say(recording.error()), {}, true);
    m_session = createSession();
    m_branch = number;
    m_alone = !beside;
    connect(m_session.get(), &Session::recordingRead, this, [this, forkNs = branch->forkNs] {
        if (m_alone) m_session->player()->seek(forkNs);
        followFirstPlayhead();
    });
    m_session->startReplay(RewindControl::titleOf(*branch), std::move(*recording));
    emit changed();
}

// Both runs have the same cluster times, so the branch shows what had happened by the same moment.
void SecondCluster::followFirstPlayhead() {
    if (m_branch == 0 || m_alone || m_session->readShare() < 1) return;
    Player& player = *m_session->player();
    if (player.mode() != Player::Paused) player.pause();
    const observe::TimeNs atNs = std::min(m_first.player()->atNs(), player.edgeNs());
    const control::Branch* const branch = m_first.rewind()->branch(m_branch);
    const bool hasEnded = branch != nullptr && m_first.player()->atNs() > branch->endNs;
    if (std::exchange(m_hasEnded, hasEnded) != hasEnded) emit hasEndedChanged();
    if (player.atNs() != atNs) player.seek(atNs);
}

void SecondCluster::openRequest(const OpenRequest& request) {
    auto session = createSession();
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
    m_branch = 0;
    m_alone = false;
    emit changed();
    session->disconnect(this);
    if (link != nullptr) link->close();
    session->opening({}, {});  // releases the cluster now, so that it can be deleted
    if (link != nullptr) link->setParent(session);
    session->deleteLater();
}

}  // namespace raftarium::gui
