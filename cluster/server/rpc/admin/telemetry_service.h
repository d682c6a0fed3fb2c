// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftarium.telemetry.v1.Telemetry: the full state, then the events of the hub in batches. A subscriber that does not
// read keeps one batch waiting and then loses events in the hub's ring; the node does not notice. How many events there
// are to read is decided in node/telemetry/telemetry_rates.h.
#pragma once

#include "cluster/server/node/telemetry/telemetry_rates.h"
#include "cluster/server/rpc/admin/telemetry_source.h"
#include "cluster/server/rpc/call/method_table.h"

#include <set>

namespace raftarium::rpc {

class TelemetryStream;

class TelemetryService {
public:
    explicit TelemetryService(TelemetrySource& source);
    void registerMethods(MethodTable& table);
    // Ends the streams after a last batch. Edge thread.
    void finishAll();
    void flush();  // sends the events that are waiting for their batch; edge thread
    bool hasStreams() const { return !m_streams.empty(); }  // edge thread

private:
    friend class TelemetryStream;
    TelemetrySource& m_source;
    std::set<TelemetryStream*> m_streams;
    bool m_stopping = false;
    node::TelemetryRates m_rates;
};

}  // namespace raftarium::rpc
