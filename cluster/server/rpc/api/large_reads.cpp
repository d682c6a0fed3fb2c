// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/large_reads.h"

#include "cluster/server/rpc/api/api_context.h"

#include <utility>

namespace raftarium::rpc {

void LargeReads::add(UnaryCall& call, std::function<void()> read) {
    m_queue.push_back({&call, std::move(read)});
    next();
}

void LargeReads::next() {
    while (!m_reading && !m_queue.empty()) {
        Item item = std::move(m_queue.front());
        m_queue.pop_front();
        if (!item.call->keepsUp([this, read = item.read](UnaryCall& call) { add(call, read); })) continue;
        m_reading = true;
        // The answer is posted before done(), so that the next one is asked whether it has been taken.
        runLong(m_thread, *item.call, std::move(item.read), [this] { m_edge.post([this] { done(); }); });
    }
}

void LargeReads::done() {
    m_reading = false;
    next();
}

void LargeReads::stop() {
    m_thread.stop();
    for (bool busy = true; busy;) m_edge.runAndWait([&] { busy = m_reading || !m_queue.empty(); });
}

}  // namespace raftarium::rpc
