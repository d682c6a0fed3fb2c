// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Sockets that listen, for one address of the client port. Edge thread only, but for open().
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/base/url.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/edge/listen_sockets.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::rpc {

class Listener final {
public:
    // `accepted` gets the socket (non-blocking) and the address of each client.
    using Accepted = std::function<void(int socket, std::string address)>;

    // As listenOn(); a unix socket takes the place of one that an earlier process left. Any thread, before begin(). The
    // error has no flag and no URL.
    static base::Result<std::unique_ptr<Listener>> open(const base::Url& url, const ListenOptions& options,
                                                        const std::vector<SocketAddress>& own = {});
    ~Listener();
    const std::vector<SocketAddress>& addresses() const { return m_addresses; }

    void begin(EdgeThread& edge, Accepted accepted);
    void end();  // accepts no more

private:
    class Socket;
    Listener();

    std::vector<std::unique_ptr<Socket>> m_sockets;
    std::vector<SocketAddress> m_addresses;
    std::string m_unixPath;
};

}  // namespace raftarium::rpc
