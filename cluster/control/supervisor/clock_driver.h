// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClockDriver performs the actions on a cluster's clock, and reports each change as an event. Calls are thread-safe,
// and run one at a time.
#pragma once

#include "cluster/common/clock/clock_owner.h"
#include "cluster/control/supervisor/node_table.h"

#include <functional>
#include <mutex>
#include <optional>
#include <vector>

namespace raftarium::control {

// A step ends after this much cluster time even if nothing has happened. It is longer than a node's request timeout.
inline constexpr base::Nanoseconds kMaxStepNs = 15 * base::kSecond;

class ClockDriver {
public:
    // Advances the paused clock by this much, and lets the nodes do everything that falls due.
    using Advance = std::function<base::Status(base::Nanoseconds)>;

    // `owner` is empty for a cluster on real time. `table` must outlive this object.
    ClockDriver(std::optional<clock::ClockOwner> owner, NodeTable& table, NodeTable::Report report)
        : m_owner(std::move(owner)), m_table(table), m_report(std::move(report)) {}

    // Call these when supervision begins and ends. Both leave the clock running, so that no client waits forever.
    void takeOver();
    void release();

    base::Status setRunning(bool running);
    base::Status setSpeed(double speed);
    // Returns false if the step reached its limit without an event.
    base::Result<bool> step(bool anyMessage, bool extendsPrevious);
    // During a pause, this records that the user goes on from this frame, so that Back returns to it.
    void markStop();
    // Like step(), but it ends exactly at the event or at `limitNs`, however long that takes in real time.
    base::Result<bool> advanceToEvent(base::Nanoseconds limitNs, bool anyMessage);
    // Pauses the clock for the duration of `work`, unless it is paused already.
    base::Status whilePaused(const std::function<base::Status(const Advance&)>& work);

    // --- Lockstep. RunDriver uses these, and owner() and what follows it need a Hold.

    // A Hold keeps other threads from using the clock. In lockstep, it also keeps the time from moving by itself.
    class Hold {
    public:
        explicit Hold(ClockDriver& driver);
        ~Hold();
        Hold(const Hold&) = delete;
        Hold& operator=(const Hold&) = delete;

    private:
        ClockDriver& m_driver;
    };
    // The clock's file may also be in lockstep for a supervisor that has crashed, or for one that has taken over.
    bool isInLockstep() const { return m_isOwner && m_table.clock()->isInLockstep(); }
    // A Hold calls this first, so that nothing overtakes a request that has reached its node.
    void setRequestAdmitter(std::function<void()> admit) { m_admitRequests = std::move(admit); }
    bool isHeld() const { return m_holds > 0; }
    bool isWanted() const { return m_waitingThreads > 0; }  // another thread waits for a Hold
    // This is called whenever the nodes have settled in lockstep, or with nothing if they could not. Its error ends an
    // advance. It may bring nextDueNs forward; if that is the present, the nodes settle again.
    using Listener = std::function<base::Status(std::optional<clock::Settled>&)>;
    void setListener(Listener listener) { m_listener = std::move(listener); }

    clock::ClockOwner& owner() { return *m_owner; }
    base::Status advanceTo(base::Nanoseconds timeNs);  // also settles if that is the present time
    // An advance beyond this time stops there, and fails.
    void setInterruption(base::Nanoseconds timeNs) { m_interruptionNs = timeNs; }

private:
    using Stop = std::function<bool(const clock::Settled&)>;

    void pause();
    base::Result<clock::Settled> settle();
    base::Result<bool> advanceUntil(base::Nanoseconds limitNs, const Stop& stop);
    const std::vector<int>& runningPids();
    void report(bool requested) const;

    std::recursive_mutex m_mutex;
    std::atomic<int> m_waitingThreads = 0;
    std::atomic<int> m_holds = 0;
    std::atomic<bool> m_isOwner = false;  // from takeOver() until release()
    Listener m_listener;
    std::function<void()> m_admitRequests;
    base::Nanoseconds m_interruptionNs = clock::kNever;
    std::optional<clock::ClockOwner> m_owner;
    NodeTable& m_table;
    const NodeTable::Report m_report;
    std::vector<int> m_pids;
    std::optional<std::uint64_t> m_pidsChanges;  // NodeTable::changes() when m_pids was filled
};

}  // namespace raftarium::control
