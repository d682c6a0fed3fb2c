// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a line of a lesson does. It is an action on the cluster, written as `raftariumctl cluster` takes it ("kill n2",
// "partition n1,n2 n3,n4,n5"), or a call of a client at one member, with whom it is seen there and nowhere else:
//
//     at n1 put x 5                          at n1 get x as seen           the value, or '' if there is none
//     at n1 get x --serializable as seen     at n1 get x --revision 7 as seen
//     at n1 get x --no-certificate as seen   as a client asks that has no certificate of its own
//     at n1 txn x=6 y=7 if x@12 as done      1 if x was last changed at revision 12 (@0: does not exist), else 0
//     at n1 fill data/ 300 1000              300 keys with 1000 bytes each, several at a time
//     at n1 grant 60 as lease                a lease of 60 s; its id
//     at n1 size as bytes                    of the store's file; "used" is what is in use of it
//     at n1 watch x --from 3 as w            a watch that goes on until the lesson ends. "watch d/*": all keys with d/
//     at n1 hold w         at n1 read w      its client reads nothing any more, and goes on
//     at n1 await w 3 as events              how many events it has got, once there are 3
//     at n1 cancel w                         ends the watch
//     at n1 del x          at n1 del d/*     deletes one key, or all keys with the prefix d/ in one revision
//     at n1 compact 7                        compacts at revision 7 without waiting for the rows to be removed
//     at n1 save as bytes                    a snapshot of the store, as etcdctl snapshot save reads it; its size
//     at n1 save all.db as bytes             the same, kept in the cluster's directory: "restore all.db" finds it
//     at n1 role student read notes/*        the role may read (write, readwrite) these keys; it is made if it is new
//     at n1 user ada pen student             a user with a password and, if one is named, a role
//     at n1 auth on                          users are checked from now on. Then calls need --user ada:pen
//
// Or it plays a schedule (resources/schedules) on the lesson's members, from its beginning or from where it stands:
//
//     play two-leaders 4                     up to its fourth step; "play two-leaders 0" only brings them to where it
//                                            begins, and without a number it is played to its end
//     play two-leaders 4 --with-rule         with the rule that the members lack otherwise
//     play two-leaders as light              the name of the light that is red by then, or ''
#pragma once

#include "cluster/client/users_client.h"
#include "cluster/control/action/action.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::lesson {

struct Call {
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
        cancel
    };
    Verb verb = Verb::get;
    std::string node;
    // Key, prefix or the watch's name. role: its name and a key or prefix; user: name and password; auth: "on" or
    // "off".
    std::string key, value;
    std::vector<std::pair<std::string, std::string>> writes;
    std::optional<std::pair<std::string, std::int64_t>> guard;  // key and revision
    std::int64_t number = 0, bytes = 0;                         // keys and their size; seconds of a lease; events
    std::int64_t revision = 0;
    std::int64_t lease = 0;  // grant: its id, which the one who asks chooses
    bool serializable = false, noCertificate = false;
    client::KeyPermission::Access access = client::KeyPermission::Access::read;  // role
    std::string role;                                                            // user; may be empty
    std::string asUser, password;                                                // who calls; empty: gives no name
    std::string as;  // the name that the result is remembered by
};

struct Play {
    std::string schedule;
    std::size_t steps = 0;
    bool withRule = false;
    std::string as;
};

using Doing = std::variant<control::Action, Call, Play>;

// Errc::invalidArgument says which word is wrong and how the line is written.
base::Result<Doing> parseDeed(std::string_view line);

}  // namespace raftarium::lesson
