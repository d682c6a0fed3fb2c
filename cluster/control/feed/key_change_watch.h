// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A KeyChangeWatch keeps the most recent key changes of a remote cluster, which it gets from a single watch. If the
// cluster is too busy, it cancels the watch for a while instead of downloading every change.
#pragma once

#include "cluster/control/client/watch_budget.h"
#include "cluster/observe/event.h"

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace raftarium::control {

struct RecentKeyChanges {
    bool available = false;     // false until the watch is created, and while the cluster rejects it
    bool complete = false;      // the watch is running and covers all keys, so it will deliver every revision
    std::int64_t revision = 0;  // the watch has delivered all that it will deliver up to this revision
    std::deque<observe::KeyChanged> changes;  // ascending, with keys and values cut to previews
};

// All methods are thread-safe.
class KeyChangeWatch {
public:
    // Watches the keys with the credentials' prefix, and starts over if the credentials change.
    KeyChangeWatch(std::uint64_t clusterId, std::function<client::Credentials()> credentials);
    ~KeyChangeWatch();

    void setEndpoints(std::vector<std::string> urls);
    // The watch is blocked while `read` runs.
    void inspect(const std::function<void(const RecentKeyChanges&)>& read);

private:
    enum class State : std::uint8_t { creating, watching, overloaded, ended, rejected };

    void run();
    void watch(std::unique_lock<std::mutex>& lock, const client::ClientOptions& options, bool resume);
    bool isOutdated(const client::ClientOptions& options) const;
    void onUpdate(const client::WatchUpdate& update);

    const std::uint64_t m_clusterId;
    const std::function<client::Credentials()> m_credentials;
    std::mutex m_mutex;  // guards all of the following
    std::condition_variable m_changed;
    std::vector<std::string> m_endpoints;
    RecentKeyChanges m_recent;
    State m_state = State::creating;
    client::WatchBudget m_budget{2000, 4 << 20};
    bool m_watchesAllKeys = false, m_stop = false;
    std::thread m_thread;
};

}  // namespace raftarium::control
