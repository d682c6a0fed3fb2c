// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StatusPoller requests one node's Status and marks the samples whose revision belongs to their applied index.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/evidence/core/inputs.h"

#include <memory>
#include <optional>

namespace raftarium::evidence {

// Creates a client that cannot add entries to the cluster's log. It never logs in, because that goes through Raft.
std::unique_ptr<client::EtcdClient> createPassiveClient(const client::Servers& servers);

// Says whether the node has rejected a request, as opposed to being down, paused or not ready.
bool isRefusal(const base::Error& error);

class StatusPoller {
public:
    explicit StatusPoller(client::EtcdClient& client) : m_client(client) {}

    // Blocks for at most two requests.
    base::Result<StatusSample> poll();

private:
    base::Result<StatusSample> request();

    client::EtcdClient& m_client;
    std::optional<std::uint64_t> m_appliedIndex;  // in the previous response
};

}  // namespace raftarium::evidence
