// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The calling side of TLS between members: it makes the client's end of a connection from the settings of the member's
// peer port, whose certificate it shows. All functions may be called on any thread.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/tls/server_context.h"
#include "cluster/common/tls/settings.h"

#include <memory>
#include <mutex>
#include <string>

namespace raftarium::tls {

class ClientContext {
public:
    using Log = ServerContext::Log;

    // With a certificate (or one made by itself, in `selfSignedDirectory`), and those who may have issued the servers':
    // trustedCaFile, or whom this machine trusts. Servers are not checked if the certificate was made here, as in etcd:
    // nobody knows theirs either. Errors name the flag, the file and the reason.
    static base::Result<std::shared_ptr<ClientContext>> create(const Settings& settings,
                                                               const std::string& selfSignedDirectory, Log log = {});
    ~ClientContext();

    // The client's end of a connection over `socket`, which it does not own; SSL_connect() is for the caller, and fails
    // if the server's certificate is not for `host`, a name or an IP address. As with ServerContext::accept(), files
    // that have changed are read again first.
    base::Result<SslPtr> connect(int socket, const std::string& host);

private:
    struct State;
    explicit ClientContext(std::unique_ptr<State> state);

    std::mutex m_mutex;
    std::unique_ptr<State> m_state;  // guarded by m_mutex
};

}  // namespace raftarium::tls
