// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A SteppedTask lets blocking code take part in lockstep. Its work has a thread of its own, but that thread runs only
// while the caller of resume() waits for it. So the work continues at the same cluster times in every run.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace raftarium::control {

class SteppedTask {
public:
    explicit SteppedTask(std::function<void()> work);
    ~SteppedTask();  // cancels the work, and lets it run to its end
    SteppedTask(const SteppedTask&) = delete;
    SteppedTask& operator=(const SteppedTask&) = delete;

    // Runs the work until it waits again or ends. Returns false if what it waits for has not happened yet.
    bool resume(base::Nanoseconds nowNs);
    bool isFinished() const { return m_isFinished; }
    base::Nanoseconds deadlineNs() const { return m_deadlineNs; }

    // --- For the work
    static SteppedTask* current();  // null on any other thread
    // Waits until `isOver` returns true, but not beyond the deadline. It fails with Errc::aborted if the task is
    // canceled, and the work must then return without doing anything else.
    base::Status await(std::function<bool()> isOver, base::Nanoseconds deadlineNs);
    static base::Error canceled();

private:
    void run(const std::function<void()>& work);
    void passTurn(bool toWork);

    std::mutex m_mutex;
    std::condition_variable m_turnPassed;
    bool m_isWorksTurn = false;
    // Only the thread whose turn it is uses these.
    bool m_isFinished = false, m_isCanceled = false;
    std::function<bool()> m_isOver;
    base::Nanoseconds m_deadlineNs = 0;
    std::jthread m_thread;  // last, because it uses the others
};

}  // namespace raftarium::control
