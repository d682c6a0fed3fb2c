// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NodeSlot connects a node to a shared clock. It wakes the node when the clock changes, and publishes what the
// supervisor needs for a step (clock_owner.h). On real time, it does nothing.
#pragma once

#include "cluster/common/clock/cluster_clock.h"

#include <atomic>
#include <cstdint>
#include <functional>
#include <thread>

namespace raftarium::clock {

struct NodeProgress {
    Nanoseconds dueNs = 0;  // of the next timer, or 0 if there is work that does not wait for the clock
    // The first counts what a step stops at, and the second also counts heartbeats.
    std::uint64_t visibleEvents = 0, messageEvents = 0;
    std::uint64_t digest = 0;  // see ClockFile::Slot for these two
    bool hasRequests = false;
};

class NodeSlot {
public:
    NodeSlot() = default;
    ~NodeSlot() { stop(); }
    NodeSlot(const NodeSlot&) = delete;
    NodeSlot& operator=(const NodeSlot&) = delete;

    // Call this before any other method. `clock` must outlive this object.
    base::Status claim(const ClusterClock& clock, std::uint64_t nodeId);
    bool isClaimed() const { return m_slot != nullptr; }
    // `onChange` runs on a thread of this object, until stop() returns.
    void start(std::function<void()> onChange);
    void stop();

    // These two enclose each turn of the Raft loop.
    void beginTurn();
    void endTurn(const NodeProgress& progress);

    // These are thread-safe.
    void messageSentTo(std::uint64_t nodeId);
    void messageQueued() { m_queued.fetch_add(1, std::memory_order_release); }  // it is in the loop's inbox
    void addWaitingReads(int count);

private:
    ClockFile* m_file = nullptr;
    ClockFile::Slot* m_slot = nullptr;
    std::atomic<std::int64_t> m_queued = 0;
    std::int64_t m_queuedBeforeTurn = 0;
    std::uint32_t m_changesBeforeTurn = 0;
    std::jthread m_thread;
};

}  // namespace raftarium::clock
