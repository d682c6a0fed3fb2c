// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clients sends a schedule's reads and writes, each on its own thread, because most of them block until a later step.
#pragma once

#include "cluster/base/text.h"
#include "cluster/client/etcd_types.h"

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
    // Waits for the pending requests.
    ~Clients();

    void write(const std::string& node, client::ClientOptions options, const std::string& key, const std::string& value,
               std::size_t bytes);
    void read(const std::string& node, client::ClientOptions options, const std::string& key);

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

    const std::shared_ptr<Shared> m_shared = std::make_shared<Shared>();
    std::vector<std::thread> m_threads;
};

}  // namespace raftarium::laboratory
