// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Users, roles, and whether they are checked: etcd's authentication, in the buckets auth, authUsers and authRoles of
// the same backend that has the keys. Like the store it has one writer, the raft loop, and no locks; other threads may
// call the const members under the node's reader gate. The rules are those of etcd 3.5.33 (server/auth/store.go).
//
// Each change counts the revision on. A request carries the revision by which it was let through; if users or roles
// have changed before it is applied, it is refused on every member alike.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/server/auth/key_spans.h"
#include "cluster/server/auth/requests.h"
#include "cluster/server/auth/tokens.h"
#include "cluster/server/auth/users.h"
#include "cluster/server/mvcc/backend/backend.h"

#include <atomic>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::auth {

struct UserStoreOptions {
    base::Nanoseconds tokenTimeToLive = 300 * base::kSecond;
    int bcryptCost = 10;  // for passwords that etcd 3.4 logged; others come as hashes
};

class UserStore {
public:
    UserStore(mvcc::Backend& backend, const UserStoreOptions& options)
        : m_backend(backend), m_options(options), m_tokens(options.tokenTimeToLive) {}

    // Reads all from the backend. Errc::corruption names the bucket. Also called after a snapshot replaced its content.
    base::Status open();

    // --- Writer thread -----------------------------------------------------------------------------------------------
    struct Entry {
        std::uint64_t index = 0;
        base::Nanoseconds now = 0;  // monotonic
    };
    // The error is etcd's for the client; the request then had no effect.
    base::Status apply(const Request& request, const Caller& caller, const Entry& entry);

    // --- Readers -----------------------------------------------------------------------------------------------------
    bool enabled() const { return m_enabled.load(std::memory_order_relaxed); }  // any thread, without the gate
    std::uint64_t revision() const { return m_revision; }
    const User* user(std::string_view name) const;  // null: there is none
    const Role* role(std::string_view name) const;
    std::vector<std::string> userNames() const;
    std::vector<std::string> roleNames() const;
    const std::string* userOfToken(std::string_view token, base::Nanoseconds now) const {
        return m_tokens.userOf(token, now);
    }
    // For what the member itself asks for, as the revocation of a lease that is over.
    Caller asRoot() const { return enabled() ? Caller{kRoot, m_revision} : Caller(); }

    // Everybody may do everything while users are not checked.
    base::Status checkAdmin(std::string_view user) const;
    base::Status checkKeys(const Caller& caller, Access access, const mvcc::KeyRange& range) const;

private:
    struct Account {
        User user;
        KeySpans readable;
        KeySpans writable;
    };
    base::Status on(const Enable& request);
    base::Status on(const Disable& request);
    base::Status on(const Authenticate& request, const Entry& entry);
    base::Status on(const AddUser& request);
    base::Status on(const ChangePassword& request);
    base::Status on(const DeleteUser& request);
    base::Status on(const GrantRole& request);
    base::Status on(const RevokeRole& request);
    base::Status on(const AddRole& request);
    base::Status on(const DeleteRole& request);
    base::Status on(const GrantPermission& request);
    base::Status on(const RevokePermission& request);
    void setEnabled(bool on);

    base::Result<std::string> hashOf(std::string_view password, std::string_view encodedHash) const;
    void joinKeys(Account& account) const;
    void save(Account& account);
    void save(const Role& role);
    void joinKeysOfRole(std::string_view role);
    void countOn();

    mvcc::Backend& m_backend;
    UserStoreOptions m_options;
    std::atomic<bool> m_enabled{false};
    std::uint64_t m_revision = 0;
    std::map<std::string, Account, std::less<>> m_accounts;
    std::map<std::string, Role, std::less<>> m_roles;
    Tokens m_tokens;
};

}  // namespace raftarium::auth
