// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The enumerations of causes.h have the numbers of the protocol's: checked here, at compile time. Internal to the
// codec.
#pragma once

#include "cluster/common/telemetry/causes.h"
#include "cluster/common/telemetry/client_status.h"
#include "cluster/common/telemetry/evidence.h"
#include "cluster/common/telemetry/operation.h"
#include "cluster/common/telemetry/storage_events.h"
#include "proto/raftarium/telemetry.pb.h"
#include "proto/raftarium/trace.pb.h"

namespace raftarium::telemetry {

// A number outside its enumeration, from a newer or a broken node, becomes `otherwise`.
template <typename E>
E enumOr(int value, E last, E otherwise) {
    return value >= 0 && value <= static_cast<int>(last) ? static_cast<E>(value) : otherwise;
}

#define RAFTARIUM_SAME_ENUM(ours, last, theirs)                                                    \
    static_assert(static_cast<int>(ours::last) == theirs##_MAX, #ours " and the protocol differ"); \
    inline theirs toProto(ours value) { return static_cast<theirs>(value); }                       \
    inline ours fromProto(theirs value, ours otherwise) { return enumOr(value, ours::last, otherwise); }

RAFTARIUM_SAME_ENUM(Role, learner, v1::Role)
RAFTARIUM_SAME_ENUM(RoleCause, forgotLeader, v1::RoleCause)
RAFTARIUM_SAME_ENUM(VoteResult, oldTerm, v1::VoteRefusal)
RAFTARIUM_SAME_ENUM(TallyResult, won, v1::TallyResult)
RAFTARIUM_SAME_ENUM(DropReason, stepRefused, v1::DropReason)
RAFTARIUM_SAME_ENUM(ProgressState, snapshot, v1::ProgressState)
RAFTARIUM_SAME_ENUM(SnapshotPhase, installed, v1::SnapshotPhase)
RAFTARIUM_SAME_ENUM(WatcherGroup, victim, v1::WatcherGroup)
RAFTARIUM_SAME_ENUM(WatcherCause, storeReplaced, v1::WatcherCause)
RAFTARIUM_SAME_ENUM(LeaseChange, deadlineMoved, v1::LeaseEventKind)
RAFTARIUM_SAME_ENUM(LeaseCause, expirySpread, v1::LeaseCause)
RAFTARIUM_SAME_ENUM(RequestPhase, failed, v1::RequestPhase)
RAFTARIUM_SAME_ENUM(OperationKind, otherEntryType, v1::OperationKind)
RAFTARIUM_SAME_ENUM(CompareTarget, lease, v1::CompareTarget)
RAFTARIUM_SAME_ENUM(CompareResult, notEqual, v1::CompareResult)
RAFTARIUM_SAME_ENUM(LifecyclePhase, restarted, v1::LifecyclePhase)
RAFTARIUM_SAME_ENUM(Rule, successorHasAll, v1::Rule)
RAFTARIUM_SAME_ENUM(ReadOutcome, future, v1::ReadOutcome)
RAFTARIUM_SAME_ENUM(WalRecordType, snapshot, v1::WalRecordType)
RAFTARIUM_SAME_ENUM(Source, watched, v1::Source)
RAFTARIUM_SAME_ENUM(Facet, internals, v1::Facet)
RAFTARIUM_SAME_ENUM(ProcessState, unreachable, trace::v1::ProcessState)
RAFTARIUM_SAME_ENUM(ActionOutcome, failed, trace::v1::ActionOutcome)
RAFTARIUM_SAME_ENUM(ClientVerb, lock, trace::v1::ClientVerb)
RAFTARIUM_SAME_ENUM(ClientPhase, disconnected, trace::v1::ClientPhase)
RAFTARIUM_SAME_ENUM(EntryFate, overwritten, trace::v1::EntryFate)

#undef RAFTARIUM_SAME_ENUM

}  // namespace raftarium::telemetry
