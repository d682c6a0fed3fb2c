// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The AdminPort serves a node's telemetry and control on its admin socket, which only the node's owner can open.
#pragma once

#include "cluster/server/rpc/admin/admin_server.h"
#include "cluster/server/rpc/admin/control_service.h"
#include "cluster/server/rpc/admin/store_calls.h"

#include <functional>
#include <string>

namespace raftarium::rpc {

class AdminPort final : TelemetrySource {
public:
    AdminPort(const ApiContext& context, EdgeServer::Log log);
    ~AdminPort() override;

    // See AdminServer. Call end() after the node has stopped.
    base::Status start(const std::string& path);
    [[nodiscard]] bool end(base::Nanoseconds within);

private:
    node::TelemetryHub& hub() override { return m_node.telemetry(); }
    std::uint64_t incarnation() const override { return m_node.status().incarnation; }
    bool requestState(std::function<void(telemetry::Event)> done) override;

    node::Node& m_node;
    ControlService m_control;
    StoreCalls m_storeCalls;
    AdminServer m_server;
};

}  // namespace raftarium::rpc
