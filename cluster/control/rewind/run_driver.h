// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunDriver drives a cluster in lockstep, and records its run. A thread lets the clock follow real time from one timer
// to the next, and admits clients' requests. A replay performs the recorded inputs in the same way, without waiting.
//
// The methods need a ClockDriver::Hold, unless they say otherwise.
#pragma once

#include "cluster/control/rewind/run.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/clock_driver.h"

#include <map>
#include <thread>

namespace raftarium::control {

class RunDriver {
public:
    using Outcome = base::Result<ActionOutcome>;
    struct Parts {
        NodeTable& table;
        ClockDriver& clock;
        const NodeAccess& access;
        std::function<Outcome(const Action&)> perform;  // without reporting the action
        std::function<void()> onCutoff;
    };

    explicit RunDriver(Parts parts);  // needs no Hold, and neither does the destructor
    ~RunDriver();

    bool isActive() const { return m_clock.isInLockstep(); }
    const Run& run() const { return m_run; }
    base::Nanoseconds lastOthersWriteNs() const { return m_lastOthersWriteNs; }

    // Continues `run` at its end, with the clock paused. No node may be running.
    void begin(Run run, base::Nanoseconds lastOthersWriteNs = 0);
    void cutOff(Cutoff::Reason reason);  // lets the cluster run on its ordinary clock from now on

    // Moves to an instant at which nothing has happened yet, so that the next input has a time of its own.
    void moveToNewInstant();
    Outcome perform(const Action& action);  // records it, if it is one of a run's inputs

    // Repeats the rest of `original`, of which the current run must be the beginning. It fails with Errc::corruption at
    // the first difference, and with Errc::aborted if tellProgress() says so.
    base::Status replay(const Run& original);

private:
    struct Member {
        base::Nanoseconds upSinceNs = 0;
        std::uint64_t starts = 0;  // see NodeEntry
        std::unique_ptr<client::ControlClient> control;
    };

    void followRealTime(const std::stop_token& stop);
    base::Nanoseconds doWhatIsDue();
    base::Status admit(std::uint64_t node, const std::string& replayed);
    base::Status replayInput(const RunInput& input);
    base::Status onSettled(const std::optional<clock::Settled>& settled);
    base::Status checkAgainstOriginal(bool isComplete) const;
    base::Error mismatch() const;
    bool updateMembers();
    void noteExit(const NodeEntry& node);
    void awaitStarts() const;

    const Parts m_parts;
    const clock::ClusterClock& m_clock;
    Run m_run;
    std::size_t m_runBytes = 0;
    base::Nanoseconds m_settledNs = 0;  // the run is known to be repeatable up to here
    base::Nanoseconds m_lastOthersWriteNs = 0;
    std::map<std::uint64_t, Member> m_members;  // the nodes that are up
    std::uint64_t m_tableChanges = 0;           // when m_members was updated
    bool m_isPerforming = false;
    const Run* m_original = nullptr;        // during a replay
    base::Nanoseconds m_windowStartNs = 0;  // in real time; requests are counted to detect load
    int m_requestsInWindow = 0;
    std::jthread m_thread;
};

}  // namespace raftarium::control
