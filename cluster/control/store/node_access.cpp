// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/node_access.h"

#include "cluster/control/store/reported_status.h"

#include <string>

namespace raftarium::control {

NodeAccess realNodeAccess() {
    NodeAccess access;
    access.control = [](const std::string& address) { return client::ControlClient::create(address); };
    access.leader = [](const client::ClientOptions& options) -> base::Result<std::uint64_t> {
        const auto status = client::EtcdClient::create(options)->status();
        if (!status) return status.error();
        return status->leader;
    };
    access.etcd = [](const client::ClientOptions& options) { return client::EtcdClient::create(options); };
    return access;
}

base::Result<client::StatusResult> statusOf(const NodeSpec& node, const client::Credentials& credentials,
                                            std::int64_t withinMs) {
    client::ClientOptions options;
    options.endpoints = {node.clientUrl()};
    options.credentials = credentials;
    options.dialTimeoutMs = options.requestTimeoutMs = withinMs;
    return orReportedStatus(client::EtcdClient::create(options)->status(), node, withinMs);
}

}  // namespace raftarium::control
