// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyReadReports publishes a KeyRead event for each range request that a client makes, up to a limit per second. Reads
// above the limit are not reported. It may be used from any thread.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/call/call.h"

#include <mutex>

namespace raftarium::rpc {

class KeyReadReports {
public:
    static constexpr std::uint64_t kMaxPerSecond = 100;

    explicit KeyReadReports(node::Node& node) : m_node(node), m_hub(node.telemetry()) {}

    // Do not call this while holding the reader gate. Reads that the app makes for its panels are not reported, and
    // neither are reads that failed for a reason other than their revision.
    void report(const CallInfo& call, const mvcc::RangeOp& op, const base::Result<mvcc::RangeResult>& result) {
        if (m_hub.hasSubscriber() && !call.background) publish(op, result);
    }

private:
    void publish(const mvcc::RangeOp& op, const base::Result<mvcc::RangeResult>& result);
    bool admit(base::Nanoseconds now);

    const node::Node& m_node;
    node::TelemetryHub& m_hub;
    std::mutex m_mutex;
    base::Nanoseconds m_secondStartNs = 0;
    std::uint64_t m_readsInSecond = 0;
};

}  // namespace raftarium::rpc
