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

#include "cluster/base/result.h"
#include "cluster/client/users_client.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::control {

struct ClientRequest {
    enum class Verb : std::uint8_t {
        put,
        get,
        txn,
        fill,
        grant,
        size,
        used,
        watch,
        hold,
        read,
        await,
        save,
        role,
        user,
        auth,
        del,
        compact,
        cancel,
        renew
    };
    Verb verb = Verb::get;
    std::string node;
    std::string client;      // the name on the stage; may be empty
    std::string leaseId;     // put and renew: in hex
    std::string name;        // of the watch, role, user or snapshot file
    std::string key, value;  // for `user`, the value is the new password
    bool prefix = false;     // the key was written with a final '*', which has been removed
    std::vector<std::pair<std::string, std::string>> writes;      // txn
    std::optional<std::pair<std::string, std::int64_t>> compare;  // txn: a key and its expected mod revision
    std::int64_t number = 0;                                      // of keys (fill), seconds (grant) or events (await)
    std::int64_t bytes = 0;                                       // fill
    std::int64_t revision = 0;
    std::int64_t lease = 0;  // grant: the ID, which the executor chooses
    bool serializable = false, noCertificate = false;
    bool wrongKey = false;  // the client has its certificate, but another private key
    bool enable = false;    // auth
    client::KeyPermission::Access access = client::KeyPermission::Access::read;  // role
    std::string role;                                                            // user; may be empty
    std::string asUser, password;                                                // empty for an anonymous client
    bool useLogin = false;  // act as the user who is logged in to the app instead

    // Returns the key and the range end in the form that etcd's API expects.
    std::pair<std::string, std::string> keyRange() const;
};

// Parses the words between "at" and "as NAME". `hasResultName` says whether the line ended with "as NAME".
base::Result<ClientRequest> parseClientRequest(std::vector<std::string> words, bool hasResultName);

}  // namespace raftarium::control
