// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/sources/status_poller.h"

namespace raftarium::evidence {

std::unique_ptr<client::EtcdClient> createPassiveClient(const client::Servers& servers) {
    client::ClientOptions options;
    options.endpoints = servers.endpoints;
    // The observer's destructor waits for a request in flight.
    options.dialTimeoutMs = 500;
    options.requestTimeoutMs = 1000;
    options.credentials = servers.credentials;
    options.credentials.user.clear();
    options.credentials.password.clear();
    options.credentials.readOnly = true;
    options.background = true;
    return client::EtcdClient::create(options);
}

bool isRefusal(const base::Error& error) {
    return error.code != base::Errc::unavailable && error.code != base::Errc::timeout;
}

base::Result<StatusSample> StatusPoller::poll() {
    auto sample = request();
    // The node has just caught up, so a second request will probably find it settled.
    if (sample && !sample->settled && sample->status.raftAppliedIndex == sample->status.raftIndex) return request();
    return sample;
}

base::Result<StatusSample> StatusPoller::request() {
    auto status = m_client.status();
    if (!status) return status.error();
    const std::uint64_t applied = status->raftAppliedIndex;
    const bool settled = std::exchange(m_appliedIndex, applied) == applied && status->raftIndex == applied;
    return StatusSample{std::move(*status), settled};
}

}  // namespace raftarium::evidence
