// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/member_tasks.h"

namespace raftarium::control {

std::shared_future<MemberTasks::Outcome> MemberTasks::add(const Action& action) {
    m_changes.push_back({action});
    Change& change = m_changes.back();
    change.task = std::make_unique<SteppedTask>([this, &change] { change.outcome = m_perform(change.action); });
    return change.promise.get_future();
}

void MemberTasks::announceAll() {
    for (Change& change : m_changes) change.isAnnounced = true;
}

bool MemberTasks::resume(base::Nanoseconds nowNs) {
    if (empty() || !m_changes.front().task->resume(nowNs)) return false;
    Change& change = m_changes.front();
    if (!change.task->isFinished()) return true;
    if (!change.outcome && change.isAnnounced) m_reportFailure(change.action, change.outcome.error());
    change.promise.set_value(change.outcome);
    m_changes.pop_front();
    return true;
}

void MemberTasks::cancelAll() {
    for (Change& change : m_changes) {
        change.task.reset();
        change.promise.set_value(SteppedTask::canceled());
    }
    m_changes.clear();
}

}  // namespace raftarium::control
