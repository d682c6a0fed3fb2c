// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/members/member_status_poller.h"

#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/on_pool.h"

#include <utility>

namespace raftarium::gui {

MemberStatusPoller::Statuses MemberStatusPoller::read(StatusReader& clients,
                                                      const std::vector<Roster::Endpoint>& members) {
    Statuses statuses;
    for (const Roster::Endpoint& member : members) {
        if (member.address.isEmpty()) continue;
        const auto status = clients.read(member);
        if (status)
            statuses[member.name] = {QString::fromStdString(status->version), status->dbSize, status->raftIndex};
    }
    return statuses;
}

void MemberStatusPoller::clear() {
    m_statuses.clear();
    m_clients = std::make_shared<StatusReader>();
    m_sincePoll.invalidate();
}

void MemberStatusPoller::poll(const Roster& roster, const observe::ClusterState& live) {
    const int intervalMs = isRemoteCluster(roster) ? kRemoteIntervalMs : kIntervalMs;
    if (m_polling || (m_sincePoll.isValid() && m_sincePoll.elapsed() < intervalMs)) return;
    m_polling = true;
    m_sincePoll.start();
    onPool(
        this, [clients = m_clients, members = endpointsToPoll(roster, live)] { return read(*clients, members); },
        [this](Statuses statuses) {
            m_polling = false;
            if (statuses == m_statuses) return;
            m_statuses = std::move(statuses);
            emit changed();
        });
}

const MemberStatusPoller::Status* MemberStatusPoller::of(const QString& member) const {
    const auto found = m_statuses.find(member);
    return found == m_statuses.end() ? nullptr : &found->second;
}

}  // namespace raftarium::gui
