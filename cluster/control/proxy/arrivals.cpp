// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/arrivals.h"

#include "cluster/server/node/telemetry/telemetry_values.h"
#include "cluster/server/rpc/notes/note.h"

namespace raftarium::proxy {
namespace {

constexpr std::size_t kMaxPendingArrivals = 16'384;  // beyond this, the oldest are never reported
constexpr base::Nanoseconds kPauseCheckInterval = 5 * base::kMillisecond;
constexpr base::Nanoseconds kResumeCheckInterval = 20 * base::kMillisecond;

}  // namespace

telemetry::Message describe(const raft::Message& message, const telemetry::MessageKey& key) {
    telemetry::Message description = node::valueOf(message, key);
    description.from = key.sender;
    return description;
}

Arrivals::Ticket Arrivals::expect(const raft::Message& message, const telemetry::Message& description) {
    if (m_pending.size() >= kMaxPendingArrivals) m_pending.erase(m_pending.begin());
    ++m_lastTicket;
    if (!m_stopped) m_pending.emplace(m_lastTicket, Arrival{rpc::withoutPayloads(message), description});
    return m_lastTicket;
}

void Arrivals::settle(Ticket ticket, bool accepted) {
    const auto found = m_pending.find(ticket);
    if (found == m_pending.end()) return;
    if (accepted) {
        found->second.accepted = true;
        return report(false);
    }
    m_events.publish(telemetry::MessageDropped{found->second.description, telemetry::DropReason::unreachable, true},
                     telemetry::Source::wire);
    m_pending.erase(found);
}

void Arrivals::report(bool all) {
    if (m_pending.empty()) return;
    if (!isRunning()) {
        if (!m_retry.pending()) m_retry.start(kResumeCheckInterval, [this] { report(false); });
        return;
    }
    for (auto it = m_pending.begin(); it != m_pending.end();) {
        if (!all && !it->second.accepted) {
            ++it;
            continue;
        }
        m_events.publish(telemetry::MessageReceived{it->second.description}, telemetry::Source::wire);
        m_observer.onReceived(it->second.message, it->second.description.key);
        it = m_pending.erase(it);
    }
}

// Only "running" is cached, because a stale "paused" would let a reply overtake its request.
bool Arrivals::isRunning() {
    if (m_edge.now() < m_runningUntilNs) return true;
    if (m_process.status() != ProcessStatus::running) return false;
    m_runningUntilNs = m_edge.now() + kPauseCheckInterval;
    return true;
}

void Arrivals::stop() {
    m_stopped = true;
    m_pending.clear();
    m_retry.stop();
}

}  // namespace raftarium::proxy
