// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberChanges changes the membership as an operator would: through the API of the running members, which may reject a
// change for a while. In a SteppedTask, it uses their control service instead, because a request to the API arrives at
// an unrepeatable time.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/node_table.h"

#include <functional>
#include <string>
#include <vector>

namespace raftarium::control {

class MemberChanges {
public:
    // `table` and `access` must outlive this object.
    MemberChanges(NodeTable& table, const NodeAccess& access) : m_table(table), m_access(access) {}

    // Sends the change to the running members except `without`, leader first, and returns the ID of the changed member.
    // etcd only allows a change once all voters have been connected for five seconds, so this waits for that if they
    // are all running.
    base::Result<std::uint64_t> make(const std::string& without, const client::MemberChange& change) const;
    // Asks the other members. If they do not know the node, its `rejoinsAsLearner` decides.
    base::Result<bool> isLearner(const NodeSpec& node) const;

private:
    template <typename Result>
    Result askThroughApi(const std::string& without, const std::function<Result(client::EtcdClient&)>& ask) const;
    bool areAllRunning(const std::string& without) const;

    NodeTable& m_table;
    const NodeAccess& m_access;
};

}  // namespace raftarium::control
