// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/task_queue.h"

#include "cluster/server/rpc/call/handler_guard.h"

namespace raftarium::rpc {

bool TaskQueue::push(Task& task) {
    Task* newest = m_newest.load(std::memory_order_relaxed);
    do {
        task.m_next = newest;
    } while (!m_newest.compare_exchange_weak(newest, &task, std::memory_order_acq_rel, std::memory_order_relaxed));
    return newest == nullptr;
}

void TaskQueue::run() {
    if (empty()) return;
    Task* newestFirst = m_newest.exchange(nullptr, std::memory_order_acq_rel);
    Task* oldestFirst = nullptr;
    while (newestFirst != nullptr) {
        Task* next = newestFirst->m_next;
        newestFirst->m_next = oldestFirst;
        oldestFirst = newestFirst;
        newestFirst = next;
    }
    while (oldestFirst != nullptr) {
        Task* task = oldestFirst;
        oldestFirst = task->m_next;
        runGuarded([task] { task->run(); });
    }
}

}  // namespace raftarium::rpc
