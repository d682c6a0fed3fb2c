// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/telemetry/watch_queue_reports.h"

#include <algorithm>

namespace raftarium::node {
namespace {

std::uint32_t quartersFilled(const telemetry::WatchQueue& queue) {
    return 4 * queue.length / std::max<std::uint32_t>(queue.capacity, 1);
}

}  // namespace

telemetry::WatchQueue WatchQueueReports::queueOf(mvcc::StreamId id, const Stream& stream,
                                                 const mvcc::WatchQueueState& state) {
    return {id, static_cast<std::uint32_t>(state.length), static_cast<std::uint32_t>(state.capacity),
            state.pendingWrite != 0 && state.pendingWrite == stream.blockedWrite, state.sentRevision};
}

void WatchQueueReports::emit(Stream& stream, const telemetry::WatchQueue& queue) {
    stream.reported = queue;
    m_host.emit(queue);
}

void WatchQueueReports::poll(bool loaded) {
    if (m_streams.empty() || m_host.now() < m_nextPollNs) return;
    m_nextPollNs = m_host.now() + kPollIntervalNs;
    std::size_t events = 0;
    auto it = m_streams.lower_bound(m_nextStream);
    for (std::size_t left = m_streams.size(); left > 0 && events < kMaxEventsPerPoll; --left, ++it) {
        if (it == m_streams.end()) it = m_streams.begin();
        auto& [id, stream] = *it;
        m_nextStream = id + 1;
        const auto state = stream.sink->queueState();
        if (!state) continue;
        if (state->pendingWrite == stream.polledWrite) stream.blockedWrite = state->pendingWrite;
        stream.polledWrite = state->pendingWrite;
        const telemetry::WatchQueue queue = queueOf(id, stream, *state);
        const bool major =
            queue.blocked != stream.reported.blocked || quartersFilled(queue) != quartersFilled(stream.reported);
        if (loaded ? !major : queue == stream.reported) continue;
        emit(stream, queue);
        ++events;
    }
}

void WatchQueueReports::report(mvcc::StreamId stream) {
    const auto it = m_streams.find(stream);
    const auto state = it == m_streams.end() ? std::nullopt : it->second.sink->queueState();
    if (!state) return;
    if (const auto queue = queueOf(stream, it->second, *state); queue != it->second.reported) emit(it->second, queue);
}

std::vector<telemetry::WatchQueue> WatchQueueReports::current() {
    std::vector<telemetry::WatchQueue> queues;
    for (auto& [id, stream] : m_streams) {
        const auto state = stream.sink->queueState();
        if (!state) continue;
        queues.push_back(queueOf(id, stream, *state));
        // Subscribers now know different states, so the next poll reports this queue whatever its state is.
        if (queues.back() != stream.reported) stream.reported.stream = 0;
    }
    return queues;
}

}  // namespace raftarium::node
