// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClockFile is the memory that a supervisor, its nodes and their observers share to agree on the cluster's time. All
// fields are lock-free, so a process that is killed or frozen at any point cannot block the others.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>
#include <limits>
#include <memory>
#include <string>

namespace raftarium::clock {

using base::Nanoseconds;

inline constexpr Nanoseconds kNever = std::numeric_limits<Nanoseconds>::max();

// In lockstep, everything happens at a whole microsecond, so a printed time identifies its moment exactly.
inline constexpr Nanoseconds kInstantNs = base::kMicrosecond;
inline Nanoseconds instantAtOrBefore(Nanoseconds time) { return time - time % kInstantNs; }
inline Nanoseconds instantAtOrAfter(Nanoseconds time) {
    return time > kNever - kInstantNs ? kNever : instantAtOrBefore(time + kInstantNs - 1);
}

// These are the things that other programs can do to a node, and that cannot be repeated.
enum class Unrepeatable : std::uint8_t { nothing, membershipChange, frozenNode };

// The cluster time was `clusterNs` at the real time `realNs`, and has advanced at `speed` since, unless it is paused.
struct ClockState {
    Nanoseconds clusterNs = 0, realNs = 0;
    double speed = 1;  // kept during a pause
    bool running = true;
    Nanoseconds limitNs = kNever;  // in lockstep, the time stops here until the nodes have done what is due

    double rate() const { return running ? speed : 0; }
    Nanoseconds timeAt(Nanoseconds real) const { return std::min(unlimitedTimeAt(real), limitNs); }
    Nanoseconds unlimitedTimeAt(Nanoseconds real) const {
        return clusterNs + static_cast<Nanoseconds>(static_cast<double>(real - realNs) * rate());
    }
};

struct ClockFile {
    static constexpr std::size_t kSlots = 16, kCacheLine = 64;

    struct SharedState {
        std::atomic<Nanoseconds> clusterNs, realNs, limitNs;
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
        std::atomic<std::uint64_t> digest;       // in lockstep, of everything that the node has done
        std::atomic<bool> hasRequests;           // in lockstep, clients' requests wait for the supervisor
        std::atomic<std::uint32_t> seenChanges;  // ClockFile::changes when its last step began
        // Senders increment this, and the node decrements it, so it counts the messages in sockets and the lost ones.
        alignas(kCacheLine) std::atomic<std::int64_t> inbound;
    };

    // In lockstep, the supervisor says which nodes are up, because sockets notice that at unrepeatable times.
    struct Member {
        std::atomic<std::uint64_t> id;  // 0 for a free entry
        std::atomic<Nanoseconds> upSinceNs;
        std::atomic<Nanoseconds> frozenNs, resumedNs;  // the last time of each, or 0
        std::atomic<Nanoseconds> rejectedNs;           // when a peer first rejected it as a removed member, or 0
        std::atomic<std::uint16_t> peerPort;

        bool isFrozen() const { return frozenNs > resumedNs; }
    };

    // Maps an existing file. With `create`, a missing or invalid file is first replaced by zeros.
    static base::Result<std::shared_ptr<ClockFile>> map(const std::string& path, bool create);

    ClockState read() const;
    void write(const ClockState& state);  // there must be only one writer
    static void wake(Slot& slot);
    static void awaitWakeUp(Slot& slot, std::uint32_t seen);
    Member* member(std::uint64_t id);            // null if the node is down
    void announceChange();                       // no node counts as idle until it has taken another step
    void leaveLockstepFor(Unrepeatable reason);  // asks the supervisor to end lockstep
    void wakeSupervisor();
    void awaitSupervisorWakeUp(std::uint32_t seen, Nanoseconds atMostNs);

    std::atomic<std::uint64_t> magic;
    std::atomic<std::uint64_t> bootId;  // real times from an earlier boot are meaningless
    std::atomic<std::int32_t> supervisorPid;
    std::atomic<Nanoseconds> originNs;      // the cluster time at which the supervisor started
    std::atomic<std::uint32_t> generation;  // selects the current one of `states`
    std::array<SharedState, 2> states;
    std::array<std::atomic<std::int32_t>, kSlots> pids;  // 0 for a free slot
    std::array<std::atomic<std::uint64_t>, kSlots> nodeIds;
    std::atomic<std::uint32_t> rewinds;  // twice the number of rewinds, plus 1 during one
    std::atomic<bool> rewindable;        // the supervisor began in lockstep

    // These describe lockstep, which README.md explains.
    std::atomic<bool> lockstep;
    std::atomic<bool> turnsAllowed;
    std::atomic<Nanoseconds> instantNs;  // the time of the nodes' turns
    std::atomic<std::uint64_t> seed;
    std::atomic<Unrepeatable> unrepeatable;
    std::array<Member, kSlots> members;
    std::atomic<std::uint32_t> changes;  // counts the calls of announceChange()

    alignas(kCacheLine) std::atomic<std::uint32_t> supervisorWakeUps;  // a futex
    std::atomic<bool> supervisorWaits;                                 // for the nodes to become idle
    alignas(kCacheLine) std::atomic<Nanoseconds> lastStampNs;
    std::array<std::atomic<Nanoseconds>, 7> alarmsNs;  // see alarm.h; they fill this cache line
    std::array<Slot, kSlots> nodeSlots;
};

}  // namespace raftarium::clock
