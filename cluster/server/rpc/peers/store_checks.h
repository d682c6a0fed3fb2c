// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// While this member is the leader, StoreChecks verifies that all members have the same store, as etcd 3.5 does. It
// either hashes all stores periodically (--corrupt-check-time) or compares the hashes computed during compaction
// (--experimental-compact-hash-check-enabled). A mismatch raises the CORRUPT alarm, which blocks writes until an
// operator decides which store is correct. The alarm has member ID 0, because a hash cannot show which side is wrong;
// the process log names the members that differ. Edge thread only, except for stopWork().
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/call/work_thread.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/peers/peer_transport.h"
#include "cluster/server/rpc/peers/store_hash_response.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::rpc {

class StoreChecks {
public:
    // All arguments must outlive this object.
    StoreChecks(node::Node& node, const node::Config& config, PeerTransport& transport, EdgeThread& edge);
    ~StoreChecks();

    void start();
    void end();                         // stops the timers
    void stopWork() { m_work.stop(); }  // any thread

private:
    using LocalHash = mvcc::HashKvResult;
    using PeerHashes = std::map<std::uint64_t, StoreHash>;  // only the members that responded

    bool leads() const { return m_node.status().role == raft::Role::leader; }
    void hashAll();
    void hashOwn(std::function<void(const LocalHash&)> then);
    void hashOthers(std::int64_t revision, std::function<void(const PeerHashes&, std::size_t asked)> then);
    void compare(const LocalHash& before, const LocalHash& after, const PeerHashes& others);

    void compareCompactions();
    void compareNext(const std::shared_ptr<std::vector<LocalHash>>& newestFirst, std::size_t at);

    void raise(const std::string& why);
    std::string nameOf(std::uint64_t id) const;

    node::Node& m_node;
    const node::Config& m_config;
    PeerTransport& m_transport;
    EdgeThread& m_edge;
    WorkThread m_work;
    EdgeTimer m_hashing;
    EdgeTimer m_comparing;
    std::int64_t m_compared = 0;                 // the newest compaction whose hash all members had
    const std::shared_ptr<StoreChecks*> m_self;  // points to null once this object is destroyed
};

}  // namespace raftarium::rpc
