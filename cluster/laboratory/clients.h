// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clients sends a schedule's reads and writes, each on its own thread, because most of them block until a later step.
#pragma once

#include "cluster/base/text.h"
#include "cluster/control/requests/named_clients.h"

#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace raftarium::laboratory {

class Clients {
public:
    Clients(const std::shared_ptr<control::Cluster>& cluster, std::int64_t timeoutMs)
        : m_named(cluster), m_timeoutMs(timeoutMs) {}
    // Waits for the pending requests.
    ~Clients();

    void write(const std::string& node, const std::string& key, const std::string& value, std::size_t bytes);
    void read(const std::string& node, const std::string& key);

    // Takes the clients off the stage. Their pending requests continue.
    void hide();
    // Returns the number of pending requests to this member.
    std::size_t waiting(const std::string& node) const;
    // Returns the responses since the last call, as sentences.
    std::vector<base::Text> takeAnswers();

private:
    struct Shared {
        std::mutex mutex;
        std::map<std::string, std::size_t> waiting;
        std::vector<base::Text> answers;
    };
    template <typename Call>
    void begin(const std::string& node, Call call);

    control::NamedClients m_named;
    const std::int64_t m_timeoutMs;
    const std::shared_ptr<Shared> m_shared = std::make_shared<Shared>();
    std::vector<std::thread> m_threads;
};

}  // namespace raftarium::laboratory
