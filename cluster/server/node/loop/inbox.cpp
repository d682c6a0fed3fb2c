// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/loop/inbox.h"

#include <thread>
#include <utility>

namespace raftarium::node {

void InboxBatch::clear() {
    proposals.clear();
    messages.clear();
    reads.clear();
    logDone.clear();
    calls.clear();
}

template <typename Vector, typename Value>
bool Inbox::push(Vector& queue, Value&& value) {
    bool wake = false;
    {
        const std::lock_guard lock(m_mutex);
        if (m_closed) return false;
        queue.push_back(std::forward<Value>(value));
        m_filled.store(true, std::memory_order_release);
        wake = std::exchange(m_sleeping, false);
        if (wake) m_wakesInProgress.fetch_add(1, std::memory_order_relaxed);
    }
    if (!wake) return true;
    m_wake();
    m_wakesInProgress.fetch_sub(1, std::memory_order_release);
    return true;
}

bool Inbox::propose(Proposal&& proposal) { return push(m_batch.proposals, std::move(proposal)); }
bool Inbox::receive(Received&& received) { return push(m_batch.messages, std::move(received)); }
bool Inbox::read(ReadDone&& done) { return push(m_batch.reads, std::move(done)); }
bool Inbox::logDone(LogDone&& done) { return push(m_batch.logDone, std::move(done)); }
bool Inbox::call(std::function<void(RaftLoop&)>&& work) { return push(m_batch.calls, std::move(work)); }

bool Inbox::take(InboxBatch& out) {
    const std::lock_guard lock(m_mutex);
    m_sleeping = false;
    if (m_batch.empty()) return false;
    std::swap(m_batch, out);
    m_filled.store(false, std::memory_order_release);
    return true;
}

bool Inbox::maySleep() {
    const std::lock_guard lock(m_mutex);
    m_sleeping = m_batch.empty();
    return m_sleeping;
}

void Inbox::close() {
    {
        const std::lock_guard lock(m_mutex);
        m_closed = true;
    }
    while (m_wakesInProgress.load(std::memory_order_acquire) != 0) std::this_thread::yield();
}

}  // namespace raftarium::node
