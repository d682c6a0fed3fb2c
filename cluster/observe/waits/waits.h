// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions say what an unfinished operation waits for. They follow it through the events since it began, so the
// caption and the list of clients agree.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/history.h"

#include <optional>
#include <vector>

namespace raftarium::observe {

struct Wait {
    base::Text sentence;
    base::Text brief;    // follows the word "waiting"
    TimeNs sinceNs = 0;  // of the event that led to this stage; 0 if the stage is no news of its own
    std::uint64_t entryIndex = 0;
    bool isLost = false;  // the request is gone, so neither a leader nor a quorum would help
};

struct Frame {
    const History& history;
    const ClusterState& state;  // at nowNs
    TimeNs nowNs = 0;

    // Returns the events of these kinds from `fromNs` on, the oldest first. Under load, the oldest are left out.
    std::vector<Event> eventsSince(TimeNs fromNs, KindSet kinds) const;
};

// These return nothing if the client's node does not report enough.
std::optional<Wait> writeWait(const Frame& frame, const ClientStatus& client);
std::optional<Wait> readWait(const Frame& frame, const ClientStatus& client);
std::optional<Wait> waitOf(const Frame& frame, const ClientStatus& client);
std::optional<std::uint64_t> readIndexOf(const Frame& frame, const ClientStatus& client);
// During a pause, returns the ReadIndex rounds that no reported read waits for. Such a round may serve a lease or an
// abandoned read, so nothing may claim that a client waits.
std::vector<ClientStatus> unnamedReads(const Frame& frame);
// Returns the watches with which other programs wait for etcd's own lock.
std::vector<ClientStatus> unnamedLockWaiters(const ClusterState& state, std::size_t maxCount);
// Returns the status of another program's request, without a name.
ClientStatus unnamedClient(const ClusterState& state, const ClientCall& call);
ClientPhase phaseOf(const ClientCall& call);
base::TextValue readTarget(const ClientStatus& client);  // "x"

base::TextValue clientName(const ClientStatus& client);

// A PendingChange is a membership change or a leadership transfer that has not ended.
struct PendingChange {
    base::Text request;  // "remove n3"
    Wait wait;
    bool isTransfer = false;  // a leader also starts one when it is stopped or removed
};

struct EndedChange {
    base::Text request;
    TimeNs atNs = 0;
    std::string error;  // empty if the change succeeded
    bool isTransfer = false;
    base::Text note{};   // may be empty
    NodeId removed = 0;  // set if the change has removed this member, and so ends with its exit
};
struct Changes {
    std::vector<PendingChange> pending;
    std::optional<EndedChange> lastEnded;
};
Changes changesAt(const Frame& frame);
NodeId transfereeOf(const NodeState& leader);  // 0 if it is not handing over leadership

// Returns why etcd's checks certainly refuse to add a member, to promote this learner or to remove this member.
std::optional<base::Text> whyRefused(const ClusterState& state, OperationKind change, NodeId node);

}  // namespace raftarium::observe
