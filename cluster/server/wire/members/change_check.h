// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Every member runs this check when it applies a membership change, and so does a tool that replays a log.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/raft/types.h"
#include "cluster/server/wire/members/membership_json.h"

#include <cstddef>

namespace raftarium::wire {

// An id that was removed never comes back. A member is added once, and no two share a peer URL. There are at most
// `learnersMax` learners (--max-learners). Only a learner is promoted. The last voter stays.
base::Status checkChange(const Membership& membership, const raft::ConfChange& change, const ConfChangeContext& context,
                         int learnersMax = 1);

std::ptrdiff_t learnersOf(const Membership& membership);

}  // namespace raftarium::wire
