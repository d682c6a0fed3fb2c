// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The RequestRelay passes on the peer requests that have a short body and a short response. POST /raft (etcd's
// pipeline) carries one Raft message, which is subject to all link faults. Any other request passes unchanged, unless
// its headers name a sender whose link is cut. Edge thread only.
#pragma once

#include "cluster/control/proxy/relay_context.h"
#include "cluster/server/rpc/edge/http_client.h"

#include <memory>
#include <vector>

namespace raftarium::proxy {

class RequestRelay {
public:
    // `context` must outlive the relay, and the relay must outlive the edge thread's last task.
    explicit RequestRelay(const RelayContext& context);

    void addRoutes(rpc::HttpRoutes& routes);
    bool idle() const { return m_pipeline.open() == 0; }  // no message is in flight to the member

private:
    struct Post;
    void relayMessage(const rpc::HttpExchangePtr& exchange);
    void deliver(Post& post, const telemetry::MessageKey& key);
    void relayOther(const rpc::HttpExchangePtr& exchange);
    rpc::HttpClient* idleClient();

    const RelayContext& m_context;
    rpc::HttpClient m_pipeline;  // a single connection keeps the messages in order
    std::size_t m_pipelineBytes = 0;
    // Each of the other requests has its own client, so that a slow one delays no other.
    std::vector<std::unique_ptr<rpc::HttpClient>> m_clients;
};

}  // namespace raftarium::proxy
