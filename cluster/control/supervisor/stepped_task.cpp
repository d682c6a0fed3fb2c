// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/stepped_task.h"

#include <utility>

namespace raftarium::control {

namespace {

thread_local SteppedTask* currentSteppedTask = nullptr;

}  // namespace

SteppedTask::SteppedTask(std::function<void()> work) : m_thread([this, work = std::move(work)] { run(work); }) {}

SteppedTask::~SteppedTask() {
    m_isCanceled = true;
    if (!m_isFinished) passTurn(true);
}

SteppedTask* SteppedTask::current() { return currentSteppedTask; }

base::Error SteppedTask::canceled() {
    return base::sayError(
        base::Errc::aborted,
        {RAFTARIUM_TEXT("Control", "the cluster was rewound or stopped before the membership change finished"), {}});
}

void SteppedTask::run(const std::function<void()>& work) {
    currentSteppedTask = this;
    std::unique_lock lock(m_mutex);
    m_turnPassed.wait(lock, [this] { return m_isWorksTurn; });
    lock.unlock();
    if (!m_isCanceled) work();
    lock.lock();
    m_isFinished = true;
    m_isWorksTurn = false;
    m_turnPassed.notify_all();
}

// Returns when the other thread passes the turn back.
void SteppedTask::passTurn(bool toWork) {
    std::unique_lock lock(m_mutex);
    m_isWorksTurn = toWork;
    m_turnPassed.notify_all();
    m_turnPassed.wait(lock, [this, toWork] { return m_isWorksTurn != toWork; });
}

bool SteppedTask::resume(base::Nanoseconds nowNs) {
    // The condition comes first, because it may collect the result that the work needs.
    const bool isOver = m_isOver && m_isOver();
    if (m_isFinished || (!isOver && nowNs < m_deadlineNs)) return false;
    passTurn(true);
    return true;
}

base::Status SteppedTask::await(std::function<bool()> isOver, base::Nanoseconds deadlineNs) {
    if (!m_isCanceled) {
        m_isOver = std::move(isOver);
        m_deadlineNs = deadlineNs;
        passTurn(false);
        m_isOver = nullptr;
    }
    return m_isCanceled ? base::Status(canceled()) : base::Status();
}

}  // namespace raftarium::control
