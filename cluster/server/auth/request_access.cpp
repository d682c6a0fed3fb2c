// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/auth/request_access.h"

#include "cluster/server/mvcc/txn/txn_walk.h"

namespace raftarium::auth {
namespace {

base::Status checkPut(const UserStore& users, const Caller& caller, const mvcc::PutOp& put, const mvcc::Store& store) {
    if (auto status = users.checkKeys(caller, Access::write, {put.key, {}}); !status) return status;
    if (put.lease != 0) {
        // Who may not revoke a lease may not hang more on it.
        if (auto status = checkLease(users, caller, Access::write, put.lease, store); !status) return status;
    }
    return put.prevKv ? users.checkKeys(caller, Access::read, {put.key, {}}) : base::Status();
}

base::Status checkDelete(const UserStore& users, const Caller& caller, const mvcc::DeleteOp& erase) {
    if (auto status = users.checkKeys(caller, Access::write, erase.range); !status) return status;
    return erase.prevKv ? users.checkKeys(caller, Access::read, erase.range) : base::Status();
}

// What a txn needs: each guard, and each operation.
struct TxnAccess {
    const UserStore& users;
    const Caller& caller;
    const mvcc::Store& store;

    base::Status enter(const mvcc::TxnOp& txn) const {
        for (const mvcc::Compare& guard : txn.compares) {
            if (auto status = users.checkKeys(caller, Access::read, guard.range); !status) return status;
        }
        return {};
    }
    base::Status visit(const mvcc::Operation& operation, bool /*success*/) const {
        if (const auto* range = std::get_if<mvcc::RangeOp>(&operation.op))
            return users.checkKeys(caller, Access::read, range->range);
        if (const auto* put = std::get_if<mvcc::PutOp>(&operation.op)) return checkPut(users, caller, *put, store);
        if (const auto* erase = std::get_if<mvcc::DeleteOp>(&operation.op)) return checkDelete(users, caller, *erase);
        return {};
    }
    void leave(const mvcc::TxnOp& /*txn*/, bool /*success*/) const {}
};

}  // namespace

base::Status checkLease(const UserStore& users, const Caller& caller, Access access, std::int64_t lease,
                        const mvcc::Store& store) {
    if (users.checkAdmin(caller.user)) return {};
    const auto view = store.lease(lease, 0, true);
    if (!view) return {};
    for (const std::string& key : view->keys) {
        if (auto status = users.checkKeys(caller, access, {key, {}}); !status) return status;
    }
    return {};
}

base::Status checkTxn(const UserStore& users, const Caller& caller, const mvcc::TxnOp& txn, const mvcc::Store& store) {
    const TxnAccess access{users, caller, store};
    return mvcc::walkTxn(txn, access);
}

base::Status checkRequest(const UserStore& users, const Caller& caller, const mvcc::Request& request,
                          const mvcc::Store& store) {
    if (!users.enabled()) return {};
    if (const auto* put = std::get_if<mvcc::PutOp>(&request)) return checkPut(users, caller, *put, store);
    if (const auto* range = std::get_if<mvcc::RangeOp>(&request))
        return users.checkKeys(caller, Access::read, range->range);
    if (const auto* erase = std::get_if<mvcc::DeleteOp>(&request)) return checkDelete(users, caller, *erase);
    if (const auto* txn = std::get_if<mvcc::TxnOp>(&request)) return checkTxn(users, caller, *txn, store);
    if (const auto* revoke = std::get_if<mvcc::LeaseRevokeOp>(&request))
        return checkLease(users, caller, Access::write, revoke->id, store);
    return {};  // who may ask for the others is decided where they are asked
}

base::Result<mvcc::Response> applyIfPermitted(const UserStore& users, const Caller& caller,
                                              const mvcc::Request& request, std::uint64_t index, std::uint64_t term,
                                              mvcc::Store& store) {
    const base::Status allowed = checkRequest(users, caller, request, store);
    if (allowed) return store.apply(index, term, request);
    store.setConsistent(index, term);
    return allowed.error();
}

}  // namespace raftarium::auth
