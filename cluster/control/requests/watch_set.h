// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WatchSet holds the watches that a lesson has created, by name, until they are canceled or the lesson ends.
#pragma once

#include "cluster/client/etcd_client.h"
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
    // Handles "watch". An existing watch with this name is replaced.
    void create(const std::string& name, const ClientRequest& request, client::ClientOptions options);
    // Handles "hold", "read", "await" and "cancel".
    base::Result<ClientResponse> control(const ClientRequest& request, std::int64_t timeoutMs);

private:
    struct Watch {
        std::mutex mutex;
        std::condition_variable changed;
        std::int64_t events = 0;
        std::unique_ptr<client::EtcdClient> client;
        std::unique_ptr<client::WatchHandle> handle;
    };

    std::mutex m_mutex;  // background commands use the set too
    std::map<std::string, std::shared_ptr<Watch>> m_watches;
};

}  // namespace raftarium::control
