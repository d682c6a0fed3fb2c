// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Hears everything that the members of a cluster and their supervisor tell, and waits for it.
#pragma once

#include "cluster/control/feed/live_feed.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace raftarium::laboratory {

class Subscriber {
public:
    using Events = std::vector<observe::Event>;

    Subscriber(std::shared_ptr<control::Cluster> cluster, std::chrono::milliseconds patience);

    // Until the condition holds, which is asked anew with each event, and a few times a second for what no event tells.
    // It sees the events that nobody has taken yet. Errc::timeout (with `what`) after the patience, Errc::aborted after
    // cancel().
    base::Status await(const std::string& what, const std::function<bool(const Events&)>& condition);
    // The number of the last event that this member has told.
    std::uint64_t heardOf(observe::NodeId member) const;
    // Everything since the last time, in the order of time.
    Events take();

    void cancel();

private:
    void hear(Events events);

    const std::chrono::milliseconds m_patience;
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    Events m_events;
    std::map<observe::NodeId, std::uint64_t> m_heard;
    bool m_cancelled = false;
    std::unique_ptr<control::LiveFeed> m_feed;  // last: it calls hear()
};

}  // namespace raftarium::laboratory
