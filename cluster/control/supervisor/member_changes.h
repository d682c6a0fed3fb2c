// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberChanges changes the membership as an operator would: through the API of the running members, which may reject a
// change for a while.
#pragma once

#include "cluster/base/result.h"
#include "cluster/client/etcd_client.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/node_table.h"

#include <functional>
#include <string>
#include <vector>

namespace raftarium::control {

class MemberChanges {
public:
    using Members = base::Result<std::vector<client::MemberInfo>>;

    // `table` and `access` must outlive this object.
    MemberChanges(NodeTable& table, const NodeAccess& access) : m_table(table), m_access(access) {}

    // Sends the change to the running members except `without`, leader first. etcd only allows a change once all voters
    // have been connected for five seconds, so this waits for that if they are all running.
    Members make(const std::string& without, const std::function<Members(client::EtcdClient&)>& change) const;
    // If the outcome is unknown, these two check the member list to see whether the change was applied.
    Members add(const std::string& peerUrl, bool learner) const;
    Members update(std::uint64_t id, const std::string& peerUrl) const;

private:
    std::vector<client::ClientOptions> candidateEndpoints(const std::string& without, bool& allRun) const;

    NodeTable& m_table;
    const NodeAccess& m_access;
};

}  // namespace raftarium::control
