// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/client_reporter.h"

#include "cluster/common/base/clock.h"

#include <algorithm>

namespace raftarium::control {

using telemetry::ClientPhase;
using telemetry::ClientStatus;
using telemetry::ClientVerb;

ClientReporter::ClientReporter(std::shared_ptr<Cluster> cluster, ClientRoles roles)
    : m_cluster(std::move(cluster)),
      m_roles(roles),
      m_rewinds(m_cluster->clock()->rewinds()),
      m_thread([this](const std::stop_token& stop) { run(stop); }) {}

std::string ClientReporter::freeName(const ClientStatus& request) const {
    for (const char* name : kClientNames) {
        const auto found = m_clients.find(name);
        if (found == m_clients.end()) continue;
        const ClientStatus& client = found->second;
        if (m_roles == ClientRoles::fixed &&
            (client.verb != request.verb || client.operation.kind != request.operation.kind))
            continue;
        const bool inDoubt =
            client.verb == ClientVerb::write && client.isUnanswered() && client.operation != request.operation;
        if (client.phase != ClientPhase::waiting && client.verb != ClientVerb::watch && !inDoubt) return name;
    }
    for (const char* name : kClientNames)
        if (!m_clients.contains(name)) return name;
    return kClientNames.back();
}

bool ClientReporter::isOutdated() const { return m_cluster->clock()->rewinds() != m_rewinds; }

bool ClientReporter::needsOwnInstants() const { return m_cluster->clock()->isInLockstep() && !isOutdated(); }

ClientReporter::Ticket ClientReporter::begin(ClientStatus status) {
    status.sentNs = needsOwnInstants() ? m_cluster->stampClientEvent(true) : m_cluster->clock()->stamp();
    status.changedNs = status.sentNs;
    const std::lock_guard lock(m_mutex);
    if (status.name.empty()) status.name = freeName(status);
    m_clients[status.name] = status;
    enqueue(status);
    return {status.name, status.sentNs};
}

ClientReporter::Ticket ClientReporter::resume(const ClientStatus& status) {
    const std::lock_guard lock(m_mutex);
    m_clients[status.name] = status;
    m_clients[status.name].findings = {};
    return {status.name, status.sentNs};
}

void ClientReporter::update(const Ticket& ticket, const std::function<void(ClientStatus&)>& change) {
    const std::lock_guard lock(m_mutex);
    const auto found = m_clients.find(ticket.name);
    if (found == m_clients.end() || found->second.sentNs != ticket.sentNs) return;
    ClientStatus& status = found->second;
    const ClientStatus before = status;
    change(status);
    if (status == before) return;
    status.changedNs = m_cluster->clock()->stamp();
    // A watch on a busy key reports only its latest events.
    if (status.phase == before.phase && before.changedNs != before.sentNs) std::erase(m_queue, before);
    enqueue(status);
    if (status.phase == ClientPhase::gone) m_clients.erase(found);
}

void ClientReporter::remove(const Ticket& ticket) {
    update(ticket, [](ClientStatus& status) { status.phase = ClientPhase::gone; });
}

std::optional<ClientStatus> ClientReporter::find(const std::string& name) const {
    const std::lock_guard lock(m_mutex);
    const auto found = m_clients.find(name);
    return found == m_clients.end() ? std::nullopt : std::optional(found->second);
}

void ClientReporter::enqueue(const ClientStatus& status) {
    m_queue.push_back(status);
    m_queued.notify_one();
}

void ClientReporter::run(const std::stop_token& stop) {
    constexpr std::chrono::milliseconds kWatchReportInterval{25};
    std::unique_lock lock(m_mutex);
    while (m_queued.wait(lock, stop, [this] { return !m_queue.empty(); })) {
        std::vector<ClientStatus> batch = std::exchange(m_queue, {});
        lock.unlock();
        for (ClientStatus& status : batch) {
            // A response comes after everything that caused it. A waiting client keeps its stamp, because it may have
            // sent its next request already.
            if (status.phase != ClientPhase::waiting && needsOwnInstants())
                status.changedNs = m_cluster->stampClientEvent(false);
            if (!isOutdated())
                m_cluster->reportClient({status.changedNs, 0, 0, telemetry::Shared<ClientStatus>(status)});
        }
        if (batch.back().verb == ClientVerb::watch) std::this_thread::sleep_for(kWatchReportInterval);
        lock.lock();
    }
}

}  // namespace raftarium::control
