// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// May a user do this with keys and leases? etcd's rules (server/etcdserver/apply_auth.go of 3.5.33): a put needs the
// keys that hang on its lease, too; what returns previous values needs to read them; of a transaction every guard and
// every operation counts, at any depth, also those of the branch that is not taken. Older patch versions let some of
// this through.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/auth/user_store.h"
#include "cluster/server/mvcc/store.h"

namespace raftarium::auth {

base::Status checkRequest(const UserStore& users, const Caller& caller, const mvcc::Request& request,
                          const mvcc::Store& store);
base::Status checkTxn(const UserStore& users, const Caller& caller, const mvcc::TxnOp& txn, const mvcc::Store& store);
// Access to every key that hangs on the lease. One that does not exist has none.
base::Status checkLease(const UserStore& users, const Caller& caller, Access access, std::int64_t lease,
                        const mvcc::Store& store);

// Applies a committed request to the store if the caller is permitted. A rejected request only advances the consistent
// index.
base::Result<mvcc::Response> applyIfPermitted(const UserStore& users, const Caller& caller,
                                              const mvcc::Request& request, std::uint64_t index, std::uint64_t term,
                                              mvcc::Store& store);

}  // namespace raftarium::auth
