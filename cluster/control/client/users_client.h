// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The users of a cluster, their roles, and what each role may read and write. Calls block, up to a deadline, and may be
// made from any thread. Errors have the server's text. While users are checked only root may change them, and everybody
// may ask about himself.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::client {

struct KeyPermission {
    enum class Access : std::uint8_t { read, write, readWrite };  // as in the API
    Access access = Access::read;
    std::string key, rangeEnd;  // as in the API: an empty end means this key alone, "\0" all keys from here on

    bool mayRead() const { return access == Access::read || access == Access::readWrite; }
    bool mayWrite() const { return access == Access::write || access == Access::readWrite; }
};
struct RoleInfo {
    Header header;
    std::vector<KeyPermission> permissions;
};
struct NameList {
    Header header;
    std::vector<std::string> names;
};
struct AuthStatus {
    Header header;
    bool enabled = false;
    std::uint64_t revision = 0;  // grows with each change of users, roles and permissions
};

class UsersClient {
public:
    static std::unique_ptr<UsersClient> create(const ClientOptions& options);
    virtual ~UsersClient() = default;

    // Users are checked from now on. Refused until the user root exists and has the role root; see enableWithRoot().
    virtual base::Result<Header> enable() = 0;
    virtual base::Result<Header> disable() = 0;
    virtual base::Result<AuthStatus> status() = 0;  // since etcd 3.5

    virtual base::Result<NameList> users() = 0;
    virtual base::Result<NameList> rolesOf(const std::string& user) = 0;
    // Without a password only a certificate with this common name makes somebody that user.
    virtual base::Result<Header> addUser(const std::string& user, const std::string& password, bool noPassword) = 0;
    virtual base::Result<Header> deleteUser(const std::string& user) = 0;
    virtual base::Result<Header> changePassword(const std::string& user, const std::string& password) = 0;
    virtual base::Result<Header> grantRole(const std::string& user, const std::string& role) = 0;
    virtual base::Result<Header> revokeRole(const std::string& user, const std::string& role) = 0;

    virtual base::Result<NameList> roles() = 0;
    virtual base::Result<RoleInfo> role(const std::string& role) = 0;
    virtual base::Result<Header> addRole(const std::string& role) = 0;
    virtual base::Result<Header> deleteRole(const std::string& role) = 0;
    virtual base::Result<Header> grantPermission(const std::string& role, const KeyPermission& permission) = 0;
    virtual base::Result<Header> revokePermission(const std::string& role, const std::string& key,
                                                  const std::string& rangeEnd) = 0;
};

// The cluster checks its users, and the call came from nobody.
bool wantsUser(const base::Error& error);

// Makes the role root and gives it to the user root if that is what enable() wants, as `etcdctl auth enable` does.
base::Result<Header> enableWithRoot(UsersClient& client);

}  // namespace raftarium::client
