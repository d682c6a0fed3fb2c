// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/open_clients.h"

#include <algorithm>
#include <utility>

namespace raftarium::control {

void OpenClients::add(const observe::Event& event) {
    using observe::ClientPhase;
    using observe::ClientVerb;
    // A request to a node that was down waits for the cluster clock before it connects again.
    if (const auto* const process = std::get_if<observe::ProcessChanged>(&event.kind);
        process != nullptr && process->state == observe::ProcessState::starting)
        std::erase_if(m_clients,
                      [&](const auto& client) { return client.second.isCounted && client.second.node == event.node; });
    const auto* const reported = std::get_if<observe::Shared<observe::ClientStatus>>(&event.kind);
    if (reported == nullptr) return;
    const observe::ClientStatus& status = **reported;
    if (const auto known = m_clients.find(status.name);
        known != m_clients.end() && known->second.sentNs > status.sentNs)
        return;  // a late response to its previous request
    const bool lasts = (status.verb == ClientVerb::watch || status.verb == ClientVerb::lock) &&
                       status.phase != ClientPhase::gone && status.phase != ClientPhase::rejected;
    if (status.phase == ClientPhase::waiting || lasts)
        m_clients[status.name] = {status.node, status.sentNs,
                                  status.verb == ClientVerb::read || status.verb == ClientVerb::write};
    else
        m_clients.erase(status.name);
}

bool OpenClients::isLateAt(observe::NodeId id, const EventMarker& marker, observe::TimeNs sentNs) const {
    const auto node = marker.nodes.find(id);
    const auto waiting = std::ranges::count_if(m_clients, [&](const auto& client) {
        return client.second.isCounted && client.second.node == id && client.second.sentNs <= sentNs;
    });
    return node != marker.nodes.end() && node->second.isRunning && std::cmp_greater(waiting, node->second.openCalls);
}

bool OpenClients::isAnyLate(const EventMarker& marker, observe::TimeNs sentNs) const {
    return std::ranges::any_of(marker.nodes, [&](const auto& node) { return isLateAt(node.first, marker, sentNs); });
}

void OpenClients::giveUpOnLate(const EventMarker& marker, observe::TimeNs sentNs) {
    const OpenClients before = *this;
    std::erase_if(m_clients, [&](const auto& client) { return before.isLateAt(client.second.node, marker, sentNs); });
}

bool OpenClients::hasUncounted() const {
    return std::ranges::any_of(m_clients,
                               [](const auto& client) { return !client.second.isCounted || client.second.node == 0; });
}

}  // namespace raftarium::control
