// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/admin/admin_port.h"

#include "cluster/common/base/version.h"

#include <utility>

namespace raftarium::rpc {

AdminPort::AdminPort(const ApiContext& context, EdgeServer::Log log)
    : m_node(context.node()), m_control(context), m_storeCalls(context), m_server(*this, std::move(log)) {
    m_control.registerMethods(m_server.methods());
    m_storeCalls.registerMethods(m_server.methods());
}

AdminPort::~AdminPort() = default;

base::Status AdminPort::start(const std::string& path) { return m_server.start(path); }

bool AdminPort::end(base::Nanoseconds within) {
    m_storeCalls.stop();
    return m_server.end(within);
}

bool AdminPort::requestState(std::function<void(telemetry::Event)> done) {
    return m_node.post([done = std::move(done)](node::RaftLoop& raft) {
        telemetry::Event event = raft.fullState();
        telemetry::FullState state = *std::get<telemetry::Shared<telemetry::FullState>>(event.kind);
        state.version = base::raftariumVersion();
        event.kind = std::move(state);
        done(std::move(event));
    });
}

}  // namespace raftarium::rpc
