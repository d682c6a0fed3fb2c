// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Connects to one of several addresses, as Go's dialer does (RFC 8305, "happy eyeballs"): those of the first one's
// family in turn, and those of the other family beside them if these have failed, or not connected after 300 ms. The
// first connection wins. Unlike Go's, an address that is silent leaves time for those behind it.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/edge/socket_address.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::rpc {

class AddressRace {
public:
    // The connected socket, non-blocking, which is the receiver's; or the reason of each address.
    using Done = std::function<void(base::Result<int>)>;

    // On `thread` only. `saysAddresses`: each reason names the address that it is of.
    AddressRace(EdgeThread& thread, bool saysAddresses);
    ~AddressRace();
    // `done` runs once, perhaps before this returns, unless stop() is called before. It must not destroy this.
    void begin(std::vector<SocketAddress> addresses, base::Nanoseconds within, Done done);
    void stop();
    std::string faults() const;  // of the addresses that have failed so far

private:
    class Runner;
    void connected(int socket);
    void failed();

    EdgeThread& m_thread;
    const bool m_saysAddresses;
    base::Nanoseconds m_until = 0;
    std::vector<std::string> m_faults;
    std::unique_ptr<Runner> m_first, m_second;  // by family; the second one may have no address
    EdgeTimer m_headStart;                      // of the first one
    Done m_done;                                // null: it has run
};

}  // namespace raftarium::rpc
