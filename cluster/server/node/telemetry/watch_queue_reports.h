// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WatchQueueReports reports the queues of the watch streams. It polls them ten times a second while telemetry has a
// subscriber, so that delivering a watch event costs no extra work. It is used only by the Raft loop.
#pragma once

#include "cluster/server/mvcc/watch/watch.h"
#include "cluster/server/node/loop/loop_host.h"

#include <map>
#include <vector>

namespace raftarium::node {

class WatchQueueReports {
public:
    static constexpr base::Nanoseconds kPollIntervalNs = 100 * base::kMillisecond;
    static constexpr std::size_t kMaxEventsPerPoll = 32;

    explicit WatchQueueReports(LoopHost& host) : m_host(host) {}

    // `sink` must stay alive until close().
    void open(mvcc::StreamId stream, const mvcc::WatchSink& sink) { m_streams[stream].sink = &sink; }
    void close(mvcc::StreamId stream) { m_streams.erase(stream); }

    // Reports the queues that changed. Under load, it skips changes of less than a quarter of the capacity.
    void poll(bool loaded);
    // Reports one queue immediately if it changed.
    void report(mvcc::StreamId stream);
    std::vector<telemetry::WatchQueue> current();

private:
    struct Stream {
        const mvcc::WatchSink* sink = nullptr;
        std::uint64_t polledWrite = 0;   // the write that was in progress at the last poll
        std::uint64_t blockedWrite = 0;  // a write that was in progress at two polls in a row
        telemetry::WatchQueue reported;
    };
    static telemetry::WatchQueue queueOf(mvcc::StreamId id, const Stream& stream, const mvcc::WatchQueueState& state);
    void emit(Stream& stream, const telemetry::WatchQueue& queue);

    LoopHost& m_host;
    std::map<mvcc::StreamId, Stream> m_streams;
    mvcc::StreamId m_nextStream = 0;  // where the next poll starts, so that every stream gets its turn
    base::Nanoseconds m_nextPollNs = 0;
};

}  // namespace raftarium::node
