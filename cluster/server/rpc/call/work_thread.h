// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A thread for calls that block or take long (hashing, defragmentation), so that other calls do not wait for them. It
// starts with the first piece of work.
#pragma once

#include "cluster/server/rpc/call/call_status.h"

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace raftarium::rpc {

class WorkThread {
public:
    ~WorkThread() { stop(); }
    // `dropped` runs instead of `work` if the thread is stopped before; on the thread that calls stop() or run().
    // If `work` throws, `failed` runs on this thread, or `dropped` if there is no `failed`.
    using Failed = std::function<void(const CallStatus&)>;
    void run(std::function<void()> work, std::function<void()> dropped = nullptr, Failed failed = nullptr);
    // Waits for the work that has begun; other work is dropped.
    void stop();

private:
    struct Item {
        std::function<void()> work;
        std::function<void()> dropped;
        Failed failed;
    };
    void loop();

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<Item> m_queue;
    std::thread m_thread;
    bool m_stopping = false;
};

}  // namespace raftarium::rpc
