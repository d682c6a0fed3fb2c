// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/auth/users.h"

#include "cluster/common/base/protobuf_fields.h"

#include <algorithm>

namespace raftarium::auth {
namespace {

std::string encodePermission(const Permission& permission) {
    std::string out;
    // A number that is not known may be negative, which is written with all its 64 bits.
    base::putVarintUnlessZero(out, 1, static_cast<std::uint64_t>(static_cast<std::int32_t>(permission.access)));
    base::putBytesUnlessEmpty(out, 2, permission.key);
    base::putBytesUnlessEmpty(out, 3, permission.end);
    return out;
}

bool decodePermission(std::string_view bytes, Permission& out) {
    base::FieldReader fields(bytes);
    while (fields.next()) {
        if (fields.number() == 1) out.access = static_cast<Access>(fields.expectInteger());
        if (fields.number() == 2) out.key = fields.expectBytes();
        if (fields.number() == 3) out.end = fields.expectBytes();
    }
    return fields.ok();
}

bool decodeOptions(std::string_view bytes, User& out) {
    base::FieldReader fields(bytes);
    while (fields.next()) {
        if (fields.number() == 1) out.noPassword = fields.expectInteger() != 0;
    }
    return fields.ok();
}

}  // namespace

bool User::hasRole(std::string_view role) const { return std::binary_search(roles.begin(), roles.end(), role); }

std::string encode(const User& user) {
    std::string out;
    base::putBytesUnlessEmpty(out, 1, user.name);
    base::putBytesUnlessEmpty(out, 2, user.passwordHash);
    for (const std::string& role : user.roles) base::putBytesField(out, 3, role);
    std::string options;
    base::putVarintUnlessZero(options, 1, user.noPassword ? 1 : 0);
    base::putBytesField(out, 4, options);  // etcd always writes them
    return out;
}

std::string encode(const Role& role) {
    std::string out;
    base::putBytesUnlessEmpty(out, 1, role.name);
    for (const Permission& permission : role.permissions) base::putBytesField(out, 2, encodePermission(permission));
    return out;
}

std::optional<User> decodeUser(std::string_view bytes) {
    User user;
    base::FieldReader fields(bytes);
    while (fields.next()) {
        if (fields.number() == 1) user.name = fields.expectBytes();
        if (fields.number() == 2) user.passwordHash = fields.expectBytes();
        if (fields.number() == 3) user.roles.emplace_back(fields.expectBytes());
        if (fields.number() == 4 && !decodeOptions(fields.expectBytes(), user)) return std::nullopt;
    }
    if (!fields.ok()) return std::nullopt;
    std::sort(user.roles.begin(), user.roles.end());
    return user;
}

std::optional<Role> decodeRole(std::string_view bytes) {
    Role role;
    base::FieldReader fields(bytes);
    while (fields.next()) {
        if (fields.number() == 1) role.name = fields.expectBytes();
        if (fields.number() == 2 && !decodePermission(fields.expectBytes(), role.permissions.emplace_back()))
            return std::nullopt;
    }
    if (!fields.ok()) return std::nullopt;
    return role;
}

}  // namespace raftarium::auth
