// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberTasks holds the unfinished membership changes of a rewindable cluster, and runs them one after another. A
// change takes several steps over cluster time. A replay takes the same steps, so a rewind into the middle of a change
// leaves that change ready to continue. It is not thread-safe.
#pragma once

#include "cluster/common/clock/clock_file.h"
#include "cluster/control/action/action.h"
#include "cluster/control/supervisor/stepped_task.h"

#include <future>
#include <list>

namespace raftarium::control {

class MemberTasks {
public:
    using Outcome = base::Result<ActionOutcome>;
    using Perform = std::function<Outcome(const Action&)>;
    using ReportFailure = std::function<void(const Action&, const base::Error&)>;

    // `reportFailure` is called for a change that fails after announceAll().
    MemberTasks(Perform perform, ReportFailure reportFailure)
        : m_perform(std::move(perform)), m_reportFailure(std::move(reportFailure)) {}
    ~MemberTasks() { cancelAll(); }
    MemberTasks(const MemberTasks&) = delete;
    MemberTasks& operator=(const MemberTasks&) = delete;

    std::shared_future<Outcome> add(const Action& action);
    void announceAll();                    // observers have been told that the changes so far have begun
    bool resume(base::Nanoseconds nowNs);  // returns true if a change took a step
    void cancelAll();

    bool empty() const { return m_changes.empty(); }
    base::Nanoseconds deadlineNs() const { return empty() ? clock::kNever : m_changes.front().task->deadlineNs(); }

private:
    struct Change {
        Action action;
        Outcome outcome = SteppedTask::canceled();
        std::promise<Outcome> promise{};
        bool isAnnounced = false;
        std::unique_ptr<SteppedTask> task{};
    };

    const Perform m_perform;
    const ReportFailure m_reportFailure;
    std::list<Change> m_changes;
};

}  // namespace raftarium::control
