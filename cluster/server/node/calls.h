// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What calls to a member bring back. Completions run on the raft loop's thread: they hand over, and do not block.
#pragma once

#include "cluster/common/base/bytes.h"
#include "cluster/common/base/result.h"
#include "cluster/server/mvcc/txn/operations.h"
#include "cluster/server/node/members/membership.h"

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

namespace raftarium::node {

// The outcome of a proposal. The response is the receiver's: move from it.
struct Applied {
    mvcc::Response response;
    std::uint64_t index = 0;
    std::uint64_t term = 0;
};
// A ClientInput is what a client's request asks of the Raft loop. In lockstep, the supervisor records and replays
// these.
struct ClientInput {
    // The values match control.proto.
    enum class Kind : std::uint8_t {
        propose,
        read,
        renewLease,
        confirmLeadership,
        moveLeader,
        raiseNoSpace,
        abandon,
        addMember,
        addLearner,
        promoteMember,
        removeMember,
        updateMember,
        defragment
    };
    Kind kind = Kind::read;
    std::uint64_t id = 0;      // of the request, the lease, the new leader or the changed member
    base::Bytes payload{};     // of a proposal; or the member's peer URLs, one on each line
    std::uint64_t appKey = 0;  // see telemetry::kRequestKeyMetadata

    bool changesMembers() const { return kind >= Kind::addMember && kind <= Kind::updateMember; }
};

using ProposalDone = std::function<void(base::Result<Applied>)>;
using ReadDone = std::function<void(base::Status)>;
using RenewDone = std::function<void(base::Result<std::int64_t>)>;  // the time to live in seconds

// The members after the change; for an addition the added one before them.
using MembersDone = std::function<void(base::Result<std::vector<Member>>)>;
using MemberAddedDone = std::function<void(base::Result<std::pair<Member, std::vector<Member>>>)>;

}  // namespace raftarium::node
