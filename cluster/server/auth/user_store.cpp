// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/auth/user_store.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/mvcc/txn/api_error.h"

#include <utility>

namespace raftarium::auth {
namespace {

using mvcc::ApiError;
using mvcc::Bucket;
using mvcc::makeError;

constexpr std::string_view kEnabledRow = "authEnabled";
constexpr std::string_view kRevisionRow = "authRevision";
constexpr std::string_view kOn("\x01", 1);
constexpr std::string_view kOff("\x00", 1);

template <typename Map>
std::vector<std::string> namesIn(const Map& map) {
    std::vector<std::string> names;
    for (const auto& [name, value] : map) names.push_back(name);
    return names;
}

base::Error damagedRow(std::string_view bucket) {
    return {base::Errc::corruption,
            "bucket " + std::string(bucket) + ": cannot decode a row; restore the member from a snapshot or its peers"};
}

}  // namespace

base::Status UserStore::open() {
    m_accounts.clear();
    m_roles.clear();
    bool sound = true;
    m_backend.scan(Bucket::authRoles, {}, {}, [&](std::string_view name, std::string_view row) {
        auto role = decodeRole(row);
        if (role) m_roles.emplace(name, std::move(*role));
        return sound = role.has_value();
    });
    if (!sound) return damagedRow(mvcc::bucketName(Bucket::authRoles));
    m_backend.scan(Bucket::authUsers, {}, {}, [&](std::string_view name, std::string_view row) {
        auto user = decodeUser(row);
        if (user) m_accounts.emplace(name, Account{std::move(*user), {}, {}});
        return sound = user.has_value();
    });
    if (!sound) return damagedRow(mvcc::bucketName(Bucket::authUsers));
    for (auto& [name, account] : m_accounts) joinKeys(account);

    const auto revision = m_backend.get(Bucket::auth, kRevisionRow);
    if (revision && revision->size() != 8) return damagedRow(mvcc::bucketName(Bucket::auth));
    m_revision = revision ? base::readFixed64Be(revision->data()) : 0;
    const auto enabled = m_backend.get(Bucket::auth, kEnabledRow);
    m_enabled = enabled && *enabled == kOn;
    if (!m_enabled) m_tokens.clear();
    // A new store begins at 1, with a row that says so: members of etcd would count on from 0 without it.
    if (m_revision == 0) countOn();
    return {};
}

void UserStore::countOn() {
    std::string row;
    base::putFixed64Be(row, ++m_revision);
    m_backend.put(Bucket::auth, kRevisionRow, row);
}

void UserStore::setEnabled(bool on) {
    m_enabled = on;
    m_backend.put(Bucket::auth, kEnabledRow, on ? kOn : kOff);
    if (!on) m_tokens.clear();
}

const User* UserStore::user(std::string_view name) const {
    const auto found = m_accounts.find(name);
    return found == m_accounts.end() ? nullptr : &found->second.user;
}

const Role* UserStore::role(std::string_view name) const {
    const auto found = m_roles.find(name);
    return found == m_roles.end() ? nullptr : &found->second;
}

std::vector<std::string> UserStore::userNames() const { return namesIn(m_accounts); }
std::vector<std::string> UserStore::roleNames() const { return namesIn(m_roles); }

base::Status UserStore::checkAdmin(std::string_view name) const {
    if (!enabled()) return {};
    if (name.empty()) return makeError(ApiError::userEmpty);
    const User* asking = user(name);
    if (asking == nullptr) return makeError(ApiError::userNotFound);
    if (!asking->hasRole(kRoot)) return makeError(ApiError::permissionDenied);
    return {};
}

base::Status UserStore::checkKeys(const Caller& caller, Access access, const mvcc::KeyRange& range) const {
    if (!enabled()) return {};
    if (caller.revision == 0) return makeError(ApiError::userEmpty);
    if (caller.revision < m_revision) return makeError(ApiError::authOldRevision);
    const auto account = m_accounts.find(caller.user);
    if (account == m_accounts.end()) return makeError(ApiError::permissionDenied);
    if (account->second.user.hasRole(kRoot)) return {};
    const KeySpans& allowed = access == Access::read ? account->second.readable : account->second.writable;
    if (!allowed.cover(range)) return makeError(ApiError::permissionDenied);
    return {};
}

// --- Keys that a user may use ----------------------------------------------------------------------------------------

void UserStore::joinKeys(Account& account) const {
    account.readable = {};
    account.writable = {};
    for (const std::string& name : account.user.roles) {
        const Role* granted = role(name);
        if (granted == nullptr) continue;
        for (const Permission& permission : granted->permissions) {
            const bool both = permission.access == Access::readWrite;
            if (both || permission.access == Access::read) account.readable.add(permission.key, permission.end);
            if (both || permission.access == Access::write) account.writable.add(permission.key, permission.end);
        }
    }
    account.readable.join();
    account.writable.join();
}

void UserStore::joinKeysOfRole(std::string_view role) {
    for (auto& [name, account] : m_accounts) {
        if (account.user.hasRole(role)) joinKeys(account);
    }
}

void UserStore::save(Account& account) {
    joinKeys(account);
    m_backend.put(Bucket::authUsers, account.user.name, encode(account.user));
}

void UserStore::save(const Role& role) { m_backend.put(Bucket::authRoles, role.name, encode(role)); }

}  // namespace raftarium::auth
