// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyWatch keeps a watch on all keys of one node. It gives the watch up while the node is busy, because each change
// costs the node time, and it tries again after the node refuses or cancels the watch.
#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/watch_budget.h"
#include "cluster/control/evidence/core/inputs.h"

#include <chrono>
#include <functional>
#include <memory>
#include <mutex>

namespace raftarium::evidence {

class KeyWatch {
public:
    static constexpr std::size_t kChangesPerSecondMax = 1000;

    // The callbacks run on other threads, one at a time.
    struct Listener {
        std::function<void(WatchStart)> onStarted;
        std::function<void(std::vector<client::WatchEvent>)> onChanges;
        std::function<void(WatchStop)> onStopped;
    };

    KeyWatch(client::EtcdClient& client, Listener listener) : m_client(client), m_listener(std::move(listener)) {}

    // Starts or ends the watch as needed. Call this regularly, from one thread, with the node's latest Status.
    void maintain(const client::StatusResult& status);

private:
    using Clock = std::chrono::steady_clock;

    void start();
    void onUpdate(client::WatchUpdate update);
    void onEnd(const base::Error& error);
    void stop(const WatchStop& reason, Clock::duration pause);

    client::EtcdClient& m_client;
    const Listener m_listener;
    std::int64_t m_polledRevision = 0;
    int m_countTimeouts = 0;  // in a row

    std::mutex m_mutex;  // guards the following, except m_watch
    bool m_running = false;
    std::optional<WatchStart> m_starting;  // set until the watch is created and the history has arrived
    std::int64_t m_compactRevision = 0;
    bool m_readsHistory = true, m_awaitsHistory = false;
    Clock::time_point m_retryAt;
    client::WatchBudget m_budget{kChangesPerSecondMax, 16 << 20};

    std::unique_ptr<client::WatchHandle> m_watch;  // last, so that its thread ends first
};

}  // namespace raftarium::evidence
