// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Users, roles and permissions as values, and the rows in which the store keeps them: authpb.User and authpb.Role, as
// in etcd's buckets authUsers and authRoles.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::auth {

// The name of the first user, and of the role that may do everything.
inline constexpr std::string_view kRoot = "root";

// As authpb.Permission.Type. Other numbers, which etcd takes, too, allow nothing.
enum class Access : std::uint32_t { read, write, readWrite };

struct Permission {
    Access access = Access::read;
    std::string key;
    std::string end;  // as that of a range request: empty for the key alone, "\0" for all keys from it on
};

struct User {
    std::string name;
    std::string passwordHash;        // bcrypt's text; empty: no password fits
    std::vector<std::string> roles;  // sorted
    bool noPassword = false;         // is known by a certificate only

    bool hasRole(std::string_view role) const;
};

struct Role {
    std::string name;
    std::vector<Permission> permissions;  // by key
};

std::string encode(const User& user);
std::string encode(const Role& role);
// Nothing if the bytes are malformed.
std::optional<User> decodeUser(std::string_view bytes);
std::optional<Role> decodeRole(std::string_view bytes);

}  // namespace raftarium::auth
