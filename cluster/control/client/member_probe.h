// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A MemberProbe polls whichever member responds at one URL. It sends a password or a token only on a connection whose
// server has shown that it belongs to the group's cluster. It never retries, so the caller decides when to try again.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/client_group.h"
#include "cluster/control/client/etcd_types.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::client {

struct MemberSample {
    Header header;
    std::optional<StatusResult> status;  // unset if the server does not allow this user to request its Status
};

// Calls block for a few seconds at most. Only cancel() may be called while another call is running.
class MemberProbe {
public:
    // Fails if the URL is malformed or the certificate files cannot be used. It does not connect yet.
    static base::Result<std::unique_ptr<MemberProbe>> create(const std::string& url, const Credentials& credentials,
                                                             std::shared_ptr<ClientGroup> group);
    virtual ~MemberProbe() = default;

    // Never logs in. The error is Errc::timeout if the server is silent, Errc::unimplemented if it lacks etcd's API,
    // and Errc::invalidArgument if it belongs to another cluster.
    virtual base::Result<MemberSample> identify() = 0;
    // Works like identify(), but logs in if the server requires a user for Status.
    virtual base::Result<MemberSample> poll() = 0;

    // The following calls fail unless the last identify() or poll() has succeeded on the current connection.
    // Returns this member's own list, so it needs no leader. The list of a gRPC proxy is empty.
    virtual base::Result<std::pair<Header, std::vector<MemberInfo>>> members() = 0;
    // Logs in if necessary, and fails unless the user may read both ends of readableRange().
    virtual base::Status checkKeyAccess() = 0;
    // Uses the group's token, if there is one. Each member expires a token that it has not seen for a while.
    virtual void keepTokenAlive() = 0;

    // Makes the running call and all later calls fail promptly.
    virtual void cancel() = 0;
};

// Returns the start and the end of the range of keys that these credentials are meant to read.
std::pair<std::string, std::string> readableRange(const Credentials& credentials);

}  // namespace raftarium::client
