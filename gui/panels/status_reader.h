// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StatusReader requests the Status of single members for the panels, and keeps the connections. A member that denies
// access is not asked again until the credentials change. Use it on one thread at a time.
#pragma once

#include "cluster/control/client/denial.h"
#include "cluster/control/client/etcd_client.h"
#include "gui/session/models/node_knowledge.h"

#include <map>

namespace raftarium::gui {

class StatusReader {
public:
    base::Result<client::StatusResult> read(const Roster::Endpoint& member) {
        Connection& connection = m_connections[member.address];
        if (!connection.client || connection.credentials != member.credentials) {
            client::ClientOptions options;
            options.endpoints = {member.address.toStdString()};
            options.credentials = member.credentials;
            options.dialTimeoutMs = options.requestTimeoutMs = 1000;
            connection = {client::EtcdClient::create(options), member.credentials, {}};
        }
        if (!connection.access) return connection.access.error();
        auto status = connection.client->status();
        if (!status && client::isDenial(status.error())) connection.access = status.error();
        return status;
    }

private:
    struct Connection {
        std::unique_ptr<client::EtcdClient> client;
        client::Credentials credentials;
        base::Status access;
    };
    std::map<QString, Connection> m_connections;  // by address
};

}  // namespace raftarium::gui
