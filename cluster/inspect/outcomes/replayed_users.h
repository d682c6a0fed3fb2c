// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ReplayedUsers applies a log's changes to users and roles. Some changes that our node rejects take effect on etcd:
// those from any client under an alarm (quirk::kAnyoneChangesUsers), and a permission for an empty range before 3.4.25
// and 3.5.8. Each raises the auth revision, so the next request that names a user shows whether etcd accepted them.
#pragma once

#include "cluster/server/auth/user_store.h"
#include "cluster/server/raft/types.h"
#include "cluster/server/wire/requests.h"

namespace raftarium::inspect {

class ReplayedUsers {
public:
    explicit ReplayedUsers(mvcc::Backend& backend) : m_backend(backend), m_users(backend, {}) {}

    base::Status open() { return m_users.open(); }
    const auth::UserStore& store() const { return m_users; }
    base::Status apply(const auth::Request& change, const auth::Caller& caller, raft::Index index = 0) {
        return m_users.apply(change, caller, {index, 0});
    }

    // Takes a change that apply() has rejected. Returns true if etcd may have accepted it, and then keeps it for
    // settle(). With `isUnchecked`, etcd may not have checked who sent it.
    bool defer(const raft::Entry& entry, const wire::DecodedRequest& request, bool isUnchecked);
    // Applies or drops the deferred changes, if the caller's auth revision tells which. Call it before each request.
    base::Status settle(const auth::Caller& caller);
    // Returns true if etcd may have judged this caller by other users and roles than those of store().
    bool mayDifferFor(const auth::Caller& caller) const;

private:
    mvcc::Backend& m_backend;
    auth::UserStore m_users;
    std::vector<std::string> m_deferred;   // the data of the entries
    std::uint64_t m_emptyPermissions = 0;  // deferred grants and revocations, which change only the auth revision
    bool m_mayBeDisabled = false;
};

}  // namespace raftarium::inspect
