// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function adds the results of compareStores() to a LiveFeed. The stores are compared on a thread of their own,
// for as long as the feed exists. Only a result that changes the findings becomes an event, so a healthy cluster has
// none.
#pragma once

#include "cluster/control/feed/live_feed.h"

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <stop_token>
#include <vector>

namespace raftarium::control {

// Hashing delays a member's writes, so a remote cluster is hashed only after request(). The monitor then reports the
// result even if it is no news, and ends with a HashGap event.
class HashRequest {
public:
    void request();
    bool take();  // returns true once for each request
    void waitFor(std::chrono::milliseconds time, const std::stop_token& stop);

private:
    std::mutex m_mutex;
    std::condition_variable_any m_wake;
    bool m_isPending = false;
};

// Returns the observer to give to the feed. `recording` may be null. `past` has the events that the observer got
// elsewhere, so that a finding among them can be withdrawn.
LiveFeed::Observer withStoreComparisons(LiveFeed::Observer observer, std::shared_ptr<Cluster> cluster,
                                        std::shared_ptr<Recording> recording = nullptr,
                                        const std::vector<observe::Event>& past = {},
                                        std::shared_ptr<HashRequest> hashRequest = std::make_shared<HashRequest>());

}  // namespace raftarium::control
