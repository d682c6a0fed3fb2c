// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Hands events to a callback from one thread of its own, in order, so that the callback may call back into the cluster.
#pragma once

#include "cluster/observe/event.h"

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>
#include <variant>

namespace raftarium::control {

class EventDispatcher {
public:
    EventDispatcher();
    ~EventDispatcher() { finish(); }
    // Delivers what is still queued. No callback runs after that, whatever is posted.
    void finish();

    // Replaces the callback; the earlier one does not run any more when this returns (but for a call from it itself).
    void onEvent(std::function<void(observe::Event)> callback);
    void onEnded(std::function<void()> callback);
    void post(observe::Event event);
    void postEnded();
    void flush();  // waits until the items that have been posted so far are delivered

private:
    struct Ended {};
    using Item = std::variant<observe::Event, Ended>;

    void run();
    void push(Item item);
    void awaitCall(std::unique_lock<std::mutex>& lock);

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<Item> m_items;
    std::function<void(observe::Event)> m_onEvent;
    std::function<void()> m_onEnded;
    std::uint64_t m_posted = 0, m_delivered = 0;
    bool m_calling = false;
    bool m_stop = false;
    std::thread m_thread;
};

}  // namespace raftarium::control
