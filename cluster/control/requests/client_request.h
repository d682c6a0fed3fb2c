// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ClientRequest is a request that a client sends to one node. Lessons write it like this:
//
//     at n1 put x 5                          with --lease ID, attaches the key to a lease
//     at n1 put x 5 --client Bob             any request can name its client (named_clients.h)
//     at n1 get x as seen                    saves the value, or '' if the key does not exist; the options are
//                                            --serializable, --revision 7, --no-certificate and --wrong-key
//     at n1 del x          at n1 del d/*     deletes one key, or all keys with the prefix d/ in one revision
//     at n1 txn x=6 y=7 if x@12 as done      saves 1 if x has mod revision 12 (@0: does not exist), otherwise 0
//     at n1 fill data/ 300 1000              writes 300 keys of 1000 bytes each, several at a time
//     at n1 grant 60 as lease                grants a lease of 60 s and saves its ID
//     at n1 renew 1a2b                       renews this lease once
//     at n1 compact 7                        compacts at revision 7 without waiting for the rows to be removed
//     at n1 size as bytes                    saves the size of the backend; "used" saves the part that is in use
//     at n1 save all.db as bytes             takes a snapshot and saves its size; the optional file is kept in the
//                                            cluster's directory, where "restore all.db" finds it
//     at n1 watch d/* --from 3 as w          watches a key or prefix until "at n1 cancel w" or the end of the lesson
//     at n1 hold w         at n1 read w      makes the watch's client stop reading, and resume
//     at n1 await w 3 as events              waits for at least 3 events and saves their number
//     at n1 role student read notes/*        grants read, write or readwrite access, and creates the role if needed
//     at n1 user ada pen student             creates a user with a password and an optional role
//     at n1 auth on                          enables authentication; later requests need --user ada:pen
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/users_client.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::control {

namespace requests {

struct Keys {
    std::string key{};
    bool isPrefix = false;  // the key was written with a final '*', which has been removed

    std::pair<std::string, std::string> range() const;  // the key and the range end, as etcd's API expects them
};

struct Put {
    std::string key{}, value{};
    std::string leaseId{};  // in hex
};
struct Get {
    std::string key{};
    std::int64_t revision = 0;
    bool serializable = false, noCertificate = false;
    bool wrongKey = false;  // the client has its certificate, but another private key
};
struct Delete {
    Keys keys{};
};
struct Txn {
    std::vector<std::pair<std::string, std::string>> writes{};
    std::optional<std::pair<std::string, std::int64_t>> compare{};  // a key and its expected mod revision
};
struct Fill {
    std::string prefix{};
    std::int64_t count = 0, bytes = 0;
};
struct Grant {
    std::int64_t seconds = 0;
    std::int64_t lease = 0;  // the sender chooses the ID
};
struct Renew {
    std::string leaseId{};
};
struct Compact {
    std::int64_t revision = 0;
};
struct Size {
    bool inUse = false;
};
struct Save {
    std::string file{};
};
struct Watch {
    Keys keys{};
    std::int64_t revision = 0;
    std::string name{};  // if it is empty, the watch has its client's name, and ends with that client's next request
};
struct ControlWatch {
    enum class Command : std::uint8_t { hold, read, await, cancel };
    Command command = Command::cancel;
    std::string name{};
    std::int64_t count = 0;  // of the events to await
};
struct AddRole {
    std::string name{};
    client::KeyPermission::Access access = client::KeyPermission::Access::read;
    Keys keys{};
};
struct AddUser {
    std::string name{}, password{};
    std::string role{};  // may be empty
};
struct SetAuth {
    bool enable = false;
};

using Body = std::variant<Put, Get, Delete, Txn, Fill, Grant, Renew, Compact, Size, Save, Watch, ControlWatch, AddRole,
                          AddUser, SetAuth>;

}  // namespace requests

struct ClientRequest {
    std::string node{};
    requests::Body body = requests::Get{};
    std::string client{};              // the name on the stage; may be empty
    std::string asUser{}, password{};  // empty for an anonymous client
    bool useLogin = false;             // act as the user who is logged in to the app instead

    template <typename Kind>
    const Kind* as() const {
        return std::get_if<Kind>(&body);
    }
    template <typename Kind>
    Kind* as() {
        return std::get_if<Kind>(&body);
    }
    template <typename... Kinds>
    bool is() const {
        return (std::holds_alternative<Kinds>(body) || ...);
    }
};

// Parses the words between "at" and "as NAME". `hasResultName` says whether the line ended with "as NAME".
base::Result<ClientRequest> parseClientRequest(std::vector<std::string> words, bool hasResultName);

}  // namespace raftarium::control
