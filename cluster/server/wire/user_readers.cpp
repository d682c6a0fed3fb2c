// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/wire/go_fields.h"
#include "cluster/server/wire/request_readers.h"

#include <initializer_list>

namespace raftarium::wire {
namespace {

// Fields of bytes that are numbered from 1 on.
bool readTexts(std::string_view request, std::initializer_list<std::string_view*> out) {
    GoFields fields(request);
    while (fields.next()) {
        const auto at = static_cast<std::size_t>(fields.number()) - 1;
        if (at < out.size()) **(out.begin() + at) = fields.bytes();
    }
    return fields.ok();
}

}  // namespace

bool isMessage(std::string_view request) { return readTexts(request, {}); }

bool read(std::string_view request, auth::Authenticate& out) {
    std::string_view password;  // no member logs it, but the request has the field
    return readTexts(request, {&out.user, &password, &out.letters});
}

bool read(std::string_view request, auth::AddUser& out) {
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) out.name = fields.bytes();
        if (fields.number() == 2) out.password = fields.bytes();
        if (fields.number() == 3) {
            GoFields options(fields.bytes());
            while (options.next()) {
                if (options.number() == 1) out.noPassword = options.flag();
            }
            if (!options.ok()) return false;
        }
        if (fields.number() == 4) out.passwordHash = fields.bytes();
    }
    return fields.ok();
}

bool read(std::string_view request, auth::ChangePassword& out) {
    return readTexts(request, {&out.name, &out.password, &out.passwordHash});
}

bool read(std::string_view request, auth::DeleteUser& out) { return readTexts(request, {&out.name}); }

bool read(std::string_view request, auth::GrantRole& out) { return readTexts(request, {&out.user, &out.role}); }

bool read(std::string_view request, auth::RevokeRole& out) { return readTexts(request, {&out.user, &out.role}); }

bool read(std::string_view request, auth::AddRole& out) { return readTexts(request, {&out.name}); }

bool read(std::string_view request, auth::DeleteRole& out) { return readTexts(request, {&out.name}); }

bool read(std::string_view request, auth::GrantPermission& out) {
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) out.role = fields.bytes();
        if (fields.number() != 2) continue;
        out.given = true;
        GoFields permission(fields.bytes());
        while (permission.next()) {
            if (permission.number() == 1) out.access = static_cast<auth::Access>(permission.choice());
            if (permission.number() == 2) out.key = permission.bytes();
            if (permission.number() == 3) out.end = permission.bytes();
        }
        if (!permission.ok()) return false;
    }
    return fields.ok();
}

bool read(std::string_view request, auth::RevokePermission& out) {
    return readTexts(request, {&out.role, &out.key, &out.end});
}

}  // namespace raftarium::wire
