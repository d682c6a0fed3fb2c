// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A quirk is a way in which etcd applies a committed request that the strictest rules would reject. Which quirks a
// member had depends on its patch release and its history, and its files record neither. Each quirk only lets more
// requests through, so a request has a certain outcome if it is the same with all quirks and with none.
// resources/guide/reference/recovery.md lists the releases. Only the replay uses this code; our node's checks are in
// cluster/server/auth.
#pragma once

#include "cluster/server/auth/user_store.h"
#include "cluster/server/mvcc/store.h"

namespace raftarium::inspect {

using Quirks = unsigned;  // a set of the following

namespace quirk {
inline constexpr Quirks kSkipsNestedTxns = 1;  // they need no permissions
inline constexpr Quirks kSkipsPutOptions = 2;  // nor do the lease and the previous value of a transaction's put
// A member drops the outermost reads of a transaction if none of its own clients waits for them, so they cannot fail.
inline constexpr Quirks kDropsReads = 4;
// A range that ends where it begins, or earlier, needs only the permission for its first key. Even on one release,
// this depends on the shape of the tree that holds the user's permissions.
inline constexpr Quirks kPermitsEmptyRanges = 8;
inline constexpr Quirks kNestedPutsNeedNoSpace = 16;  // NOSPACE rejects only a transaction's outermost puts
// Until the member restarts, raising an alarm replaces the permission checks and the other alarm, and disarming one
// lifts both.
inline constexpr Quirks kLastAlarmOnly = 32;
inline constexpr Quirks kAnyoneChangesUsers = 64;  // while an alarm replaces the permission checks

inline constexpr Quirks kAll = 127;
inline constexpr Quirks kOurNode = kNestedPutsNeedNoSpace;
// This guess keeps every write that it can. Later requests show whether users changed, so that needs no guess.
inline constexpr Quirks kFirstGuess = kAll & ~kAnyoneChangesUsers;
}  // namespace quirk

// Returns the quirks that a member of a cluster with the version 3.`minorVersion` may have.
Quirks possibleQuirks(int minorVersion);

base::Status checkPermissions(const auth::UserStore& users, const auth::Caller& caller, const mvcc::Request& request,
                              const mvcc::Store& store, Quirks quirks);
base::Status checkAlarm(mvcc::AlarmType alarm, const mvcc::Request& request, Quirks quirks);

// Returns a copy without the parts that these quirks overlook.
mvcc::TxnOp withoutOverlooked(const mvcc::TxnOp& txn, Quirks quirks);
// Returns true if the revision of this read is compacted or in the future.
bool readFails(const mvcc::RangeOp& read, const mvcc::Store& store);
bool outermostReadFails(const mvcc::Request& request, const mvcc::Store& store);

}  // namespace raftarium::inspect
