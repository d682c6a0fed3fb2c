// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/turns/turn_clients.h"

#include "cluster/control/client/receipt.h"
#include "cluster/control/supervisor/local_cluster.h"
#include "cluster/control/why_not.h"

#include <algorithm>
#include <chrono>

namespace raftarium::control {
namespace turn_clients {
namespace {

constexpr std::int64_t kRequestTimeoutMs = 24 * 3'600'000;  // of cluster time, which no game reaches
constexpr std::chrono::seconds kResponseTimeout{30};
constexpr std::chrono::milliseconds kNodePollInterval{2};  // a node does not announce that it has a request

bool isOpenWatch(const telemetry::ClientStatus& status) {
    return status.verb == telemetry::ClientVerb::watch && status.error.empty();
}

}  // namespace
}  // namespace turn_clients

TurnClients::TurnClients(std::shared_ptr<LocalCluster> cluster) : m_cluster(std::move(cluster)), m_named(m_cluster) {}

void TurnClients::noteEvent(const observe::Event& event) {
    const auto* const status = std::get_if<telemetry::Shared<telemetry::ClientStatus>>(&event.kind);
    if (status == nullptr) return;
    const std::lock_guard lock(m_mutex);
    // Another program may report clients of its own.
    const auto client = m_clients.find((*status)->name);
    if (client == m_clients.end() || (*status)->phase == telemetry::ClientPhase::gone) return;
    client->second.status = **status;
    m_reported.notify_all();
}

telemetry::ClientStatus TurnClients::statusOf(const std::string& client) const {
    const std::lock_guard lock(m_mutex);
    return m_clients.at(client).status;
}

std::vector<TurnClient> TurnClients::clients() const {
    const std::lock_guard lock(m_mutex);
    std::vector<TurnClient> all;
    all.reserve(m_clients.size());
    for (const auto& [name, client] : m_clients) all.push_back(client);
    return all;
}

void TurnClients::dismissAll() {
    for (const TurnClient& client : clients()) m_named.remove(client.request.client);
}

base::Result<std::uint64_t> TurnClients::openCallsAt(observe::NodeId node) const {
    const auto states = m_cluster->nodeCalls().states();
    if (!states) return states.error();
    const auto found = states->find(node);
    return found == states->end() ? std::uint64_t{0} : found->second.callsWaiting;
}

base::Status TurnClients::await(const std::function<base::Result<bool>()>& isDone) {
    const auto deadline = std::chrono::steady_clock::now() + turn_clients::kResponseTimeout;
    while (std::chrono::steady_clock::now() < deadline) {
        const base::Result<bool> done = isDone();
        if (!done) return done.error();
        if (*done) return {};
        std::unique_lock lock(m_mutex);
        m_reported.wait_for(lock, turn_clients::kNodePollInterval);
    }
    return base::sayError(base::Errc::timeout,
                          {RAFTARIUM_TEXT("Control", "a client has not heard from its node for 30 seconds"), {}});
}

base::Status TurnClients::send(const ClientRequest& request) {
    const std::vector<NodeEntry> nodes = m_cluster->nodeCalls().listening();
    const auto node = std::ranges::find(nodes, request.node, [](const NodeEntry& one) { return one.spec.name; });
    if (node == nodes.end()) return notServing(request.node, observe::ProcessState::stopped);
    const auto before = openCallsAt(node->spec.id);
    if (!before) return before.error();
    {
        const std::lock_guard lock(m_mutex);
        m_clients[request.client] = {{}, request};
    }
    m_threads.emplace_back([this, request](const std::stop_token& stop) {
        (void)m_named.send(request, turn_clients::kRequestTimeoutMs, stop);  // the client reports the outcome
    });
    return await([&]() -> base::Result<bool> {
        const telemetry::ClientStatus status = statusOf(request.client);
        if (status.sentNs == 0) return false;
        if (status.phase != telemetry::ClientPhase::waiting) return true;
        const auto now = openCallsAt(node->spec.id);
        if (!now) return now.error();
        return *now > *before;
    });
}

base::Status TurnClients::resume(const std::vector<TurnClient>& clients) {
    for (TurnClient client : clients) {
        // A watch that counts as waiting reports when it is established again.
        const bool watches = turn_clients::isOpenWatch(client.status);
        if (watches) client.status.phase = telemetry::ClientPhase::waiting;
        {
            const std::lock_guard lock(m_mutex);
            m_clients[client.status.name] = client;
        }
        // A watch continues after its last event, which only its status knows.
        auto continuation = m_named.resume(client.status, turn_clients::kRequestTimeoutMs,
                                           watches ? std::nullopt : std::optional(client.request));
        if (!continuation) continue;
        const client::Receipt receipt = client::Receipt::awaited();
        m_threads.emplace_back([receipt, continuation = std::move(continuation)](const std::stop_token& stop) {
            const client::Receipt::Scope scope(receipt);
            continuation(stop);
        });
        const base::Status resumed = await([&]() -> base::Result<bool> {
            return (!watches && !receipt.isAwaited()) ||
                   statusOf(client.status.name).phase != telemetry::ClientPhase::waiting;
        });
        if (!resumed) return resumed;
    }
    return {};
}

base::Status TurnClients::awaitResponses() {
    return await([this]() -> base::Result<bool> {
        std::map<observe::NodeId, std::uint64_t> waiting;
        for (const TurnClient& client : clients())
            if (client.status.phase == telemetry::ClientPhase::waiting) ++waiting[client.status.node];
        for (const auto& [node, count] : waiting) {
            const auto open = openCallsAt(node);
            if (!open) return open.error();
            if (count > *open) return false;
        }
        return true;
    });
}

base::Status TurnClients::awaitEndOfWatch(const std::string& client) {
    return await([&]() -> base::Result<bool> { return !turn_clients::isOpenWatch(statusOf(client)); });
}

}  // namespace raftarium::control
