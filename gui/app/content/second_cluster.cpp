// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/second_cluster.h"

#include "gui/session/models/run_later.h"
#include "gui/session/models/text/say.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

SecondCluster::SecondCluster(Session& first, Session::Clock clock, std::string historyFolder, QObject* parent)
    : QObject(parent), m_first(first), m_clock(std::move(clock)), m_historyFolder(std::move(historyFolder)) {
    connect(&m_first, &Session::phaseChanged, this, [this] {
        if (m_session && m_first.clusterName() != m_of) close();
    });
    connect(m_first.branches(), &BranchControl::replayRequested, this,
            [this](int number) { openBranch(number, Use::replay); });
    connect(m_first.branches(), &BranchControl::compareRequested, this,
            [this](int number) { openBranch(number, Use::comparison); });
    connect(m_first.branches(), &BranchControl::changed, this, &SecondCluster::refreshBranch);
    connect(&m_first, &Session::frameAdvanced, this, &SecondCluster::followFirstPlayhead);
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
    if (m_session) m_session->retranslate();
}

void SecondCluster::openBranch(int number, Use use) {
    const control::Branch* const found = m_first.branches()->branch(number);
    if (found == nullptr) return;
    auto recording = observe::TraceReader::open(control::recordingOf(found->directory));
    if (!recording) return m_first.actions()->say(say(recording.error()), {}, true);
    const observe::TimeNs forkNs = found->forkNs;
    m_session = createSession();
    m_branch = number;
    m_use = use;
    connect(m_session.get(), &Session::recordingRead, this, [this, forkNs](const QString& error) {
        if (m_use == Use::replay) return m_session->player()->seek(forkNs);
        // The player learns where the recording ends only after this signal.
        runLater(*m_session, [self = QPointer<SecondCluster>(this), read = m_session.get(), error] {
            if (self && self->compared() == read) self->finishReading(error);
        });
    });
    connect(m_session.get(), &Session::frameAdvanced, this, &SecondCluster::branchChanged);
    m_session->startReplay(branchTitle(), std::move(*recording));
    if (use == Use::comparison) m_first.player()->follow();
    emit changed();
    emit branchChanged();
}

// The part of a recording before an error must not be shown as the branch's ending.
void SecondCluster::finishReading(const QString& error) {
    if (!error.isEmpty()) {
        close();
        return m_first.actions()->say(error, {}, true);
    }
    m_isBranchRead = true;
    refreshBranch();
}

// A later rewind can move the fork.
void SecondCluster::refreshBranch() {
    if (m_branch == 0) return;
    const control::Branch* const found = m_first.branches()->branch(m_branch);
    if (found == nullptr) return close();
    const bool hasFork = m_isBranchRead && m_first.branches()->sharesPastWith(m_branch);
    m_sharedIndex = hasFork ? m_session->history().seek(found->forkNs).commitIndex : 0;
    followFirstPlayhead();
    emit branchChanged();
}

// At the present, both runs show their endings. In the past, they show the same cluster time if they share one.
void SecondCluster::followFirstPlayhead() {
    if (!m_isBranchRead) return;
    Player& player = *m_session->player();
    if (player.mode() != Player::Paused) player.pause();
    const bool follows = m_first.player()->past() && m_first.branches()->sharesPastWith(m_branch);
    const observe::TimeNs atNs = follows ? std::min(m_first.player()->atNs(), player.edgeNs()) : player.edgeNs();
    if (player.atNs() != atNs) player.seek(atNs);
}

void SecondCluster::goToBranch() {
    const int number = m_branch;
    close();
    if (number != 0) m_first.rewind()->goTo(number);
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
    m_use = Use::cluster;
    m_isBranchRead = false;
    m_sharedIndex = 0;
    emit changed();
    session->disconnect(this);
    if (link != nullptr) link->close();
    session->opening({}, {});  // releases the cluster now, so that it can be deleted
    if (link != nullptr) link->setParent(session);
    session->deleteLater();
}

}  // namespace raftarium::gui
