// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Tells telemetry of linearizable reads of one key, which the raft loop does not see answered. Reads are many: above a
// few hundred a second the rest are counted. Edge thread.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/server/node/telemetry/telemetry_hub.h"

namespace raftarium::rpc {

class ReadReports {
public:
    static constexpr std::uint64_t kPerSecond = 300;

    explicit ReadReports(node::TelemetryHub& hub) : m_hub(hub) {}

    bool wanted() const { return m_hub.hasSubscriber(); }
    // Reports a read that was just served. The rate is limited in real time, and the event gets a stamp from `clock`.
    void served(telemetry::ReadServed read, const base::Clock& clock);

private:
    node::TelemetryHub& m_hub;
    base::Nanoseconds m_secondNs = 0;  // when the present second began
    std::uint64_t m_told = 0;          // in it
    std::uint64_t m_leftOut = 0;
};

}  // namespace raftarium::rpc
