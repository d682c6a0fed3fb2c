// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/work_thread.h"

#include "cluster/server/rpc/call/handler_guard.h"

#include <utility>

namespace raftarium::rpc {

void WorkThread::run(std::function<void()> work, std::function<void()> dropped, Failed failed) {
    {
        const std::lock_guard lock(m_mutex);
        if (!m_stopping) {
            // The thread starts first, so that nothing stays queued if starting it throws.
            if (!m_thread.joinable()) m_thread = std::thread([this] { loop(); });
            m_queue.push_back({std::move(work), std::move(dropped), std::move(failed)});
            m_changed.notify_one();
            return;
        }
    }
    if (dropped) dropped();
}

void WorkThread::stop() {
    std::thread thread;
    {
        const std::lock_guard lock(m_mutex);
        m_stopping = true;
        thread = std::move(m_thread);
        m_changed.notify_one();
    }
    if (thread.joinable()) thread.join();
    std::deque<Item> left;
    {
        const std::lock_guard lock(m_mutex);
        left.swap(m_queue);
    }
    for (const Item& item : left)
        if (item.dropped) item.dropped();
}

void WorkThread::loop() {
    std::unique_lock lock(m_mutex);
    while (true) {
        m_changed.wait(lock, [this] { return m_stopping || !m_queue.empty(); });
        if (m_stopping) return;
        const Item item = std::move(m_queue.front());
        m_queue.pop_front();
        lock.unlock();
        if (const CallStatus status = runGuarded(item.work); !status.ok()) {
            if (item.failed)
                runGuarded([&] { item.failed(status); });
            else if (item.dropped)
                runGuarded(item.dropped);
        }
        lock.lock();
    }
}

}  // namespace raftarium::rpc
