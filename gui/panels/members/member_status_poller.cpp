// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/members/member_status_poller.h"

#include "gui/models/on_pool.h"

#include <utility>

namespace raftarium::gui {

namespace {
constexpr std::int64_t kStatusTimeoutMs = 1000;
}  // namespace

MemberStatusPoller::Statuses MemberStatusPoller::read(Clients& clients, const std::vector<Roster::Endpoint>& members) {
    Statuses statuses;
    for (const Roster::Endpoint& member : members) {
        if (member.address.isEmpty()) continue;
        auto& client = clients[member.address];
        if (!client) {
            client::ClientOptions options;
            options.endpoints = {member.address.toStdString()};
            options.credentials = member.credentials;
            options.dialTimeoutMs = options.requestTimeoutMs = kStatusTimeoutMs;
            client = client::EtcdClient::create(options);
        }
        if (const auto status = client->status())
            statuses[member.name] = {QString::fromStdString(status->version), status->dbSize, status->raftIndex};
    }
    return statuses;
}

void MemberStatusPoller::poll(const std::vector<Roster::Endpoint>& members) {
    if (m_polling || (m_sincePoll.isValid() && m_sincePoll.elapsed() < kIntervalMs)) return;
    m_polling = true;
    m_sincePoll.start();
    onPool(
        this, [clients = m_clients, members] { return read(*clients, members); },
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
