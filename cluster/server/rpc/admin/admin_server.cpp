// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/admin/admin_server.h"

#include "cluster/server/rpc/admin/admin_socket.h"

#include <chrono>
#include <thread>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr base::Nanoseconds kLastBatches = 100 * base::kMillisecond;

}  // namespace

AdminServer::AdminServer(TelemetrySource& source, EdgeServer::Log log)
    : m_telemetry(source), m_server(m_edge, &m_methods, nullptr, EdgeLimits(), Http1Options(), std::move(log)) {
    m_telemetry.registerMethods(m_methods);
    // A response follows the events that happened before its call, so the caller can then kill the node and lose none.
    m_methods.setRunner([this](UnaryCall& call) {
        m_telemetry.flush();
        call.info().method->handle(call);
    });
}

base::Status AdminServer::start(const std::string& path) {
    if (base::Status ready = prepareAdminSocket(path); !ready) return ready;
    EdgePort port;
    port.flag = "--admin-socket";
    port.url = path;
    port.address.scheme = "unix";
    port.address.host = path;
    if (base::Status opened = m_server.open(port, ListenOptions()); !opened) return opened;
    m_edge.start();
    m_started = true;
    m_server.begin();
    return {};
}

bool AdminServer::end(base::Nanoseconds within, base::Nanoseconds subscriberGrace) {
    if (!m_started) return true;
    m_edge.runAndWait([this] { m_telemetry.finishAll(); });
    const base::Nanoseconds deadline = base::SystemClock().monotonicNow() + subscriberGrace;
    for (bool streaming = true; streaming && base::SystemClock().monotonicNow() < deadline;) {
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
        m_edge.runAndWait([&] { streaming = m_telemetry.hasStreams(); });
    }
    m_server.drain(kLastBatches);
    if (!m_server.end(within)) return false;
    m_edge.stop();
    m_started = false;
    return true;
}

}  // namespace raftarium::rpc
