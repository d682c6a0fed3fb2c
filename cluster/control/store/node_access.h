// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the supervisor asks of a running node. Values, so that tests can put a recorder in their place.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/admin_client.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/spec/cluster_spec.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace raftarium::control {

struct NodeAccess {
    // Of a node's admin socket ("unix:/path"). Made anew for each use: a channel that saw its node die would wait
    // before it tries again.
    std::function<std::unique_ptr<client::ControlClient>(const std::string& address)> control;
    // Who leads, as the node at these endpoints knows it; 0 = it knows of none.
    std::function<base::Result<std::uint64_t>(const client::ClientOptions& options)> leader;
    // The API of nodes at these client URLs: members and keys are changed through it.
    std::function<std::unique_ptr<client::EtcdClient>(const client::ClientOptions& options)> etcd = {};
};

NodeAccess realNodeAccess();

// What a node says of itself to its clients. Where users are checked and nobody is named, one of ours says it at its
// admin socket: role, leader, term and revision are no secret to whoever runs it.
base::Result<client::StatusResult> statusOf(const NodeSpec& node, const client::Credentials& credentials,
                                            std::int64_t withinMs);

}  // namespace raftarium::control
