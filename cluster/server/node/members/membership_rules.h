// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// May this change of members be made? etcd's rules and error codes (facts: behaviour, section 12). Pure: nothing here
// needs the core, a transport or a thread.
//
// There are two sets. What every member checks when it applies the change must give the same answer everywhere, so it
// looks only at the membership that the log made. What the member checks that was asked to propose it may also look at
// its connections: etcd's --strict-reconfig-check, and whether a learner has caught up.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/server/node/members/membership.h"
#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/raft/types.h"
#include "cluster/server/wire/members/change_check.h"

#include <cstdint>
#include <functional>

namespace raftarium::node {

// --- At apply, and before a proposal ---------------------------------------------------------------------------------
using wire::checkChange;
// With how many a member starts that knows so many already: the flag may have become smaller since they joined, and the
// entries that added them are applied again.
int learnersMaxAtStart(const Membership& known, int flag);

// --- Before a proposal -----------------------------------------------------------------------------------------------
// What the member that was asked sees of the others.
struct Surroundings {
    const Membership& membership;
    std::uint64_t self = 0;
    base::Nanoseconds now = 0;  // monotonic
    // Connected without a break since then (monotonic ns); 0 = not connected.
    std::function<std::int64_t(std::uint64_t)> connectedSince;
};

// --strict-reconfig-check for an addition. memberNotEnoughStarted: fewer voters have started than the quorum would need
// after it (a learner does not change the quorum, and one voter that runs may always be joined by a second one).
// unhealthy: of several voters fewer have been connected for the last five seconds than that quorum needs (since etcd
// 3.5.30; before, one that was down refused every addition).
base::Status checkStrictAdd(const Surroundings& seen, bool learner);

// --strict-reconfig-check for a removal; a learner may always go. memberNotEnoughStarted: fewer other voters have
// started than the quorum needs after it. unhealthy: the member is connected, and too few voters have been connected
// for the last five seconds to do without it.
base::Status checkStrictRemove(const Surroundings& seen, std::uint64_t id);

// --strict-reconfig-check for a promotion. memberNotEnoughStarted: fewer voters have started, with this one, than the
// quorum needs after it.
base::Status checkStrictPromote(const Membership& membership);

// learnerNotReady: the learner's log is shorter than nine tenths of the leader's.
base::Status checkCaughtUp(std::uint64_t leaderMatch, std::uint64_t learnerMatch);

base::Error removedAccordingToPeer(std::uint64_t self);  // the error with which such a member exits

}  // namespace raftarium::node
