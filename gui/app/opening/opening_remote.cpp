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
        join(opener->remoteForm()->joinRequests(), false);
    });
    connect(opener, &ClusterOpener::connectRequested, this,
            [this, opener] { startConnecting(opener->remoteForm()->connectRequest()); });
    connect(opener, &ClusterOpener::cancelRequested, this, &Opening::cancelConnecting);
    connect(opener, &ClusterOpener::disconnectRequested, this, [this] {
        m_parts.content.replace(WindowContent::Kind::none);
        m_parts.session.close();
    });
    connect(&m_parts.content, &WindowContent::closed, this, &Opening::cancelConnecting);
    connect(m_parts.session.api(), &ClusterApi::endpointsChanged, this, &Opening::rememberKeyPrefix);
}

void Opening::connectTo(const control::ConnectRequest& request) {
    RemoteForm* const form = m_parts.opener.remoteForm();
    form->fill(request);
    if (form->needsPassword()) {
        emit m_parts.opener.remoteInputNeeded(RemoteForm::Password);
    } else {
        startConnecting(request);
    }
}

void Opening::startConnecting(const control::ConnectRequest& request) {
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
    const RecentItem item = recentItemOf(remote);
    m_again = [this, item] { m_parts.opener.openThing(item); };
    remember(item);
    m_parts.opener.say({}, {});
    m_parts.content.openCluster(request, std::move(cluster));
    emit m_parts.opener.done();
    m_parts.opener.remoteForm()->clearPassword();
}

// The user can change the key prefix while connected, and the next connection starts with that prefix.
void Opening::rememberKeyPrefix() {
    if (!m_parts.content.link().request().remote || !m_parts.session.api()->reachable()) return;
    m_parts.content.link().setKeyPrefix(m_parts.session.api()->credentials().keyPrefix);
    const RecentItem item = recentItemOf(*m_parts.content.link().request().remote);
    if (m_opened.value(0) != item.key()) remember(item);
}

OpenRequest Opening::remoteRequest(const QString& name) const {
    OpenRequest request = m_asked;
    request.name = name.toStdString();
    request.firstWrites = false;
    return m_parts.content.withRecording(request);
}

void Opening::join(std::vector<control::JoinRequest> requests, bool agreed) {
    m_quietly = somethingIsOpen();
    if (!m_quietly) m_again = [this, requests, agreed] { join(requests, agreed); };
    m_parts.visit.begin(std::move(requests), agreed);
}

void Opening::listenToVisit() {
    connect(&m_parts.visit, &ClusterVisit::working, this, [this](const QString& cluster, const QString& text) {
        m_parts.opener.say(text, {});
        if (!m_quietly) m_parts.session.opening(cluster, text);
    });
    connect(&m_parts.visit, &ClusterVisit::ready, this, [this](const QString& cluster) {
        openCluster(remoteRequest(cluster));
        m_parts.opener.remoteForm()->clearPassword();
    });
    connect(&m_parts.visit, &ClusterVisit::failed, this, [this](const QString& text) {
        fail(text);
        emit m_parts.content.link().failed(text);
    });
    connect(&m_parts.visit, &ClusterVisit::left, this, [this] {
        m_parts.opener.say({}, {});
        m_parts.session.actions()->say(ClusterVisit::tr("The learner was removed."), {}, false);
    });
}

}  // namespace raftarium::gui
