// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClockDriver performs the actions on a cluster's clock, and reports each change as an event. Calls are thread-safe,
// and run one at a time.
#pragma once

#include "cluster/clock/clock_owner.h"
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
    base::Result<bool> step(bool anyMessage);
    // Pauses the clock for the duration of `work`, unless it is paused already.
    base::Status whilePaused(const std::function<base::Status(const Advance&)>& work);

private:
    using Stop = std::function<bool(const clock::Settled&)>;

    void pause();
    base::Result<clock::Settled> settle();
    base::Result<bool> advanceUntil(base::Nanoseconds limitNs, const Stop& stop);
    const std::vector<int>& runningPids();
    void report(bool requested) const;

    std::mutex m_mutex;
    std::optional<clock::ClockOwner> m_owner;
    NodeTable& m_table;
    const NodeTable::Report m_report;
    std::vector<int> m_pids;
    std::optional<std::uint64_t> m_pidsChanges;  // NodeTable::changes() when m_pids was filled
};

}  // namespace raftarium::control
