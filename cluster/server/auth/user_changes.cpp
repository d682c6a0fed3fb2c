// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Applying committed changes of users and roles. What is refused here is refused on every member.

#include "cluster/server/auth/password.h"
#include "cluster/server/auth/user_store.h"
#include "cluster/server/mvcc/txn/api_error.h"

#include <absl/strings/escaping.h>
#include <absl/strings/string_view.h>

#include <algorithm>
#include <type_traits>
#include <utility>

namespace raftarium::auth {
namespace {

using mvcc::ApiError;
using mvcc::Bucket;
using mvcc::makeError;

}  // namespace

base::Status UserStore::apply(const Request& request, const Caller& caller, const Entry& entry) {
    return std::visit(
        [&](const auto& change) -> base::Status {
            using T = std::decay_t<decltype(change)>;
            if constexpr (std::is_same_v<T, std::monostate>) {
                return {};
            } else if constexpr (std::is_same_v<T, Authenticate>) {
                return on(change, entry);
            } else {
                if (auto status = checkAdmin(caller.user); !status) return status;
                return on(change);
            }
        },
        request);
}

base::Status UserStore::on(const Enable&) {
    if (enabled()) return {};
    const User* root = user(kRoot);
    if (root == nullptr) return makeError(ApiError::rootUserNotExist);
    if (!root->hasRole(kRoot)) return makeError(ApiError::rootRoleNotExist);
    setEnabled(true);
    return {};
}

base::Status UserStore::on(const Disable&) {
    if (!enabled()) return {};
    setEnabled(false);
    countOn();
    return {};
}

// The member that was asked has checked the password, so that it is not in the log.
base::Status UserStore::on(const Authenticate& request, const Entry& entry) {
    if (!enabled()) return makeError(ApiError::authNotEnabled);
    const User* asking = user(request.user);
    if (asking == nullptr || asking->noPassword) return makeError(ApiError::authFailed);
    if (!request.letters.empty())
        m_tokens.add(tokenText(request.letters, entry.index), std::string(request.user), entry.now);
    return {};
}

// --- Users -----------------------------------------------------------------------------------------------------------

base::Result<std::string> UserStore::hashOf(std::string_view password, std::string_view encodedHash) const {
    if (!password.empty() && encodedHash.empty()) return hashPassword(std::string(password), m_options.bcryptCost);
    std::string hash;
    if (!absl::Base64Unescape(absl::string_view(encodedHash.data(), encodedHash.size()), &hash))
        return base::Error{base::Errc::invalidArgument, "the password hash is not valid base64"};
    return hash;
}

base::Status UserStore::on(const AddUser& request) {
    if (request.name.empty()) return makeError(ApiError::userEmpty);
    if (user(request.name) != nullptr) return makeError(ApiError::userAlreadyExists);
    std::string kept;
    if (!request.noPassword) {
        auto hash = hashOf(request.password, request.passwordHash);
        if (!hash) return hash.error();
        kept = std::move(*hash);
    }
    Account& account = m_accounts[std::string(request.name)];
    account.user = {std::string(request.name), std::move(kept), {}, request.noPassword};
    save(account);
    countOn();
    return {};
}

base::Status UserStore::on(const ChangePassword& request) {
    const auto account = m_accounts.find(request.name);
    if (account == m_accounts.end()) return makeError(ApiError::userNotFound);
    std::string kept;
    if (!account->second.user.noPassword) {
        auto hash = hashOf(request.password, request.passwordHash);
        if (!hash) return hash.error();
        kept = std::move(*hash);
    }
    account->second.user.passwordHash = std::move(kept);
    save(account->second);
    countOn();
    m_tokens.dropUser(request.name);
    return {};
}

base::Status UserStore::on(const DeleteUser& request) {
    if (enabled() && request.name == kRoot) return makeError(ApiError::invalidAuthMgmt);
    const auto account = m_accounts.find(request.name);
    if (account == m_accounts.end()) return makeError(ApiError::userNotFound);
    m_backend.remove(Bucket::authUsers, request.name);
    m_accounts.erase(account);
    countOn();
    m_tokens.dropUser(request.name);
    return {};
}

base::Status UserStore::on(const GrantRole& request) {
    const auto account = m_accounts.find(request.user);
    if (account == m_accounts.end()) return makeError(ApiError::userNotFound);
    if (request.role != kRoot && role(request.role) == nullptr) return makeError(ApiError::roleNotFound);
    std::vector<std::string>& roles = account->second.user.roles;
    const auto at = std::lower_bound(roles.begin(), roles.end(), request.role);
    if (at != roles.end() && *at == request.role) return {};
    roles.emplace(at, request.role);
    save(account->second);
    countOn();
    return {};
}

base::Status UserStore::on(const RevokeRole& request) {
    if (enabled() && request.user == kRoot && request.role == kRoot) return makeError(ApiError::invalidAuthMgmt);
    const auto account = m_accounts.find(request.user);
    if (account == m_accounts.end()) return makeError(ApiError::userNotFound);
    if (std::erase(account->second.user.roles, request.role) == 0) return makeError(ApiError::roleNotGranted);
    save(account->second);
    countOn();
    return {};
}

// --- Roles -----------------------------------------------------------------------------------------------------------

base::Status UserStore::on(const AddRole& request) {
    if (request.name.empty()) return makeError(ApiError::roleEmpty);
    if (role(request.name) != nullptr) return makeError(ApiError::roleAlreadyExists);
    Role added;
    added.name = request.name;
    save(added);
    m_roles.emplace(request.name, std::move(added));
    countOn();
    return {};
}

base::Status UserStore::on(const DeleteRole& request) {
    if (enabled() && request.name == kRoot) return makeError(ApiError::invalidAuthMgmt);
    const auto role = m_roles.find(request.name);
    if (role == m_roles.end()) return makeError(ApiError::roleNotFound);
    m_backend.remove(Bucket::authRoles, request.name);
    m_roles.erase(role);
    for (auto& [name, account] : m_accounts) {
        if (std::erase(account.user.roles, request.name) != 0) save(account);
    }
    countOn();
    return {};
}

base::Status UserStore::on(const GrantPermission& request) {
    if (!request.given) return makeError(ApiError::permissionNotGiven);
    if (request.key.empty() || !isRange(request.key, request.end)) return makeError(ApiError::invalidAuthMgmt);
    const auto role = m_roles.find(request.role);
    if (role == m_roles.end()) return makeError(ApiError::roleNotFound);
    std::vector<Permission>& permissions = role->second.permissions;
    // Only the first permission that begins at this key can be replaced: so it is in etcd, and members must agree.
    const auto first = std::lower_bound(permissions.begin(), permissions.end(), request.key,
                                        [](const Permission& each, std::string_view key) { return each.key < key; });
    if (first != permissions.end() && first->key == request.key && first->end == request.end) {
        first->access = request.access;
    } else {
        const auto behind =
            std::upper_bound(first, permissions.end(), request.key,
                             [](std::string_view key, const Permission& each) { return key < each.key; });
        permissions.insert(behind, {request.access, std::string(request.key), std::string(request.end)});
    }
    save(role->second);
    joinKeysOfRole(request.role);
    countOn();
    return {};
}

base::Status UserStore::on(const RevokePermission& request) {
    const auto role = m_roles.find(request.role);
    if (role == m_roles.end()) return makeError(ApiError::roleNotFound);
    const auto gone = std::erase_if(role->second.permissions, [&](const Permission& each) {
        return each.key == request.key && each.end == request.end;
    });
    if (gone == 0) return makeError(ApiError::permissionNotGranted);
    save(role->second);
    joinKeysOfRole(request.role);
    countOn();
    return {};
}

}  // namespace raftarium::auth
