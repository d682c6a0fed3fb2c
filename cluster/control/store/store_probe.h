// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A StoreProbe reads from single nodes what compareStores() needs. None of its reads goes through the log, so they work
// without a leader and while the cluster clock is paused.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"
#include "cluster/control/spec/cluster_spec.h"

#include <cstdint>
#include <memory>
#include <stop_token>

namespace raftarium::control {

class StoreProbe {
public:
    // A login is a read and a write through Raft, which take about three seconds at the classroom pace.
    static constexpr std::int64_t kLoginTimeoutMs = 8000;

    // The probe keeps its connections, and is for one thread. `stop` cancels its calls.
    static std::unique_ptr<StoreProbe> create(client::Credentials credentials, std::stop_token stop = {});
    virtual ~StoreProbe() = default;

    virtual base::Result<client::StatusResult> status(const NodeSpec& node) = 0;
    // Revision 0 means the node's current one.
    virtual base::Result<client::HashKvResult> hash(const NodeSpec& node, std::int64_t revision) = 0;
    // Returns true if the node is known to have no keys at this revision.
    virtual bool isEmptyAt(const NodeSpec& node, std::int64_t revision) = 0;
    // Returns true if the node's store may hold entries beyond this applied index. That happens after a restart, until
    // the node learns again what was committed. etcd serves no clients before then, but our node does.
    virtual bool mayBeAheadOf(const NodeSpec& node, std::uint64_t appliedIndex) = 0;
    // Waits a moment before a reading is repeated.
    virtual void pause() = 0;
};

}  // namespace raftarium::control
