// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/cluster_connector.h"

#include "gui/session/models/on_pool.h"

#include <memory>
#include <utility>

namespace raftarium::gui {

control::ConnectResult connectForBrowsing(control::ConnectRequest request) {
    // Every login adds an entry to the cluster's log, so a user with a password gets only one attempt. Without a user
    // name, reading a key is the only way to learn that a password is needed.
    request.requireKeys = request.credentials.user.empty() || !request.credentials.keyPrefix.empty();
    control::ConnectResult result = control::connectCluster(request);
    if (result.failure != control::ConnectFailure::needsKeyPrefix || !request.credentials.keyPrefix.empty())
        return result;
    request.requireKeys = false;
    return control::connectCluster(request);
}

void ClusterConnector::start(const control::ConnectRequest& request, std::function<void(control::ConnectResult)> done) {
    cancel();
    m_pending = true;
    onPool(
        this, [request] { return connectForBrowsing(request); },
        [this, ticket = m_attempt.ticket(), done = std::move(done)](control::ConnectResult result) {
            if (ticket.expired()) return close(std::move(result.cluster));
            m_pending = false;
            done(std::move(result));
        });
}

void ClusterConnector::close(std::unique_ptr<control::Cluster> cluster) {
    backgroundPool()->start([unwanted = std::shared_ptr(std::move(cluster))]() mutable { unwanted.reset(); });
}

void ClusterConnector::cancel() {
    m_attempt.cancel();
    m_pending = false;
}

}  // namespace raftarium::gui
