// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClockOwner is the supervisor's side of a shared clock: it pauses the clock, changes its speed, and advances it while
// it is paused. It is not thread-safe.
//
// A paused clock advances in hops. Each hop goes to the earliest timer of any node, and the next hop waits until the
// nodes have done everything that follows from it. So no timer is skipped, and a slow machine changes no outcome.
#pragma once

#include "cluster/common/clock/cluster_clock.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::clock {

// The state of the nodes when none of them can do anything until the clock advances.
struct Settled {
    Nanoseconds nextDueNs = kNever;
    std::uint64_t visibleEvents = 0, messageEvents = 0;  // see NodeProgress
    std::uint64_t digest = 0;                            // of all nodes in lockstep
};

// This is what the nodes in lockstep are told about a node that is up. See ClockFile::Member.
struct MemberState {
    Nanoseconds upSinceNs = 0, frozenNs = 0, resumedNs = 0;
    std::uint16_t peerPort = 0;

    bool isFrozen() const { return frozenNs > resumedNs; }
};

class ClockOwner {
public:
    // Returns the processes that take part in a hop. It is called often.
    using RunningPids = std::function<const std::vector<int>&()>;

    static base::Result<ClockOwner> create(const std::string& path);
    const ClockPtr& clock() const { return m_clock; }

    // Makes this process the supervisor, and runs the clock at normal speed. No node may be running.
    void takeOver();
    void set(bool running, double speed);
    static void releaseSlot(const ClusterClock& clock, int pid);  // the process has exited

    // Returns nothing if a node stays busy for too long, or has left lockstep. The time must not be moving.
    std::optional<Settled> settle(const RunningPids& pids);
    void hopTo(Nanoseconds time);

    // --- Lockstep
    // Sets the time, which may go back, and pauses the clock. No node may be running.
    void beginLockstep(Nanoseconds originNs, Nanoseconds nowNs, std::uint64_t seed);
    void continueStampsAfter(Nanoseconds stampNs);  // at the end of a replay
    void endLockstep();
    // Lets a running clock move up to `limitNs`, but no further. A limit in the past stops the time where it is.
    void setLimit(Nanoseconds limitNs);
    void setMembers(const std::map<std::uint64_t, MemberState>& byId);
    std::vector<std::uint64_t> nodesWithRequests() const;  // except frozen ones

private:
    struct Scan;

    explicit ClockOwner(ClockPtr clock) : m_clock(std::move(clock)), m_file(m_clock->file()) {}
    void change(const ClockState& state, Nanoseconds realNs);
    Scan scan(const std::vector<int>& pids) const;
    std::optional<Settled> awaitIdle(const RunningPids& pids);
    void wakeNodes(Nanoseconds dueByNs);

    ClockPtr m_clock;
    ClockFile* m_file;
};

}  // namespace raftarium::clock
