// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which pings of a client are too many: the rules of grpc-go's server (http2_server.handlePing), on which etcd's
// clients rely.
#pragma once

#include "cluster/common/base/clock.h"

#include <utility>

namespace raftarium::rpc {

class PingStrikes {
public:
    // False: the connection must end. `allowedEvery`: the least time between two pings of a client with open calls.
    bool received(base::Nanoseconds now, bool callsAreOpen, base::Nanoseconds allowedEvery) {
        const base::Nanoseconds last = std::exchange(m_last, now);
        if (std::exchange(m_sentSince, false)) {
            m_strikes = 0;
            return true;
        }
        if (last + (callsAreOpen ? allowedEvery : kAllowedWithoutCalls) > now) ++m_strikes;
        return m_strikes <= kStrikesMax;
    }
    // The server has sent headers or data: the client may ask whether more will come.
    void sent() { m_sentSince = true; }

private:
    static constexpr int kStrikesMax = 2;
    static constexpr base::Nanoseconds kAllowedWithoutCalls = 7200 * base::kSecond;

    bool m_sentSince = false;
    int m_strikes = 0;
    base::Nanoseconds m_last = -(base::Nanoseconds{1} << 62);
};

}  // namespace raftarium::rpc
