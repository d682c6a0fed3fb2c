// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClockFile is the memory that a supervisor, its nodes and their observers share to agree on the cluster's time. All
// fields are lock-free, so a process that is killed or frozen at any point cannot block the others.
#pragma once

#include "cluster/base/clock.h"
#include "cluster/base/result.h"

#include <array>
#include <atomic>
#include <cstdint>
#include <limits>
#include <memory>
#include <string>

namespace raftarium::clock {

using base::Nanoseconds;

inline constexpr Nanoseconds kNever = std::numeric_limits<Nanoseconds>::max();

// The cluster time was `clusterNs` at the real time `realNs`, and has advanced at `speed` since, unless it is paused.
struct ClockState {
    Nanoseconds clusterNs = 0, realNs = 0;
    double speed = 1;  // kept during a pause
    bool running = true;

    double rate() const { return running ? speed : 0; }
    Nanoseconds timeAt(Nanoseconds real) const {
        return clusterNs + static_cast<Nanoseconds>(static_cast<double>(real - realNs) * rate());
    }
};

struct ClockFile {
    static constexpr std::size_t kSlots = 16, kCacheLine = 64;

    struct SharedState {
        std::atomic<Nanoseconds> clusterNs, realNs;
        std::atomic<double> speed;
        std::atomic<bool> running;
    };
    // A node publishes its progress here, so that the supervisor knows when it may advance a paused clock.
    struct alignas(kCacheLine) Slot {
        std::atomic<std::uint32_t> wakeUps;  // a futex, which changes when the node must look at the clock
        std::atomic<std::uint32_t> turns;    // odd during a turn of the Raft loop
        std::atomic<Nanoseconds> dueNs;      // of its next timer, or 0 if it has work that does not wait for the clock
        std::atomic<std::uint64_t> visibleEvents, messageEvents;
        std::atomic<std::int32_t> waitingReads;
        // Senders increment this, and the node decrements it, so it counts the messages in sockets and the lost ones.
        alignas(kCacheLine) std::atomic<std::int64_t> inbound;
    };

    // Maps an existing file. With `create`, a missing or invalid file is first replaced by zeros.
    static base::Result<std::shared_ptr<ClockFile>> map(const std::string& path, bool create);

    ClockState read() const;
    void write(const ClockState& state);  // there must be only one writer
    static void wake(Slot& slot);
    static void awaitWakeUp(Slot& slot, std::uint32_t seen);

    std::atomic<std::uint64_t> magic;
    std::atomic<std::uint64_t> bootId;  // real times from an earlier boot are meaningless
    std::atomic<std::int32_t> supervisorPid;
    std::atomic<Nanoseconds> originNs;      // the cluster time at which the supervisor started
    std::atomic<std::uint32_t> generation;  // selects the current one of `states`
    std::array<SharedState, 2> states;
    std::array<std::atomic<std::int32_t>, kSlots> pids;  // 0 for a free slot
    std::array<std::atomic<std::uint64_t>, kSlots> nodeIds;
    alignas(kCacheLine) std::atomic<Nanoseconds> lastStampNs;
    std::array<Slot, kSlots> nodeSlots;
};

}  // namespace raftarium::clock
