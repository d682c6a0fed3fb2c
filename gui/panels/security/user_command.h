// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// UserCommand describes a change to users, roles or permissions. It can be performed through etcd's API or printed as
// etcdctl commands.
#pragma once

#include "cluster/control/client/users_client.h"

#include <string>
#include <vector>

namespace raftarium::gui {

struct UserCommand {
    enum class Kind : std::uint8_t {
        addUser,  // a user without a password can sign in only with a certificate
        deleteUser,
        changePassword,
        grantRole,
        revokeRole,
        addRole,
        deleteRole,
        grantKeys,
        revokeKeys,
        enable,  // also sets up the root role, and the root user with this password if it is missing
        disable
    };
    Kind kind = Kind::addUser;
    std::string user, password, role;
    client::KeyPermission keys;
};

// Returns one command per request, such as `etcdctl user add ada`. Passwords are omitted because etcdctl prompts for
// them. If `rootExists` is true, enabling authentication adds no user.
std::vector<std::string> commandLines(const UserCommand& act, const client::Servers& servers, bool rootExists);

// Blocks, and returns the server's error on failure.
base::Status perform(client::UsersClient& client, const UserCommand& act);

}  // namespace raftarium::gui
