// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WatchSet holds the watches of the named clients until they are canceled, and reports their events.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/requests/client_reporter.h"
#include "cluster/control/requests/request_sender.h"

#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace raftarium::control {

class WatchSet {
public:
    explicit WatchSet(ClientReporter& reporter) : m_reporter(reporter) {}
    ~WatchSet();

    // An existing watch with the same name is replaced.
    void create(const requests::Watch& request, client::ClientOptions options, const ClientReporter::Ticket& ticket);
    void cancel(const std::string& name);
    base::Result<ClientResponse> control(const requests::ControlWatch& request, std::int64_t timeoutMs);

private:
    struct Watch {
        ClientReporter::Ticket ticket;
        std::mutex mutex;
        std::condition_variable changed;
        std::int64_t events = 0;
        std::unique_ptr<client::EtcdClient> client;
        std::unique_ptr<client::WatchHandle> handle;
    };

    ClientReporter& m_reporter;
    std::mutex m_mutex;  // background commands use the set too
    std::map<std::string, std::shared_ptr<Watch>> m_watches;
};

}  // namespace raftarium::control
