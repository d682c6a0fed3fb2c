// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Work that other threads hand to a thread which polls.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <utility>

namespace raftarium::rpc {

// It is a list node itself, so that posting allocates nothing, and may be posted only once at a time.
class Task {
public:
    virtual ~Task() = default;
    virtual void run() = 0;

private:
    friend class TaskQueue;
    Task* m_next = nullptr;
};

// A task that is made for one piece of work, and deletes itself after it.
class FunctionTask final : public Task {
public:
    explicit FunctionTask(std::function<void()> work) : m_work(std::move(work)) {}
    void run() override {
        const std::unique_ptr<FunctionTask> self(this);
        m_work();
    }

private:
    std::function<void()> m_work;
};

class TaskQueue {
public:
    // Any thread. True: it was empty, so that the polling thread must be woken. It is emptied only when the wake-up has
    // arrived, so that there is never more than one wake-up at a time.
    bool push(Task& task);
    bool empty() const { return m_newest.load(std::memory_order_acquire) == nullptr; }
    // The polling thread: runs all in the order in which they were posted. A task may delete itself or post itself
    // again.
    void run();

private:
    std::atomic<Task*> m_newest{nullptr};
};

}  // namespace raftarium::rpc
