// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/target_chooser.h"

#include "cluster/control/connect/connect.h"
#include "cluster/control/store/servers.h"
#include "gui/session/models/text/say.h"

#include <algorithm>

namespace raftarium::gui {
namespace {

// A learner in a remote cluster is left out, because writing through it would bypass its read-only mode.
base::Result<QStringList> runningLocalClusters() {
    QStringList names;
    const auto clusters = control::listClusters();
    if (!clusters) return clusters.error();
    const auto isUp = [](const control::NodeStatus& node) { return node.process == observe::ProcessState::running; };
    for (const control::ClusterStatus& cluster : *clusters)
        if (!cluster.spec.joined && std::ranges::any_of(cluster.nodes, isUp))
            names << QString::fromStdString(cluster.spec.name);
    return names;
}

base::Result<WriteTarget::Connection> localConnection(const QString& name) {
    const auto cluster = control::joinCluster(name.toStdString());
    if (!cluster) return cluster.error();
    auto servers = control::storeServers((*cluster)->status(), control::realNodeAccess());
    if (!servers) return servers.error();
    servers->clock = clock::ClusterClock::realTime();  // this window cannot resume that cluster if it is paused
    return WriteTarget::Connection{name, std::move(*servers), true};
}

base::Result<WriteTarget::Connection> remoteConnection(const control::ConnectRequest& request,
                                                       const std::string& name) {
    const auto servers = control::serversToConnect(request);
    if (!servers) return servers.error();
    WriteTarget::Connection connection{QString::fromStdString(name), {}};
    connection.servers.endpoints = servers->endpoints;
    connection.servers.credentials = servers->credentials;
    connection.servers.credentials.readOnly = request.credentials.readOnly;
    return connection;
}

}  // namespace

void TargetChooser::begin(WriteTarget* target, const QList<RecentItem>& recent) {
    m_target = target;
    m_error.clear();
    const auto address = std::ranges::find(recent, PathKind::Address, &RecentItem::kind);
    if (address != recent.end() && m_form.connectRequest().urls.empty()) m_form.fill(*address);
    m_form.setProperty("joins", false);
    m_listing.run(this, runningLocalClusters, [this](const base::Result<QStringList>& names) {
        m_localClusters = names ? *names : QStringList();
        if (!names) m_error = say(names.error());
        emit changed();
    });
    emit changed();
}

void TargetChooser::useLocal(const QString& name) {
    m_connector.cancel();
    m_joining.run(
        this, [name] { return localConnection(name); }, [this](auto connection) { finish(std::move(connection)); });
}

void TargetChooser::useRemote() {
    control::ConnectRequest request = m_form.connectRequest();
    request.credentials.keyPrefix.clear();  // the preview reports the keys that the user may not read
    m_joining.cancel();
    m_error.clear();
    m_connector.start(request, [this, request](control::ConnectResult result) {
        if (!result.cluster) {
            finish(result.error);
            emit inputNeeded(m_form.inputToCorrect(result.failure));
            return;
        }
        finish(remoteConnection(request, result.cluster->status().spec.name));
        ClusterConnector::close(std::move(result.cluster));
    });
    emit changed();
}

void TargetChooser::finish(base::Result<WriteTarget::Connection> connection) {
    m_error = connection ? QString() : say(connection.error());
    emit changed();
    if (!connection || !m_target) return;
    m_target->use(std::move(*connection));
    emit chosen();
}

void TargetChooser::end() {
    m_connector.cancel();
    m_joining.cancel();
    m_form.clearPassword();
    emit changed();
}

}  // namespace raftarium::gui
