// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The enumerations of the core and the store as telemetry's. For node/telemetry and the raft loop.
#pragma once

#include "cluster/common/telemetry/causes.h"
#include "cluster/server/mvcc/txn/operations.h"
#include "cluster/server/mvcc/watch/events.h"
#include "cluster/server/raft/raw_node.h"
#include "cluster/server/raft/trace.h"

namespace raftarium::node {

telemetry::RoleCause valueOf(raft::RoleCause cause);
telemetry::VoteResult valueOf(raft::VoteResult result);
telemetry::TallyResult valueOf(raft::VoteOutcome outcome);
telemetry::ProgressState valueOf(raft::ProgressState state);
telemetry::Rule valueOf(raft::Rule rule);
telemetry::Rule ruleOf(raft::IgnoreReason reason);
telemetry::WatcherGroup valueOf(mvcc::WatcherGroup group);
telemetry::WatcherCause valueOf(mvcc::WatcherCause cause);
telemetry::AlarmType valueOf(mvcc::AlarmType type);

}  // namespace raftarium::node
