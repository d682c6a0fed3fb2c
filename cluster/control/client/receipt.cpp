// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/receipt.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <utility>

namespace raftarium::client {
namespace {

thread_local Receipt currentReceipt;

}  // namespace

struct Receipt::State {
    std::function<void()> onConfirmed;
    std::mutex mutex;
    std::condition_variable_any changed;
    std::atomic<bool> isConfirmed = false;
};

Receipt Receipt::awaited(std::function<void()> onConfirmed) {
    Receipt receipt;
    receipt.m_state = std::make_shared<State>();
    receipt.m_state->onConfirmed = std::move(onConfirmed);
    return receipt;
}

Receipt Receipt::current() { return currentReceipt; }

bool Receipt::isAwaited() const { return m_state && !m_state->isConfirmed; }

void Receipt::confirm() const {
    if (!m_state || m_state->isConfirmed.exchange(true)) return;
    if (m_state->onConfirmed) m_state->onConfirmed();
    const std::lock_guard lock(m_state->mutex);
    m_state->changed.notify_all();
}

// The wait is counted in slices, so the time during which this process is stalled does not use it up.
void Receipt::await(const clock::ClusterClock& clock, const std::stop_token& stop) const {
    using namespace std::chrono_literals;
    constexpr auto kSlice = 50ms;
    if (!m_state) return;
    std::unique_lock lock(m_state->mutex);
    for (auto left = clock.isShared() ? 5000ms : 250ms; left > 0ms && !stop.stop_requested(); left -= kSlice)
        if (m_state->changed.wait_for(lock, stop, kSlice, [this] { return !isAwaited(); })) return;
}

Receipt::Scope::Scope(Receipt receipt) : m_outer(std::exchange(currentReceipt, std::move(receipt))) {}

Receipt::Scope::~Scope() { currentReceipt = std::move(m_outer); }

}  // namespace raftarium::client
