// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Subscriber collects all events from a cluster's members and supervisor, and waits for conditions on them.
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

    Subscriber(std::shared_ptr<control::Cluster> cluster, std::chrono::milliseconds timeout);

    // Waits until the condition is true. It is evaluated on each event and also periodically, and receives the events
    // that have not been taken yet. Fails with Errc::timeout (naming `what`) after the timeout, or with Errc::aborted
    // after cancel().
    base::Status await(const std::string& what, const std::function<bool(const Events&)>& condition);
    // Returns the sequence number of the last event received from this member.
    std::uint64_t lastSequenceOf(observe::NodeId member) const;
    // Returns all events since the last call, in time order.
    Events take();

    void cancel();

private:
    void receive(Events events);

    const std::chrono::milliseconds m_timeout;
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    Events m_events;
    std::map<observe::NodeId, std::uint64_t> m_lastSequence;
    bool m_cancelled = false;
    std::unique_ptr<control::LiveFeed> m_feed;  // declared last, because it calls receive()
};

}  // namespace raftarium::laboratory
