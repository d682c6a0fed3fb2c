// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/security/user_command.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/client/etcd_client.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

using ActKind = UserCommand::Kind;
using Words = std::vector<std::string>;
const std::string kRoot = "root";

// `etcdctl VERB FLAGS ARGUMENTS`
struct Call {
    Words verb, flags, arguments;
};

// Adds the key range as KEY, KEY END, or KEY with a flag.
Call withKeys(Call call, const client::KeyPermission& keys) {
    const std::string open(1, '\0');
    const bool all = keys.key == open;
    call.arguments.push_back(all ? std::string() : keys.key);
    if (keys.rangeEnd == open)
        call.flags = {"--from-key"};
    else if (!keys.rangeEnd.empty() && keys.rangeEnd == client::prefixEnd(keys.key))
        call.flags = {"--prefix"};
    else if (!keys.rangeEnd.empty())
        call.arguments.push_back(keys.rangeEnd);
    return call;
}

const char* accessWord(client::KeyPermission::Access access) {
    using Access = client::KeyPermission::Access;
    return access == Access::read ? "read" : access == Access::write ? "write" : "readwrite";
}

std::vector<Call> callsOf(const UserCommand& act, bool rootExists) {
    switch (act.kind) {
        case ActKind::addUser:
            return {{{"user", "add"}, act.password.empty() ? Words{"--no-password"} : Words(), {act.user}}};
        case ActKind::deleteUser:
            return {{{"user", "delete"}, {}, {act.user}}};
        case ActKind::changePassword:
            return {{{"user", "passwd"}, {}, {act.user}}};
        case ActKind::grantRole:
            return {{{"user", "grant-role"}, {}, {act.user, act.role}}};
        case ActKind::revokeRole:
            return {{{"user", "revoke-role"}, {}, {act.user, act.role}}};
        case ActKind::addRole:
            return {{{"role", "add"}, {}, {act.role}}};
        case ActKind::deleteRole:
            return {{{"role", "delete"}, {}, {act.role}}};
        case ActKind::grantKeys:
            return {withKeys({{"role", "grant-permission"}, {}, {act.role, accessWord(act.keys.access)}}, act.keys)};
        case ActKind::revokeKeys:
            return {withKeys({{"role", "revoke-permission"}, {}, {act.role}}, act.keys)};
        case ActKind::enable:
            if (rootExists) return {{{"auth", "enable"}, {}, {}}};
            return {{{"user", "add"}, {}, {kRoot}}, {{"auth", "enable"}, {}, {}}};
        case ActKind::disable:
            return {{{"auth", "disable"}, {}, {}}};
    }
    return {};
}

std::string lineOf(const Call& call, const client::Servers& servers) {
    std::string line = control::etcdctlCall(servers);
    for (const Words& words : {call.verb, call.flags})
        for (const std::string& word : words) line += " " + word;
    const auto looksLikeFlag = [](const std::string& word) { return word.starts_with('-'); };
    if (std::any_of(call.arguments.begin(), call.arguments.end(), looksLikeFlag)) line += " --";
    for (const std::string& word : call.arguments) line += " " + control::shellWord(word);
    return line;
}

base::Status statusOf(const base::Result<client::Header>& done) { return done ? base::Status() : done.error(); }

base::Status enable(client::UsersClient& client, const std::string& password) {
    const auto users = client.users();
    if (!users) return users.error();
    if (std::find(users->names.begin(), users->names.end(), kRoot) == users->names.end())
        if (const auto added = client.addUser(kRoot, password, false); !added) return added.error();
    return statusOf(client::enableWithRoot(client));
}

}  // namespace

std::vector<std::string> commandLines(const UserCommand& act, const client::Servers& servers, bool rootExists) {
    std::vector<std::string> lines;
    for (const Call& call : callsOf(act, rootExists)) lines.push_back(lineOf(call, servers));
    return lines;
}

base::Status perform(client::UsersClient& client, const UserCommand& act) {
    switch (act.kind) {
        case ActKind::addUser:
            return statusOf(client.addUser(act.user, act.password, act.password.empty()));
        case ActKind::deleteUser:
            return statusOf(client.deleteUser(act.user));
        case ActKind::changePassword:
            return statusOf(client.changePassword(act.user, act.password));
        case ActKind::grantRole:
            return statusOf(client.grantRole(act.user, act.role));
        case ActKind::revokeRole:
            return statusOf(client.revokeRole(act.user, act.role));
        case ActKind::addRole:
            return statusOf(client.addRole(act.role));
        case ActKind::deleteRole:
            return statusOf(client.deleteRole(act.role));
        case ActKind::grantKeys:
            return statusOf(client.grantPermission(act.role, act.keys));
        case ActKind::revokeKeys:
            return statusOf(client.revokePermission(act.role, act.keys.key, act.keys.rangeEnd));
        case ActKind::enable:
            return enable(client, act.password);
        case ActKind::disable:
            return statusOf(client.disable());
    }
    return {};
}

}  // namespace raftarium::gui
