// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/header/remote_version.h"

#include <utility>

namespace raftarium::gui {

void RemoteVersion::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    ++m_requests;
    setVersion({});
    if (session) {
        // The endpoints change with the leader, so the version also follows a rolling upgrade.
        connect(session->api(), &ClusterApi::endpointsChanged, this, &RemoteVersion::request);
        request();
    }
    emit sessionChanged();
}

void RemoteVersion::request() {
    using Response = base::Result<client::StatusResult>;
    m_session->api()->run<Response>(
        this, [](client::EtcdClient& client) { return client.status(); },
        [this, number = ++m_requests](const Response& status) {
            if (status && number == m_requests) setVersion(QString::fromStdString(status->version));
        });
}

void RemoteVersion::setVersion(const QString& version) {
    if (std::exchange(m_version, version) != version) emit versionChanged();
}

}  // namespace raftarium::gui
