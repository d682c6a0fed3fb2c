// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of Opening that connects to a running cluster, joins it, and disconnects from it.
#include "gui/app/opening/opening.h"
#include "gui/session/models/text/say.h"

#include <utility>

namespace raftarium::gui {

void Opening::listenToRemoteForm() {
    ClusterOpener* const opener = &m_parts.opener;
    connect(opener, &ClusterOpener::joinRequested, this, [this, opener] {
        cancelConnecting();
        m_visited = opener->remoteForm()->item();
        request(JoinTarget{opener->remoteForm()->joinRequests()});
    });
    connect(opener, &ClusterOpener::connectRequested, this,
            [this, opener] { request(opener->remoteForm()->connectRequest()); });
    connect(opener, &ClusterOpener::cancelRequested, this, &Opening::cancelConnecting);
    connect(opener, &ClusterOpener::disconnectRequested, &m_parts.content, &WindowContent::close);
    connect(m_freePlay.session.api(), &ClusterApi::endpointsChanged, this, &Opening::rememberKeyPrefix);
}

base::Status Opening::start(const control::ConnectRequest& request) {
    if (!request.credentials.user.empty() && request.credentials.password.empty()) {
        emit m_parts.opener.remoteInputNeeded(RemoteForm::Password);
        return {};
    }
    m_connector.start(request, [this, request](control::ConnectResult result) {
        ClusterOpener& opener = m_parts.opener;
        opener.setConnecting(false);
        if (result.cluster) return showConnected(request, std::move(result.cluster));
        const QString text = say(result.error);
        emit opener.remoteInputNeeded(opener.remoteForm()->inputToCorrect(result.failure));
        opener.say({}, text);
        emit connectFailed(text);
    });
    m_parts.opener.setConnecting(true);
    m_parts.opener.say(tr("Connecting to %1").arg(recentItemOf(request).place), {});
    return {};
}

void Opening::cancelConnecting() {
    if (!m_connector.pending()) return;
    m_connector.cancel();
    m_parts.opener.setConnecting(false);
    m_parts.opener.say({}, {});
}

void Opening::showConnected(const control::ConnectRequest& remote, std::shared_ptr<control::Cluster> cluster) {
    OpenRequest request = remoteRequest(QString::fromStdString(cluster->status().spec.name));
    request.remote = remote;
    remember(recentItemOf(remote));
    m_parts.content.openCluster(request, std::move(cluster));
    m_parts.opener.remoteForm()->clearPassword();
}

// The user can change the key prefix while connected, and the next connection starts with that prefix.
void Opening::rememberKeyPrefix() {
    if (!m_freePlay.link.request().remote || !m_freePlay.session.api()->reachable()) return;
    m_freePlay.link.setKeyPrefix(m_freePlay.session.api()->credentials().keyPrefix);
    const RecentItem item = recentItemOf(*m_freePlay.link.request().remote);
    if (m_opened.value(0) != item.key()) remember(item);
}

OpenRequest Opening::remoteRequest(const QString& name) const {
    OpenRequest request = m_asked;
    request.name = name.toStdString();
    request.firstWrites = false;
    return m_parts.content.withRecording(request);
}

base::Status Opening::start(const JoinTarget& target) {
    m_quietly = !isWindowEmpty();
    m_parts.visit.begin(target.requests, target.agreed);
    return {};
}

void Opening::listenToVisit() {
    connect(&m_freePlay.session, &Session::closed, this, [this] { m_quietly = true; });
    connect(&m_parts.visit, &ClusterVisit::working, this, [this](const QString& cluster, const QString& text) {
        m_parts.opener.say(text, {});
        if (!m_quietly) m_freePlay.session.opening(cluster, text);
    });
    connect(&m_parts.visit, &ClusterVisit::ready, this, [this](const QString& cluster) {
        m_parts.content.openCluster(remoteRequest(cluster));
        m_parts.opener.remoteForm()->clearPassword();
    });
    connect(&m_parts.visit, &ClusterVisit::failed, this, [this](const QString& text) {
        if (!m_quietly) m_freePlay.session.fail(text);
        fail(text);
        emit m_freePlay.link.failed(text);
    });
    connect(&m_parts.visit, &ClusterVisit::left, this, [this] {
        m_parts.opener.say({}, {});
        m_parts.content.session()->actions()->say(ClusterVisit::tr("The learner was removed."), {}, false);
    });
}

}  // namespace raftarium::gui
