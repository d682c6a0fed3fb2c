// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BootstrapClient queries other members at their peer URLs before this member is running, using its own threads. Its
// functions block and may be called concurrently from any thread.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/tls/client_context.h"
#include "cluster/server/node/config/config.h"
#include "cluster/server/node/members/membership.h"
#include "cluster/server/rpc/edge/client_connections.h"
#include "cluster/server/rpc/edge/http_client.h"
#include "cluster/server/rpc/peers/peer_access.h"

#include <memory>
#include <string>

namespace raftarium::rpc {

class BootstrapClient {
public:
    // If `tls` is null, members with https URLs cannot be queried.
    BootstrapClient(const node::Config& config, std::shared_ptr<tls::ClientContext> tls);
    ~BootstrapClient();

    // If `wait` is set, retries until the timeout in case the member is still starting.
    base::Result<node::Membership> members(const std::string& url, bool wait, base::Nanoseconds within);
    base::Result<HttpAnswer> get(const std::string& url, const char* path, base::Nanoseconds within,
                                 const HttpHeaders& more = {}, const std::string& body = {});

private:
    base::Result<node::Membership> membersNow(const std::string& url, base::Nanoseconds within);

    const PeerAccess m_access;
    EdgeThread m_edge{"join"};
    Dialer m_dialer;
    ClientConnections m_connections;
};

}  // namespace raftarium::rpc
