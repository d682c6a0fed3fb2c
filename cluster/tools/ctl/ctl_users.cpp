// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl auth enable|disable|status and user add|delete|get|list|passwd|grant-role|revoke-role, as etcdctl has
// them.
#include "cluster/tools/ctl/ctl_users.h"

#include "cluster/common/base/text.h"
#include "cluster/tools/ctl/ctl_password.h"

#include <utility>

namespace raftarium::tools {

base::Status changeUsers(const Commands& commands, const std::string& done, const UsersChange& change) {
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    if (const auto possible = formatter->usersChanged({}, done); !possible) return possible.error();
    auto client = commands.users();
    if (!client) return client.error();
    const auto changed = change(**client);
    if (!changed) return changed.error();
    return print(formatter->usersChanged(*changed, done));
}

base::Status showUsers(const Commands& commands, const UsersQuestion& ask) {
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    auto client = commands.users();
    if (!client) return client.error();
    return print(ask(**client, *formatter));
}

namespace {

// The same in every format, as etcdctl says it.
base::Status switchAuth(const Commands& commands, const char* done, const UsersChange& change) {
    auto client = commands.users();
    if (!client) return client.error();
    const auto changed = change(**client);
    if (!changed) return changed.error();
    return print(std::string(done));
}

void addUserRoleCommand(Commands& commands, CLI::App* user, const char* name, const char* text, const char* needs,
                        const char* between,
                        base::Result<client::Header> (client::UsersClient::*change)(const std::string&,
                                                                                    const std::string&)) {
    auto* command = user->add_subcommand(name, text);
    auto who = std::make_shared<std::string>(), role = std::make_shared<std::string>();
    commands.needs(command, needs);
    command->add_option("user", *who, "Name of the user")->required();
    command->add_option("role", *role, "Name of the role")->required();
    commands.onRun(command, [&commands, who, role, between, change] {
        return changeUsers(commands, "Role " + *role + between + *who,
                           [&](client::UsersClient& client) { return (client.*change)(*who, *role); });
    });
}

void addUserDeleteCommand(Commands& commands, CLI::App* user) {
    auto* command = user->add_subcommand("delete", RAFTARIUM_TEXT("Commands", "Deletes a user").source);
    auto who = std::make_shared<std::string>();
    commands.needs(command, "user delete command requires user name as its argument");
    command->add_option("user", *who, "Name of the user")->required();
    commands.onRun(command, [&commands, who] {
        return changeUsers(commands, "User " + *who + " deleted",
                           [&](client::UsersClient& client) { return client.deleteUser(*who); });
    });
}

struct NewUser {
    std::string argument, password;
    bool interactive = true, noPassword = false;
};

base::Result<UserArgument> userToAdd(const NewUser& wanted) {
    if (wanted.noPassword) return UserArgument{wanted.argument, ""};
    if (!wanted.password.empty()) return UserArgument{wanted.argument, wanted.password};
    UserArgument user = parseUser(wanted.argument);
    if (user.password && user.name.empty()) return usage("empty user name is not allowed");
    if (user.password) return user;
    if (!wanted.interactive) {
        user.password = readPassword();
        return user;
    }
    auto asked = askNewPassword(user.name);
    if (!asked) return asked.error();
    user.password = std::move(*asked);
    return user;
}

void addNewUserCommand(Commands& commands, CLI::App* user) {
    auto* add = user->add_subcommand("add", RAFTARIUM_TEXT("Commands", "Adds a new user").source);
    auto wanted = std::make_shared<NewUser>();
    commands.needs(add, "user add command requires user name as its argument");
    add->add_option("user", wanted->argument, "User name, optionally with a password (NAME:PASSWORD)")->required();
    add->add_flag(
        "--interactive", wanted->interactive,
        "Prompt for the password; use --interactive=false to read the password from standard input (default: true)");
    add->add_option("--new-user-password", wanted->password, "Password for the new user");
    add->add_flag(
        "--no-password", wanted->noPassword,
        "Create a user who has no password and is authenticated by the Common Name (CN) in a client certificate");
    commands.onRun(add, [&commands, wanted]() -> base::Status {
        if (const auto format = commands.format(); !format) return format.error();
        const auto added = userToAdd(*wanted);
        if (!added) return added.error();
        return changeUsers(commands, "User " + added->name + " created", [&](client::UsersClient& client) {
            return client.addUser(added->name, *added->password, wanted->noPassword);
        });
    });
}

void addUserPasswordCommand(Commands& commands, CLI::App* user) {
    auto* command = user->add_subcommand("passwd", RAFTARIUM_TEXT("Commands", "Changes a user's password").source);
    auto who = std::make_shared<std::string>();
    auto interactive = std::make_shared<bool>(true);
    commands.needs(command, "user passwd command requires user name as its argument");
    command->add_option("user", *who, "Name of the user")->required();
    command->add_flag(
        "--interactive", *interactive,
        "Prompt for the password; use --interactive=false to read the password from standard input (default: true)");
    commands.onRun(command, [&commands, who, interactive]() -> base::Status {
        if (const auto format = commands.format(); !format) return format.error();
        const auto password = *interactive ? askNewPassword(*who) : base::Result<std::string>(readPassword());
        if (!password) return password.error();
        return changeUsers(commands, "Password updated",
                           [&](client::UsersClient& client) { return client.changePassword(*who, *password); });
    });
}

// With --detail etcdctl begins in plain words, whatever the format of the roles is.
base::Status showDetail(const Commands& commands, const std::string& user) {
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    auto client = commands.users();
    if (!client) return client.error();
    const auto roles = (*client)->rolesOf(user);
    if (!roles) return roles.error();
    if (auto said = print("User: " + user + "\n"); !said) return said;
    for (const std::string& name : roles->names) {
        if (auto said = print(std::string("\n")); !said) return said;
        const auto role = (*client)->role(name);
        if (!role) return role.error();
        if (auto said = print(formatter->role(name, *role)); !said) return said;
    }
    return {};
}

void addUserGetCommand(Commands& commands, CLI::App* user) {
    auto* command = user->add_subcommand("get", RAFTARIUM_TEXT("Commands", "Shows a user's details").source);
    auto who = std::make_shared<std::string>();
    auto detail = std::make_shared<bool>(false);
    commands.needs(command, "user get command requires user name as its argument");
    command->add_option("user", *who, "Name of the user")->required();
    command->add_flag("--detail", *detail,
                      RAFTARIUM_TEXT("Commands", "Show the permissions of the user's roles").source);
    commands.onRun(command, [&commands, who, detail] {
        if (*detail) return showDetail(commands, *who);
        return showUsers(commands, [&](client::UsersClient& client, const Formatter& formatter) -> Formatter::Text {
            const auto roles = client.rolesOf(*who);
            if (!roles) return roles.error();
            return formatter.userRoles(*who, *roles);
        });
    });
}

}  // namespace

void addAuthCommands(Commands& commands) {
    auto* auth =
        commands.app().add_subcommand("auth", RAFTARIUM_TEXT("Commands", "Enables or disables authentication").source);
    auth->require_subcommand(1);
    auto* enable = auth->add_subcommand("enable", RAFTARIUM_TEXT("Commands", "Enables authentication").source);
    commands.needs(enable, "auth enable command does not accept any arguments");
    commands.onRun(enable,
                   [&commands] { return switchAuth(commands, "Authentication Enabled\n", client::enableWithRoot); });
    auto* disable = auth->add_subcommand("disable", RAFTARIUM_TEXT("Commands", "Disables authentication").source);
    commands.needs(disable, "auth disable command does not accept any arguments");
    commands.onRun(disable, [&commands] {
        return switchAuth(commands, "Authentication Disabled\n",
                          [](client::UsersClient& client) { return client.disable(); });
    });
    auto* status =
        auth->add_subcommand("status", RAFTARIUM_TEXT("Commands", "Shows whether authentication is enabled").source);
    commands.needs(status, "auth status command does not accept any arguments");
    commands.onRun(status, [&commands] {
        return showUsers(commands, [](client::UsersClient& client, const Formatter& formatter) -> Formatter::Text {
            const auto now = client.status();
            if (!now) return now.error();
            return formatter.authStatus(*now);
        });
    });
}

void addUserCommands(Commands& commands) {
    auto* user =
        commands.app().add_subcommand("user", RAFTARIUM_TEXT("Commands", "Manages users and their roles").source);
    user->require_subcommand(1);
    addNewUserCommand(commands, user);
    addUserDeleteCommand(commands, user);
    addUserGetCommand(commands, user);
    auto* list = user->add_subcommand("list", RAFTARIUM_TEXT("Commands", "Lists all users").source);
    commands.needs(list, "user list command requires no arguments");
    commands.onRun(list, [&commands] {
        return showUsers(commands, [](client::UsersClient& client, const Formatter& formatter) -> Formatter::Text {
            const auto users = client.users();
            if (!users) return users.error();
            return formatter.users(*users);
        });
    });
    addUserPasswordCommand(commands, user);
    addUserRoleCommand(commands, user, "grant-role", RAFTARIUM_TEXT("Commands", "Grants a role to a user").source,
                       "user grant command requires user name and role name as its argument", " is granted to user ",
                       &client::UsersClient::grantRole);
    addUserRoleCommand(commands, user, "revoke-role", RAFTARIUM_TEXT("Commands", "Revokes a role from a user").source,
                       "user revoke-role requires user name and role name as its argument", " is revoked from user ",
                       &client::UsersClient::revokeRole);
}

}  // namespace raftarium::tools
