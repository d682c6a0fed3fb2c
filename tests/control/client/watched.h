// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Watched collects what a client's watch delivers, and lets a test wait for it.
#pragma once

#include "cluster/control/client/etcd_client.h"

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace raftarium::test {

struct Watched {
    std::mutex mutex;
    std::condition_variable changed;
    std::vector<client::WatchUpdate> updates;
    std::vector<client::WatchEvent> events;
    std::optional<base::Error> end;

    std::function<void(client::WatchUpdate)> onUpdate() {
        return [this](client::WatchUpdate update) {
            const std::lock_guard lock(mutex);
            events.insert(events.end(), update.events.begin(), update.events.end());
            updates.push_back(std::move(update));
            changed.notify_all();
        };
    }
    std::function<void(base::Error)> onEnd() {
        return [this](base::Error error) {
            const std::lock_guard lock(mutex);
            end = std::move(error);
            changed.notify_all();
        };
    }
    template <typename Condition>
    bool wait(Condition condition, std::chrono::milliseconds atMost = std::chrono::seconds(60)) {
        std::unique_lock lock(mutex);
        return changed.wait_for(lock, atMost, condition);
    }
};

}  // namespace raftarium::test
