// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunDriver drives a cluster in lockstep, and records its run. A thread lets the clock follow real time from one timer
// to the next, and admits clients' requests. A replay performs the recorded inputs in the same way, without waiting.
//
// The methods need a ClockDriver::Hold, unless they say otherwise.
#pragma once

#include "cluster/control/rewind/member_tasks.h"
#include "cluster/control/rewind/run.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/clock_driver.h"
#include "cluster/control/supervisor/settings.h"

#include <map>
#include <thread>

namespace raftarium::control {

class RunDriver {
public:
    using Outcome = base::Result<ActionOutcome>;
    struct Parts {
        NodeTable& table;
        ClockDriver& clock;
        const Settings& settings;
        const NodeAccess& access;
        std::function<Outcome(const Action&)> perform;  // without reporting the action
        MemberTasks::ReportFailure reportFailure;       // of a membership change that was reported as begun
        std::function<void()> onCutoff, onNodesChanged;
    };

    explicit RunDriver(Parts parts);  // needs no Hold, and neither does the destructor
    ~RunDriver();

    bool isActive() const { return m_parts.clock.isInLockstep(); }
    const Run& run() const { return m_run; }
    base::Nanoseconds lastOthersWriteNs() const { return m_lastOthersWriteNs; }

    // Continues `run` at its end, with the clock paused. No node may be running.
    void begin(Run run, base::Nanoseconds lastOthersWriteNs = 0);
    void cutOff(Cutoff::Reason reason);  // lets the cluster run on its ordinary clock from now on

    // Moves to an instant at which nothing has happened yet, so that the next input has a time of its own.
    void moveToNewInstant();
    // A client is sending a request. If no time passes until it arrives, it is admitted at this same instant.
    void expectRequest() { m_requestInstantNs = m_clock.timerNow(); }
    // Records the action, if it is one of a run's inputs. A membership change that needs time to pass only begins here,
    // and takeUnfinishedChange() then returns its later outcome.
    Outcome perform(const Action& action);
    std::shared_future<Outcome> takeUnfinishedChange() { return std::exchange(m_unfinishedChange, {}); }
    void cancelChanges();
    void noteKillAt(base::Nanoseconds stampNs) { m_lastKillNs = stampNs; }  // of any node; this needs no Hold

    // Repeats the rest of `original`, of which the current run must be the beginning. It fails with Errc::corruption at
    // the first difference, and with Errc::aborted if tellProgress() says so.
    base::Status replay(const Run& original);

private:
    struct Member {
        clock::MemberState state;
        std::uint64_t starts = 0;  // see NodeEntry
        std::unique_ptr<client::ControlClient> control;
    };

    void followRealTime(const std::stop_token& stop);
    base::Nanoseconds doWhatIsDue();
    void admitWaitingRequests();
    base::Status admit(std::uint64_t node, const std::string& replayed);
    base::Status replayInput(const RunInput& input);
    Outcome beginChange(const Action& action);
    bool resumeChanges();
    base::Status onSettled(std::optional<clock::Settled>& settled);
    base::Status recordDigest(std::uint64_t digest);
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
    base::Nanoseconds m_requestInstantNs = 0;   // see expectRequest()
    std::map<std::uint64_t, Member> m_members;  // the nodes that are up
    std::uint64_t m_tableChanges = 0;           // when m_members was updated
    std::atomic<base::Nanoseconds> m_lastKillNs = 0;
    bool m_isPerforming = false;
    const Run* m_original = nullptr;        // during a replay
    base::Nanoseconds m_windowStartNs = 0;  // in real time; requests are counted to detect load
    int m_requestsInWindow = 0;
    MemberTasks m_changes;
    std::atomic<bool> m_hasChanges = false;  // this can be read without a Hold
    std::shared_future<Outcome> m_unfinishedChange;
    std::jthread m_thread;
};

}  // namespace raftarium::control
