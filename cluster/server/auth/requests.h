// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Changes of users and roles, as committed entries ask for them. A request points into the entry's bytes.
#pragma once

#include "cluster/server/auth/users.h"

#include <cstdint>
#include <string_view>
#include <variant>

namespace raftarium::auth {

// Who asks, and how new the users and roles were by which his request was let through. No revision: nobody was named.
struct Caller {
    std::string_view user = {};
    std::uint64_t revision = 0;
};

struct Enable {};
struct Disable {};
// The password was right: a token is given out (tokens.h).
struct Authenticate {
    std::string_view user = {};
    std::string_view letters = {};  // empty where tokens are signed ones, which no member has to know
};
// etcd 3.4 logs the password itself, later versions its hash in base64.
struct AddUser {
    std::string_view name = {};
    std::string_view password = {};
    std::string_view passwordHash = {};
    bool noPassword = false;
};
struct ChangePassword {
    std::string_view name = {};
    std::string_view password = {};
    std::string_view passwordHash = {};
};
struct DeleteUser {
    std::string_view name = {};
};
struct GrantRole {
    std::string_view user = {};
    std::string_view role = {};
};
struct RevokeRole {
    std::string_view user = {};
    std::string_view role = {};
};
struct AddRole {
    std::string_view name = {};
};
struct DeleteRole {
    std::string_view name = {};
};
struct GrantPermission {
    std::string_view role = {};
    bool given = false;  // else the request has none
    Access access = Access::read;
    std::string_view key = {};
    std::string_view end = {};
};
struct RevokePermission {
    std::string_view role = {};
    std::string_view key = {};
    std::string_view end = {};
};

// monostate: a question (etcd sends these, too, through the log); it changes nothing.
using Request = std::variant<std::monostate, Enable, Disable, Authenticate, AddUser, ChangePassword, DeleteUser,
                             GrantRole, RevokeRole, AddRole, DeleteRole, GrantPermission, RevokePermission>;

}  // namespace raftarium::auth
