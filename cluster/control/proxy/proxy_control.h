// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProxyControl serves raftarium.control.v1.Control for a proxied member. It offers link faults, held messages and
// leadership transfer. The other methods need the member's cooperation, so they fail with UNIMPLEMENTED.
#pragma once

#include "cluster/control/proxy/request_relay.h"
#include "cluster/server/rpc/call/method_table.h"
#include "cluster/server/rpc/call/work_thread.h"

#include <functional>

namespace raftarium::proxy {

class ProxyControl {
public:
    // All arguments must outlive it. The handlers run on the admin thread and post their work to the relays' thread.
    ProxyControl(const RelayContext& context, const RequestRelay& requests, EventPublisher& events)
        : m_context(context), m_requests(requests), m_events(events) {}

    void registerMethods(rpc::MethodTable& table);
    // Waits for a leadership transfer that is in progress.
    void stopTransfers() { m_transfers.stop(); }
    // Later calls fail instead of using the gate. Call this on the relays' thread.
    void rejectCalls() { m_stopped = true; }

private:
    void setLinkFaults(rpc::UnaryCall& call);
    void resolveHeld(rpc::UnaryCall& call);
    void transferLeadership(rpc::UnaryCall& call);
    // Runs `change`, if there is one, and responds with the resulting state.
    void apply(rpc::UnaryCall& call, std::function<base::Status(LinkGate&)> change = nullptr);

    const RelayContext& m_context;
    const RequestRelay& m_requests;
    EventPublisher& m_events;
    rpc::WorkThread m_transfers;
    bool m_stopped = false;
};

}  // namespace raftarium::proxy
